import TestTraits
import Testing

@testable import Course
@testable import KnownBugs
@testable import author

/// The verdict says whether a lesson's tests catch a known bug as they should (`isExpected`). It is settled once no
/// more tests need to run. `isExhaustive` means that all tests ran anyway, and the killing test is the one that catches
/// the bug most reliably.
@Suite("The verdict on a bug", .deadline)
struct BugVerdictTests {
  private let bug = Bug(id: "E01", name: "A", properties: ["Election Safety", "Liveness"], edits: [])

  /// The result of a test that reports a violation of a rule on `failingSeeds` of its `seedCount` seeds.
  private func failing(
    _ property: String, test: String = "A/a", on failingSeeds: Int = 1, of seedCount: Int = 1
  ) -> TestResult {
    let failure = Failure(
      failing: failingSeeds, seedCount: seedCount, property: property, section: "§5.2", headline: "", report: "")
    return TestResult(test: test, title: "", points: 1, section: "§5.2", failures: [failure])
  }

  private let passing = TestResult(test: "A/b", title: "", points: 1, section: "")

  @Test("a bug is caught when a failing test reports one of its rules")
  func caughtByExpectedRule() throws {
    #expect(BugVerdict(of: bug, from: [passing], isExhaustive: true) == .notCaught)
    let caught = BugVerdict(of: bug, from: [passing, failing("liveness (bounded)")], isExhaustive: false)
    #expect(caught.isExpected)
    #expect(caught.text == "caught by A/a: liveness (bounded) (§5.2)")
    #expect(caught.killingTest == "A/a")
    let wrongRule = BugVerdict(of: bug, from: [failing("Other rule")], isExhaustive: false)
    #expect(wrongRule == .wrongRule(tests: 1, first: "A/a", properties: ["Other rule"]))
    #expect(!wrongRule.isExpected)
  }

  @Test("a bug must be caught in its category, and only a safety bug may do harm")
  func categories() throws {
    func acceptedCategories(for category: String) throws -> [Failure.Category] {
      let bug = try Bug(
        parsing: "E01: A\nproperty: Votes\ncategory: \(category)\nfile: A.swift\n---- find\na\n---- replace\nb")
      return Failure.Category.allCases.filter { reportedCategory in
        var result = passing
        result.failures = [
          Failure(property: "Votes", section: "", category: reportedCategory, headline: "", report: "")
        ]
        return BugVerdict(of: bug, from: [result], isExhaustive: false).isExpected
      }
    }
    #expect(try acceptedCategories(for: "safety") == [.safety])
    #expect(try acceptedCategories(for: "rule") == [.rule])
    #expect(try acceptedCategories(for: "progress") == [.progress, .convention])
    #expect(try acceptedCategories(for: "convention") == [.progress, .convention])
    #expect(throws: (any Error).self) { try acceptedCategories(for: "liveness") }
  }

  @Test("the test that fails on the largest share of its seeds is chosen")
  func choosesMostReliableTest() throws {
    let results = [
      failing("Liveness", on: 1, of: 20), failing("Other rule", test: "B/a"),
      failing("Election Safety", test: "C/a", on: 3, of: 7),
    ]
    let verdict = BugVerdict(of: bug, from: results, isExhaustive: true)
    #expect(verdict.text == "caught by 3 tests, most reliably by C/a: Election Safety (§5.2), on 3 of 7 seeds")
    // A bug is rare if it is caught on fewer than half of the seeds.
    #expect(verdict.isRare)
    #expect(!BugVerdict(of: bug, from: results + [failing("Liveness", on: 1, of: 2)], isExhaustive: true).isRare)
  }

  @Test("a test that crashes on its fourth seed counts as failing on one of four seeds")
  func crashedTest() throws {
    let bug = Bug(id: "E01", name: "A", properties: ["Trap"], edits: [])
    var result = passing
    result.termination = Termination(kind: .trapped, reason: "trapped")
    result.lastRun = Run(servers: 3, seed: 4)
    let killingTest = try #require(KillingTest(of: bug, in: [result]))
    #expect((killingTest.failing, killingTest.seedCount) == (1, 4))
  }

  @Test("the verdict is settled once a test reports the bug on half of its seeds")
  func settledVerdict() {
    #expect(bug.isSettled(by: failing("Liveness")))
    #expect(bug.isSettled(by: failing("Liveness", on: 3, of: 6)))
    #expect(!bug.isSettled(by: failing("Liveness", on: 3, of: 7)))
    #expect(!bug.isSettled(by: failing("Other rule")))
  }

  @Test("a safety bug that the fixed seeds miss and another seed exposes is rejected, and the verdict names that seed")
  func seedDependentSafetyBug() {
    var bug = bug
    bug.category = .safety
    var safetyFailure = Failure(property: "Election Safety", section: "", category: .safety, headline: "", report: "")
    safetyFailure.run = Run(servers: 5, seed: 7)
    let randomizedResult = TestResult(test: "B/b", title: "", points: 1, section: "", failures: [safetyFailure])
    let verdict = BugVerdict(ofUnsettled: bug, from: [failing("Liveness"), randomizedResult])
    #expect(!verdict.isExpected)
    #expect(verdict.text.contains("B/b, with 5 servers and seed 7"))
    #expect(BugVerdict(ofUnsettled: bug, from: [passing]) == .notCaught)
  }

  @Test("a passing test never stops the suite early")
  func passingTestDoesNotStopSuite() {
    let request = SuiteRunner.RunRequest(shouldStop: { _ in true })
    #expect(!request.isSettled(with: [passing]))
    #expect(request.isSettled(with: [passing, failing("Other rule")]))
    #expect(!SuiteRunner.RunRequest().isSettled(with: [failing("Other rule")]))
  }

  @Test("an edit that is equivalent to correct code is accepted unless a test fails")
  func equivalentEdit() throws {
    let bug = Bug(id: "E", name: "", properties: ["P"], equivalence: "because", edits: [])
    #expect(BugVerdict(of: bug, from: [passing], isExhaustive: true) == .equivalent("because"))
    #expect(!BugVerdict(of: bug, from: [failing("P")], isExhaustive: false).isExpected)
    #expect(bug.isSettled(by: failing("Other rule")))
  }
}
