import Bytes
import Foundation

/// JSON in which equal values have equal bytes.
///
/// `JSONEncoder` can sort the keys of an object. But it writes a `Set`, and a `Dictionary` whose keys are neither
/// strings nor integers, as an array in hash order, which differs between instances. `Sorted` sorts those too. The
/// layout is unchanged, so `JSONDecoder` reads the result.
package enum CanonicalJSON {
  private static let encoder = {
    let encoder = JSONEncoder()
    encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
    encoder.nonConformingFloatEncodingStrategy = .convertToString(
      positiveInfinity: "inf", negativeInfinity: "-inf", nan: "nan")
    return encoder
  }()

  private static let decoder = {
    let decoder = JSONDecoder()
    decoder.nonConformingFloatDecodingStrategy = .convertFromString(
      positiveInfinity: "inf", negativeInfinity: "-inf", nan: "nan")
    return decoder
  }()

  package static func encode<Value: Encodable>(_ value: Value) throws -> [UInt8] {
    try encoder.encode(Sorted(value)).withUnsafeBytes { [UInt8]($0) }
  }

  package static func decode<Value: Decodable>(_ bytes: [UInt8]) throws(Undecodable) -> Value {
    do {
      return try decoder.decode(Value.self, from: Data(bytes))
    } catch {
      // The error for an unknown enum case does not name it, but the JSON starts with that name.
      let start =
        String(decoding: bytes.prefix(40).map { max($0, 0x20) }, as: UTF8.self) + (bytes.count > 40 ? "…" : "")
      throw Undecodable("cannot decode \(Value.self) from \(start): \(explanation(of: error))")
    }
  }

  /// Describes a coding error in a phrase that names the offending property.
  package static func explanation(of error: any Error) -> String {
    func phrase(_ cause: String, at path: [any CodingKey]) -> String {
      let cause = cause.hasSuffix(".") ? String(cause.dropLast()) : cause
      return path.isEmpty ? cause : "\(cause) (at \(path.map(\.stringValue).joined(separator: ".")))"
    }
    return switch error {
    case DecodingError.keyNotFound(let key, let context):
      phrase("the property \"\(key.stringValue)\" is missing", at: context.codingPath)
    case DecodingError.typeMismatch(_, let context), DecodingError.valueNotFound(_, let context),
      DecodingError.dataCorrupted(let context):
      phrase(context.debugDescription, at: context.codingPath)
    case EncodingError.invalidValue(_, let context): phrase(context.debugDescription, at: context.codingPath)
    default: "\(error)"
    }
  }
}
