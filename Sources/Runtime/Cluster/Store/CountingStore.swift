import Bytes
import KeyValue
import Reads
import Vocabulary

/// The cluster's state machine: a key-value store for Redis clients and for `StoreClient`.
///
/// It executes the commands of lesson 6's `Store`, with the same results, and the commands of Redis clients
/// (`BatchedRequest`), whose keys can be any bytes.
public struct CountingStore: ReadableMachine {
  /// The first bytes of two commands that earlier releases wrote to the log. Those of a `StoreCommand` are small.
  private static let oldAddition: UInt8 = 0xFF, oldMeasurement: UInt8 = 0xFE

  private var keys = KeySpace()

  /// An empty store.
  public init() {}

  /// The store that `serialized` was taken of.
  public init(serialized bytes: [UInt8]) throws(Undecodable) { keys = try KeySpace(serialized: bytes) }

  /// All keys and values.
  public var serialized: [UInt8] { keys.serialized }

  /// Executes commands. Bytes that are not a command change nothing.
  public mutating func apply(_ commands: [[UInt8]]) -> [[UInt8]] {
    commands.map { (try? execute($0)) ?? StoreResult.notUnderstood.bytes }
  }

  /// The result of a command that only reads.
  public func read(_ command: [UInt8]) -> [UInt8]? {
    guard command.first == BatchedRequest.readMark || command.first == Self.get || command.first == Self.oldMeasurement
    else { return nil }
    // The copy shares its memory with this store, and a read does not change it.
    var copy = self
    return try? copy.execute(command)
  }

  /// The first byte of a get.
  private static let get = StoreCommand.get("").bytes[0]

  /// Why a command is refused, or nil.
  public func validationError(for command: [UInt8]) -> String? {
    switch command.first {
    // Sessions have checked these commands already, and a call that cannot be decoded changes nothing.
    case BatchedRequest.readMark, BatchedRequest.writeMark: return nil
    case Self.oldAddition, Self.oldMeasurement:
      guard let (_, key) = try? Self.operands(ofOld: command) else { return "the bytes are no command of this store" }
      return Self.validationError(for: StoreCommand.get(key))
    default: return Store().validationError(for: command)
    }
  }

  static func validationError(for command: StoreCommand) -> String? { Store().validationError(for: command.bytes) }

  private mutating func execute(_ command: [UInt8]) throws(Undecodable) -> [UInt8] {
    switch command.first {
    case BatchedRequest.readMark, BatchedRequest.writeMark: try BatchedRequest(decoding: command).execute(on: &keys)
    case Self.oldAddition, Self.oldMeasurement: try execute(old: command).bytes
    default: execute(try StoreCommand(command)).bytes
    }
  }

  private mutating func execute(_ command: StoreCommand) -> StoreResult {
    let (key, value) = (Array(command.key.utf8), command.value ?? [])
    switch command {
    case .get: return .value(keys[key])
    case .delete: keys.remove(key)
    case .put: return put(value, under: key) ? .done : .tooLong
    case .append: return put((keys[key] ?? []) + value, under: key) ? .done : .tooLong
    case .compareAndSwap(_, let expected, _):
      guard keys[key] == expected else { return .swapped(false) }
      return put(value, under: key) ? .swapped(true) : .tooLong
    }
    return .done
  }

  private mutating func put(_ value: [UInt8], under key: [UInt8]) -> Bool {
    if value.count <= StoreCommand.longestValue { keys.set(key, to: value) }
    return value.count <= StoreCommand.longestValue
  }

  // MARK: Commands of earlier releases

  /// Replays an old command exactly as it was executed: this addition accepts numbers such as `007`, unlike `INCR`.
  private mutating func execute(old command: [UInt8]) throws(Undecodable) -> StoreResult {
    let (amount, text) = try Self.operands(ofOld: command)
    let key = Array(text.utf8)
    guard let amount else { return .value(keys[key].map { Array(String($0.count).utf8) }) }
    let digits = String(decoding: keys[key] ?? [0x30], as: UTF8.self)
    guard let (sum, overflows) = Int64(digits)?.addingReportingOverflow(amount), !overflows else {
      return .notUnderstood
    }
    keys.set(key, to: Array(String(sum).utf8))
    return .value(keys[key])
  }

  private static func operands(ofOld command: [UInt8]) throws(Undecodable) -> (amount: Int64?, key: String) {
    var reader = ByteReader(command[...])
    let amount = try reader.byte() == oldAddition ? try reader.number() as Int64 : nil
    guard let key = String(validating: reader.remainder(), as: UTF8.self) else {
      throw Undecodable("a key is not UTF-8")
    }
    return (amount, key)
  }
}
