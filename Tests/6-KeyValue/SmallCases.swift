import KeyValue

/// Pairs every command with every stored value. The values are few, so that they are often equal, empty or missing.
func smallCases(key: String) -> [(stored: [UInt8]?, command: StoreCommand)] {
  let values: [[UInt8]] = [[], [0], [0, 0]]
  let stored: [[UInt8]?] = [nil] + values
  let writes = values.flatMap { value -> [StoreCommand] in
    [.put(key, value), .append(key, value)] + stored.map { .compareAndSwap(key, $0, value) }
  }
  return stored.flatMap { value in ([.get(key), .delete(key)] + writes).map { (value, $0) } }
}

extension StoreCommand {
  /// The specification of a command, given the value of its key.
  func execute(on stored: inout [UInt8]?) -> StoreResult {
    switch self {
    case .get: return .value(stored)
    case .put(_, let value): stored = value
    case .append(_, let value): stored = (stored ?? []) + value
    case .delete: stored = nil
    case .compareAndSwap(_, let expected, let value):
      guard stored == expected else { return .swapped(false) }
      stored = value
      return .swapped(true)
    }
    return .done
  }
}
