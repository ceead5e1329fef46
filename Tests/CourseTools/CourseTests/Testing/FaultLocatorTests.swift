import Foundation
import TestTraits
import Testing

@testable import Course

/// `FaultLocator` chooses suspects from the code coverage counters that each test incremented.
@Suite("Choosing suspects", .deadline)
struct FaultLocatorTests {
  /// Counter N belongs to the function `fN`, on line N + 1. `f6` is from an earlier lesson, and `f7` is provided.
  private let map = CounterMap(
    (1...8).map { CounterMap.Record(count: $0, filenames: ["/p/A.swift"], regions: [[$0, 11, $0, 13]]) }
  ) { _ in (0..<8).map { "func f\($0)() {}\n" }.joined() }

  /// A passing test that executed these counters.
  private func passing(_ test: String, _ executed: Set<Int>) -> TestResult {
    TestResult(test: test, title: "", points: 1, section: "", executed: executed)
  }

  /// A failing test. Each step, in chronological order, lists the counters that one call or event executed.
  private func failing(
    _ test: String, _ steps: [Int]..., isSimulated: Bool = false, category: Failure.Category = .progress
  ) -> TestResult {
    var failure = Failure(property: "Rule", section: "", category: category, headline: "", report: "")
    var diagnosis = Diagnosis()
    diagnosis.steps = steps.reversed()
    diagnosis.executed = Array(steps.joined())
    failure.diagnosis = diagnosis
    return TestResult(test: test, title: "", points: 1, section: "", failures: [failure], sizes: isSimulated ? [3] : [])
  }

  private func locator(_ results: [TestResult]) -> FaultLocator {
    FaultLocator(results, isWholeSuite: true, map: map) { ["f6": .earlierLesson, "f7": .given][$0.name] ?? .lesson }
  }

  /// The names of the likeliest suspects for the last result.
  private func primeSuspects(_ results: TestResult...) -> [String] {
    locator(results).suspects(of: results[results.count - 1]).prime.map(\.name)
  }

  @Test("a component test names the function that it called, even if another bug fails more tests")
  func namesCalledFunction() {
    #expect(primeSuspects(failing("A/a", [0]), failing("A/b", [0]), failing("A/c", [0], [1, 7])) == ["f1"])
  }

  @Test("of nested calls, the suspect is the one that fails alone or that no passing test executes")
  func separatesNestedCalls() {
    #expect(primeSuspects(failing("A/a", [0]), failing("A/b", [0, 1])) == ["f0"])
    #expect(primeSuspects(passing("A/a", [0]), failing("A/b", [0, 1])) == ["f1"])
  }

  @Test("a function that the reported run did not execute is never a suspect, also after shrinking")
  func staysWithinRun() {
    let results = [failing("A/a", [0]), failing("B/a", [7]), failing("C/a", [0, 1], isSimulated: true)]
    #expect(locator(results).suspects(of: results[1]).functions.isEmpty)
    #expect(locator(results).suspects(of: failing("C/a", [1], isSimulated: true)).functions.map(\.name) == ["f1"])
  }

  @Test("in a simulation, passing component tests rule out a function, and the last events decide among the rest")
  func narrowsSimulation() {
    #expect(primeSuspects(passing("A/a", [4]), failing("B/a", [0, 1], [2], [3, 4], isSimulated: true)) == ["f3"])
  }

  @Test("weak evidence names nothing, and a tie between holes gives no hint")
  func weakEvidence() {
    let wideFailure = failing("A/a", [0, 1, 2, 3], isSimulated: true)
    let tiedFailure = failing("A/a", [0, 1])
    #expect(locator([wideFailure]).suspects(of: wideFailure).functions.isEmpty)
    let suspects = locator([tiedFailure]).suspects(of: tiedFailure)
    #expect(suspects.hole(\.name) == nil)
    #expect(suspects.hole { $0.name == "f1" ? "2.3" : nil } == "2.3")
  }

  @Test("an earlier lesson is suspected only for code that no passing test executes")
  func trustsEarlierLessons() {
    #expect(primeSuspects(passing("A/a", [0, 6]), failing("A/b", [0], [6])) == ["f0"])
    #expect(primeSuspects(passing("A/a", [0]), failing("A/b", [0], [6])) == ["f6"])
  }

  @Test("a trap names the student's innermost function, and nothing without a backtrace")
  func followsTrap() {
    var trap = passing("B/a", [])
    trap.termination = Termination(kind: .trapped, reason: "")
    func suspects(lines: Int...) -> [String] {
      let stack = CallStack(lines.map { CallStack.StackFrame(function: "", path: "A.swift", line: $0) })
      return locator([failing("A/a", [0]), trap]).suspects(ofTerminated: trap, stack: stack, in: URL(filePath: "/p"))
        .functions.map(\.name)
    }
    #expect(suspects(lines: 8, 3, 2) == ["f2"])
    #expect(suspects() == [])
  }

  @Test("in the open form, a getter is suspect only if the server's own code calls it", arguments: ["Open/", ""])
  func skipsObservers(folder: String) {
    let code = """
      var persistent: State { State(base: base, entries: savedEntries()) }
      var base: Position { log.base }
      func savedEntries() -> [Entry] { log }
      var configuration: Configuration { latest }
      func receive() { let persistent = configuration; send(persistent, base: request.base) }
      """
    let path = "/p/Labs/4-Snapshots/\(folder)A.swift"
    let records = (1...5).map { CounterMap.Record(count: $0, filenames: [path], regions: [[$0, 11, $0, 13]]) }
    let map = CounterMap(records) { _ in code }
    let suspects = (0..<5).flatMap { counter in
      let result = failing("A/a", [counter], isSimulated: true)
      return FaultLocator([result], isWholeSuite: true, map: map) { _ in .lesson }.suspects(of: result).functions
    }
    let getters = folder.isEmpty ? ["persistent", "base", "savedEntries"] : []
    #expect(suspects.map(\.name) == getters + ["configuration", "receive"])
  }
}
