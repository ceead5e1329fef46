import Linearizability
import TestTraits
import Testing

/// The checker searches each key's operations, a partition, separately. A counterexample is a prefix of the history
/// that is not linearizable, and its `moment` is the logical time at which that prefix ends.
@Suite("Linearizability: a violation in one partition", .deadline)
struct PartitionTests {
  private let staleRead: [Event<KeyValueModel>] = [.call(0, .get("bad")), .end(0, .value("1"))]

  /// A stale read of one key, after operations on nine others that are too hard to search within any practical bound.
  private var staleReadAmongIntractableKeys: History<KeyValueModel> {
    History((1...9).flatMap { intractableEvents(writers: 24, key: "hard \($0)", firstClient: $0 * 100) } + staleRead)
  }

  @Test("after a violation is found, the other partitions get a limited number of steps")
  func stopsEarly() throws {
    // No other bound ends the searches of the hard partitions.
    let checker = LinearizabilityChecker(KeyValueModel(), bounds: Bounds(steps: .max))
    let counterexample = try #require(checker.counterexample(in: staleReadAmongIntractableKeys))
    #expect(counterexample.operations.count == 1)
    #expect(counterexample.description.hasSuffix("bad is missing. A shorter counterexample may exist."))
  }

  @Test("a shorter counterexample in another partition is found")
  func findsShorter() throws {
    // The read of "later" is refuted first: its partition is searched first.
    let first: [Event<KeyValueModel>] = [.call(1, .put("later", "1")), .end(1, .done)]
    let later: [Event<KeyValueModel>] = [.call(1, .get("later")), .end(1, .value("2"))]
    let counterexample = try #require(
      LinearizabilityChecker(KeyValueModel()).counterexample(in: History(first + staleRead + later)))
    #expect(counterexample.operations.map(\.client) == [0])
    #expect(counterexample.moment == 3)
    #expect(counterexample.isShortest)
  }

  @Test("a counterexample is the shortest if all other partitions are linearizable up to that point")
  func confirmsShortest() throws {
    let validPut: [Event<KeyValueModel>] = [.call(2, .put("fine", "1")), .end(2, .done)]
    let history = History(validPut + staleRead + intractableEvents(writers: 24, key: "fine"))
    let counterexample = try #require(LinearizabilityChecker(KeyValueModel()).counterexample(in: history))
    #expect(counterexample.operations.count == 1)
    #expect(counterexample.isShortest)
  }

  @Test("a deadline can make the verdict unknown, but never changes the counterexample")
  func deadline() throws {
    let history = staleReadAmongIntractableKeys
    var explanations: Set<String> = []
    for microseconds in stride(from: 0, through: 40_000, by: 2000) {
      let bounds = Bounds(deadline: .now + .microseconds(microseconds))
      switch LinearizabilityChecker(KeyValueModel(), bounds: bounds).check(history) {
      case .linearizable: Issue.record("Expected a violation or no verdict, but the history was accepted.")
      case .unknown(let reason): #expect(reason == "the search reached its time limit")
      case .notLinearizable(let counterexample): explanations.insert("\(counterexample)")
      }
    }
    let withoutDeadline = try #require(LinearizabilityChecker(KeyValueModel()).counterexample(in: history))
    #expect(explanations.isSubset(of: ["\(withoutDeadline)"]))
  }
}
