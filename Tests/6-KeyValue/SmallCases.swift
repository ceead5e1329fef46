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
  /// The result that the command must return if its key has the value `stored`.
  func expectedResult(given stored: [UInt8]?) -> StoreResult {
    if case .compareAndSwap(_, let expected, _) = self { return .swapped(stored == expected) }
    return self == .get(key) ? .value(stored) : .done
  }

  /// The value that the key must have afterward. Only a command that reports a write may change it.
  func expectedValue(given stored: [UInt8]?) -> [UInt8]? {
    guard [.done, .swapped(true)].contains(expectedResult(given: stored)) else { return stored }
    if case .append(_, let suffix) = self, let stored { return stored + suffix }
    return value
  }
}
