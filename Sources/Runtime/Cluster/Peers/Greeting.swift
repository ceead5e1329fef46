import Bytes
import Vocabulary
import Wire

/// The frame that two servers exchange before any Raft message.
package struct Greeting: Hashable, Sendable {
  /// The version of the peer protocol and of the commands in the log. The first frame of a connection begins with it,
  /// and a server rejects a peer with a different version.
  package static let currentVersion: UInt64 = 9

  let cluster: String
  let sender: ServerID
  let receiver: ServerID
  /// The sender's address, which the receiver may not know yet.
  let address: String
  let identity: ClusterIdentity
  /// The lesson whose server the sender runs.
  var lesson = 8
  /// The sender's logs, by group.
  var logs: [LogEnd] = []
  /// The receiver's watermarks as the sender has recorded them, by group.
  var watermarks: [Watermark] = []
  /// The kind of service that the sender runs.
  var service = ServiceKind.keyValue
}

extension Greeting {
  /// Creates the greeting of a server that knows only its own folder number.
  package init(cluster: String, sender: ServerID, receiver: ServerID, address: String, incarnation: UInt64) {
    let identity = ClusterIdentity(folders: [sender: incarnation])
    self.init(cluster: cluster, sender: sender, receiver: receiver, address: address, identity: identity)
  }
}

/// A client's first frame, which names the cluster that it expects.
package struct ClientGreeting: Hashable, Sendable {
  /// The version of the client protocol.
  static let currentVersion: UInt64 = 8

  let cluster: String

  package init(cluster: String) { self.cluster = cluster }
}

/// A server's ID and address.
package struct ServerAddress: Hashable, Sendable {
  let id: ServerID
  let address: String

  package init(_ id: ServerID, at address: String) {
    self.id = id
    self.address = address
  }
}

extension ByteReader {
  /// Reads and checks the protocol version in the first frame of a connection.
  mutating func checkVersion(_ expected: UInt64) throws(Undecodable) {
    let version: UInt64 = try number()
    guard version == expected else {
      throw Undecodable("protocol version mismatch: expected \(expected), got \(version)")
    }
  }
}

// The service is encoded as the number of zero watermarks after the last group's. This layout is final: send anything
// new as a `Notice`.

extension Greeting: WireValue {
  package func encode(into bytes: inout [UInt8]) {
    bytes.encode(text: cluster)
    sender.encode(into: &bytes)
    receiver.encode(into: &bytes)
    bytes.encode(text: address)
    identity.encode(into: &bytes)
    bytes.encode(size: lesson)
    bytes.encode(list: logs)
    let padding = ServiceKind.allCases.prefix { $0 != service }.count + 1
    bytes.encode(list: watermarks + Array(repeating: .zero, count: padding))
  }

  package init(from reader: inout ByteReader) throws(Undecodable) {
    self.init(
      cluster: try reader.text(), sender: try reader.value(), receiver: try reader.value(), address: try reader.text(),
      identity: try reader.value(), lesson: try reader.size(), logs: try reader.list(), watermarks: try reader.list())
    let padding = watermarks.dropFirst(logs.count)
    guard ServiceKind.allCases.indices.contains(padding.count - 1), padding.allSatisfy({ $0 == .zero }) else {
      throw Undecodable("\(sender) does not name its service; upgrade it to version 6 of RaftLabs first")
    }
    service = ServiceKind.allCases[padding.count - 1]
    watermarks.removeLast(padding.count)
  }
}

extension ClientGreeting: WireValue {
  package func encode(into bytes: inout [UInt8]) {
    bytes.append(number: Self.currentVersion)
    bytes.encode(text: cluster)
  }

  package init(from reader: inout ByteReader) throws(Undecodable) {
    try reader.checkVersion(Self.currentVersion)
    cluster = try reader.text()
  }
}

extension ServerAddress: WireValue {
  package func encode(into bytes: inout [UInt8]) {
    id.encode(into: &bytes)
    bytes.encode(text: address)
  }

  package init(from reader: inout ByteReader) throws(Undecodable) {
    id = try reader.value()
    address = try reader.text()
  }
}
