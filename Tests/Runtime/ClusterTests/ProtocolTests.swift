import Bytes
import Persistence
import Simulator
import TestTraits
import Testing
import Vocabulary

@testable import Cluster

@Suite("Network protocols", .deadline)
struct ProtocolTests {
  private static let frames: [PeerFrame] = [
    .greeting(Greeting(cluster: "ü", sender: 1, receiver: 64, address: "[::1]:7101", incarnation: 7)),
    .message(.requestVote(RequestVote(term: 3, last: LogPosition(term: 2, index: 9)))),
    .request(Request(number: 7, .command([1, 2], in: 5), consistency: .linearizable), from: 99),
    .response(Response(to: 7, .done([3]), members: [1, 2], asOf: 4), to: 99),
    .adminCommand(["ADD", "4"], in: 99, from: 7), .adminResult(.failed("no"), to: 7),
    // A challenge and a proof are the steps of checking a password.
    .clientGreeting(ClientGreeting(cluster: "ü")), .challenge([1, 2]), .proof([3]), .refusal("no"),
    .identity(ClusterIdentity(founders: [1, 2], folders: [1: 5, 64: 6], isEstablished: true)),
    .addresses([ServerAddress(1, at: "host:1"), ServerAddress(64, at: "[::1]:7101")]),
  ]

