import KeyValue

extension Store: ReadableMachine {
  /// The result of a get.
  public func read(_ command: [UInt8]) -> [UInt8]? { nil }
}
