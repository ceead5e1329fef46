import Bytes
import Foundation
import RaftCluster
import Reads

/// The same counters for both APIs.
struct Counters: ReplicatedStateMachine, Codable {
  enum Command: Codable { case add(name: String, amount: Int) }

  private var counts: [String: Int] = [:]

  mutating func apply(_ command: Command, at position: Int) -> Int {
    guard case .add(let name, let amount) = command else { return 0 }
    counts[name, default: 0] += amount
    return answer(name)
  }

  func answer(_ name: String) -> Int { counts[name] ?? 0 }
}

/// `Counters` for the byte-level API. Its commands and results have the same JSON, from Foundation's coders.
struct ByteCounters: ReadableMachine {
  private static let (encoder, decoder) = (JSONEncoder(), JSONDecoder())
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
    commands.map { read($0) ?? Self.decode($0).map { Self.encode(counters.apply($0, at: 0)) } ?? [] }
  }

  /// A query is a JSON string.
  func read(_ command: [UInt8]) -> [UInt8]? {
    command.first == UInt8(ascii: "\"") ? Self.decode(command).map { Self.encode(counters.answer($0)) } : nil
  }

  static func == (one: Self, other: Self) -> Bool { one.serialized == other.serialized }
  func hash(into hasher: inout Hasher) { hasher.combine(serialized) }
}