  @Test("a frame decodes to its original value once it has fully arrived")
  func frames() throws {
    let bytes = Self.frames.flatMap(\.bytes)
    var remainingBytes = bytes[...]
    for frame in Self.frames {
      let length = frame.bytes.count
      for count in 0..<length { #expect(try PeerFrame.first(in: remainingBytes.prefix(count)) == nil) }
      let parsed = try #require(try PeerFrame.first(in: remainingBytes))
      #expect(parsed.frame == frame && parsed.count == length)
      remainingBytes = remainingBytes.dropFirst(length)
    }
    #expect(remainingBytes.isEmpty)
  }

  @Test("a corrupted byte is detected, and random input never causes a trap")
  func damage() {
    var random = Random(seed: 1)
    for frame in Self.frames {
      for offset in frame.bytes.indices {
        var bytes = frame.bytes
        bytes[offset] ^= UInt8(1 << random.below(8))
        // Nil would mean that the receiver waits for more.
        #expect(throws: Undecodable.self) { try PeerFrame.first(in: bytes[...]) }
      }
    }

    var decodedCount = 0
    for _ in 0..<20_000 {
      let bytes = (0..<random.below(40)).map { _ in UInt8(truncatingIfNeeded: random.next()) }
      // Without valid checksums and a known kind, the payload would never reach its decoder.
      let kind = UInt8(random.below(11))
      let payload = bytes.map { random.chance(0.7) ? $0 % 3 : $0 }
      let frame = PeerFrame.framed([kind] + payload)
      if (try? PeerFrame.first(in: frame[...])) != nil { decodedCount += 1 }
      _ = try? RedisRequest.first(in: bytes[...])
      _ = try? RedisRequest.first(in: (Array("*2\r\n$".utf8) + bytes)[...])
    }
    #expect(decodedCount > 0, "no random payload was valid, so the decoder may never have run")
  }

  @Test(
    "a peer with another protocol version is rejected regardless of the rest of its frame",
    arguments: [0, 6] as [UInt8])
  func otherVersions(kind: UInt8) {
    // Kind 0 is a server's greeting and kind 6 is a client's. The protocol version, here 99, comes first in both.
    let contents = [kind, 99, 0, 0, 0, 0, 0, 0, 0, 1, 2, 3]
    let failure = #expect(throws: Undecodable.self) { try PeerFrame.first(in: PeerFrame.framed(contents)[...]) }
    #expect(failure.map { "\($0)" }?.contains("version mismatch: expected \(kind == 0 ? 9 : 8), got 99") == true)
  }

  @Test("an oversized frame is rejected as soon as its header arrives")
  func longFrames() throws {
    func header(_ length: UInt32) -> [UInt8] {
      var bytes = (0..<4).map { UInt8(truncatingIfNeeded: length >> ($0 * 8)) } + [0, 0, 0, 0]
      var checksum = Checksum()
      checksum.add(bytes[...])
      bytes.append(number: checksum.value)
      return bytes
    }
    #expect(throws: Undecodable.self) { try PeerFrame.first(in: header(.max)[...]) }
    #expect(throws: Undecodable.self) { try PeerFrame.first(in: header(UInt32(PeerFrame.maxLength) + 1)[...]) }
    #expect(try PeerFrame.first(in: header(UInt32(PeerFrame.maxLength))[...]) == nil)
  }

  @Test(
    "a Redis command can be an array of bulk strings or an inline command",
    arguments: [
      ("PING\r\n", ["PING"]), ("  set  a 1 \n", ["set", "a", "1"]), ("\r\n", []), ("*0\r\n", []),
      ("*2\r\n$3\r\nGET\r\n$3\r\na\r\n\r\n", ["GET", "a\r\n"]), ("*1\r\n$0\r\n\r\n", [""]),
    ])
  func requests(text: String, arguments: [String]) throws {
    let bytes = Array(text.utf8)
    for count in bytes.indices { #expect(try RedisRequest.first(in: bytes.prefix(count)) == nil) }
    let parsed = try #require(try RedisRequest.first(in: (bytes + Array("PING".utf8))[...]))
    #expect(parsed.request.arguments == arguments.map { Array($0.utf8) } && parsed.count == bytes.count)
  }

  @Test(
    "a malformed Redis request is rejected",
    arguments: ["*x\r\n", "*1\r\nx\r\n", "*1\r\n$-1\r\n", "*99999999\r\n", "*1\r\n$99999999\r\n"])
  func malformedRequests(text: String) {
    #expect(throws: RedisRequest.ProtocolError.self) { try RedisRequest.first(in: Array(text.utf8)[...]) }
  }

  @Test("a client ID identifies its server and is not reused after a restart")
  func clientIDs() throws {
    // In nanoseconds.
    let second = 1_000_000_000
    let day = 86_400_000_000_000
    for id in [1, 33, 64] as [ServerID] {
      var original = ClientIDAllocator(at: id, startedAt: 400 * day)
      var restarted = ClientIDAllocator(at: id, startedAt: 400 * day + second)
      let clientIDs = [original.allocate(), original.allocate(), restarted.allocate()]
      #expect(Set(clientIDs).count == 3)
      #expect(clientIDs.allSatisfy { ClientIDAllocator.server(of: $0) == id })
      let frames = clientIDs.map { PeerFrame.response(Response(to: 1, .busy, members: [], asOf: .zero), to: $0) }
      #expect(try frames.map { try PeerFrame.first(in: $0.bytes[...])?.frame } == frames)
    }
  }

  @Test("admin commands round-trip through text, and invalid commands are rejected")
  func adminCommands() {
    let commands: [AdminCommand] = [
      .settings, .set("snapshot_rate", to: 7),
      .status, .snapshot, .change(.add(4)), .change(.remove(1)), .change(.replace(with: [1, 2, 64])),
      .change(.setLearners([])), .change(.setLearners([5])), .transfer(to: nil), .transfer(to: 2), .reset(to: [1]),
    ]
    for command in commands { #expect(AdminCommand(command.arguments) == command) }
    for line in ["", "GO", "ADD", "ADD x", "ADD 0", "ADD 65", "ADD 1 2", "STATUS 1", "RESET", "TRANSFER 1 2"] {
      #expect(AdminCommand(line.split(separator: " ").map(String.init)) == nil, "\(line)")
    }
  }

  @Test("an address requires a host and a valid port")
  func addresses() throws {
    for text in ["127.0.0.1:7101", "localhost:1", "[::1]:65535"] { #expect(try "\(Address(text))" == text) }
    for text in ["", "host", "host:", "host:x", "host:65536", ":1"] {
      #expect(throws: ClusterFailure.self) { try Address(text) }
    }
  }
}
