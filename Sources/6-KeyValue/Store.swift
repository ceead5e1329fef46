import Bytes
import Vocabulary

/// A key-value store, as a state machine.
public struct Store: StateMachine {
  // Keys are compared as bytes. Two `String`s are equal if they look alike, even if their bytes differ.
  private var values: [[UInt8]: [UInt8]] = [:]

  /// An empty store.
  public init() {}

  /// The value of a key, or nil if it has none.
  public subscript(key: String) -> [UInt8]? { values[Array(key.utf8)] }

  /// The number of keys.
  public var count: Int { values.count }

  // MARK: Commands

  /// Executes commands. Bytes that are not a command change nothing.
  public mutating func apply(_ commands: [[UInt8]]) -> [[UInt8]] {
    var results: [[UInt8]] = []
    for bytes in commands {
      do throws(Undecodable) {
        results.append(execute(try StoreCommand(bytes)).bytes)
      } catch {
        results.append(StoreResult.notUnderstood.bytes)
      }
    }
    return results
  }

  /// Executes a command.
  public mutating func execute(_ command: StoreCommand) -> StoreResult {
    // hole 6.1: return .notUnderstood
    let key = Array(command.key.utf8)
    switch command {
    case .get:
      return .value(values[key])
    case .put(_, let value):
      return put(value, under: key) ? .done : .tooLong
    case .append(_, let value):
      return put(values[key, default: []] + value, under: key) ? .done : .tooLong
    case .delete:
      values[key] = nil
      return .done
    case .compareAndSwap(_, let expected, let value):
      guard values[key] == expected else { return .swapped(false) }
      return put(value, under: key) ? .swapped(true) : .tooLong
    }
    // end of hole 6.1
  }

  /// Stores a value, unless it is too long. Returns whether the value is stored.
  private mutating func put(_ value: [UInt8], under key: [UInt8]) -> Bool {
    guard value.count <= StoreCommand.longestValue else { return false }
    values[key] = value
    return true
  }

  /// The validation error of bytes that are not a command, and of keys and values that are too long.
  public func validationError(for command: [UInt8]) -> String? {
    do throws(Undecodable) {
      let command = try StoreCommand(command)
      let keySize = command.key.utf8.count
      guard keySize <= StoreCommand.longestKey else {
        return "the key has \(keySize) bytes; the maximum is \(StoreCommand.longestKey)"
      }
      let valueSize = command.value?.count ?? 0
      guard valueSize <= StoreCommand.longestValue else {
        return "the value has \(valueSize) bytes; the maximum is \(StoreCommand.longestValue)"
      }
      return nil
    } catch {
      return "the bytes are not a command of a key-value store: \(error.description)"
    }
  }

  // MARK: Snapshots

  /// All keys in ascending order, each with its value.
  public var serialized: [UInt8] {
    var bytes: [UInt8] = []
    for (key, value) in values.sorted(by: { $0.key.lexicographicallyPrecedes($1.key) }) {
      bytes.append(string: key)
      bytes.append(string: value)
    }
    return bytes
  }

  /// The store that `serialized` was taken of.
  public init(serialized bytes: [UInt8]) throws(Undecodable) {
    var reader = ByteReader(bytes[...])
    while !reader.isAtEnd {
      let key = try reader.string()
      values[key] = try reader.string()
    }
  }
}
