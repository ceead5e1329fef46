// The StoreHistory module connects lesson 6's key-value store to the simulator and the linearizability checker, so
// that neither depends on a lesson. The simulator records commands and results as bytes. The initializers in this file
// decode them for `KeyValueModel`, `HistoryRules` checks them during a run, and `Wording.forStore` describes them.

import KeyValue
import Linearizability

extension KeyValueModel.Input {
  /// Decodes a store command.
  public init(_ bytes: [UInt8]) {
    switch try? StoreCommand(bytes) {
    case .get(let key): self = .get(text(key.utf8))
    case .put(let key, let value): self = .put(text(key.utf8), text(value))
    case .append(let key, let value): self = .append(text(key.utf8), text(value))
    case .delete(let key): self = .delete(text(key.utf8))
    case .compareAndSwap(let key, let old, let new):
      self = .compareAndSwap(text(key.utf8), old.map { text($0) }, text(new))
    case nil: self = .get("")
    }
  }
}

extension KeyValueModel.Output {
  /// Decodes a store result. A result that the model does not support becomes a placeholder that fails the check.
  public init(_ bytes: [UInt8]) {
    switch try? StoreResult(bytes) {
    case .value(let value): self = .value(value.map { text($0) })
    case .done: self = .done
    case .swapped(let isDone): self = .swapped(isDone)
    case .tooLong, .notUnderstood, nil: self = .value("no result")
    }
  }
}

private func text(_ bytes: some Sequence<UInt8>) -> String { KeyValueModel.text(of: bytes) }
