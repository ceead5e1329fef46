import Bytes
import KeyValue

/// A validated Redis command that operates on keys, in the form that is stored in the log.
struct KeyCommand: Hashable, Sendable {
  /// The raw values are stored, so neither they nor their meaning may change.
  enum Operation: UInt8 {
    /// Take one key.
    case get = 1, getDelete, length, type
    /// Take a key and a value. `number` holds the `SetOptions` of `set`.
    case set, append
    /// Adds `number` to the value of a key.
    case add
    /// Take any number of keys, or of keys and values.
    case getMany, exists, delete, watch, setMany
    /// Take no argument.
    case count, flush
    /// Takes a pattern.
    case keys
    /// Takes a pattern and the decimal number of keys to examine. `number` is the cursor.
    case scan
    /// Replies with its argument. It represents a command in a transaction whose reply is known in advance.
    case reply
    /// Fails its transaction if a key was written since the watch with this `number`.
    case checkWatch
    /// Executes `commands`, unless a `checkWatch` among them fails.
    case transaction
  }

  struct SetOptions: OptionSet {
    let rawValue: Int64

    static let ifAbsent = SetOptions(rawValue: 1)
    static let ifPresent = SetOptions(rawValue: 2)
    /// The reply is the old value, as with `GET`.
    static let returnsOldValue = SetOptions(rawValue: 4)
    /// The reply is 1 or 0, as with `SETNX`.
    static let returnsCount = SetOptions(rawValue: 8)
  }

  let operation: Operation
  let arguments: [[UInt8]]
  var number: Int64 = 0
  /// The commands of a transaction.
  private(set) var commands: [KeyCommand] = []

  init(_ operation: Operation, _ arguments: [[UInt8]] = [], number: Int64 = 0) {
    self.operation = operation
    self.arguments = arguments
    self.number = number
  }

  init(transaction commands: [KeyCommand]) {
    self.init(.transaction)
    self.commands = commands
  }

  /// Whether the command is read-only and can bypass the log.
  var isRead: Bool {
    switch operation {
    case .get, .length, .type, .getMany, .exists, .count, .keys, .scan, .reply, .checkWatch: true
    case .getDelete, .set, .append, .add, .delete, .watch, .setMany, .flush: false
    case .transaction: commands.allSatisfy(\.isRead)
    }
  }

  /// Whether the command may visit every key, which is the most expensive operation.
  var listsKeys: Bool { operation == .keys || commands.contains { $0.operation == .keys } }

  /// The encoded size in bytes.
  var size: Int { commands.reduce(arguments.reduce(13) { $0 + 4 + $1.count }) { $0 + $1.size } }

  /// The approximate number of keys that the command accesses.
  var weight: Int {
    switch operation {
    case .getMany, .exists, .delete, .watch, .setMany: arguments.count
    case .transaction: commands.reduce(1) { $0 + $1.weight }
    default: 1
    }
  }

  /// An error message if a key or value exceeds the size limit.
  var sizeError: String? {
    for (index, argument) in arguments.enumerated() where argument.count > StoreCommand.maxKeyLength {
      let isValue = operation == .reply || (index % 2 == 1 && [.set, .append, .setMany].contains(operation))
      guard isValue else {
        return "the key is too long: \(argument.count) bytes, but the limit is \(StoreCommand.maxKeyLength)"
      }
      if argument.count > StoreCommand.maxValueLength, operation != .reply { return Self.valueTooLong }
    }
    return nil
  }

  static let valueTooLong = "the value is too long: the limit is \(StoreCommand.maxValueLength) bytes"
}

// The encoding of a command: its operation, its number, a count, and that many arguments or nested commands.

extension KeyCommand {
  func encode(into bytes: inout [UInt8]) {
    bytes.append(operation.rawValue)
    bytes.append(number: number)
    bytes.append(number: UInt32(arguments.count + commands.count))
    for argument in arguments { Batch.append(argument, to: &bytes) }
    for command in commands { command.encode(into: &bytes) }
  }

  init(from reader: inout ByteReader, inTransaction: Bool = false) throws(Undecodable) {
    guard let operation = Operation(rawValue: try reader.byte()) else { throw Undecodable("unknown operation") }
    let number: Int64 = try reader.number()
    let count: UInt32 = try reader.number()
    guard operation.takes(Int(count)), operation != (inTransaction ? .transaction : .checkWatch) else {
      throw Undecodable("malformed command")
    }
    var arguments: [[UInt8]] = []
    var commands: [KeyCommand] = []
    if operation != .transaction { arguments.reserveCapacity(min(Int(count), 16)) }
    for _ in 0..<count {
      if operation == .transaction {
        commands.append(try KeyCommand(from: &reader, inTransaction: true))
      } else {
        arguments.append(try Batch.item(from: &reader))
      }
    }
    self.init(operation, arguments, number: number)
    self.commands = commands
    if let sizeError { throw Undecodable(sizeError) }
  }
}

extension KeyCommand.Operation {
  fileprivate func takes(_ count: Int) -> Bool {
    switch self {
    case .count, .flush: count == 0
    case .get, .getDelete, .length, .type, .add, .keys, .reply, .checkWatch: count == 1
    case .set, .append, .scan: count == 2
    case .setMany: count % 2 == 0
    case .getMany, .exists, .delete, .watch, .transaction: true
    }
  }
}
