import Simulator
import TestTraits
import Testing

@testable import Linearizability

/// Compares the checker with `Oracle` on thousands of tiny random histories. A counterexample's `moment` is the logical
/// time at which the shortest non-linearizable prefix ends.
@Suite("Linearizability: comparison with a brute-force oracle", .deadline)
struct OracleTests {
  private func registerHistories(seed: UInt64) -> HistoryGenerator<RegisterModel> {
    let model = RegisterModel()
    return HistoryGenerator(
      model: model, random: Random(seed: seed),
      randomInput: { random in
        switch random.below(4) {
        case 0, 1: .read
        case 2: .write(Int(random.below(3)))
        default: .compareAndSwap(Int(random.below(3)), Int(random.below(3)))
        }
      }, answer: { model.answer(to: $0, in: $1) },
      randomOutput: { input, random in
        switch input {
        case .read: .number(random.element(of: [nil, 0, 1, 2]) ?? nil)
        case .write: .done
        case .compareAndSwap: random.chance(0.5) ? .done : .failed
        }
      })
  }

  private func storeHistories(seed: UInt64) -> HistoryGenerator<KeyValueModel> {
    let model = KeyValueModel()
    return HistoryGenerator(
      model: model, random: Random(seed: seed),
      randomInput: { random in
        let key = random.chance(0.6) ? "x" : "y"
        let value = random.chance(0.5) ? "1" : "2"
        return switch random.below(6) {
        case 0, 1: .get(key)
        case 2: .put(key, value)
        case 3: .append(key, value)
        case 4: .delete(key)
        default: .compareAndSwap(key, random.chance(0.5) ? nil : "1", value)
        }
      }, answer: { model.answer(to: $0, in: $1) },
      randomOutput: { input, random in
        switch input {
        case .get: .value(random.element(of: [nil, "1", "2", "12", "21"]) ?? nil)
        case .compareAndSwap: .swapped(random.chance(0.5))
        default: .done
        }
      })
  }

  private func counterHistories(seed: UInt64) -> HistoryGenerator<CounterModel> {
    let model = CounterModel()
    return HistoryGenerator(
      model: model, random: Random(seed: seed), randomInput: { $0.chance(0.7) ? .increment : .read },
      answer: { model.answer(to: $0, in: $1) }, randomOutput: { Int($1.below(4)) })
  }

  /// Returns one checker that enables look-ahead pruning after the default number of steps, and one that uses it from
  /// the start. `isSplitting` makes them search each partition, such as one key's operations, separately.
  private func checkers<Model: SequentialModel>(
    of model: Model, isSplitting: Bool = true
  ) -> [LinearizabilityChecker<Model>] {
    [nil, 0].map { steps in
      LinearizabilityChecker(
        model, CheckOptions(bounds: Bounds(), isSplitting: isSplitting, stepsBeforeLookahead: steps))
    }
  }

  @Test("the verdict and shortest prefix match the oracle for registers", arguments: [4, 5, 6, 7])
  func agreesOnRegisters(operations: Int) {
    var generator = registerHistories(seed: UInt64(operations))
    let oracle = Oracle(model: RegisterModel())
    let checkers = checkers(of: RegisterModel())
    var violations = 0
    for number in 0..<400 {
      let events = generator.events(operations: operations)
      let moment = oracle.firstViolationTime(in: events)
      for checker in checkers {
        let counterexample = checker.counterexample(in: History(events))
        #expect(counterexample?.moment == moment, "\(number): \(events)")
        #expect(counterexample?.isShortest != false)
      }
      if moment != nil { violations += 1 }
    }
    #expect(
      (80...320).contains(violations), "Expected a mix of verdicts, but got \(violations) violations in 400 histories.")
  }

  @Test("the verdict and shortest prefix match the oracle for counters")
  func agreesOnCounters() {
    var generator = counterHistories(seed: 1)
    let oracle = Oracle(model: CounterModel())
    let checker = LinearizabilityChecker(CounterModel())
    for number in 0..<400 {
      let events = generator.events(operations: 6)
      let counterexample = checker.counterexample(in: History(events))
      #expect(counterexample?.moment == oracle.firstViolationTime(in: events), "\(number): \(events)")
    }
  }

  @Test(
    "the verdict and shortest prefix match the oracle for stores, with or without partitioning",
    arguments: TestSize.choose(quick: [5], full: [4, 5, 6]))
  func agreesOnStores(operations: Int) {
    var generator = storeHistories(seed: UInt64(operations))
    let oracle = Oracle(model: KeyValueModel())
    var violations = 0
    for number in 0..<400 {
      let events = generator.events(operations: operations)
      let moment = oracle.firstViolationTime(in: events)
      for (isSplitting, partitionsByKey) in [(true, true), (false, true), (true, false)] {
        for checker in checkers(of: KeyValueModel(partitionsByKey: partitionsByKey), isSplitting: isSplitting) {
          let counterexample = checker.counterexample(in: History(events))
          #expect(counterexample?.moment == moment, "\(number), \(isSplitting), \(partitionsByKey): \(events)")
        }
      }
      if moment != nil { violations += 1 }
    }
    #expect(
      (80...320).contains(violations), "Expected a mix of verdicts, but got \(violations) violations in 400 histories.")
  }
}
