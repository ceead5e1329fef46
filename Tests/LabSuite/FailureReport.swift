import Checkers
import SuiteProtocol

/// What a failing run has left, for those who look for the mistake.
struct Evidence {
  /// The end of the run, drawn for a terminal. Nil where a test plays no run.
  var chart: String?
  /// The servers' logs at the end, if they show what is wrong.
  var logs = ""
  /// The end of what the code under test printed.
  var printed = ""
  /// The file with the whole run as data, if it was recorded.
  var recording: String?
  /// How many events the run had.
  var events = 0
}

/// The failure of a test: which property does not hold, what happened, and how to replay it.
struct FailureReport {
  let lesson: Int
  let test: String
  let run: Run
  let violation: Violation
  let evidence: Evidence
  /// The seeds on which the test fails, of how many that were played.
  let failingSeeds: [UInt64]
  let seedsPlayed: Int
  /// The open holes that the runs reached.
  let holes: [String]

  /// On how many seeds the test fails. Missing coverage is missing on every seed.
  private var seedsFailing: Int { failingSeeds.isEmpty ? seedsPlayed : failingSeeds.count }

  /// The failure as it is written to the ledger.
  var failure: Failure {
    Failure(
      run: run.isSimulated ? run : nil, failing: seedsFailing, played: seedsPlayed, property: violation.property.name,
      section: violation.property.section, holes: holes, headline: violation.explanation, report: text,
      recording: evidence.recording, events: evidence.events)
  }

  private var text: String {
    let printed = evidence.printed.isEmpty ? [] : ["Your code printed:\n\(evidence.printed.indented)"]
    if violation.property == .unjudged {
      return (["\(violation.explanation.wrapped)\n\(violation.property.meaning.wrapped)"] + printed)
        .joined(separator: "\n\n")
    }
    var parts = [
      "\(violation.property.name) (\(violation.property.section))\n" + violation.property.meaning.wrapped,
      violation.explanation.wrapped,
    ]
    if let drawing = violation.drawing { parts.append(drawing) }
    if let chart = evidence.chart { parts.append("The last events, with \(circumstances):\n\n\(chart)") }
    if !evidence.logs.isEmpty {
      let heading = "The logs then, by the terms of their entries, with a bar after the committed ones:"
      parts.append("\(heading.wrapped)\n\n\(evidence.logs.indented)")
    }
    parts += printed
    parts.append("Where to look: \(violation.advice)".wrapped)
    if !holes.isEmpty {
      parts.append("This run also reached \(holes.count == 1 ? "an open hole" : "open holes"): \(holes.holes).")
    }
    if evidence.chart != nil {
      parts.append("Replay the run, with all events; with --play, stop it and take over:\n  \(replayCommand)")
      if violation.moment == nil, SuiteOptions.current.hasSolution {
        parts.append("See the first event that the solution handles in another way:\n  \(comparison)")
      }
    }
    return parts.joined(separator: "\n\n")
  }

  private var circumstances: String {
    let servers = run.servers == 1 ? "1 server" : "\(run.servers) servers"
    guard seedsPlayed > 1 else { return servers }
    return "\(servers) and seed \(run.seed) (it fails on \(seedsFailing) of \(seedsPlayed) seeds played)"
  }

  private var comparison: String { replayCommand + " --compare" }

  private var replayCommand: String {
    let command = "swift run lab replay \(lesson) \(test)"
    let which = " --servers \(run.servers) --seed \(run.seed)"
    return command + which + SuiteOptions.current.sourceOption(of: lesson)
  }
}

extension Property {
  /// A test that finds no violation, but reaches an open hole, has neither passed nor failed.
  static let unjudged = Property(
    Failure.unjudged, "no vacuous pass",
    meaning: "The test found no violation. It passes when all holes that it needs are filled.",
    advice: "Fill the hole.")
}

extension [String] {
  /// The numbers of holes, in words: `hole 1.3`, or `holes 1.3, 1.4`.
  var holes: String { (count == 1 ? "hole " : "holes ") + joined(separator: ", ") }
}

extension String {
  /// The text with two spaces before each line.
  fileprivate var indented: String { split(separator: "\n").map { "  \($0)" }.joined(separator: "\n") }

  /// The text in lines as wide as the terminal, broken between words.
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
