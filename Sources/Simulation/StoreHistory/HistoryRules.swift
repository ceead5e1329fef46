import Checkers
import KeyValue
import Linearizability
import Simulator
import Vocabulary

/// Checks that the calls to a key-value store are linearizable, whenever one of them ends.
///
/// Each check covers the whole history, so these rules suit a playground and not a workload of thousands of calls.
package struct HistoryRules: RuleSet {
  private let command: @Sendable ([UInt8]) -> [UInt8]?
  private let result: @Sendable ([UInt8]) -> [UInt8]
  /// The number of calls that had ended at the last check.
  private var checked = 0

  /// Creates the rules. A service that wraps the store supplies functions that unwrap its commands and results.
  ///
  /// - Parameter command: returns nil for a call that is not for the store.
  package init(
    command: @escaping @Sendable ([UInt8]) -> [UInt8]? = { $0 },
    result: @escaping @Sendable ([UInt8]) -> [UInt8] = { $0 }
  ) {
    self.command = command
    self.result = result
  }

  package func check<Server>(_ step: Step, in simulation: borrowing Simulation<Server>) {}

  package mutating func checkCalls<Server>(in simulation: borrowing Simulation<Server>) throws(Violation) {
    guard simulation.clients.ended > checked else { return }
    let clients = simulation.clients
    checked = clients.ended
    let history: History<KeyValueModel> = clients.history(
      including: isModeled, input: { .init(command($0) ?? []) }, output: { .init(result($0)) })
    try clients.expectLinearizable(history, KeyValueModel(), including: isModeled, bounds: Bounds())
  }

  /// The model has no limit on the size of a value, and a write that exceeds the store's has no effect.
  private func isModeled(_ call: Call) -> Bool {
    if case .done(let bytes)? = call.outcome, result(bytes) == StoreResult.tooLong.bytes { return false }
    return command(call.command) != nil
  }
}
