import Holes
import LogReplication
import TestTraits
import Testing
import Vocabulary

/// Tests the `Vocabulary` module, which defines the basic types that all lessons share.
@Suite("Vocabulary", .deadline)
struct VocabularyTests {
  @Test("ServerSet operations match those of Set", arguments: 1...50)
  func setAlgebra(seed: UInt64) {
    var state = seed
    func randomSet() -> ServerSet {
      ServerSet(
        (1...64).compactMap { number in
          state = state &* 6_364_136_223_846_793_005 &+ 1_442_695_040_888_963_407
          return state >> 62 == 0 ? ServerID(number) : nil
        })
    }
    let a = randomSet()
    let b = randomSet()
    let modelA = Set(a)
    let modelB = Set(b)
    #expect(Set(a.union(b)) == modelA.union(modelB))
    #expect(Set(a.intersection(b)) == modelA.intersection(modelB))
    #expect(Set(a.subtracting(b)) == modelA.subtracting(modelB))
    #expect(Set(a.symmetricDifference(b)) == modelA.symmetricDifference(modelB))
    #expect(a.count == modelA.count && a.isEmpty == modelA.isEmpty)
    #expect(a.isSubset(of: b) == modelA.isSubset(of: modelB))
    #expect(Array(a) == modelA.sorted(), "Expected the members in ascending order.")
  }

  @Test("ServerSet's insert, remove and update report whether the member was present")
  func setChanges() {
    var set: ServerSet = [3]
    let inserted = (set.insert(5).inserted, set.insert(5).inserted)
    #expect(inserted == (true, false))
    let removed = (set.remove(3), set.remove(3))
    #expect(removed == (3, nil))
    let updated = (set.update(with: 5), set.update(with: 7), set.remove(7))
    #expect(updated == (5, nil, 7))
    #expect(set.description == "{S5}")
    #expect(ServerSet(first: 0).isEmpty && ServerSet(first: 64).count == 64)
  }

  @Test("server IDs range from 1 to 64", arguments: [(0, false), (1, true), (64, true), (65, false), (-1, false)])
  func serverNumbers(number: Int, isAllowed: Bool) {
    #expect((ServerID(exactly: number) != nil) == isAllowed)
    #expect(ServerID(exactly: number)?.number == (isAllowed ? number : nil))
  }

  @Test("log positions are ordered by term, and then by index")
  func positions() {
    let inOrder = [(0, 0), (1, 1), (1, 2), (2, 1), (2, 9), (3, 1)].map {
      LogPosition(term: Term($0.0), index: Index($0.1))
    }
    for (left, one) in inOrder.enumerated() {
      for (right, other) in inOrder.enumerated() {
        #expect((one < other) == (left < right))
        #expect((one >= other) == (left >= right))
      }
    }
  }

  @Test("a configuration drops empty voter groups (C_old or C_new) and lists the voters of all groups")
  func configurations() {
    let joint = Configuration(groups: [[1, 2], [], [2, 3]])
    #expect(joint.groups == [[1, 2], [2, 3]])
    #expect(joint.voters == [1, 2, 3])
    #expect(Configuration(voters: []).groups.isEmpty)
  }

  @Test("a proposal with an expected term is accepted only in that term")
  func expectedTerm() throws {
    var (server, _) = ReplicatingServer.boot(
      1, in: Configuration(voters: [1]), settings: Settings(), from: DiskImage())
    #expect(server.propose([1], expecting: 0).0 == .refused(leader: nil))
    _ = server.timerFired(.election)
    let last = server.status.last
    #expect(server.propose([1], expecting: 2) == (.refused(leader: nil), []))
    #expect(server.status.last == last)
    #expect(server.propose([1], expecting: 1).0 == .accepted(at: LogPosition(term: 1, index: last.index.next)))
  }

  // The record of reached holes is global, so this test runs in a
  // separate process, where it cannot affect the lab suites.
  @Test("a hole returns its placeholder value and is recorded until Holes.forget is called", .exitTest)
  func holes() async {
    await #expect(processExitsWith: .success) {
      hole("9.10")
      try #require(hole("9.9", 7) == 7)
      try #require(Holes.reached == ["9.9", "9.10"])
      Holes.forget()
      try #require(Holes.reached.isEmpty)
    }
  }
}
