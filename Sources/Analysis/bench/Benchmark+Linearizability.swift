import Checkers
import Linearizability
import Simulator

extension Benchmark {
  /// A long history, which the checker partitions by key.
  static let partitionedHistory = history(
    named: "history in parts, 100 keys", of: 100_000, clients: 50, keys: 100, by: KeyValueModel())

  /// A short history that is checked as one partition, to show the cost of a model without partitions.
  static let unpartitionedHistory = history(
    named: "history as one whole, 10 keys", of: 350, clients: 10, keys: 10, by: KeyValueModel(partitionsByKey: false))

  private static func history(
    named name: String, of operations: Int, clients: Int, keys: UInt64, by model: KeyValueModel
  ) -> Benchmark {
    Benchmark(name: name, unit: "operations") {
      var simulation = SimulatedClients(
        of: model, count: clients, seed: 1, answer: { model.answer(to: $0, in: $1) }, draw: { draw(&$0, of: keys) })
      return simulation.history(of: operations)
    } work: { history in
      guard case .linearizable = LinearizabilityChecker(model).check(history) else { return 0 }
      return operations
    }
  }

  /// Half of the operations are reads. Most of the others are appends, so that all states differ; a few are puts.
  private static func draw(_ random: inout Random, of keys: UInt64) -> KeyValueModel.Input {
    let key = "\(random.below(keys))"
    let value = "\(random.below(1000)) "
    return switch random.below(20) {
    case 0: .put(key, value)
    case 1...9: .append(key, value)
    default: .get(key)
    }
  }
}
