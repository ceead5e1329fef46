import KeyValue

extension Store: ReadableMachine {
  /// Returns the encoded result of a `.get`, or nil for any other command or for malformed bytes. A `.get` of a key
  /// that has no value still has a result.
  public func read(_ command: [UInt8]) -> [UInt8]? {
    // hole 8.1: return nil
    guard case .get(let key)? = try? StoreCommand(command) else { return nil }
    return StoreResult.value(self[key]).bytes
    // end of hole 8.1
  }
}
