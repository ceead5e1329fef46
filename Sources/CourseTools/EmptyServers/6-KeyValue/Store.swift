import Bytes
import Vocabulary

/// A key-value store, as a state machine. How it keeps its keys is yours to design.
///
/// Its commands and results are bytes, which `StoreCommand` and `StoreResult` read and write. Two keys are the same if
/// their bytes are, not if they look alike.
public struct Store: StateMachine {
  /// An empty store.
  public init() {}

  /// The store that `serialized` was taken of.
  ///
  /// - Throws: `Undecodable`, if the bytes are not those of a store.
  public init(serialized bytes: [UInt8]) throws(Undecodable) {}

  /// The whole store as bytes. Equal stores have equal bytes.
  public var serialized: [UInt8] { [] }

  /// Executes commands in order, and returns the result of each, as `StoreCommand` and `StoreResult` say.
  public mutating func apply(_ commands: [[UInt8]]) -> [[UInt8]] { commands.map { _ in [] } }

  /// The validation error of bytes that are not a command, and of keys and values that are too long; nil if the command
  /// is valid.
  public func validationError(for command: [UInt8]) -> String? { nil }
}
