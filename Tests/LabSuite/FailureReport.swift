import Checkers
import SuiteProtocol

/// Debugging information from a failed run.
struct Evidence {
  /// A sequence chart of the last events, or nil for a test without a simulation.
  var chart: String?
  /// The servers' final logs, if they are relevant to the failure.
  var logs = ""
  /// The last lines that the code under test printed.
  var printed = ""
  /// The path of the recorded run, if there is one.
  var recording: String?
  /// The number of events in the run.
  var events = 0
  var excerpt = RunExcerpt()
  /// Whether the run was found by an exhaustive search of schedules, not by a seed.
  var isFromSearch = false
  var canShrink = false
  var shrinking: Shrinking?
  var executed: [Diagnosis.Execution] = []
  /// The first rule that a harmful run broke, or else the one that started the search for that run.
  var lead: Violation?
  /// How the run stalled after it had broken a rule.
  var stall: Violation?
}

/// The report of a failed test: the violated rule, what happened, and how to replay it.
struct FailureReport {
  let lesson: Int
  let test: String
  let run: Run
  let violation: Violation
  let evidence: Evidence
  /// The location of the failed check.
  let check: String
  /// The seeds on which the test failed.
  let failingSeeds: [UInt64]
  let seedCount: Int
  /// The open holes that the runs reached.
  let holes: [String]

  /// The number of failing seeds. A failure of the test as a whole, such as a required event that never occurred,
  /// counts for every seed.
  private var failingSeedCount: Int { failingSeeds.isEmpty ? seedCount : failingSeeds.count }

  private var category: Check.Category? {
    violation.property == .expectation ? nil : violation.reported(after: holes).category
  }

  /// Why the failure neither proves nor rules out that the code is unsafe, if that is so.
  private var inconclusive: Failure.Inconclusive? {
    if violation.isCrash { return violation.capsMark ? .crash : nil }
    return violation.category <= .rule && !holes.isEmpty ? .hole : nil
  }

  /// What else the test showed: the rule that started the search for harm, or what followed a broken rule.
  private var finding: String? {
    if let lead = evidence.lead, lead.explanation != violation.explanation, evidence.excerpt.brokenRule == nil {
      return "The test looked for this run because another one broke a rule: \(lead.explanation)"
    }
    guard category == .rule, !evidence.isFromSearch else { return nil }
    let event = evidence.excerpt.offending?.event.number.map { " at event \($0)" } ?? ""
    return "This rule was broken\(event), but no harm was found\(run.isSimulated ? " after it" : " in this test")."
      + (evidence.stall.map { " The cluster then stalled: \($0.explanation)" } ?? "")
  }

  private var advice: String? { (evidence.excerpt.brokenRule ?? violation).advice }

  /// The failure as it is written to the event stream.
  var failure: Failure {
    var failure = Failure(
      run: run.isSimulated ? run : nil, failing: failingSeedCount, seedCount: seedCount,
      property: violation.property.name,
      section: violation.property.section, category: category.map(Failure.Category.init), holes: holes,
      headline: violation.explanation, report: text,
      recording: evidence.recording, events: evidence.events)
    failure.check = violation.property == .unjudged ? nil : check
    failure.title = violation.checkTitle
    failure.inconclusive = inconclusive
    failure.scriptedPeer = violation.scriptedInput
    failure.brokenRule = evidence.lead?.property.name
    failure.stalled = evidence.stall.map { _ in true }
    if !TestedCode.isRemote { failure.diagnosis = diagnosis }
    return failure
  }

  private var diagnosis: Diagnosis {
    var diagnosis = Diagnosis()
    diagnosis.meaning = violation.property.meaning
    diagnosis.lead = evidence.excerpt.lead?.text
    diagnosis.advice = advice
    diagnosis.drawing = violation.drawing
    diagnosis.finding = finding
    diagnosis.events = evidence.excerpt.events
    diagnosis.logs = evidence.logs
    diagnosis.printed = diagnosis.events.isEmpty ? evidence.printed : ""
    diagnosis.canShrink = evidence.canShrink
    diagnosis.shrinking = evidence.shrinking
    diagnosis.callers = violation.site.callerOffsets
    diagnosis.executed = evidence.executed
    return diagnosis
  }

