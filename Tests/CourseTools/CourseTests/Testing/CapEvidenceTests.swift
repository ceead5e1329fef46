import Console
import TestTraits
import Testing

@testable import Course
@testable import lab

/// A report shows the run that caps the mark, although a failed component test would otherwise come first.
@Suite("The evidence for a capped mark", .deadline)
struct CapEvidenceTests {
  private let componentFailure = TestResult(
    test: "Replicas/snapshots", title: "a title", points: 1, section: "",
    failures: [
      Failure(property: "Snapshots", section: "§7", category: .convention, headline: "No sessions.", report: "")
    ])

  /// A test with a harmful run of this length.
  private func unsafeResult(_ test: String, _ headline: String, events: Int = 50, holes: [String] = []) -> TestResult {
    var failure = Failure(
      run: Run(servers: 3, seed: 7), property: "A rule", section: "§8", category: holes.isEmpty ? .safety : .progress,
      holes: holes, headline: headline, report: "", events: events)
    var diagnosis = Diagnosis()
    diagnosis.canShrink = true
    diagnosis.events = [Diagnosis.Event(position: 0, number: 1, milliseconds: 0, text: "an event")]
    failure.diagnosis = diagnosis
    failure.inconclusive = holes.isEmpty ? nil : .hole
    return TestResult(test: test, title: "", points: 1, section: "", failures: [failure], sizes: [3])
  }

  /// The report for lab 6, in which these tests fail and 97 points' worth of tests pass.
  private func report(_ failing: TestResult..., open: [OpenHole] = []) throws -> Report {
    let lesson = try Lesson.named("6")
    let results = [TestResult(test: "Stores/basics", title: "", points: 97, section: "")] + failing
    var grade = Grade(lesson: lesson, source: .labs, results: results, openHoles: open)
    let rubric = try Checkout.repository.settings(for: [lesson]).rubric
    var table = PointsTable()
    try table.add(results.map { "\($0.test) \($0.points)" }.joined(separator: "\n"), from: "")
    grade.mark = Mark(of: table.markedTests(with: results), inLab: 6, by: rubric)
    return Report(grade: grade, terminal: Terminal(columns: 80))
  }

  @Test("the shortest harmful run comes with its command, and with the failed component test")
  func showsBoth() throws {
    let report = try report(
      componentFailure, unsafeResult("Restarts/early", "S1 replied early."),
      unsafeResult("Restarts/read", "C2 read 7.", events: 9))
    for text in [report.summary(fitting: 22), report.summary(fitting: 10), report.text] {
      #expect(text.contains("Harm (Restarts/read)") && text.contains("Harm: C2 read 7."))
      #expect(text.contains("lab replay 6 Restarts/read --servers 3 --seed 7") && text.contains("Replicas/snapshots"))
    }
  }

  @Test("a run that shows its first broken rule is preferred to a shorter one that does not")
  func prefersLead() throws {
    var long = unsafeResult("Restarts/long", "S1 did a.")
    long.failures[0].diagnosis?.lead = "First broken rule"
    #expect(try report(unsafeResult("Restarts/short", "S1 did b.", events: 9), long).mainTest?.test == "Restarts/long")
  }

  @Test("a long description stays whole, and another test's gives way to it")
  func keepsResult() throws {
    let longText = String(repeating: "word ", count: 150)
    var verboseFailure = componentFailure
    verboseFailure.failures = [Failure(property: "Snapshots", section: "", headline: longText, report: "")]
    let text = try report(verboseFailure, unsafeResult("Restarts/early", longText + "but it did.")).summary(fitting: 20)
    #expect(text.replacing("\n", with: " ").contains("Harm: \(longText)but it did.") && !text.contains("…"))
  }

  @Test("a failure that shows the harm itself appears once")
  func noRepetition() throws {
    let text = try report(unsafeResult("Restarts/a", "S1 did a."), unsafeResult("Restarts/b", "S1 did b.")).summary(
      fitting: 22)
    #expect(text.ranges(of: "Harm:").count == 1 && text.ranges(of: "S1 did").count == 1)
  }

  @Test("of several failures with the same run, the harm is the one that the replay shows")
  func sameRun() throws {
    var result = unsafeResult("Safety/many", "The first scenario failed.")
    result.failures += unsafeResult("Safety/many", "The second scenario failed.").failures
    let replayed = try #require(result.shownFailure?.headline)
    #expect(try report(componentFailure, result).summary(fitting: 22).contains("Harm: \(replayed)"))
  }

  @Test("a lab that is not capped shows no harm")
  func uncapped() throws { #expect(try !report(componentFailure).summary(fitting: 22).contains("Harm")) }

  @Test("an unsafe run that reached an open hole is shown, and is not blamed on the hole alone")
  func openHole() throws {
    let report = try report(
      unsafeResult("Partitions/churn", "C2 read 7.", holes: ["6.21"]),
      open: [OpenHole(number: "6.21", file: "A.swift", line: 1)])
    let text = report.summary(fitting: 22).replacing("\n", with: " ")
    #expect(text.contains("unfilled hole 6.21, or code that is already written. Unsafe run: C2 read 7."))
    #expect(!text.contains("is done") && text.contains("Fill hole 6.21"))
  }

  @Test("a crash that caps the mark is shown beside the failed component test")
  func crash() throws {
    var trapped = TestResult(test: "LongRuns/faults", title: "", points: 1, section: "", sizes: [5])
    trapped.lastRun = Run(servers: 5, seed: 2)
    trapped.termination = Termination(kind: .trapped, reason: "trapped: Index out of range")
    let text = try report(componentFailure, trapped).summary(fitting: 22)
    #expect(
      text.contains("Crash: The run trapped: Index out of range\nReplay:  swift run lab replay 6 LongRuns/faults"))
  }
}
