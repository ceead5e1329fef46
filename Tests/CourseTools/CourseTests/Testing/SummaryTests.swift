import Console
import Foundation
import TestTraits
import Testing

@testable import Course
@testable import lab

@Suite("The short report", .deadline)
struct SummaryTests {
  private let lesson = Lesson.all[0]

  /// A report whose failing run has this many events. The second one is a cause, and the last one the violation.
  private func report(events count: Int, on terminal: Terminal = Terminal(columns: 80)) -> Report {
    var diagnosis = Diagnosis()
    diagnosis.meaning = "At most one leader."
    diagnosis.advice = "Trace the votes."
    diagnosis.shrinking = Shrinking(from: 5000, to: count)
    func role(of event: Int) -> Diagnosis.Event.Role {
      if event == count - 1 { return .violation }
      return event == 1 ? .cause : .other
    }
    diagnosis.events = (0..<count).map {
      Diagnosis.Event(
        number: $0, time: "\($0).000", text: "event \($0)", printed: $0 == 1 ? ["hello"] : [],
        role: role(of: $0))
    }
    var failure = Failure(
      run: Run(servers: 3, seed: 7), failing: 2, seedCount: 9, property: "Election Safety", section: "§5.2",
      category: .safety,
      headline: "Expected one leader, but there are two.", report: "REPORT")
    failure.diagnosis = diagnosis
    let results = [
      TestResult(test: "Votes/good", title: "", points: 1, section: ""),
      TestResult(test: "LongRuns/bad", title: "a title", points: 1, section: "", failures: [failure], sizes: [3]),
    ]
    let suspects = SuspectFunctions(
      locations: [.init(path: "Labs/A.swift", lines: 9...20, function: "vote", hole: "1.4")], hole: "1.4")
    return Report(
      grade: Grade(lesson: lesson, source: .labs, results: results), browserHint: "", suspects: suspects,
      hasHints: true,
      terminal: terminal)
  }

  @Test("a rare safety failure is shown before a convention that fails in a short scripted test")
  func safetyFirst() {
    let convention = Failure(property: "Votes", section: "", category: .convention, headline: "", report: "")
    let scriptedTest = TestResult(
      test: "Votes/short", title: "", points: 1, section: "", failures: [convention], sizes: [3])
    let grade = Grade(lesson: lesson, source: .labs, results: [scriptedTest] + report(events: 3).grade.results)
    #expect(grade.reportedTest?.test == "LongRuns/bad")
  }

  @Test("it has the points, the rule, the events with their output, where to look, and the next commands")
  func layout() {
    #expect(
      report(events: 3).summary(fitting: 38) == """
        Lesson 1, leader election: your files in Labs/1-LeaderElection
          Votes 1/1  LongRuns 0/1
        1 of 2 tests passed, 1 failed.

        FAIL  LongRuns/bad: a title
        Rule: Election Safety (§5.2; safety)
        At most one leader.

        Harm: Expected one leader, but there are two.

        The run (3 servers, seed 7; 2 of 9 seeds fail) was shrunk from 5000 events to 3;
        other messages are lost. Times are in ms; > led to the violation at !:
          0.000  event 0
        > 1.000  event 1
                 print: hello
        ! 2.000  event 2

        Where to look: Trace the votes.
        Suspects, from the code that this test ran:
          Labs/A.swift:9: vote (hole 1.4)

        Hint:    swift run lab hint 1.4
        Replay:  swift run lab replay 1 LongRuns/bad --servers 3 --seed 7
        Browser: \(RunPage.command)
        Details: swift run lab test 1 --verbose
        """)
  }

  @Test("a long run loses the events that did not lead to the violation first, oldest first")
  func keepsCauses() {
    let text = report(events: 90).summary(fitting: 38)
    #expect(text.lines.count == 38)
    #expect(text.contains(">  1.000  event 1\n") && text.contains("! 89.000"))
    #expect(text.contains(" more\n  7") && text.contains("event 88") && !text.contains("event 2\n"))
  }

  @Test("it fits any terminal, and keeps the diagnosis", arguments: [(80, 21), (80, 10), (40, 21), (200, 9), (20, 3)])
  func fits(columns: Int, rows: Int) {
    let terminal = Terminal(usesColor: true, columns: columns)
    let text = report(events: 90, on: terminal).summary(fitting: rows)
    let textWithoutColors = text.replacing(/\e\[\d+m/, with: "")
    let rowsPerLine = textWithoutColors.lines.map { max(1, ($0.count + columns - 1) / columns) }
    #expect(rowsPerLine.reduce(0, +) <= rows)
    guard columns > 20 else { return }
    #expect(text.contains("Election Safety") && text.contains("but there are two") && text.contains("A.swift:9"))
  }

  @Test("a long message is shortened, so that the total and the next step stay on the screen")
  func keepsNextStep() {
    let headline = String(repeating: "word ", count: 500)
    let failure = Failure(property: "Votes", section: "", headline: headline, report: "")
    let result = TestResult(test: "Rules/long", title: "", points: 1, section: "", failures: [failure])
    let report = Report(grade: Grade(lesson: lesson, source: .labs, results: [result]), terminal: Terminal())
    let text = report.summary(fitting: 22)
    #expect(text.lines.count == 22 && text.contains("1 failed") && text.contains("--only Rules/long"))
  }

  @Test("warnings appear with a failure, starting with those in a suspect")
  func showsWarnings() {
    var report = report(events: 90)
    report.warnings = [(1, "variable 'a' was never mutated"), (2, "other"), (12, "unused")].map {
      CompilerWarning(path: "Labs/A.swift", line: $0, message: $1)
    }
    let lines = "Labs/A.swift:12: warning: unused\nLabs/A.swift:2: warning: other\n"
    #expect(report.summary(fitting: 22).contains(lines + "… and 1 more warning"))
    #expect(report.text.contains(lines + "Labs/A.swift:1: "))
  }

  @Test("in a small terminal, compiler errors are cut short to leave room for the closing message")
  func fitsErrors() {
    let output = (1...30).map { "/p/Labs/1-LeaderElection/A.swift:\($0):1: error: wrong\n 1 | wrong\n\n" }.joined()
    let brokenBuild = BrokenBuild(output: CompilerOutput(output, of: "/p"), lesson: lesson, source: .labs)
    let text = brokenBuild.text(fitting: 12, on: Terminal())
    #expect(text.lines.count <= 12 && text.contains("A.swift:1:1") && text.hasSuffix("does not compile yet."))
  }

  @Test("the diagnosis is sent through the event stream, but is omitted from the JSON output")
  func keepsJSON() throws {
    let grade = report(events: 3).grade
    let event = SuiteEvent(.failed(try #require(grade.reportedTest?.shownFailure)), of: "LongRuns/bad")
    let line = String(decoding: try event.line(), as: UTF8.self)
    #expect(try SuiteEvent(line: line) == event && SuiteEvent.Kind.failed.starts(line))
    #expect(try !GradeDocument(grade).json().contains("Trace the votes"))
  }
}
