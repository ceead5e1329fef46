import Bytes
import Vocabulary
import Wire

/// What two servers tell each other before any Raft message.
package struct Greeting: Hashable, Sendable {
  /// The version of the frames between servers, and of the commands in the log. The first frame of a connection begins
  /// with it, and a process reads nothing more from one of another version.
  package static let currentVersion: UInt64 = 9

  let cluster: String
  let sender: ServerID
  let receiver: ServerID
  /// Where the sender listens: the receiver may not know it yet.
  let address: String
  let identity: ClusterIdentity
  /// The lesson whose server the sender runs.
  var lesson = 8
  /// The sender's logs, by group.
  var logs: [LogEnd] = []
  /// The receiver's watermarks as the sender has recorded them, by group.
  var watermarks: [Watermark] = []
}

extension Greeting {
  /// The greeting of a server that knows only the number of its own folder.
  package init(cluster: String, sender: ServerID, receiver: ServerID, address: String, incarnation: UInt64) {
    let identity = ClusterIdentity(folders: [sender: incarnation])
    self.init(cluster: cluster, sender: sender, receiver: receiver, address: address, identity: identity)
  }
}

/// In which cluster a client looks for servers.
package struct ClientGreeting: Hashable, Sendable {
  /// The version of the frames between a client and a server.
  static let currentVersion: UInt64 = 8

  let cluster: String

  package init(cluster: String) { self.cluster = cluster }
}

/// Where a server listens.
package struct ServerAddress: Hashable, Sendable {
  let id: ServerID
  let address: String

  package init(_ id: ServerID, at address: String) {
    self.id = id
    self.address = address
  }
}

extension ByteReader {
  /// Reads the version with which the first frame of a connection begins.
  mutating func checkVersion(_ expected: UInt64) throws(Undecodable) {
    let version: UInt64 = try number()
    guard version == expected else { throw Undecodable("it speaks version \(version), and this process \(expected)") }
  }
}

extension Greeting: WireValue {
  package func encode(into bytes: inout [UInt8]) {
    bytes.encode(text: cluster)
    sender.encode(into: &bytes)
    receiver.encode(into: &bytes)
    bytes.encode(text: address)
    identity.encode(into: &bytes)
    bytes.encode(size: lesson)
    bytes.encode(list: logs)
    bytes.encode(list: watermarks)
  }

  package init(from reader: inout ByteReader) throws(Undecodable) {
    self.init(
      cluster: try reader.text(), sender: try reader.value(), receiver: try reader.value(), address: try reader.text(),
      identity: try reader.value(), lesson: try reader.size(), logs: try reader.list(), watermarks: try reader.list())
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
