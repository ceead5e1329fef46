import KeyValue
import Linearizability

// The simulator records commands and results as bytes. The linearizability checker needs what the bytes stand for.

extension KeyValueModel.Input {
  /// The operation that the bytes of a command stand for.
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
  /// The answer that the bytes of a result stand for. A result that the model does not know fits no state.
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
