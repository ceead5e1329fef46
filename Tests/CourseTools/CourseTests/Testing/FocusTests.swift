import TestTraits
import Testing

@testable import Course
@testable import lab

@Suite("Which failure is shown first", .deadline)
struct FocusTests {
  private func failure(
    _ servers: Int = 3, failing: Int = 1, of seedCount: Int = 1, holes: [String] = []
  ) -> Failure {
    Failure(
      run: servers == 0 ? nil : Run(servers: servers, seed: 7), failing: failing, played: seedCount, property: "P",
      section: "§5.2", holes: holes, headline: "", report: "")
  }

  private func result(_ test: String, _ failures: Failure..., termination: Termination? = nil, seed: UInt64 = 1)
    -> TestResult
  {
    TestResult(
      test: test, title: "", points: 1, section: "", failures: failures, lastRun: Run(servers: 3, seed: seed),
      sizes: failures.contains { $0.run == nil } ? [] : [3], death: termination)
  }

  private func focus(_ results: TestResult...) -> String? {
    Grade(lesson: Lesson.all[0], source: .labs, results: results).reportedTest?.test
  }

  @Test("a test that fails on every seed ranks above one that fails on some, regardless of chapter")
  func prefersEverySeed() {
    let rare = result("A/rare", failure(failing: 1, of: 20))
    let consistent = result("B/sure", failure(5, failing: 3, of: 3))
    #expect(focus(rare, consistent) == "B/sure")
  }

  @Test("direct calls rank above scripted runs, scripted above randomized, and small clusters above large")
  func prefersScripts() {
    let random = result("A/random", failure(1, failing: 3, of: 3))
    let five = result("B/five", failure(5))
    let three = result("C/three", failure(3))
    let direct = result("D/direct", failure(0))
    #expect(focus(random, five) == "B/five")
    #expect(focus(random, five, three) == "C/three")
    #expect(focus(random, five, three, direct) == "D/direct")
  }

  @Test("a violated rule ranks above cost and liveness failures, and short runs above long ones")
  func prefersCauses() {
    func failed(_ property: String, after events: Int) -> Failure {
      Failure(run: Run(servers: 3, seed: 1), property: property, section: "", headline: "", report: "", events: events)
    }
    let symptoms = result("A/symptoms", failed("Bounded cost", after: 3), failed("Liveness", after: 3))
    let long = result("B/long", failed("Election Safety", after: 90))
    #expect(focus(symptoms, long) == "B/long")
    #expect(focus(symptoms, long, result("C/short", failed("Election Safety", after: 9))) == "C/short")
  }

  @Test("the first failed component test is shown, even if a later test is unsafe")
  func followsHoles() {
    let violation = Failure(property: "P", section: "", category: .safety, headline: "", report: "")
    #expect(focus(result("Electors/b", violation), result("Rules/a", failure(0))) == "Rules/a")
  }

  @Test("a crash or a hang is shown, even if an earlier test is open", arguments: [Termination.Kind.trapped, .endless])
  func showsTraps(kind: Termination.Kind) {
    let trap = result("Rules/trap", termination: Termination(kind: kind, words: ""))
    #expect(focus(result("Quorums/open", failure(0, holes: ["1.9"])), trap) == "Rules/trap")
  }

  @Test("ties go to the earliest test in the lesson")
  func keepsOrder() {
    #expect(
      focus(result("Votes/a", failure()), result("Rules/b", failure()), result("Rules/c", failure())) == "Rules/b")
    #expect(focus(result("A/good")) == nil)
  }

  @Test(
    "a crash in the first run ranks like a scripted failure, and a later crash like a randomized one"
  )
  func ranksDeaths() {
    let termination = Termination(kind: .exited, words: "called exit")
    let random = result("B/random", failure(failing: 3, of: 3))
    #expect(focus(random, result("C/dead", termination: termination)) == "C/dead")
    #expect(focus(result("A/dead", termination: termination, seed: 9), random) == "B/random")
  }

  @Test("the most informative of a test's failures is shown")
  func choosesFailure() {
    let result = result("A/a", failure(5), failure(3), failure(1, failing: 1, of: 20))
    #expect(result.shownFailure?.run?.servers == 3)
  }

  @Test("a failure that reached no open hole ranks above the next hole")
  func prefersJudged() {
    let open = result("A/open", failure(0, holes: ["1.1"]))
    let both = result("B/both", failure(holes: ["1.1"]), failure(5, failing: 1, of: 20))
    #expect(focus(open, both) == "B/both")
    #expect(both.shownFailure?.holes == [])
    #expect(both.hasConclusiveFailure && !open.hasConclusiveFailure)
  }

  @Test("of the tests that reach the first hole, the one that reaches the fewest others is shown")
  func choosesByHoles() {
    let other = result("A/other", failure(0, holes: ["1.2"]))
    let wide = result("B/wide", failure(0, holes: ["1.1", "1.2"]))
    let narrow = result("C/narrow", failure(5, holes: ["1.1"]))
    #expect(focus(other, wide, narrow) == "C/narrow")
  }
}
