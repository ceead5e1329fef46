import Linearizability
import TestTraits
import Testing

@Suite("Linearizability: bounds", .deadline)
struct BoundTests {
  /// Concurrent appends to x, followed by a get. `.call` is a client's invocation, and `.end` is its response.
  private func concurrentAppends(_ count: Int, reading value: String) -> History<KeyValueModel> {
    let calls = (1...count).map { Event<KeyValueModel>.call($0, .append("x", "\($0);")) }
    let ends = (1...count).map { Event<KeyValueModel>.end($0, .done) }
    return History(calls + ends + [.call(0, .get("x")), .end(0, .value(value))])
  }

  /// Returns why the checker gave up, or nil if it reached a verdict.
  private func reasonForUnknown(_ bounds: Bounds, _ history: History<KeyValueModel>) -> String? {
    if case .unknown(let reason) = LinearizabilityChecker(KeyValueModel(), bounds: bounds).check(history) {
      reason
    } else {
      nil
    }
  }

  @Test("a search that reaches a bound returns unknown and names the bound")
  func givesUp() {
    let history = History(intractableEvents(writers: 24, key: "x"))
    #expect(reasonForUnknown(Bounds(steps: 1000), history) == "the search reached its limit of 1000 steps")
    #expect(reasonForUnknown(Bounds(bytes: 1 << 20), history) == "the search reached its memory limit of 1 MiB")
    #expect(reasonForUnknown(Bounds(deadline: .now - .seconds(1)), history) == "the search reached its time limit")
  }

  @Test("24 unordered operations reach the default bound", .fullSize)
  func hasDefaultBound() {
    let history = History(intractableEvents(writers: 24, key: "x"))
    #expect(reasonForUnknown(Bounds(), history) == "the search reached its limit of 500270 steps")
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
    let history = concurrentAppends(5, reading: value)
    let verdict = LinearizabilityChecker(KeyValueModel()).isLinearizable(history)
    var decidedCount = 0
    for steps in stride(from: 0, to: 1000, by: 7) {
      let checker = LinearizabilityChecker(KeyValueModel(), bounds: Bounds(steps: steps))
      let boundedVerdict = checker.isLinearizable(history)
      #expect(boundedVerdict == nil || boundedVerdict == verdict)
      if boundedVerdict != nil { decidedCount += 1 }
    }
    // Some of the 143 limits suffice, but not all.
    #expect((1..<143).contains(decidedCount))
  }

  @Test("a counterexample notes that a shorter one may exist if minimization reaches the step limit")
  func incompleteMinimization() throws {
    // Only the last events show that the compare-and-swaps failed. In shorter prefixes they can explain the first read,
    // and the search must try many orders to refute the second.
    var events: [Event<RegisterModel>] = [.call(0, .write(1)), .end(0, .done)]
    events += (1...6).map { .call($0, .compareAndSwap($0, $0 % 6 + 1)) }
    events += [.call(0, .read), .end(0, .number(2)), .call(0, .read), .end(0, .number(9))]
    events += (1...6).map { .end($0, .failed) }
    // A counterexample's `moment` is the logical time of the response that ends it.
    let moment = LinearizabilityChecker(RegisterModel()).counterexample(in: History(events))?.moment
    #expect(moment == 11)
    var kinds: Set<String> = []
    for steps in 0..<200 {
      let checker = LinearizabilityChecker(RegisterModel(), bounds: Bounds(steps: steps))
      switch checker.check(History(events)) {
      case .linearizable:
        Issue.record("Expected a violation or no verdict with \(steps) steps, but the history was accepted.")
      case .unknown: kinds.insert("unknown")
      case .notLinearizable(let counterexample) where counterexample.isShortest:
        #expect(counterexample.moment == moment)
        kinds.insert("shortest")
      case .notLinearizable(let counterexample):
        #expect(counterexample.moment >= moment ?? 0)
        #expect(counterexample.description.hasSuffix("A shorter counterexample may exist."))
        kinds.insert("longer")
      }
    }
    #expect(kinds == ["unknown", "shortest", "longer"])
  }
}
