import Bytes

/// The result of a command for the key-value store.
public enum StoreResult: Hashable, Sendable {
  /// The value of the key, or nil if it has none.
  case value([UInt8]?)
  /// The command is done.
  case done
  /// Whether the key had the expected value. If so, it now has the new one.
  case swapped(Bool)
  /// Nothing is changed: the value would be larger than `StoreCommand.longestValue`.
  case tooLong
  /// Nothing is changed: the bytes are not a command of a store.
  case notUnderstood
}

extension StoreResult: CustomStringConvertible {
  /// The result in a few words, a value as its text if it is one and short.
  public var description: String {
    switch self {
    case .value(nil): "no value"
    case .value(let value?): "the value \(value.shortText ?? "\(value)")"
    case .done: "done"
    case .swapped(let isDone): isDone ? "swapped" : "not swapped"
    case .tooLong: "refused, the value is too long"
    case .notUnderstood: "refused, it is no command"
    }
  }
}

extension StoreResult {
  private enum Kind {
    static let noValue: UInt8 = 1
    static let value: UInt8 = 2
    static let done: UInt8 = 3
    static let swapped: UInt8 = 4
    static let notSwapped: UInt8 = 5
    static let tooLong: UInt8 = 6
    static let notUnderstood: UInt8 = 7
  }

  /// The result as bytes.
  public var bytes: [UInt8] {
    switch self {
    case .value(nil): [Kind.noValue]
    case .value(let value?): [Kind.value] + value
    case .done: [Kind.done]
    case .swapped(true): [Kind.swapped]
    case .swapped(false): [Kind.notSwapped]
    case .tooLong: [Kind.tooLong]
    case .notUnderstood: [Kind.notUnderstood]
    }
  }

  /// Reads a result, which must take all of the bytes.
  ///
  /// - Throws: what is wrong with the bytes.
  public init(_ bytes: [UInt8]) throws(Undecodable) {
    var reader = ByteReader(bytes[...])
    switch try reader.byte() {
    case Kind.noValue: self = .value(nil)
    case Kind.value: self = .value(reader.remainder())
    case Kind.done: self = .done
    case Kind.swapped: self = .swapped(true)
    case Kind.notSwapped: self = .swapped(false)
    case Kind.tooLong: self = .tooLong
    case Kind.notUnderstood: self = .notUnderstood
    case let kind: throw Undecodable("no result has the kind \(kind)")
    }
    guard reader.isAtEnd else { throw Undecodable("bytes follow the end of the result") }
  }
}
