import Bytes

/// The result of a `StoreCommand`.
public enum StoreResult: Hashable, Sendable {
  /// The value of the key, or nil if it has none.
  case value([UInt8]?)
  /// The put, append or delete succeeded.
  case done
  /// The result of a compare-and-swap: true if the key had the expected value and was updated.
  case swapped(Bool)
  /// The command had no effect because the value would be larger than `StoreCommand.maxValueLength`.
  case tooLong
  /// The command had no effect because it could not be decoded.
  case notUnderstood
}

extension StoreResult: CustomStringConvertible {
  /// A short description of the result. A value is shown as a string if it is short text.
  public var description: String {
    switch self {
    case .value(nil): "no value"
    case .value(let value?): "the value \(value.shortText ?? "\(value)")"
    case .done: "done"
    case .swapped(let isDone): isDone ? "swapped" : "not swapped"
    case .tooLong: "refused (value too long)"
    case .notUnderstood: "refused (malformed command)"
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

  /// The encoded result.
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

  /// Decodes a result.
  ///
  /// - Throws: `Undecodable` if the bytes are malformed or continue past the end of the result.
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
    case let kind: throw Undecodable("unknown result kind \(kind)")
    }
    guard reader.isAtEnd else { throw Undecodable("unexpected bytes after the end of the result") }
  }
}
