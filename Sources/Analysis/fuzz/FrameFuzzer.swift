import Cluster
import Simulator
import Vocabulary
import Wire

/// Generates valid and invalid peer frames and Redis commands, and checks what their parsers return.
///
/// The checksums are always correct, because otherwise the code behind the checksum test would never run.
struct FrameFuzzer {
  private var random: Random
  private var counts = (accepted: 0, rejected: 0)

  private static let voters = Configuration(voters: [1, 2, 3])
  private static let frames: [PeerFrame] = [
    .greeting(Greeting(cluster: "raft", sender: 1, receiver: 64, address: "[::1]:7101", incarnation: 7)),
    .clientGreeting(ClientGreeting(cluster: "raft")), .addresses([ServerAddress(1, at: "host:1")]),
    .message(
      .appendEntries(
        AppendEntries(
          term: 3, number: .zero, previous: LogPosition(term: 2, index: 9),
          entries: [
            Entry(term: 3, .noop), Entry(term: 3, .command([1, 2, 3])), Entry(term: 3, .configuration(voters)),
          ], commitIndex: 8))),
    .message(
      .installSnapshot(
        InstallSnapshot(
          term: 3, snapshot: SnapshotMetadata(last: LogPosition(term: 2, index: 9), configuration: voters),
          offset: 7, data: [1, 2], isLast: true))),
    .message(.requestVote(RequestVote(term: 3, last: LogPosition(term: 2, index: 9)))),
    .request(Request(number: 7, .command([1, 2], in: 5), consistency: .linearizable), from: 99),
    .response(Response(to: 7, .done([3]), members: [1, 2], asOf: 4), to: 99), .adminCommand(["ADD", "4"], from: 7),
    .adminResult(.done("OK"), to: 7),
  ]
  private static let commands = ["*2\r\n$3\r\nGET\r\n$1\r\na\r\n", "SET a 1\r\n", "*1\r\n$4\r\nPING\r\n"]

  init(seed: UInt64) { random = Random(seed: seed) }

  var summary: String { "frames: \(counts.accepted) accepted, \(counts.rejected) rejected" }

  /// Tests the next input, and returns a description of the failure, if there is one.
  mutating func tryNext() -> String? {
    let command = mutated(Array(random.element(of: Self.commands)?.utf8 ?? "".utf8))
    if let (_, count) = try? RedisRequest.first(in: command[...]), !(1...command.count).contains(count) {
      return "the Redis parser consumed \(count) bytes of a \(command.count)-byte input"
    }
    let contents = mutated(random.element(of: Self.frames)?.encoded ?? [])
    let bytes = PeerFrame.framed(contents)
    guard let (frame, count) = try? PeerFrame.first(in: bytes[...]) else {
      counts.rejected += 1
      return nil
    }
    counts.accepted += 1
    return count == bytes.count && frame.bytes == bytes
      ? nil : "\(frame) does not encode to the bytes that it was decoded from"
  }

  /// Returns the bytes with some of them changed, removed or inserted.
  private mutating func mutated(_ bytes: [UInt8]) -> [UInt8] {
    var bytes = bytes
    for _ in 0..<random.below(4) where !bytes.isEmpty {
      let offset = Int(random.below(UInt64(bytes.count)))
      switch random.below(4) {
      case 0: bytes[offset] = UInt8(random.below(256))
      case 1: bytes[offset] ^= 1 << UInt8(random.below(8))
      case 2: bytes.removeSubrange(offset...)
      default: bytes.insert(UInt8(random.below(256)), at: offset)
      }
    }
    return bytes
  }
}
