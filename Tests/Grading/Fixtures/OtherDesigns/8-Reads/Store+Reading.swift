import KeyValue

extension Store: ReadableMachine {
  /// A get is tried on a copy of the store.
  public func read(_ command: [UInt8]) -> [UInt8]? {
    guard case .get? = try? StoreCommand(command) else { return nil }
    var copy = self
    return copy.apply([command]).first
  }
}
