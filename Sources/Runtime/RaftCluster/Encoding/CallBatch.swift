import Bytes
import Cluster

/// Concurrent calls of one kind, which share a request and, if they are commands, a log entry.
///
/// The format is in `Notes/reference/formats.md`. The response is a `Batch` with one `CallResult` per call.
package struct CallBatch: Hashable, Sendable {
  package enum Kind: UInt8, Sendable {
    case commands = 0xC1
    case queries = 0xD1
  }

  package let kind: Kind
  /// The calls as JSON. An empty call has been withdrawn, and is skipped.
  package let calls: [[UInt8]]

  /// The maximum size of one call.
  package static let maxCallSize = 1 << 20
  /// The maximum size of one result.
  package static let maxResultSize = 1 << 24
  /// The size at which a batch is full.
  package static let fullSize = 1 << 20

  package init(_ kind: Kind, _ calls: [[UInt8]]) {
    self.kind = kind
    self.calls = calls
  }

  init(decoding bytes: [UInt8]) throws(Undecodable) {
    guard let kind = bytes.first.flatMap(Kind.init) else {
      throw Undecodable("the command is from a newer version of RaftLabs, or not from a RaftClient")
    }
    self.init(kind, try Batch(decoding: Array(copying: bytes.dropFirst())).items)
  }

  package var bytes: [UInt8] { [kind.rawValue] + Batch(calls).bytes }
}

/// The result of one call in a batch.
package enum CallResult {
  case json([UInt8])
  /// Why there is no result. A command with this result has been executed nevertheless.
  case unavailable(String)

  /// Encodes a value, or explains why it cannot be sent.
  init(encoding value: some Encodable) {
    do {
      let json = try CanonicalJSON.encode(value)
      self =
        json.count <= CallBatch.maxResultSize
        ? .json(json) : .unavailable("the result is too large (\(json.count) bytes)")
    } catch {
      self = .unavailable("cannot encode the result: \(CanonicalJSON.explanation(of: error))")
    }
  }

  /// Decodes the results in a response.
  package static func all(in bytes: [UInt8]) throws(Undecodable) -> [CallResult] {
    try Batch(decoding: bytes).items.map { item in
      item.first == 0 ? .unavailable(String(decoding: item.dropFirst(), as: UTF8.self)) : .json(item)
    }
  }

  /// JSON never starts with a zero byte, so that marks an explanation.
  var bytes: [UInt8] {
    switch self {
    case .json(let json): json
    case .unavailable(let reason): [0] + reason.utf8
    }
  }
}
