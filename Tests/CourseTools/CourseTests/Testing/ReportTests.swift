import Console
import TestTraits
import Testing

@testable import Course
@testable import lab

@Suite("The text report", .deadline)
struct ReportTests {
  private let lesson = Lesson.all[0]
  private let terminal = Terminal(columns: 120)

  /// A test worth 5 points. It passed unless it has failures or terminated its process.
  private func result(_ test: String, failures: [Failure] = [], termination: Termination? = nil) -> TestResult {
    TestResult(
      test: test, title: "a title", points: 5, section: "§5.2", seconds: 0.125, failures: failures,
      lastRun: Run(servers: 3, seed: 7), termination: termination)
  }

  /// A failure in a run that reached these open holes.
  private func failure(_ headline: String, holes: [String]) -> Failure {
    Failure(property: "Election Safety", section: "§5.2", holes: holes, headline: headline, report: "REPORT")
  }

  @Test("the output of passing tests is shown, unless many tests printed something")
  func showsPrintouts() {
    func text(of count: Int) -> String {
      var results = (1...count).map { result("A/t\($0)") }
      for index in results.indices { results[index].printed = "one\ntwo" }
      return Report(grade: Grade(lesson: lesson, source: .labs, results: results), terminal: terminal).text
    }
    #expect(text(of: 1).contains("In A/t1, your code printed:\n  one\n  two"))
    #expect(text(of: 4).contains("in 4 passing tests. To see it, select one test with `--only A/t1`."))
  }

