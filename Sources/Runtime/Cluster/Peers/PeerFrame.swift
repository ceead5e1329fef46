import Bytes
import Persistence
import Vocabulary
import Wire

/// A unit of the protocol between servers, and between a `StoreClient` and a server.
package enum PeerFrame: Hashable, Sendable {
  /// The frames of a `Handshake`, which come first if there is a password.
  case challenge([UInt8]), proof([UInt8])
  /// The reason the sender is closing the connection.
  case refusal(String)
  /// The first frame in each direction between two servers.
  case greeting(Greeting)
  /// The first frame of a client's connection. The server replies with a `ServerIntroduction` and its known addresses.
  case clientGreeting(ClientGreeting)
  case addresses([ServerAddress])
  /// The sender's identity, whenever it has changed.
  case identity(ClusterIdentity)
  /// A server's message to another server of its group.
  case message(Message, in: GroupID = 0)
  /// A request for a group's server, from a client that is connected to the sender.
  case request(Request, in: GroupID = 0, from: ClientID)
  /// A response to a client that is connected to the receiver.
  case response(Response, to: ClientID)
  /// The arguments of an admin command, from an administrator who is connected to the sender, or a `Notice`.
  case adminCommand([String], in: GroupID = 0, from: ClientID)
  /// The result of an admin command, for an administrator who is connected to the receiver.
  case adminResult(AdminResult, to: ClientID)

  /// Whether the frame is a reply to a request from the receiver.
  var isReply: Bool {
    switch self {
    case .message(let message, _): message.isReply
    case .response, .adminResult: true
    case .challenge, .proof, .refusal, .greeting, .clientGreeting, .addresses, .identity, .request, .adminCommand: false
    }
  }
}

extension Message {
  fileprivate var isReply: Bool {
    switch self {
    case .requestVoteReply, .appendEntriesReply, .installSnapshotReply, .preVoteReply, .confirmLeadershipReply,
      .readIndexReply:
      true
    case .requestVote, .appendEntries, .installSnapshot, .preVote, .confirmLeadership, .readIndex, .timeoutNow,
      .requestVoteInTransfer:
      false
    }
  }
}

// A frame is a 12-byte header followed by the payload. The header has the payload's length, the payload's checksum, and
// a checksum of those two fields. Without the last, a corrupt length could make the receiver wait forever.

extension PeerFrame {
  /// The maximum payload length, in bytes.
  static let maxLength = 1 << 26
  /// The maximum payload length before the sender is admitted.
  static let maxGreetingLength = 1 << 18
  /// The maximum payload length of a client's frames.
  static let maxRequestLength = 1 << 22
  private static let headerLength = 12

  /// The frame's bytes.
  package var bytes: [UInt8] {
    var bytes: [UInt8] = []
    Self.frame(into: &bytes, encode)
    return bytes
  }

  /// Prepends a frame header to a payload.
  package static func framed(_ contents: [UInt8]) -> [UInt8] {
    var bytes: [UInt8] = []
    frame(into: &bytes) { $0 += contents }
    return bytes
  }

  /// Appends a frame. The header is filled in last, so that the payload can be encoded in place.
  private static func frame(into bytes: inout [UInt8], _ addContents: (inout [UInt8]) -> Void) {
    let header = bytes.count
    let contents = bytes.count + headerLength
    bytes += repeatElement(0, count: headerLength)
    addContents(&bytes)
    bytes.replace(number: UInt32(bytes.count - contents), at: header)
    bytes.replace(number: checksum(of: bytes[contents...]), at: header + 4)
    bytes.replace(number: checksum(of: bytes[header..<header + 8]), at: header + 8)
  }

  /// Decodes the first frame and returns it with its size, or returns nil if it is incomplete.
  ///
  /// - Throws: `Undecodable` if the frame is corrupt or too long.
  package static func first(in bytes: ArraySlice<UInt8>, maxLength: Int = maxLength) throws(Undecodable) -> (
    frame: PeerFrame, count: Int
  )? {
    guard bytes.count >= headerLength else { return nil }
    var header = ByteReader(bytes.prefix(headerLength))
    let length: UInt32 = try header.number()
    let expected: UInt32 = try header.number()
    guard checksum(of: bytes.prefix(headerLength - 4)) == (try header.number() as UInt32) else {
      throw Undecodable("checksum mismatch in a frame header")
    }
    guard length <= maxLength else { throw Undecodable("a frame of \(length) bytes is too long") }
    let count = headerLength + Int(length)
    guard bytes.count >= count else { return nil }
    let contents = bytes.dropFirst(headerLength).prefix(Int(length))
    guard checksum(of: contents) == expected else { throw Undecodable("checksum mismatch in a frame") }
    return (try PeerFrame(decoding: contents), count)
  }