  private var text: String {
    let printed =
      evidence.printed.isEmpty ? [] : ["Your code printed:\n\(evidence.printed.indented)"]
    if violation.property == .unjudged {
      return (["\(violation.explanation.wrapped)\n\(violation.property.meaning.wrapped)"] + printed)
        .joined(separator: "\n\n")
    }
    let rule = violation.property
    // A run that reached an open hole is inconclusive, so its category is no evidence about the code.
    let explanation = holes.isEmpty ? category?.explanation : nil
    let heading = ["\(rule.name) (\(rule.section))", rule.meaning.wrapped, explanation?.wrapped ?? ""]
    var parts = [heading.filter { !$0.isEmpty }.joined(separator: "\n"), violation.explanation.wrapped]
    let lead = evidence.excerpt.lead.map { "Event \($0.line.event.number ?? 0): \($0.line.described.text). \($0.text)" }
    parts += [lead, finding, violation.scriptedInput].compactMap { $0?.wrapped }
    if let drawing = violation.drawing { parts.append(drawing) }
    parts.append("Check: \(check)" + (violation.checkTitle.map { "\n" + "(\($0))".wrapped } ?? ""))
    if let chart = evidence.chart { parts.append("The last events, with \(runDescription):\n\n\(chart)") }
    if !evidence.logs.isEmpty {
      let heading = "The logs at that point, one term per entry, with committed entries to the left of the bar:"
      parts.append("\(heading.wrapped)\n\n\(evidence.logs.indented)")
    }
    parts += printed
    if let advice { parts.append("Where to look: \(advice)".wrapped) }
    if !holes.isEmpty {
      parts.append("This run also reached unfilled \(holes.holeList), which may be the cause.".wrapped)
    }
    if evidence.chart != nil, !evidence.isFromSearch, let replayCommand {
      parts.append("Replay the run with every event (add --play to step through it):\n  \(replayCommand)")
      // `moment` is the time of the offending event. It is nil if no single event caused the violation.
      if violation.moment == nil, SuiteOptions.current.hasSolution {
        parts.append(
          "Find the first event that the reference solution handles differently:\n  \(replayCommand) --compare")
      }
    }
    return parts.joined(separator: "\n\n")
  }

  private var runDescription: String {
    let servers = run.servers == 1 ? "1 server" : "\(run.servers) servers"
    if let shrinking = evidence.shrinking {
      return "\(servers), shrunk from \(shrinking.from) events to \(shrinking.to)"
    }
    guard seedCount > 1 else { return servers }
    return "\(servers) and seed \(run.seed) (\(failingSeedCount) of \(seedCount) seeds fail)"
  }

  private var replayCommand: String? {
    guard SuiteOptions.current.hiddenTests?.contains(test) != true else { return nil }
    return CodeOrigin.sourceOption(of: lesson).map { run.replayCommand(lesson: lesson, test: test, sourceOption: $0) }
  }
}

extension Failure.Category {
  fileprivate init(_ category: Check.Category) {
    switch category {
    case .safety: self = .safety
    case .rule: self = .rule
    case .progress: self = .progress
    case .convention: self = .convention
    }
  }
}

extension Property {
  /// A test that finds no violation, but reaches an open hole, has neither passed nor failed.
  static let unjudged = Property(
    Failure.unjudged, "no vacuous pass",
    meaning: "The test found no violation, but it cannot pass until the holes that it reaches are filled.")
}

extension [String] {
  /// Formats hole numbers: `hole 1.3`, or `holes 1.3, 1.4`.
  var holeList: String { (count == 1 ? "hole " : "holes ") + joined(separator: ", ") }
}

extension String {
  /// The text indented by two spaces.
  fileprivate var indented: String { split(separator: "\n").map { "  \($0)" }.joined(separator: "\n") }

  /// The text wrapped to the terminal's width.
  var wrapped: String {
    var lines: [String] = []
    for word in split(separator: " ") {
      if let last = lines.last, last.count + 1 + word.count <= SuiteOptions.current.columns {
        lines[lines.count - 1] = last + " " + word
      } else {
        lines.append(String(word))
      }
    }
    return lines.joined(separator: "\n")
  }
}
