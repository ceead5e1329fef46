import Linearizability
import TestTraits
import Testing

@Suite("Linearizability: bounds", .deadline)
struct BoundTests {
  /// Concurrent appends to x, followed by a get.
  private func appends(_ count: Int, reading value: String) -> History<KeyValueModel> {
    let calls = (1...count).map { Event<KeyValueModel>.call($0, .append("x", "\($0);")) }
    let ends = (1...count).map { Event<KeyValueModel>.end($0, .done) }
    return History(calls + ends + [.call(0, .get("x")), .end(0, .value(value))])
  }

  private func reason(_ bounds: Bounds, _ history: History<KeyValueModel>) -> String? {
    if case .unknown(let reason) = LinearizabilityChecker(KeyValueModel(), bounds: bounds).check(history) {
      reason
    } else {
      nil
    }
  }

  @Test("a search that reaches a bound returns unknown and names the bound")
  func givesUp() {
    let history = History(unordered(24, under: "x"))
    #expect(reason(Bounds(steps: 1000), history) == "the search reached its limit of 1000 steps")
    #expect(reason(Bounds(bytes: 1 << 20), history) == "the search reached its memory limit of 1 MiB")
    #expect(reason(Bounds(deadline: .now - .seconds(1)), history) == "the search reached its time limit")
  }

  @Test("24 unordered operations reach the default bound", .fullSize)
  func hasDefaultBound() {
    let history = History(unordered(24, under: "x"))
    #expect(reason(Bounds(), history) == "the search reached its limit of 500270 steps")
  }

  @Test("a history that needs no search gets a verdict under any bounds")
  func needsNoSearch() {
    let bounds = Bounds(steps: 0, bytes: 0, deadline: .now - .seconds(1))
    let checker = LinearizabilityChecker(RegisterModel(), bounds: bounds)
    #expect(checker.isLinearizable(History()) == true)
    #expect(checker.isLinearizable(History([.call(1, .read), .end(1, .number(nil))])) == true)
    #expect(checker.isLinearizable(History([.call(1, .write(1)), .end(1, .done)])) == nil)
  }

  @Test("under any step limit, the verdict is either correct or unknown", arguments: ["1;2;3;4;5;", "5;1;3;2;"])
  func neverGuesses(value: String) throws {
    let history = appends(5, reading: value)
    let verdict = LinearizabilityChecker(KeyValueModel()).isLinearizable(history)
    var known = 0
    for steps in stride(from: 0, to: 1000, by: 7) {
      let checker = LinearizabilityChecker(KeyValueModel(), bounds: Bounds(steps: steps))
      let found = checker.isLinearizable(history)
      #expect(found == nil || found == verdict)
      known += found == nil ? 0 : 1
    }
    #expect((1..<143).contains(known))
  }

  @Test("a counterexample notes that a shorter one may exist if minimization reaches the step limit")
  func mayBeLonger() throws {
    // Only the end shows that the exchanges have failed. Before, they can explain the first read, and there is much to
    // try for the second.
    var events: [Event<RegisterModel>] = [.call(0, .write(1)), .end(0, .done)]
    events += (1...6).map { .call($0, .compareAndSwap($0, $0 % 6 + 1)) }
    events += [.call(0, .read), .end(0, .number(2)), .call(0, .read), .end(0, .number(9))]
    events += (1...6).map { .end($0, .failed) }
    let moment = LinearizabilityChecker(RegisterModel()).counterexample(in: History(events))?.moment
    #expect(moment == 11)
    var kinds: Set<String> = []
    for steps in 0..<200 {
      let checker = LinearizabilityChecker(RegisterModel(), bounds: Bounds(steps: steps))
      switch checker.check(History(events)) {
      case .linearizable:
        Issue.record("Expected a violation or no verdict with \(steps) steps, but the history was accepted.")
      case .unknown: kinds.insert("unknown")
      case .notLinearizable(let found) where found.isShortest:
        #expect(found.moment == moment)
        kinds.insert("shortest")
      case .notLinearizable(let found):
        #expect(found.moment >= moment ?? 0)
        #expect(found.description.hasSuffix("A shorter counterexample may exist."))
        kinds.insert("longer")
      }
    }
    #expect(kinds == ["unknown", "shortest", "longer"])
  }
}

@Suite("Linearizability: a violation in one partition", .deadline)
struct RefutationTests {
  private let stale: [Event<KeyValueModel>] = [.call(0, .get("bad")), .end(0, .value("1"))]

  /// A stale read of one key, after operations on nine others that no search can decide.
  private var amongHardOnes: History<KeyValueModel> {
    History((1...9).flatMap { unordered(24, under: "hard \($0)", clients: $0 * 100) } + stale)
  }

  @Test("after a violation is found, the other partitions get a limited number of steps")
  func stopsEarly() throws {
    // No other bound ends the searches of the hard partitions.
    let checker = LinearizabilityChecker(KeyValueModel(), bounds: Bounds(steps: .max))
    let found = try #require(checker.counterexample(in: amongHardOnes))
    #expect(found.operations.count == 1)
    #expect(found.description.hasSuffix("bad is missing. A shorter counterexample may exist."))
  }

  @Test("a shorter counterexample in another partition is found")
  func findsShorter() throws {
    // The read of "later" is refuted first: its partition is searched first.
    let first: [Event<KeyValueModel>] = [.call(1, .put("later", "1")), .end(1, .done)]
    let later: [Event<KeyValueModel>] = [.call(1, .get("later")), .end(1, .value("2"))]
    let found = try #require(
      LinearizabilityChecker(KeyValueModel()).counterexample(in: History(first + stale + later)))
    #expect(found.operations.map(\.client) == [0])
    #expect(found.moment == 3)
    #expect(found.isShortest)
  }

  @Test("a counterexample is the shortest if all other partitions are linearizable up to that point")
  func confirmsShortest() throws {
    let fine: [Event<KeyValueModel>] = [.call(2, .put("fine", "1")), .end(2, .done)]
    let history = History(fine + stale + unordered(24, under: "fine"))
    let found = try #require(LinearizabilityChecker(KeyValueModel()).counterexample(in: history))
    #expect(found.operations.count == 1)
    #expect(found.isShortest)
  }

  @Test("a deadline can make the verdict unknown, but never changes the counterexample")
  func ignoresTheClock() throws {
    let history = amongHardOnes
    var sentences: Set<String> = []
    for microseconds in stride(from: 0, through: 40_000, by: 2000) {
      let bounds = Bounds(deadline: .now + .microseconds(microseconds))
      switch LinearizabilityChecker(KeyValueModel(), bounds: bounds).check(history) {
      case .linearizable: Issue.record("Expected a violation or no verdict, but the history was accepted.")
      case .unknown(let reason): #expect(reason == "the search reached its time limit")
      case .notLinearizable(let found): sentences.insert("\(found)")
      }
    }
    let inTime = try #require(LinearizabilityChecker(KeyValueModel()).counterexample(in: history))
    #expect(sentences.isSubset(of: ["\(inTime)"]))
  }
}
