import Console
import Foundation
import TestTraits
import Testing

@testable import Course
@testable import lab

@Suite("The short report", .deadline)
struct SummaryTests {
  private let lesson = Lesson.all[0]

  private static func functions(_ place: String, _ holes: String...) -> ExecutedFunctions {
    let functions = holes.map {
      ExecutedFunctions.Function(name: "A.f\($0.suffix(1))", path: "Labs/A.swift", lines: 9...20, holes: [$0])
    }
    return ExecutedFunctions([ExecutedFunctions.Group(place: place, functions: functions)])
  }

  /// A report whose harmful run has this many events. The second breaks a rule, and the third is a cause of the last.
  private func report(
    events count: Int, besides others: [TestResult] = [], on terminal: Terminal = Terminal(columns: 80)
  ) -> Report {
    var diagnosis = Diagnosis()
    diagnosis.meaning = "At most one leader."
    diagnosis.advice = "Trace the votes."
    diagnosis.lead = "First broken rule: Votes. S2 voted twice."
    diagnosis.shrinking = Shrinking(from: 5000, to: count)
    diagnosis.events = (0..<count).map {
      Diagnosis.Event(position: $0, number: $0 + 1, milliseconds: $0, text: "event \($0 + 1)")
    }
    diagnosis.events[1].printed = ["hello"]
    diagnosis.events[1].importance = .lead
    diagnosis.events[2].importance = .cause
    diagnosis.events[count - 1].importance = .violation
    var failure = Failure(
      run: Run(servers: 3, seed: 7), failing: 2, seedCount: 9, property: "Election Safety", section: "§5.2",
      category: .safety,
      headline: "Expected one leader, but there are two.", report: "REPORT")
    failure.diagnosis = diagnosis
    let results = [
      TestResult(test: "Votes/good", title: "", points: 1, section: ""),
      TestResult(test: "LongRuns/bad", title: "a title", points: 1, section: "", failures: [failure], sizes: [3]),
    ]
    return Report(
      grade: Grade(lesson: lesson, source: .labs, results: others + results), browserHint: "",
      functions: ["LongRuns/bad": Self.functions("in event 2", "1.4")], terminal: terminal)
  }

  @Test("a rare safety failure is shown before a convention that fails in a short scripted test")
  func safetyFirst() {
    let convention = Failure(property: "Votes", section: "", category: .convention, headline: "", report: "")
    let scriptedTest = TestResult(
      test: "Votes/short", title: "", points: 1, section: "", failures: [convention], sizes: [3])
    let grade = Grade(lesson: lesson, source: .labs, results: [scriptedTest] + report(events: 4).grade.results)
    #expect(grade.reportedTest?.test == "LongRuns/bad")
  }

  @Test("it has the points, both moments of the run, the code that ran in the first, and the next commands")
  func layout() {
    #expect(
      report(events: 4).summary(fitting: 38) == """
        Lesson 1, leader election: your files in Labs/1-LeaderElection
          Votes 1/1  LongRuns 0/1
        1 of 2 tests passed, 1 failed.

        FAIL  LongRuns/bad: 3 servers, shrunk from 5000 events to 4
        Rule: Election Safety (§5.2; safety)
        At most one leader.

          1 0ms  event 1
        > 2 1ms  event 2
                 print: hello
        First broken rule: Votes. S2 voted twice.
        Your code in event 2:
          Labs/A.swift:9: A.f4 (hole 1.4)
          3 2ms  event 3
        ! 4 3ms  event 4
        Harm: Expected one leader, but there are two.

        Where to look: Trace the votes.

        Hint:    swift run lab hint 1.4
        Replay:  swift run lab replay 1 LongRuns/bad --servers 3 --seed 7
        Browser: \(RunPage.command)
        Details: swift run lab test 1 --verbose
        """)
  }

  @Test("a full screen loses the paths and the advice before the events that connect the two moments")
  func keepsCauses() {
    let text = report(events: 90).summary(fitting: 16)
    #expect(text.lines.count == 16 && !text.contains("Labs/A.swift") && !text.contains("Where to look"))
    #expect(text.contains("Your code in event 2: A.f4 (1.4).\n   3  2ms  event 3\n") && !text.contains("event 4\n"))
    #expect(text.contains("event 85\n") && text.contains("! 90 89ms"))
  }

  @Test("a failed component test follows the run, and only its holes get a hint")
  func componentTest() {
    let failure = Failure(property: "Votes", section: "", category: .rule, headline: "It granted a vote.", report: "")
    let component = TestResult(test: "Rules/vote", title: "", points: 1, section: "", failures: [failure])
    var report = report(events: 90, besides: [component])
    report.functions["Rules/vote"] = Self.functions("in this check", "1.3", "1.2")
    let text = report.summary(fitting: 22).replacing("\n", with: " ")
    #expect(
      text.contains("Rules/vote also fails. It granted a vote. Your code in this check: A.f3 (1.3), f2 (1.2).")
    )
    #expect(text.contains("lab hint N, for one of 1.2, 1.3 "))
    #expect(report.text.contains("FAIL  LongRuns/bad") && report.text.contains("FAIL  Rules/vote"))
    report.functions = [:]
    #expect(!report.summary(fitting: 22).contains("Hint"))
  }

  @Test("a replay has one row for each event, and marks both moments")
  func replay() throws {
    let result = try #require(report(events: 4).mainTest)
    let events = (0..<4).map { Diagnosis.Event(position: $0, number: $0 + 1, milliseconds: $0, text: "event") }
    #expect(
      Replay(lesson: lesson, result: result, trace: [], events: events).rows(on: Terminal()) == [
        "  1 0ms  event", "> 2 1ms  event", "First broken rule: Votes. S2 voted twice.", "  3 2ms  event",
        "! 4 3ms  event",
      ])
  }

  @Test("it fits any terminal, and keeps the diagnosis", arguments: [(80, 21), (80, 10), (40, 21), (200, 9), (20, 3)])
  func fits(columns: Int, rows: Int) {
    let terminal = Terminal(usesColor: true, columns: columns)
    let text = report(events: 90, on: terminal).summary(fitting: rows)
    let textWithoutColors = text.replacing(/\e\[\d+m/, with: "")
    let rowsPerLine = textWithoutColors.lines.map { max(1, ($0.count + columns - 1) / columns) }
    #expect(rowsPerLine.reduce(0, +) <= rows)
    guard columns > 20 else { return }
    #expect(text.contains("twice.") && text.contains("are two") && text.contains("f4"))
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

  @Test("warnings appear with a failure, starting with those in a function that the report names")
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
    let grade = report(events: 4).grade
    let event = SuiteEvent(.failed(try #require(grade.reportedTest?.shownFailure)), of: "LongRuns/bad")
    let line = String(decoding: try event.line(), as: UTF8.self)
    #expect(try SuiteEvent(line: line) == event && SuiteEvent.Kind.failed.starts(line))
    #expect(try !GradeDocument(grade).json().contains("Trace the votes"))
  }
}
