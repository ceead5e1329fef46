import Foundation

/// Decodes the bare `NaN` that `JSONEncoder` writes for a `Decimal`, which is not valid JSON.
///
/// Each one is replaced with a number that no type can hold, so it cannot be confused with any encoded value.
/// `JSONDecoder` accepts `NaN` in its JSON5 mode, but that mode rejects strings that contain U+0000.
enum BareNaN {
  static let refusal = "a command cannot contain a Decimal NaN"

  /// Returns JSON that `Restored` can decode, or nil if there is no `NaN` outside of strings.
  static func replacingAll(in bytes: [UInt8]) -> [UInt8]? {
    var json: [UInt8] = []
    var index = 0
    var isInString = false
    var copied = 0
    while index < bytes.count {
      switch bytes[index] {
      case UInt8(ascii: "\""): isInString.toggle()
      case UInt8(ascii: "\\"): index += 1
      case UInt8(ascii: "N") where !isInString && bytes[index...].starts(with: "NaN".utf8):
        json += bytes[copied..<index]
        // The spaces keep the number from merging with adjacent characters in malformed input.
        json += " 1e9999 ".utf8
        index += 2
        copied = index + 1
      default: break
      }
      index += 1
    }
    return copied == 0 ? nil : json + bytes[copied...]
  }

  /// Decodes a value with a decoder that wraps every nested value in `Restored` again.
  struct Restored<Value: Decodable>: Decodable {
    let value: Value

    init(from decoder: any Decoder) throws {
      guard isJSONScalar(Value.self) else {
        value = try Value(from: RestoringDecoder(base: decoder))
        return
      }
      let container = try decoder.singleValueContainer()
      do { value = try container.decode(Value.self) } catch {
        guard isReplacement(container) else { throw error }
        guard let nan = Decimal.nan as? Value else {
          throw DecodingError.typeMismatch(
            Value.self, .init(codingPath: decoder.codingPath, debugDescription: "expected \(Value.self), got NaN"))
        }
        value = nan
      }
    }
  }

  /// Whether the container holds a number that is too large even for a `Double`.
  private static func isReplacement(_ container: any SingleValueDecodingContainer) -> Bool {
    switch Result(catching: { try container.decode(Double.self) }) {
    case .success, .failure(DecodingError.typeMismatch), .failure(DecodingError.valueNotFound): false
    case .failure: true
    }
  }
}

// MARK: Forwarding

// A generic `decode` satisfies a container's requirement for all scalars, except those with a default implementation.

private struct RestoringDecoder: Decoder {
  let base: any Decoder

  var codingPath: [any CodingKey] { base.codingPath }
  var userInfo: [CodingUserInfoKey: Any] { base.userInfo }

  func container<Key>(keyedBy type: Key.Type) throws -> KeyedDecodingContainer<Key> {
    KeyedDecodingContainer(Keyed(base: try base.container(keyedBy: type)))
  }
  func unkeyedContainer() throws -> any UnkeyedDecodingContainer { Unkeyed(base: try base.unkeyedContainer()) }
  func singleValueContainer() throws -> any SingleValueDecodingContainer {
    Single(base: try base.singleValueContainer())
  }
}

private struct Keyed<Key: CodingKey>: KeyedDecodingContainerProtocol {
  let base: KeyedDecodingContainer<Key>

  var codingPath: [any CodingKey] { base.codingPath }
  var allKeys: [Key] { base.allKeys }

  func contains(_ key: Key) -> Bool { base.contains(key) }
  func decodeNil(forKey key: Key) throws -> Bool { try base.decodeNil(forKey: key) }
  func decode(_ type: Int128.Type, forKey key: Key) throws -> Int128 { try base.decode(type, forKey: key) }
  func decode(_ type: UInt128.Type, forKey key: Key) throws -> UInt128 { try base.decode(type, forKey: key) }
  func decode<Value: Decodable>(_ type: Value.Type, forKey key: Key) throws -> Value {
    try base.decode(BareNaN.Restored<Value>.self, forKey: key).value
  }
  func nestedContainer<Nested>(keyedBy type: Nested.Type, forKey key: Key) throws -> KeyedDecodingContainer<Nested> {
    KeyedDecodingContainer(Keyed<Nested>(base: try base.nestedContainer(keyedBy: type, forKey: key)))
  }
  func nestedUnkeyedContainer(forKey key: Key) throws -> any UnkeyedDecodingContainer {
    Unkeyed(base: try base.nestedUnkeyedContainer(forKey: key))
  }
  func superDecoder() throws -> any Decoder { RestoringDecoder(base: try base.superDecoder()) }
  func superDecoder(forKey key: Key) throws -> any Decoder {
    RestoringDecoder(base: try base.superDecoder(forKey: key))
  }
}

private struct Unkeyed: UnkeyedDecodingContainer {
  var base: any UnkeyedDecodingContainer

  var codingPath: [any CodingKey] { base.codingPath }
  var count: Int? { base.count }
  var isAtEnd: Bool { base.isAtEnd }
  var currentIndex: Int { base.currentIndex }

  mutating func decodeNil() throws -> Bool { try base.decodeNil() }
  mutating func decode(_ type: Int128.Type) throws -> Int128 { try base.decode(type) }
  mutating func decode(_ type: UInt128.Type) throws -> UInt128 { try base.decode(type) }
  mutating func decode<Value: Decodable>(_ type: Value.Type) throws -> Value {
    try base.decode(BareNaN.Restored<Value>.self).value
  }
  mutating func nestedContainer<Nested>(keyedBy type: Nested.Type) throws -> KeyedDecodingContainer<Nested> {
    KeyedDecodingContainer(Keyed(base: try base.nestedContainer(keyedBy: type)))
  }
  mutating func nestedUnkeyedContainer() throws -> any UnkeyedDecodingContainer {
    Unkeyed(base: try base.nestedUnkeyedContainer())
  }
  mutating func superDecoder() throws -> any Decoder { RestoringDecoder(base: try base.superDecoder()) }
}

private struct Single: SingleValueDecodingContainer {
  let base: any SingleValueDecodingContainer

  var codingPath: [any CodingKey] { base.codingPath }

  func decodeNil() -> Bool { base.decodeNil() }
  func decode(_ type: Int128.Type) throws -> Int128 { try base.decode(type) }
  func decode(_ type: UInt128.Type) throws -> UInt128 { try base.decode(type) }
  func decode<Value: Decodable>(_ type: Value.Type) throws -> Value {
    try base.decode(BareNaN.Restored<Value>.self).value
  }
}
