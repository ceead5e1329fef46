import Bytes
import KeyValue

/// Lesson 6's store, divided into many by the keys.
///
/// Snapshots are taken from a copy of the state, while the state changes. In Swift a copy shares the memory of the
/// original until one of the two changes, and then all of it is copied. Of a divided store this is the part that
/// changes, and not a million keys at once.
struct DividedStore: Hashable, Sendable {
  private var parts = Array(repeating: Store(), count: count)

  private static let count = 1024
  /// The first byte of a get.
  private static let get = StoreCommand.get("").bytes[0]

  init() {}

  /// The value of a key, or nil if it has none.
  subscript(key: String) -> [UInt8]? { parts[Self.place(of: key.utf8)][key] }

  /// Executes a command.
  mutating func execute(_ command: StoreCommand) -> StoreResult {
    parts[Self.place(of: command.key.utf8)].execute(command)
  }

  /// Executes a command, if the bytes are one.
  mutating func apply(_ command: [UInt8]) -> [UInt8] {
    guard let place = Self.place(for: command), let command = try? StoreCommand(command) else {
      return StoreResult.notUnderstood.bytes
    }
    return parts[place].execute(command).bytes
  }

  /// The result of a get.
  func read(_ command: [UInt8]) -> [UInt8]? {
    guard command.first == Self.get, let place = Self.place(for: command) else { return nil }
    return parts[place].read(command)
  }

  /// Why a command is refused, or nil.
  func validationError(for command: [UInt8]) -> String? { parts[0].validationError(for: command) }

  /// In which part a command's key is. A command is a byte for its kind, and then the key after its length.
  private static func place(for command: [UInt8]) -> Int? {
    var reader = ByteReader(command.dropFirst())
    guard let length: UInt32 = try? reader.number(), let key = try? reader.slice(Int(length)) else { return nil }
    return place(of: key)
  }

  /// In which part a key is: the same on every server (FNV-1a).
  private static func place(of key: some Sequence<UInt8>) -> Int {
    Int(key.reduce(0xCBF2_9CE4_8422_2325 as UInt64) { ($0 ^ UInt64($1)) &* 0x100_0000_01B3 } % UInt64(count))
  }

  // MARK: Snapshots

  /// The parts in their order, each after its length.
  var serialized: [UInt8] { Batch(parts.map(\.serialized)).bytes }

  /// The store that `serialized` was taken of.
  init(serialized bytes: [UInt8]) throws(Undecodable) {
    var reader = ByteReader(bytes[...])
    for place in parts.indices { parts[place] = try Store(serialized: try Batch.item(from: &reader)) }
    guard reader.isAtEnd else { throw Undecodable("a snapshot has more parts than the store") }
  }
}
