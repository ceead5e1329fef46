import Bytes
import Foundation

/// JSON in which equal values have equal bytes.
///
/// `JSONEncoder` can sort the keys of an object. But it writes a `Set`, and a `Dictionary` whose keys are neither
/// strings nor integers, as an array in hash order, which differs between instances. `Sorted` sorts those too. The
/// layout is unchanged, so `JSONDecoder` reads the result.
///
/// A value that JSON would change, such as `.some(nil)`, fails to encode. Giving it a new representation is not an
/// option, because servers of earlier versions read the same logs and snapshots.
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

  // MARK: Encoding

  package static func encode<Value: Encodable>(_ value: Value) throws -> [UInt8] {
    try encode(value, audit: EncodingAudit())
  }

  /// Like `encode`, but also rejects what `decodeCommand` would, and names the property.
  package static func encodeCommand<Value: Encodable>(_ value: Value) throws -> [UInt8] {
    try encode(value, audit: EncodingAudit(isCommand: true))
  }

  static func encode<Value: Encodable>(_ value: Value, audit: EncodingAudit) throws -> [UInt8] {
    let bytes = try write(value, in: EncodingContext(audit: audit))
    guard !audit.suspects.isEmpty else { return bytes }
    // A hand-written decoder can preserve a suspect value. In that case, encoding its result finds the value again.
    let second = EncodingAudit()
    if let type = Value.self as? any Decodable.Type, let copy = try? read(type, from: bytes) as? Value {
      _ = try write(copy, in: EncodingContext(audit: second))
    }
    if let lost = audit.suspects.subtracting(second.suspects).min() { throw lost }
    return bytes
  }

  /// Encodes a value, and leaves its suspect parts in the context's audit.
  static func write(_ value: some Encodable, in context: EncodingContext) throws -> [UInt8] {
    let sorted = Sorted(value, in: context)
    do {
      return try (isOrdinaryScalar(value) ? encoder.encode(value) : encoder.encode(sorted)).withUnsafeBytes {
        [UInt8]($0)
      }
    } catch EncodingError.invalidValue(_, let failure) where failure.codingPath.isEmpty {
      if let error = context.audit.nestingError { throw error }
      // `JSONEncoder` rejects a value that encodes nothing at the top level, but writes it as `{}` elsewhere.
      return try Array(encoder.encode([sorted]).dropFirst().dropLast())
    }
  }

  // MARK: Decoding

  package static func decode<Value: Decodable>(_ bytes: [UInt8]) throws(Undecodable) -> Value {
    do { return try read(Value.self, from: bytes) } catch { throw undecodable(Value.self, from: bytes, error) }
  }

  /// Like `decode`, but rejects a `Decimal` NaN, because a follower of an earlier version stops if its log has one.
  package static func decodeCommand<Value: Decodable>(_ bytes: [UInt8]) throws(Undecodable) -> Value {
    do { return try decoder.decode(Value.self, from: Data(bytes)) } catch {
      let hasNaN = BareNaN.replacingAll(in: bytes) != nil
      throw undecodable(Value.self, from: bytes, hasNaN ? CodingFailure(BareNaN.refusal, at: []) : error)
    }
  }

  private static func read<Value: Decodable>(_ type: Value.Type, from bytes: [UInt8]) throws -> Value {
    do { return try decoder.decode(type, from: Data(bytes)) } catch {
      guard let json = BareNaN.replacingAll(in: bytes) else { throw error }
      return try decoder.decode(BareNaN.Restored<Value>.self, from: Data(json)).value
    }
  }

  // MARK: Errors

  private static func undecodable(_ type: Any.Type, from bytes: [UInt8], _ error: any Error) -> Undecodable {
    // The error for an unknown enum case does not name it, but the JSON starts with that name. The start of a state
    // would only leak its data into the server's log.
    let start = String(decoding: bytes.prefix(40).map { max($0, 0x20) }, as: UTF8.self) + (bytes.count > 40 ? "…" : "")
    let source = type is any ReplicatedStateMachine.Type ? "" : " from \(start)"
    return Undecodable("cannot decode \(type)\(source): \(explanation(of: error))")
  }

  /// Describes a coding error in a phrase that names the offending property.
  package static func explanation(of error: any Error) -> String { CodingFailure(error).description }
}
