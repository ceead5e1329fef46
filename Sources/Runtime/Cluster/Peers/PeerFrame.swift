import Bytes
import Persistence
import Vocabulary
import Wire

/// What one process of a cluster sends to another.
package enum PeerFrame: Hashable, Sendable {
  /// The frames of a `Handshake`, which come first if there is a password.
  case challenge([UInt8]), proof([UInt8])
  /// Why the sender closes the connection.
  case refusal(String)
  /// The first frame in each direction between two servers.
  case greeting(Greeting)
  /// The first frame of a client's connection. The server replies with the addresses that it knows.
  case clientGreeting(ClientGreeting)
  case addresses([ServerAddress])
  /// The sender's identity, whenever it has changed.
  case identity(ClusterIdentity)
  /// A server's message to another server of its group.
  case message(Message, in: GroupID = 0)
  /// A request of a client that is connected to the sender, for a server of a group.
  case request(Request, in: GroupID = 0, from: ClientID)
  /// A response to a client that is connected to the receiver.
  case response(Response, to: ClientID)
  /// An order of an administrator who is connected to the sender, in words.
  case order([String], in: GroupID = 0, from: ClientID)
  /// The outcome of an order, for an administrator who is connected to the receiver.
  case outcome(AdminResult, to: ClientID)

  /// Whether it answers what the receiver has asked.
  var isReply: Bool {
    switch self {
    case .message(let message, _): message.isReply
    case .response, .outcome: true
    case .challenge, .proof, .refusal, .greeting, .clientGreeting, .addresses, .identity, .request, .order: false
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

// A frame in bytes: its length, the checksum of what it holds, and a checksum of these two, four bytes each; and then
// what it holds. A wrong length would otherwise have the receiver wait for bytes that never come.

extension PeerFrame {
  /// The longest frame that is accepted, in bytes.
  static let longest = 1 << 26
  /// The longest frame before the sender is admitted, and the longest frame of a client.
  static let maxGreetingLength = 1 << 18, maxRequestLength = 1 << 22
  private static let headerLength = 12
  /// From this many unsent bytes on, further frames are lost.
  private static let maxBacklogBytes = 1 << 26

  /// The frame's bytes.
  package var bytes: [UInt8] {
    var bytes: [UInt8] = []
    Self.frame(into: &bytes, encode)
    return bytes
  }

  /// What a frame holds, after its length and its checksum.
  package static func framed(_ contents: [UInt8]) -> [UInt8] {
    var bytes: [UInt8] = []
    frame(into: &bytes) { $0 += contents }
    return bytes
  }

  /// Adds a frame. The header is filled in last, so that the contents are written where they stay.
  private static func frame(into bytes: inout [UInt8], _ addContents: (inout [UInt8]) -> Void) {
    let (header, contents) = (bytes.count, bytes.count + headerLength)
    bytes += repeatElement(0, count: headerLength)
    addContents(&bytes)
    bytes.replace(number: UInt32(bytes.count - contents), at: header)
    bytes.replace(number: checksum(of: bytes[contents...]), at: header + 4)
    bytes.replace(number: checksum(of: bytes[header..<header + 8]), at: header + 8)
  }

  /// The first frame of these bytes, and how many of them it takes. Nil, if it has not arrived completely.
  ///
  /// - Throws: what is wrong with the bytes.
  package static func first(in bytes: ArraySlice<UInt8>, longest: Int = longest) throws(Undecodable) -> (
    frame: PeerFrame, count: Int
  )? {
    guard bytes.count >= headerLength else { return nil }
    var header = ByteReader(bytes.prefix(headerLength))
    let (length, expected): (UInt32, UInt32) = (try header.number(), try header.number())
    guard checksum(of: bytes.prefix(headerLength - 4)) == (try header.number() as UInt32) else {
      throw Undecodable("the length of a frame is not what was sent")
    }
    guard length <= longest else { throw Undecodable("a frame of \(length) bytes is too long") }
    let count = headerLength + Int(length)
    guard bytes.count >= count else { return nil }
    let contents = bytes.dropFirst(headerLength).prefix(Int(length))
    guard checksum(of: contents) == expected else { throw Undecodable("a frame is not what was sent") }
    return (try PeerFrame(decoding: contents), count)
  }

  /// Sends the frame, unless too much waits on the connection already.
  func send(on connection: Connection) {
    if connection.backlog < Self.maxBacklogBytes { connection.send { Self.frame(into: &$0, encode) } }
  }

  /// Takes the next frame that has arrived completely, or returns nil.
  ///
  /// - Throws: what is wrong with the bytes.
  static func take(from connection: Connection, longest: Int = longest) throws(Undecodable) -> PeerFrame? {
    guard let (frame, count) = try first(in: connection.input, longest: longest) else { return nil }
    connection.remove(count)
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
    // Either can be the first frame, so both begin with what every version reads first.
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
    case .order(let words, let group, let client):
      bytes.encode(4, client)
      bytes.append(number: UInt32(group))
      bytes.encode(size: words.count)
      for word in words { bytes.encode(text: word) }
    case .outcome(let outcome, let client):
      bytes.encode(5, client)
      bytes.encode(text: outcome.kind.rawValue)
      bytes.encode(text: outcome.text)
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
      let (client, group): (ClientID, UInt32) = (try reader.value(), try reader.number())
      self = .request(try reader.value(), in: GroupID(group), from: client)
    case 3:
      let client: ClientID = try reader.value()
      self = .response(try reader.value(), to: client)
    case 4:
      let (client, group): (ClientID, UInt32) = (try reader.value(), try reader.number())
      var words: [String] = []
      for _ in 0..<(try reader.size()) { words.append(try reader.text()) }
      self = .order(words, in: GroupID(group), from: client)
    case 5:
      let client: ClientID = try reader.value()
      let word = try reader.text()
      guard let kind = AdminResult.Kind(rawValue: word) else { throw Undecodable("\(word) is no kind of outcome") }
      self = .outcome(AdminResult(kind: kind, text: try reader.text()), to: client)
    case 6: self = .clientGreeting(try reader.value())
    case 7: self = .addresses(try reader.list())
    case 8: self = .identity(try reader.value())
    case 9: self = .proof(try reader.byteString())
    case 10: self = .refusal(try reader.text())
    case let byte: throw reader.noCase(byte, of: "kind of frame")
    }
  }
}
