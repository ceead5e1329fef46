import Console
import TestTraits
import Testing

@testable import Course

@Suite("Locating a bug from coverage", .deadline)
struct LocatingTests {
  /// Students indent and break lines as they like.
  private static let source = """
    struct Log {
    \tvar count = 0
    \tfunc outer(
    \t\t_ n: Int
    \t) {
    \t\tlet isLarge = { () in n > 1000 }; while isLarge() { inner() }
    \t}
        // func decoy() {
        func inner() { print(1) }
    var last: Int { count > 0 ? 1 : 2 }
    func other() { }
    }
    """

  /// The counters are: `count` 0, `outer` 1 and 2, its closure 3, `inner` 4, `last` 5 and 6, and `other` 7.
  private let map = CounterMap(
    [
      (1, 2, 14, 2, 15), (2, 5, 4, 7, 3), (4, 6, 17, 6, 35), (5, 9, 18, 9, 30), (6, 10, 15, 10, 36),
      (8, 11, 14, 11, 17),
    ]
    .map { CounterMap.Record(count: $0, filenames: ["/Log.swift"], regions: [[$1, $2, $3, $4]]) }
  ) { _ in source }

  private func result(_ test: String, passes: Bool, _ executed: [Int], last: [Int]? = nil) -> TestResult {
    var result = TestResult(test: test, title: "", points: 1, section: "", executed: Set(executed))
    guard !passes else { return result }
    var (failure, diagnosis) = (Failure(property: "Rule", section: "", headline: "", report: ""), Diagnosis())
    diagnosis.executed = executed
    if let last { (diagnosis.executedLast, diagnosis.events) = (last, [.init(number: 0, time: "", text: "")]) }
    failure.diagnosis = diagnosis
    result.failures = [failure]
    return result
  }

  private func suspects(_ results: [TestResult], excluding: String = "") -> [String] {
    FaultLocator(results, focus: results[0], map: map).suspects { $0.name != excluding }.map(\.name)
  }

  @Test("a counter belongs to the outermost function around it")
  func mapsCounters() {
    #expect(
      (0...7).map { map.function(of: $0)?.name } == [nil, "outer", "outer", "outer", "inner", "last", "last", "other"])
    #expect(map.function(of: 3)?.line == 3)
  }

  @Test("an endless loop is in the function that keeps running without being called, not in the ones that it calls")
  func findsLoops() {
    #expect(map.loopingFunction(spinning: [2, 3, 4])?.name == "outer")
    #expect(map.loopingFunction(spinning: [1, 2, 3, 4]) == nil)
  }

  @Test("a function is compared with the handed-out file, which also gives its hole")
  func comparesWithOriginal() throws {
    let original =
      "func outer(_ n: Int) {\n  hole(\"2.3\")\n}\nfunc inner() {\n  print(1)\n}\nfunc a() { hole(\"2.4\") }"
    let (outer, inner) = (try #require(map.function(of: 1)), try #require(map.function(of: 4)))
    #expect(!outer.isUnchanged(in: original) && outer.hole(in: original) == "2.3")
    #expect(inner.isUnchanged(in: original) && inner.hole(in: original) == nil)
  }

  @Test("the suspect is the function that all failing tests run, and few passing ones")
  func ranks() {
    let results = [
      result("A/a", passes: false, [1, 4, 5]), result("A/b", passes: false, [1, 5, 6]),
      result("A/c", passes: true, [1]),
      result("A/d", passes: true, [1, 4]), result("A/e", passes: true, [1]), result("A/f", passes: true, [1]),
    ]
    #expect(suspects(results).first == "last" && !suspects(results).contains("inner"))
    #expect(suspects(results, excluding: "last") == ["outer"])
  }

  @Test("a tie names nothing, unless the last event of the run breaks it")
  func abstains() {
    let text = (1...6).map { "func f\($0)() {}\n" }.joined()
    let records = (1...6).map { CounterMap.Record(count: $0, filenames: ["/A.swift"], regions: [[$0, 11, $0, 13]]) }
    func suspects(last: [Int]?) -> [String] {
      let failure = result("A/a", passes: false, Array(0..<6), last: last)
      return FaultLocator([failure], focus: failure, map: CounterMap(records) { _ in text }).suspects { _ in true }.map(
        \.name)
    }
    #expect(suspects(last: nil) == [])
    #expect(suspects(last: [4]).first == "f5")
  }

  @Test("with two bugs, the suspects belong to the reported failure")
  func followsFocus() {
    let results = [
      result("A/a", passes: false, [4]), result("B/a", passes: false, [7]), result("B/b", passes: false, [7]),
    ]
    #expect(suspects(results) == ["inner"])
  }
}
