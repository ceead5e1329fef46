import Checkers
import Linearizability
import Simulator
import TestTraits
import Testing

/// An operation is lost if its client never gets a response, so that it may take effect at any later time, or never.
@Suite("Linearizability: large histories", .deadline)
struct ScaleTests {
  private let model = KeyValueModel()

  /// Returns a linearizable history. `losing` is the probability that an operation is lost.
  private func history(
    of operations: Int, clients: Int, keys: UInt64, seed: UInt64, losing: Double = 0
  ) -> History<KeyValueModel> {
    let model = model
    var simulation = SimulatedClients(
      of: model, count: clients, seed: seed, losing: losing, answer: { model.answer(to: $0, in: $1) }
    ) { random in
      let key = "\(random.below(keys))"
      let value = "\(random.below(5))"
      return switch random.below(6) {
      case 0, 1: .get(key)
      case 2, 3: .put(key, value)
      case 4: .append(key, value)
      default: .compareAndSwap(key, value, "6")
      }
    }
    return simulation.history(of: operations)
  }

  /// Returns the index of a completed get among the last 200 operations.
  private func lateGet(in history: History<KeyValueModel>) -> Int? {
    history.operations.indices.suffix(200).first { index in
      if case .get = history.operations[index].input { history.operations[index].response != nil } else { false }
    }
  }

  @Test("the checker handles 100,000 operations by 50 clients on 100 keys")
  func manyOperations() {
    let history = history(of: 100_000, clients: 50, keys: 100, seed: 1)
    #expect(LinearizabilityChecker(model).isLinearizable(history) == true)
  }

  @Test("one wrong response among 10,000 operations is detected", arguments: [0, 0.01])
  func findsWrongResponse(losing: Double) throws {
    let correctHistory = history(of: 10_000, clients: 20, keys: 50, seed: 2, losing: losing)
    #expect(LinearizabilityChecker(model).isLinearizable(correctHistory) == true)
    let index = try #require(lateGet(in: correctHistory))
    let corruptedHistory = correctHistory.replacingOutput(with: .value("never written"), at: index)
    let counterexample = try #require(LinearizabilityChecker(model).counterexample(in: corruptedHistory))
    // A counterexample is a prefix of the history, and its `moment` is the logical time at which it ends.
    #expect(counterexample.moment == correctHistory.operations[index].response)
    #expect(counterexample.isShortest)
  }

  @Test(
    "the verdict is the same with or without partitioning by key", arguments: 1...12 as ClosedRange<UInt64>)
  func agrees(seed: UInt64) throws {
    let correctHistory = history(of: 60, clients: 4, keys: 3, seed: seed, losing: 0.02)
    let indices = correctHistory.operations.indices.filter { correctHistory.operations[$0].output != nil }
    for index in indices.prefix(20) {
      let corruptedHistory = correctHistory.replacingOutput(with: .value("1"), at: index)
      // The checker searches each key separately only if both flags are true.
      let moments = [(true, true), (false, true), (true, false)].map { isSplitting, partitionsByKey in
        LinearizabilityChecker(KeyValueModel(partitionsByKey: partitionsByKey), isSplitting: isSplitting)
          .counterexample(in: corruptedHistory)?
          .moment
      }
      #expect(Set(moments).count == 1, "\(index)")
    }
  }

  @Test(
    "a correct register history with lost operations is linearizable",
    arguments: 1...TestSize.choose(quick: 20, full: 100) as ClosedRange<UInt64>)
  func acceptsCorrectRegister(seed: UInt64) {
    let model = RegisterModel()
    var simulation = SimulatedClients(
      of: model, count: 6, seed: seed, losing: 0.1, answer: { model.answer(to: $0, in: $1) }
    ) { random in
      let old = Int(random.below(4))
      let new = Int(random.below(4))
      return switch random.below(3) {
      case 0: .read
      case 1: .write(new)
      default: .compareAndSwap(old, new)
      }
    }
    #expect(LinearizabilityChecker(model).isLinearizable(simulation.history(of: 80)) == true)
  }

  @Test("each of many lost writes may take effect much later, but only once")
  func manyLostWrites() {
    let count = TestSize.choose(quick: 20, full: 70)
    var events = (1...count).flatMap { [Event<RegisterModel>.call($0, .write($0)), .lose($0)] }
    for number in (1...count).reversed() { events += [.call(0, .read), .end(0, .number(number))] }
    let checker = LinearizabilityChecker(RegisterModel())
    #expect(checker.isLinearizable(History(events)) == true)
    events += [.call(0, .read), .end(0, .number(1)), .call(0, .read), .end(0, .number(count))]
    #expect(checker.counterexample(in: History(events))?.moment == 3 * count + 3)
  }

  @Test("70 concurrent writes may take effect one at a time")
  func manyConcurrentWrites() {
    let count = TestSize.choose(quick: 20, full: 70)
    var events = (1...count).map { Event<RegisterModel>.call($0, .write($0)) }
    for number in (1...count).reversed() { events += [.call(0, .read), .end(0, .number(number))] }
    events += (1...70).map { .end($0, .done) }
    #expect(LinearizabilityChecker(RegisterModel()).isLinearizable(History(events)) == true)
  }

  @Test("lost compare-and-swaps cannot explain a read of a value that was never written")
  func manyLostSwaps() {
    var events: [Event<RegisterModel>] = []
    for number in 0..<30 {
      events += [.call(number + 1, .compareAndSwap(number % 4, (number + 1) % 4)), .lose(number + 1)]
      events += [.call(100 + number, .write(number % 3)), .lose(100 + number)]
    }
    events += [.call(0, .read), .end(0, .number(3)), .call(0, .read), .end(0, .number(0))]
    let checker = LinearizabilityChecker(RegisterModel())
    #expect(checker.isLinearizable(History(events)) == true)
    events += [.call(0, .read), .end(0, .number(9))]
    #expect(checker.isLinearizable(History(events)) == false)
  }
}
