import Bytes
import KeyValue
import Simulator
import Vocabulary

extension ReplicaState {
  /// Decodes a snapshot of lesson 6's sessions and store.
  package init(ofStore snapshot: [UInt8]) throws(Undecodable) {
    self.init()
    var reader = ByteReader(snapshot[...])
    try readSessions(from: &reader) { StoreText.result($0) }
    try readPairs(from: &reader)
  }
}

extension ReplicaState.Operation {
  /// Decodes the store command in a request.
  init?(_ request: Request) {
    guard case .command(let bytes, let session) = request.call, let command = try? StoreCommand(bytes) else {
      return nil
    }
    self.init(client: .session(session), number: request.number, key: command.key) { value in
      switch command {
      case .get: (value, StoreResult.value(value).bytes)
      case .put(_, let new): (new, StoreResult.done.bytes)
      case .append(_, let suffix): ((value ?? []) + suffix, StoreResult.done.bytes)
      case .delete: (nil, StoreResult.done.bytes)
      case .compareAndSwap(_, let old, let new): (value == old ? new : value, StoreResult.swapped(value == old).bytes)
      }
    }
  }
}
