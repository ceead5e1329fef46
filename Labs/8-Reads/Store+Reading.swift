import Holes
import KeyValue

extension Store: ReadableMachine {
  /// Returns the encoded result of a `.get`, or nil for any other command or for malformed bytes. A `.get` of a key
  /// that has no value still has a result.
  public func read(_ command: [UInt8]) -> [UInt8]? {
    return hole("8.1", nil)
  }
}
