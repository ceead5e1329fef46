import Checkers
import Linearizability
import Simulator
import TestTraits
import Testing

/// Checks histories of fifty clients and ten keys, so about five operations on each key are concurrent. About half are
/// appends, whose order only later gets reveal. All bounds count search steps, so they don't depend on the machine.
@Suite("Linearizability: fifty clients", .deadline)
struct FiftyClientTests {
  private static let seeds: ClosedRange<UInt64> = 1...TestSize.choose(quick: 1, full: 10)

  private let model = KeyValueModel()

  /// Returns a linearizable history. `losing` is the probability that an operation never gets a response.
  private func history(of operations: Int, seed: UInt64, losing: Double = 0) -> History<KeyValueModel> {
    let model = model
    var simulation = SimulatedClients(
      of: model, count: 50, seed: seed, losing: losing, answer: { model.answer(to: $0, in: $1) }
    ) { random in
      let key = "\(random.below(10))"
      let value = "x \(random.below(1000)) y"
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
    "a history with unanswered operations is checked within the default bounds", arguments: seeds)
  func acceptsUnanswered(seed: UInt64) {
    let checker = LinearizabilityChecker(model)
    #expect(checker.isLinearizable(history(of: 2000, seed: seed, losing: 0.005)) == true)
  }

  /// Makes a get near the middle of the history stale, by giving it the output of a get of the same key that ended at
  /// least twelve gets earlier. Also returns the logical time of the stale response.
  private func injectStaleRead(
    _ history: History<KeyValueModel>
  ) throws -> (history: History<KeyValueModel>, moment: Int) {
    let operations = history.operations
    for index in operations.indices.dropFirst(operations.count / 2) {
      guard case .get = operations[index].input, let moment = operations[index].response else { continue }
      let earlierGets = operations[..<index].filter { earlier in
        earlier.input == operations[index].input && (earlier.response ?? .max) < operations[index].invocation
          && earlier.output != operations[index].output && earlier.output != .value(nil)
      }
      guard let output = earlierGets.dropLast(11).last?.output else { continue }
      return (history.replacingOutput(with: output, at: index), moment)
    }
    throw NoSuitableGet()
  }

  private struct NoSuitableGet: Error {}

  @Test("a stale get is detected no later than its response", arguments: seeds)
  func refutesStale(seed: UInt64) throws {
    let (history, moment) = try injectStaleRead(history(of: 2000, seed: seed))
    let counterexample = try #require(
      LinearizabilityChecker(model, bounds: Bounds(steps: 200_000)).counterexample(in: history))
    // A counterexample is a prefix of the history, and its `moment` is the logical time at which it ends.
    #expect(counterexample.moment <= moment)
    #expect(!counterexample.isShortest || counterexample.moment == moment)
  }

  @Test("a history with violations on every key gets a small counterexample", arguments: seeds)
  func refutesMany(seed: UInt64) throws {
    var history = history(of: 2000, seed: seed)
    // In about every tenth get, swap two adjacent appends in the returned value.
    for (index, operation) in history.operations.enumerated() where index.isMultiple(of: 10) {
      guard case .value(let value?) = operation.output else { continue }
      let parts = value.split(separator: "x", omittingEmptySubsequences: true)
      guard parts.count > 3 else { continue }
      let swapped = parts[..<1] + [parts[2], parts[1]] + parts[3...]
      history = history.replacingOutput(with: .value(swapped.map { "x\($0)" }.joined()), at: index)
    }
    let counterexample = try #require(
      LinearizabilityChecker(model, bounds: Bounds(steps: 100_000)).counterexample(in: history))
    #expect(counterexample.operations.count < 400)
  }
}
