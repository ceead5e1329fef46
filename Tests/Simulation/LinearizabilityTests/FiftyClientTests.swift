import Checkers
import Linearizability
import Simulator
import TestTraits
import Testing

/// Histories of fifty clients and ten keys, five operations on each key at any moment. About half of the operations are
/// appends, whose order only later gets show. All bounds are in steps: the same on every machine.
@Suite("Linearizability: fifty clients", .deadline)
struct FiftyClientTests {
  private static let seeds: ClosedRange<UInt64> = 1...TestSize.choose(quick: 1, full: 10)

  private let model = KeyValueModel()

  private func history(of operations: Int, seed: UInt64, losing: Double = 0) -> History<KeyValueModel> {
    let model = model
    var simulation = SimulatedClients(
      of: model, count: 50, seed: seed, losing: losing, answer: { model.answer(to: $0, in: $1) }
    ) { random in
      let (key, value) = ("\(random.below(10))", "x \(random.below(1000)) y")
      return switch random.below(100) {
      case 0...51: .append(key, value)
      case 52...93: .get(key)
      default: .put(key, value)
      }
    }
    return simulation.history(of: operations)
  }

  @Test("a linearizable history takes at most 50 steps per operation", arguments: seeds)
  func accepts(seed: UInt64) {
    let checker = LinearizabilityChecker(model, bounds: Bounds(steps: 100_000))
    #expect(checker.isLinearizable(history(of: 2000, seed: seed)) == true)
  }

  @Test(
    "a history with lost operations is checked within the default bounds", arguments: seeds)
  func acceptsLost(seed: UInt64) {
    let checker = LinearizabilityChecker(model)
    #expect(checker.isLinearizable(history(of: 2000, seed: seed, losing: 0.005)) == true)
  }

  /// The history with a stale answer: a get in its middle answers what the twelfth get of its key before it has
  /// answered. Also returns the moment of that answer.
  private func stale(_ history: History<KeyValueModel>) throws -> (history: History<KeyValueModel>, moment: Int) {
    let operations = history.operations
    for index in operations.indices.dropFirst(operations.count / 2) {
      guard case .get = operations[index].input, let moment = operations[index].response else { continue }
      let earlier = operations[..<index].filter { earlier in
        earlier.input == operations[index].input && earlier.response ?? .max < operations[index].invocation
          && earlier.output != operations[index].output && earlier.output != .value(nil)
      }
      guard let output = earlier.dropLast(11).last?.output else { continue }
      return (history.answering(output, at: index), moment)
    }
    throw Missing()
  }

  private struct Missing: Error {}

  @Test("a stale get is detected no later than its response", arguments: seeds)
  func refutesStale(seed: UInt64) throws {
    let (history, moment) = try stale(history(of: 2000, seed: seed))
    let found = try #require(LinearizabilityChecker(model, bounds: Bounds(steps: 200_000)).counterexample(in: history))
    #expect(found.moment <= moment)
    #expect(!found.isShortest || found.moment == moment)
  }

  @Test("a history with violations on every key gets a small counterexample", arguments: seeds)
  func refutesMany(seed: UInt64) throws {
    var history = history(of: 2000, seed: seed)
    // Two neighbours of a value change places in every tenth get.
    for (index, operation) in history.operations.enumerated() where index.isMultiple(of: 10) {
      guard case .value(let value?) = operation.output else { continue }
      let parts = value.split(separator: "x", omittingEmptySubsequences: true)
      guard parts.count > 3 else { continue }
      let swapped = parts[..<1] + [parts[2], parts[1]] + parts[3...]
      history = history.answering(.value(swapped.map { "x\($0)" }.joined()), at: index)
    }
    let found = try #require(LinearizabilityChecker(model, bounds: Bounds(steps: 100_000)).counterexample(in: history))
    #expect(found.operations.count < 400)
  }
}