  @Test("the report has all results, a summary of other failures, and the first hole's failure in full")
  func showsFirstFailure() {
    var passing = result("A/good")
    passing.seeds = 20
    let grade = Grade(
      lesson: lesson, source: .labs,
      results: [
        passing, result("A/bad", failures: [failure("two leaders", holes: ["1.10"])]),
        result("B/worse", failures: [failure("no leader", holes: ["1.9"])]),
      ],
      openHoles: [OpenHole(number: "1.9", file: "A.swift", line: 3)])
    #expect(
      Report(grade: grade, terminal: terminal).text == """
        Lesson 1, leader election: your files in Labs/1-LeaderElection

                points  seeds    time  test
        A
          ok       5/5     20  0.13 s  good   a title
          open     0/5      -  0.13 s  bad    a title
        B
          open     0/5      -  0.13 s  worse  a title

        1 of 3 tests passed, 2 open.

        1 other test reached an open hole and cannot be judged yet.

        Hole 1.8 is done: no test fails so far.

        Fill hole 1.9 first (A.swift:3)

        open  B/worse: a title

        REPORT
        """)
  }

  @Test("tests that were not run are counted")
  func countsSkippedTests() {
    let grade = Grade(lesson: lesson, source: .labs, results: [result("A/bad", termination: nil)])
    #expect(!Report(grade: grade, terminal: terminal).text.contains("not run"))
    #expect(
      Report(grade: grade, skippedCount: 2, terminal: terminal).text.contains(
        "\n2 other tests were not run, because too many tests timed out."))
  }

  @Test("an open hole in an earlier lesson comes first, regardless of which holes the tests reached")
  func namesEarlierHoles() {
    let grade = Grade(
      lesson: Lesson.all[1], source: .allLabs,
      results: [result("A/bad", failures: [failure("no leader", holes: ["1.7", "2.3"])])],
      openHoles: [
        OpenHole(number: "1.1", file: "A.swift", line: 3), OpenHole(number: "1.7", file: "B.swift", line: 5),
        OpenHole(number: "2.3", file: "C.swift", line: 7),
      ])
    #expect(Report(grade: grade, terminal: terminal).text.contains("Fill hole 1.1 first (A.swift:3)"))
  }

  @Test("a test that terminates its process fails, even if it reached an open hole")
  func crashAtOpenHole() {
    let crashed = result(
      "A/dies", failures: [failure("x", holes: ["1.1"])], termination: Termination(kind: .trapped, reason: "trapped"))
    #expect(crashed.verdict == .failed)
    #expect(result("A/open", failures: [failure("x", holes: ["1.1"])]).verdict == .open)
    #expect(result("A/good").verdict == .passed)
  }

  @Test("the heading names the tested files and the student's earlier lessons")
  func headingNamesFiles() {
    let third = Lesson.all[2]
    func heading(_ source: CodeSource) -> String {
      let grade = Grade(lesson: third, source: source, results: [result("A/good")])
      return String(Report(grade: grade, terminal: terminal).text.lines[0])
    }
    #expect(heading(.labs) == "Lesson 3, persistence: your files in Labs/3-Persistence")
    #expect(heading(.allLabs) == heading(.labs) + ", with your own lessons 1 and 2")
    #expect(CodeSource.allLabs.description(for: lesson, own: [lesson]) == "your files in Labs/1-LeaderElection")
  }

  /// A failure on `failing` of `seedCount` seeds, in a cluster of this size.
  private func failure(_ servers: Int, failing: Int = 1, of seedCount: Int = 1, _ headline: String) -> Failure {
    Failure(
      run: Run(servers: servers, seed: 7), failing: failing, seedCount: seedCount, property: "Liveness",
      section: "§5.2",
      headline: headline, report: "REPORT")
  }

  @Test("each other failure takes one line, with the cluster sizes and seeds for which it fails")
  func listsOtherFailures() {
    var failsOnSomeSeeds = result("B/some", failures: [failure(5, failing: 2, of: 20, "no leader")])
    failsOnSomeSeeds.sizes = [1, 3, 5]
    var failsAlways = result("C/all", failures: [failure(3, "two leaders\nsecond line"), failure(5, "two")])
    failsAlways.sizes = [3, 5]
    let longFailure = result("D/long", failures: [failure(3, String(repeating: "long ", count: 30))])
    let truncatedHeadline = String(repeating: "long ", count: 30).prefix(120 - "  D/long  …".count)
    let open = result("E/open", failures: [failure("two", holes: ["1.2"])])
    let reported = result("A/bad", failures: [failure(1, "bad")])
    let grade = Grade(
      lesson: lesson, source: .labs, results: [reported, failsOnSomeSeeds, failsAlways, longFailure, open])
    let text = Report(grade: grade, terminal: terminal).text
    #expect(
      text.contains(
        """
        Other failures:
          B/some  with 5 servers, on 2 of 20 seeds: no leader
          C/all   two leaders
          D/long  \(truncatedHeadline)…

        1 other test reached an open hole and cannot be judged yet.

        FAIL  A/bad
        """), "\(text)")
    #expect(text.hasSuffix("REPORT\n\nFill hole 1.2 after that"))
  }

  @Test("the full failure lists the cluster sizes that fail and pass")
  func listsClusterSizes() {
    var result = result("A/bad", failures: [failure(3, "bad"), failure(5, "bad")])
    #expect(result.otherCases == "1 other case of this test also failed.")
    result.sizes = [3, 5]
    #expect(result.otherCases == "This test fails with 3 and 5 servers.")
    result.sizes = [1, 2, 3, 4, 5]
    #expect(result.otherCases == "This test fails with 3 and 5 servers, and passes with 1, 2 and 4.")
    result.failures = [failure(3, failing: 1, of: 20, "bad"), failure(5, failing: 2, of: 20, "bad")]
    #expect(result.failureConditions == "with 3 and 5 servers, on some seeds")
    result.failures = [failure(1, "bad")]
    #expect(result.otherCases == "This test fails with 1 server, and passes with 2, 3, 4 and 5.")
    #expect(self.result("A/bad", failures: [failure(1, "bad")]).otherCases == nil)
  }

  @Test("tests are sorted by suite, and keep their order within a suite")
  func ordersBySuite() {
    let results = ["Timers/b", "Timers/a", "Unknown/x", "Quorums/c", "Rules/d"].map { result($0) }
    let grade = Grade(lesson: lesson, source: .labs, results: results)
    #expect(grade.results.map(\.test) == ["Quorums/c", "Rules/d", "Timers/b", "Timers/a", "Unknown/x"])
  }

  @Test("if all tests pass, the report has only the table and the totals")
  func showsSuccess() {
    let grade = Grade(lesson: lesson, source: .reference, results: [result("A/good")])
    let text = Report(grade: grade, terminal: terminal).text
    #expect(text.hasSuffix("1 of 1 test passed."))
    #expect(Report(grade: grade, next: "NEXT", terminal: terminal).text == text + "\n\nNEXT")
    #expect(text.hasPrefix("Lesson 1, leader election: the reference solution in Sources/1-LeaderElection"))
  }

  @Test("a crash is reported with its last event and the command that replays it")
  func reportsCrash() {
    let crashed = result("A/dies", termination: Termination(kind: .trapped, reason: "trapped"))
    let events = (0..<30).map { Diagnosis.Event(position: $0, number: $0 + 1, milliseconds: 0, text: "event") }
    func text(_ source: CodeSource) -> String {
      PostMortem(result: crashed, lesson: 1, source: source, rerun: .terminated(events: events)).text(on: Terminal())
    }
    #expect(text(.labs).contains("The run with 3 servers and seed 7 trapped"))
    #expect(text(.labs).contains("the event at !:\n   6 0ms  event\n") && text(.labs).contains("! 30 0ms  event"))
    #expect(text(.labs).hasSuffix("swift run lab replay 1 A/dies --servers 3 --seed 7"))
    #expect(text(.allLabs).hasSuffix("--seed 7 --mine"))
  }

  @Test("a crash names the unfilled holes that its run had reached")
  func blamesHoles() {
    let crashed = result("A/dies", termination: Termination(kind: .trapped, reason: "trapped"))
    var postMortem = PostMortem(result: crashed, lesson: 1, source: .labs, rerun: .terminated(events: []))
    #expect(!postMortem.text(on: Terminal()).contains("unfilled"))
    postMortem.holes = ["1.3"]
    #expect(postMortem.text(on: Terminal()).contains("It had reached unfilled hole 1.3, which may be the cause."))
  }

  @Test("a crash that does not recur in the same run is reported as nondeterminism")
  func reportsNondeterminism() {
    let crashed = result("A/dies", termination: Termination(kind: .exited, reason: "called exit"))
    let text = PostMortem(result: crashed, lesson: 1, source: .labs, rerun: .completed).text(on: Terminal())
    #expect(text.replacing("\n", with: " ").contains("the code is not deterministic"))
  }

  @Test(
    "times have two decimal places",
    arguments: [(0, "0.00"), (0.004, "0.00"), (0.125, "0.13"), (1.999, "2.00"), (12.5, "12.50")])
  func formatsTimes(seconds: Double, text: String) {
    #expect(seconds.twoDecimals == text)
  }
}
