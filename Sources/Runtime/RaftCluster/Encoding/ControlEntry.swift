import Cluster
import Vocabulary

/// A log entry that a leader appends for the replicas themselves. The format is in `Notes/reference/formats.md`.
///
/// It is not a valid `LogCommand`, so a server that does not know it skips it.
enum ControlEntry: Equatable {
  /// The snapshot of the state before the first command. Only the first such entry counts.
  case initialState([UInt8])
  /// Every replica takes a snapshot here, so that their digests can be compared.
  case snapshot

  /// The maximum size of a recorded initial state, which a server may have to decode on its event loop.
  static let maxStateSize = CallBatch.maxCallSize
  private static let signature = Array(TypedFormat.controlSignature.utf8)

  init?(_ entry: Entry) {
    guard case .command(let bytes) = entry.content, bytes.starts(with: Self.signature) else { return nil }
    let body = bytes.dropFirst(Self.signature.count)
    switch body.first {
    case 1: self = .initialState(Array(body.dropFirst()))
    case 2: self = .snapshot
    default: return nil
    }
  }

  var bytes: [UInt8] {
    switch self {
    case .initialState(let state): Self.signature + [1] + state
    case .snapshot: Self.signature + [2]
    }
  }
}
