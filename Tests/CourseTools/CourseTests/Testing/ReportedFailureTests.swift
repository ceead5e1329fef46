import TestTraits
import Testing

@testable import Course
@testable import lab

@Suite("Which failure is shown first", .deadline)
struct ReportedFailureTests {
  /// A failure on `failing` of `seedCount` seeds. With 0 servers, the test called the student's code directly.
  private func failure(
    _ servers: Int = 3, failing: Int = 1, of seedCount: Int = 1, holes: [String] = []
  ) -> Failure {
    Failure(
      run: servers == 0 ? nil : Run(servers: servers, seed: 7), failing: failing, seedCount: seedCount, property: "P",
      section: "§5.2", holes: holes, headline: "", report: "")
  }

  private func result(_ test: String, _ failures: Failure..., termination: Termination? = nil, seed: UInt64 = 1)
    -> TestResult
  {
    TestResult(
      test: test, title: "", points: 1, section: "", failures: failures, lastRun: Run(servers: 3, seed: seed),
      sizes: failures.contains { $0.run == nil } ? [] : [3], termination: termination)
  }

  /// The name of the test that the report describes in full.
  private func reportedTest(_ results: TestResult...) -> String? {
    Grade(lesson: Lesson.all[0], source: .labs, results: results).reportedTest?.test
  }

  @Test("a test that fails on every seed ranks above one that fails on some, regardless of suite")
  func prefersEverySeed() {
    let rare = result("A/rare", failure(failing: 1, of: 20))
    let consistent = result("B/consistent", failure(5, failing: 3, of: 3))
    #expect(reportedTest(rare, consistent) == "B/consistent")
  }

  @Test("direct calls rank above scripted runs, scripted above randomized, and small clusters above large")
  func prefersScripts() {
    let random = result("A/random", failure(1, failing: 3, of: 3))
    let fiveServers = result("B/five", failure(5))
    let threeServers = result("C/three", failure(3))
    let direct = result("D/direct", failure(0))
    #expect(reportedTest(random, fiveServers) == "B/five")
    #expect(reportedTest(random, fiveServers, threeServers) == "C/three")
    #expect(reportedTest(random, fiveServers, threeServers, direct) == "D/direct")
  }

  @Test("excess messages and liveness failures rank below other violations, and long runs below short ones")
  func prefersCauses() {
    func failed(_ property: String, after events: Int) -> Failure {
      Failure(run: Run(servers: 3, seed: 1), property: property, section: "", headline: "", report: "", events: events)
    }
    let symptomsOnly = result("A/symptoms", failed("Bounded cost", after: 3), failed("Liveness", after: 3))
    let long = result("B/long", failed("Election Safety", after: 90))
    #expect(reportedTest(symptomsOnly, long) == "B/long")
    #expect(reportedTest(symptomsOnly, long, result("C/short", failed("Election Safety", after: 9))) == "C/short")
  }

  @Test("the first failed component test is shown, even if a later test is unsafe")
  func followsHoles() {
    let violation = Failure(property: "P", section: "", category: .safety, headline: "", report: "")
    #expect(reportedTest(result("Electors/b", violation), result("Rules/a", failure(0))) == "Rules/a")
  }

  @Test(
    "a crash or a hang is shown, even if an earlier test reached an open hole",
    arguments: [Termination.Kind.trapped, .timedOut])
  func showsTraps(kind: Termination.Kind) {
    let trap = result("Rules/trap", termination: Termination(kind: kind, reason: ""))
    #expect(reportedTest(result("Quorums/open", failure(0, holes: ["1.9"])), trap) == "Rules/trap")
  }

  @Test("ties go to the earliest test in the lesson")
  func keepsOrder() {
    #expect(
      reportedTest(result("Votes/a", failure()), result("Rules/b", failure()), result("Rules/c", failure()))
        == "Rules/b")
    #expect(reportedTest(result("A/good")) == nil)
  }

  @Test(
    "a crash in the first run ranks like a scripted failure, and a later crash like a randomized one"
  )
  func ranksCrashes() {
    let termination = Termination(kind: .exited, reason: "called exit")
    let random = result("B/random", failure(failing: 3, of: 3))
    #expect(reportedTest(random, result("C/crash", termination: termination)) == "C/crash")
    #expect(reportedTest(result("A/crash", termination: termination, seed: 9), random) == "B/random")
  }

  @Test("the most informative of a test's failures is shown")
  func choosesFailure() {
    let result = result("A/a", failure(5), failure(3), failure(1, failing: 1, of: 20))
    #expect(result.shownFailure?.run?.servers == 3)
  }

  @Test("a failure that reached no open hole ranks above the next hole")
  func prefersConclusiveFailure() {
    let open = result("A/open", failure(0, holes: ["1.1"]))
    let both = result("B/both", failure(holes: ["1.1"]), failure(5, failing: 1, of: 20))
    #expect(reportedTest(open, both) == "B/both")
    #expect(both.shownFailure?.holes == [])
    #expect(both.hasConclusiveFailure && !open.hasConclusiveFailure)
  }

  @Test("of the tests that reach the first hole, the one that reaches the fewest others is shown")
  func choosesByHoles() {
    let other = result("A/other", failure(0, holes: ["1.2"]))
    let wide = result("B/wide", failure(0, holes: ["1.1", "1.2"]))
    let narrow = result("C/narrow", failure(5, holes: ["1.1"]))
    #expect(reportedTest(other, wide, narrow) == "C/narrow")
  }
}
