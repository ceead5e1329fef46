/// Why a value cannot be encoded or decoded, with the path to the offending property.
///
/// Failures are ordered, so that every replica reports the same one of several.
struct CodingFailure: Error, Hashable, Comparable, CustomStringConvertible {
  private let cause: String
  private var path: [String]

  /// The numbers of path components, and of characters in each, that a description shows.
  private static let maxComponents = 12
  private static let maxComponentLength = 40

  init(_ cause: String, at path: [any CodingKey]) {
    self.cause = cause.hasSuffix(".") ? String(cause.dropLast()) : cause
    self.path = path.map(\.stringValue)
  }

  init(_ error: any Error) {
    self =
      switch error {
      case let failure as Self: failure
      case DecodingError.keyNotFound(let key, let context):
        Self("the property \"\(key.stringValue)\" is missing", at: context.codingPath)
      case DecodingError.typeMismatch(_, let context), DecodingError.valueNotFound(_, let context),
        DecodingError.dataCorrupted(let context):
        Self(context.debugDescription, at: context.codingPath)
      case EncodingError.invalidValue(_, let context): Self(context.debugDescription, at: context.codingPath)
      default: Self("\(error)", at: [])
      }
  }

  /// Returns the same failure with a prefix added to its path.
  func inside(_ prefix: [any CodingKey]) -> Self {
    var failure = self
    failure.path = prefix.map(\.stringValue) + path
    return failure
  }

  var description: String {
    guard !path.isEmpty else { return cause }
    let shown = path.prefix(Self.maxComponents).map { $0.truncated(to: Self.maxComponentLength) }
    return "\(cause) (at \(shown.joined(separator: "."))\(path.count > shown.count ? "…" : ""))"
  }

  static func < (one: Self, other: Self) -> Bool {
    one.path == other.path ? one.cause < other.cause : one.path.lexicographicallyPrecedes(other.path)
  }
}

extension String {
  /// Returns the start of the text as one line, for use in an error message.
  func truncated(to length: Int) -> String {
    String(prefix(length).map { $0.isNewline ? " " : $0 }) + (dropFirst(length).isEmpty ? "" : "…")
  }
}
