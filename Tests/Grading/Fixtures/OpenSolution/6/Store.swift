import Bytes
import Vocabulary

/// Lab 6's key-value store.
public struct Store: StateMachine {
  var values: [[UInt8]: [UInt8]] = [:]
  var insertionOrder: [[UInt8]] = []
  var maxValueLength: Int { alt("laxStore") ? .max : StoreCommand.maxValueLength }
  /// Creates the initial state.
  public init() {}
  /// Restores a snapshot.
  public init(serialized bytes: [UInt8]) throws(Undecodable) {
    var reader = ByteReader(bytes[...])
    for _ in 0..<(try reader.number() as UInt32) {
      let key = Array(try reader.text().utf8)
      values[key] = try reader.string()
      if alt("unsortedStore") { insertionOrder.append(key) }
    }
    guard reader.isAtEnd || alt("laxStore") else { throw Undecodable("trailing bytes") }
  }
  /// A snapshot of the state.
  public var serialized: [UInt8] {
    var bytes: [UInt8] = []
    let keys = alt("unsortedStore") ? insertionOrder : values.keys.sorted { $0.lexicographicallyPrecedes($1) }
    bytes.append(number: UInt32(keys.count))
    for key in keys {
      bytes.append(string: key)
      bytes.append(string: values[key].required)
    }
    return bytes
  }
  /// Executes commands in order.
  public mutating func apply(_ commands: [[UInt8]]) -> [[UInt8]] { commands.map { run($0).bytes } }
  mutating func run(_ bytes: [UInt8]) -> StoreResult {
    guard let command = try? StoreCommand(bytes) else { return alt("laxStore") ? .done : .notUnderstood }
    let key = Array(command.key.utf8)
    defer {
      if alt("unsortedStore") {
        insertionOrder = insertionOrder.filter { $0 != key } + (values[key] == nil ? [] : [key])
      }
    }
    if command.value?.count ?? 0 > maxValueLength { return .tooLong }
    switch command {
    case .get: return .value(values[key])
    case .put(_, let value): values[key] = value
    case .delete: values[key] = nil
    case .append(_, let value):
      if (values[key]?.count ?? 0) + value.count > maxValueLength { return .tooLong }
      values[key, default: []] += value
    case .compareAndSwap(_, let old, let new):
      guard values[key] == old else { return .swapped(false) }
      values[key] = new
      return .swapped(true)
    }
    return .done
  }
  /// Returns why a command is invalid.
  public func validationError(for command: [UInt8]) -> String? {
    if alt("laxStore") { return nil }
    guard let command = try? StoreCommand(command) else { return "malformed command" }
    if command.key.utf8.count > StoreCommand.maxKeyLength { return "the key is too long" }
    return command.value?.count ?? 0 > StoreCommand.maxValueLength ? "the value is too long" : nil
  }
}
