import Bytes
import Vocabulary

/// The replicated state of a key-value service, in the terms of its lesson.
///
/// It is decoded from a snapshot and not read from a server's properties, which differ between the forms of a lab.
package struct ReplicaState: Sendable {
  /// What a session or a duplicate table remembers about one client.
  package struct Client: Sendable {
    package enum ID: Equatable, Sendable, CustomStringConvertible {
      case session(Request.Session)
      /// A caller in the duplicate table of one of lesson 10's shards, or of the directory if `shard` is nil.
      case caller(Int, shard: Int?)

      package var description: String {
        switch self {
        case .session(let session): "session \(session)"
        case .caller(let caller, let shard): "caller \(caller) of \(shard.map { "shard \($0)" } ?? "the directory")"
        }
      }
    }

    package let id: ID
    /// The number of its last executed request, or 0.
    package let lastRequest: UInt64
    /// The cached result of that request.
    package let result: [UInt8]?

    package init(_ id: ID, lastRequest: UInt64, result: [UInt8]?) {
      self.id = id
      self.lastRequest = lastRequest
      self.result = result
    }
  }

  package var clients: [Client] = []
  package var pairs: [(key: String, value: [UInt8])] = []
  /// The rest of the state. A field's text completes the sentence "<label> is …".
  package var others: [Presentation.Field] = []

  package init() {}

  func client(_ id: Client.ID) -> Client? { clients.first { $0.id == id } }

  package func value(of key: String) -> [UInt8]? { pairs.first { $0.key == key }?.value }

  /// Returns the first key, client or other field that differs, with its description in each state.
  package func firstDifference(from other: ReplicaState) -> (name: String, own: String, other: String)? {
    if let key = (pairs + other.pairs).first(where: { value(of: $0.key) != other.value(of: $0.key) })?.key {
      return ("key \(key)", value(of: key)?.valueInWords ?? "missing", other.value(of: key)?.valueInWords ?? "missing")
    }
    let own = fields
    let others = other.fields
    func text(of label: String, in fields: [Presentation.Field]) -> String {
      fields.first { $0.label == label }?.text ?? "missing"
    }
    // A missing client also lacks its other fields, so compare all clients first.
    let labels = (clients + other.clients).map { $0.id.description } + (own + others).map { $0.label }
    return labels.lazy.map { ($0, text(of: $0, in: own), text(of: $0, in: others)) }.first { $0.1 != $0.2 }
  }

  private var fields: [Presentation.Field] {
    clients.map { Presentation.Field($0.id.description, "at request \($0.lastRequest)") } + others
  }
}

// MARK: Decoding

extension ReplicaState {
  /// Reads the sessions at the start of a snapshot, in the format of lesson 6's `Replica.serialized`.
  ///
  /// - Parameter describe: describes a cached result.
  package mutating func readSessions(
    from reader: inout ByteReader, describingResults describe: ([UInt8]) -> String
  ) throws(Undecodable) {
    for (label, unit) in [
      ("the session lifetime", " ms"), ("the maximum number of sessions", ""), ("the maximum result size", " bytes"),
      ("the log time", " ms"),
    ] {
      others.append(Presentation.Field(label, "\(try reader.number() as UInt64)\(unit)"))
    }
    for _ in 0..<(try reader.number() as UInt64) {
      let id: UInt64 = try reader.number()
      let request: UInt64 = try reader.number()
      let lastUse: UInt64 = try reader.number()
      let result = try reader.byte() == 0 ? nil : try reader.bytes(Int(clamping: try reader.number() as UInt64))
      clients.append(Client(.session(Index(id)), lastRequest: request, result: result))
      others.append(Presentation.Field("the cached result of session \(id)", result.map(describe) ?? "missing"))
      others.append(Presentation.Field("the last use of session \(id)", "at \(lastUse) ms"))
    }
  }

  /// Reads the remaining bytes as key-value pairs, in the format of lesson 6's `Store.serialized`.
  package mutating func readPairs(from reader: inout ByteReader) throws(Undecodable) {
    while !reader.isAtEnd {
      let key = try reader.bytes(Int(clamping: try reader.number() as UInt32))
      let value = try reader.bytes(Int(clamping: try reader.number() as UInt32))
      pairs.append((String(decoding: key, as: UTF8.self), value))
    }
  }
}