  /// Queues the frame, or drops it if the connection's backlog is full.
  func send(on connection: Connection) {
    if connection.backlog < connection.maxBacklog { connection.send { Self.frame(into: &$0, encode) } }
  }

  /// Removes and returns the next frame, or returns nil if it is incomplete.
  ///
  /// - Throws: `Undecodable` if the frame is corrupt or too long.
  static func take(from connection: Connection, maxLength: Int = maxLength) throws(Undecodable) -> PeerFrame? {
    guard let (frame, count) = try first(in: connection.input, maxLength: maxLength) else { return nil }
    connection.consume(count)
    return frame
  }

  private static func checksum(of bytes: ArraySlice<UInt8>) -> UInt32 {
    var checksum = Checksum()
    checksum.add(bytes)
    return checksum.value
  }
}

extension PeerFrame: WireValue {
  package func encode(into bytes: inout [UInt8]) {
    switch self {
    // Either can be the first frame, so both begin with the protocol version.
    case .greeting(let greeting):
      bytes.append(0)
      bytes.append(number: Greeting.currentVersion)
      bytes.encode(0, greeting)
    case .challenge(let challenge):
      bytes.append(0)
      bytes.append(number: Greeting.currentVersion)
      bytes.append(1)
      bytes.encode(bytes: challenge)
    case .message(let message, let group):
      bytes.append(1)
      bytes.append(number: UInt32(group))
      message.encode(into: &bytes)
    case .request(let request, let group, let client):
      bytes.encode(2, client)
      bytes.append(number: UInt32(group))
      request.encode(into: &bytes)
    case .response(let response, let client):
      bytes.encode(3, client)
      response.encode(into: &bytes)
    case .adminCommand(let arguments, let group, let client):
      bytes.encode(4, client)
      bytes.append(number: UInt32(group))
      bytes.encode(size: arguments.count)
      for argument in arguments { bytes.encode(text: argument) }
    case .adminResult(let result, let client):
      bytes.encode(5, client)
      bytes.encode(text: result.kind.rawValue)
      bytes.encode(text: result.text)
    case .clientGreeting(let greeting):
      bytes.encode(6, greeting)
    case .addresses(let addresses):
      bytes.append(7)
      bytes.encode(list: addresses)
    case .identity(let identity): bytes.encode(8, identity)
    case .proof(let proof):
      bytes.append(9)
      bytes.encode(bytes: proof)
    case .refusal(let reason):
      bytes.append(10)
      bytes.encode(text: reason)
    }
  }

  package init(from reader: inout ByteReader) throws(Undecodable) {
    switch try reader.byte() {
    case 0:
      try reader.checkVersion(Greeting.currentVersion)
      self = try reader.value() as Bool ? .challenge(try reader.byteString()) : .greeting(try reader.value())
    case 1:
      let group = GroupID(try reader.number() as UInt32)
      self = .message(try reader.value(), in: group)
    case 2:
      let client: ClientID = try reader.value()
      let group: UInt32 = try reader.number()
      self = .request(try reader.value(), in: GroupID(group), from: client)
    case 3:
      let client: ClientID = try reader.value()
      self = .response(try reader.value(), to: client)
    case 4:
      let client: ClientID = try reader.value()
      let group: UInt32 = try reader.number()
      var arguments: [String] = []
      for _ in 0..<(try reader.size()) { arguments.append(try reader.text()) }
      self = .adminCommand(arguments, in: GroupID(group), from: client)
    case 5:
      let client: ClientID = try reader.value()
      let rawKind = try reader.text()
      guard let kind = AdminResult.Kind(rawValue: rawKind) else { throw Undecodable("unknown admin result \(rawKind)") }
      self = .adminResult(AdminResult(kind: kind, text: try reader.text()), to: client)
    case 6: self = .clientGreeting(try reader.value())
    case 7: self = .addresses(try reader.list())
    case 8: self = .identity(try reader.value())
    case 9: self = .proof(try reader.byteString())
    case 10: self = .refusal(try reader.text())
    case let byte: throw reader.noCase(byte, of: "kind of frame")
    }
  }
}
