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
  ///
  /// Each tuple has a function's first counter plus one, and the line and column of its body's start and end.
  private let map = CounterMap(
    [
      (1, 2, 14, 2, 15), (2, 5, 4, 7, 3), (4, 6, 17, 6, 35), (5, 9, 18, 9, 30), (6, 10, 15, 10, 36),
      (8, 11, 14, 11, 17),
    ]
    .map { CounterMap.Record(count: $0, filenames: ["/Log.swift"], regions: [[$1, $2, $3, $4]]) }
  ) { _ in source }

  @Test("a counter belongs to the outermost function around it")
  func mapsCounters() {
    #expect(
      (0...7).map { map.function(of: $0)?.name } == [nil, "outer", "outer", "outer", "inner", "last", "last", "other"])
    #expect(map.function(of: 3)?.line == 3)
  }

  @Test("an endless loop is in the function that keeps running without being called, not in the ones that it calls")
  func findsLoops() {
    // `spinning` lists the counters that are still increasing.
    #expect(map.loopingFunction(spinning: [2, 3, 4])?.name == "outer")
    #expect(map.loopingFunction(spinning: [1, 2, 3, 4]) == nil)
  }

  @Test("a function is compared with the handed-out file, which also gives its hole")
  func comparesWithOriginal() throws {
    let original =
      "struct Log {\nfunc outer(_ n: Int) {\n  hole(\"2.3\")\n}\nfunc inner() {\n  print(1)\n}\nfunc a() { hole(\"2.4\") }}"
    let outer = try #require(map.function(of: 1))
    let inner = try #require(map.function(of: 4))
    #expect(!outer.isUnchanged(in: original) && outer.holes(in: original) == ["2.3"])
    #expect(inner.isUnchanged(in: original) && inner.holes(in: original).isEmpty)
  }

  @Test("a function has all of its own holes, and none of a namesake in another type")
  func findsHoles() throws {
    let solved = "struct A {\n  func f() { a() }\n}\nstruct B {\n  func f() { b() }\n}"
    let original = solved.replacing("a()", with: #"hole("1.1")"#).replacing("b()", with: #"hole("1.2"); hole("1.3")"#)
    let map = CounterMap([CounterMap.Record(count: 1, filenames: ["/A.swift"], regions: [[5, 12, 5, 19]])]) { _ in
      solved
    }
    let function = try #require(map.function(of: 0))
    #expect(function.qualifiedName == "B.f" && function.holes(in: original) == ["1.2", "1.3"])
  }
}
