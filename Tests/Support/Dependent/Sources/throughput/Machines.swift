import Bytes
import Foundation
import RaftCluster
import Reads

/// Named counters: the state machine for the async API, `RaftNode`.
struct Counters: ReplicatedStateMachine, Codable {
  enum Command: Codable { case add(name: String, amount: Int) }

  private var counts: [String: Int] = [:]

  mutating func apply(_ command: Command, at position: Int) -> Int {
    guard case .add(let name, let amount) = command else { return 0 }
    counts[name, default: 0] += amount
    return answer(name)
  }

  /// Answers a read-only query.
  func answer(_ name: String) -> Int { counts[name] ?? 0 }
}

/// `Counters` for the byte-level API. Its commands and results have the same JSON, from Foundation's coders.
struct ByteCounters: ReadableMachine {
  private static let encoder = JSONEncoder()
  private static let decoder = JSONDecoder()
  private var counters = Counters()

  static func encode(_ value: some Encodable) -> [UInt8] { Array((try? encoder.encode(value)) ?? Data()) }
  static func decode<Value: Decodable>(_ bytes: [UInt8]) -> Value? {
    try? decoder.decode(Value.self, from: Data(bytes))
  }

  init() {}

  init(serialized bytes: [UInt8]) throws(Undecodable) {
    guard let counters: Counters = Self.decode(bytes) else { throw Undecodable("expected counters") }
    self.counters = counters
  }

  var serialized: [UInt8] { (try? counters.snapshot()) ?? [] }

  mutating func apply(_ commands: [[UInt8]]) -> [[UInt8]] {
    commands.map { bytes in
      if let result = read(bytes) { return result }
      guard let command: Counters.Command = Self.decode(bytes) else { return [] }
      return Self.encode(counters.apply(command, at: 0))
    }
  }

  /// A query is a JSON string.
  func read(_ command: [UInt8]) -> [UInt8]? {
    guard command.first == UInt8(ascii: "\""), let name: String = Self.decode(command) else { return nil }
    return Self.encode(counters.answer(name))
  }

  static func == (one: Self, other: Self) -> Bool { one.serialized == other.serialized }
  func hash(into hasher: inout Hasher) { hasher.combine(serialized) }
}
