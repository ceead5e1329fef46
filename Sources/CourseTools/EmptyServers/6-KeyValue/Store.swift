import Bytes
import Vocabulary

/// A key-value store that implements `StateMachine`. The internal representation is up to you.
///
/// Commands and results are bytes, which `StoreCommand` and `StoreResult` encode and decode. Two keys are equal only if
/// their bytes are equal. Swift's `String` comparison is looser: it treats canonically equivalent strings as equal even
/// if their bytes differ.
public struct Store: StateMachine {
  /// Creates an empty store.
  public init() {}

  /// Restores a store from the bytes that `serialized` returned.
  ///
  /// - Throws: `Undecodable` if the bytes are malformed.
  public init(serialized bytes: [UInt8]) throws(Undecodable) {}

  /// The serialized store. Equal stores must serialize to equal bytes.
  public var serialized: [UInt8] { [] }

  /// Executes commands in order and returns one result per command, as documented by `StoreCommand` and `StoreResult`.
  public mutating func apply(_ commands: [[UInt8]]) -> [[UInt8]] { commands.map { _ in [] } }

  /// Returns an error message if the command is malformed or its key or value is too long, and nil otherwise.
  public func validationError(for command: [UInt8]) -> String? { nil }
}
