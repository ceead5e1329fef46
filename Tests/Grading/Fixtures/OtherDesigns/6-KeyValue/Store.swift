import Bytes
import Vocabulary

/// A store that keeps its keys sorted.
public struct Store: StateMachine {
  private struct Pair: Hashable {
    let key: [UInt8]
    var value: [UInt8]
  }

  private var pairs: [Pair] = []

  /// An empty store.
  public init() {}

  /// The store that was serialized: each key and each value after its length.
  public init(serialized bytes: [UInt8]) throws(Undecodable) {
    var reader = ByteReader(bytes[...])
    while !reader.isAtEnd {
      let key = try reader.bytes(Int(try reader.number() as UInt32))
      pairs.append(Pair(key: key, value: try reader.bytes(Int(try reader.number() as UInt32))))
    }
  }

  /// All pairs.
  public var serialized: [UInt8] {
    pairs.reduce(into: []) { bytes, pair in
      for part in [pair.key, pair.value] {
        bytes.append(number: UInt32(part.count))
        bytes += part
      }
    }
  }

  /// Executes commands, one after the other.
  public mutating func apply(_ commands: [[UInt8]]) -> [[UInt8]] {
    commands.map { bytes in
      guard let command = try? StoreCommand(bytes) else { return StoreResult.notUnderstood.bytes }
      return execute(command).bytes
    }
  }

  private mutating func execute(_ command: StoreCommand) -> StoreResult {
    let key = Array(command.key.utf8)
    let place = pairs.firstIndex { !$0.key.lexicographicallyPrecedes(key) } ?? pairs.endIndex
    let old = place < pairs.endIndex && pairs[place].key == key ? pairs[place].value : nil
    var (new, result): ([UInt8]?, StoreResult) = (command.value, .done)
    switch command {
    case .get: return .value(old)
    case .append(_, let value): new = (old ?? []) + value
    case .compareAndSwap(_, let expected, _):
      guard old == expected else { return .swapped(false) }
      result = .swapped(true)
    case .put, .delete: break
    }
    if let new, new.count > StoreCommand.maxValueLength { return .tooLong }
    if old != nil { pairs.remove(at: place) }
    if let new { pairs.insert(Pair(key: key, value: new), at: place) }
    return result
  }

  /// Why a command is invalid.
  public func validationError(for command: [UInt8]) -> String? {
    guard let command = try? StoreCommand(command) else { return "these bytes are no command" }
    let isLong = command.key.utf8.count > StoreCommand.maxKeyLength
    return isLong || command.value?.count ?? 0 > StoreCommand.maxValueLength ? "the key or the value is too long" : nil
  }
}
