import Bytes
import KeyValue
import Vocabulary

#if !WITHOUT_LESSON_8
  import Reads
#endif

/// The cluster's state machine: a key-value store for Redis clients and `StoreClient`.
///
/// It executes the commands of lesson 6's `Store`, with the same results, and Redis commands (`BatchedRequest`) on the
/// same keys. Redis keys can be arbitrary bytes.
public struct RedisStore: ReadableMachine {
  /// The opcodes of two commands that earlier releases wrote to the log. `StoreCommand` uses only low opcodes.
  private static let legacyAdd: UInt8 = 0xFF
  private static let legacyLength: UInt8 = 0xFE

  private(set) var keys = KeySpace()

  /// Creates an empty store.
  public init() {}

  /// Restores a store from a snapshot.
  public init(serialized bytes: [UInt8]) throws(Undecodable) { keys = try KeySpace(serialized: bytes) }

  /// A snapshot of the store.
  public var serialized: [UInt8] { keys.serialized() }

  /// Executes commands and returns their results. A malformed command changes nothing.
  public mutating func apply(_ commands: [[UInt8]]) -> [[UInt8]] {
    commands.map { (try? execute($0)) ?? StoreResult.notUnderstood.bytes }
  }

  /// Returns the result of a read-only command, or nil for any other command.
  public func read(_ command: [UInt8]) -> [UInt8]? {
    guard command.first == BatchedRequest.readTag || command.first == Self.get else { return nil }
    // The copy shares its storage with this store, and a read does not modify it.
    var copy = self
    return try? copy.execute(command)
  }

  /// The opcode of `get`.
  private static let get = StoreCommand.get("").bytes[0]

  /// The reason a command is invalid, or nil if it is valid.
  public func validationError(for command: [UInt8]) -> String? {
    switch command.first {
    // `RedisSession` has already validated these commands, and a malformed call changes nothing.
    case BatchedRequest.readTag, BatchedRequest.writeTag: return nil
    default: return Store().validationError(for: command)
    }
  }

  static func validationError(for command: StoreCommand) -> String? { Store().validationError(for: command.bytes) }

  private mutating func execute(_ command: [UInt8]) throws(Undecodable) -> [UInt8] {
    switch command.first {
    case BatchedRequest.readTag, BatchedRequest.writeTag: try BatchedRequest(decoding: command).execute(on: &keys)
    case Self.legacyAdd, Self.legacyLength: try execute(old: command).bytes
    default: try execute(StoreCommand(command)).bytes
    }
  }

  private mutating func execute(_ command: StoreCommand) throws(Undecodable) -> StoreResult {
    let key = Array(command.key.utf8)
    let value = command.value ?? []
    switch command {
    case .get: return .value(keys[key])
    case .delete: keys.remove(key)
    case .put: return put(value, under: key) ? .done : .tooLong
    case .append: return try delegate(.append("key", value), for: key)
    case .compareAndSwap(_, let expected, _): return try delegate(.compareAndSwap("key", expected, value), for: key)
    }
    return .done
  }

  /// Executes a command on lesson 6's `Store`, loaded with the value of one key. Students receive this file, so it must
  /// not repeat that lab's solution.
  private mutating func delegate(_ command: StoreCommand, for key: [UInt8]) throws(Undecodable) -> StoreResult {
    var store = Store()
    if let value = keys[key] { _ = store.apply([StoreCommand.put(command.key, value).bytes]) }
    let results = store.apply([command.bytes, StoreCommand.get(command.key).bytes])
    let result = try StoreResult(results[0])
    if result == .done || result == .swapped(true), case .value(let value?) = try StoreResult(results[1]) {
      keys.set(key, to: value)
    }
    return result
  }

  private mutating func put(_ value: [UInt8], under key: [UInt8]) -> Bool {
    if value.count <= StoreCommand.maxValueLength { keys.set(key, to: value) }
    return value.count <= StoreCommand.maxValueLength
  }

  // MARK: Commands of earlier releases

  /// Replays an old command with its original semantics. Unlike `INCR`, this addition accepts numbers such as `007`.
  private mutating func execute(old command: [UInt8]) throws(Undecodable) -> StoreResult {
    var reader = ByteReader(command[...])
    let amount = try reader.byte() == Self.legacyAdd ? try reader.number() as Int64 : nil
    let key = reader.remainder()
    guard let amount else { return .value(keys[key].map { Array(String($0.count).utf8) }) }
    let digits = String(decoding: keys[key] ?? [0x30], as: UTF8.self)
    guard let (sum, overflows) = Int64(digits)?.addingReportingOverflow(amount), !overflows else {
      return .notUnderstood
    }
    keys.set(key, to: Array(String(sum).utf8))
    return .value(keys[key])
  }
}
