import Foundation

/// Encodes a value with the elements of all its sets and dictionaries sorted by their encodings, and looks for parts
/// that JSON cannot represent.
///
/// It gives the value an encoder that wraps every nested value in `Sorted` again.
struct Sorted<Value: Encodable>: Encodable {
  private let value: Value
  private let context: EncodingContext

  init(_ value: Value, in context: EncodingContext) {
    self.value = value
    self.context = context
  }

  func encode(to encoder: any Encoder) throws {
    let context = try context.enteringValue(at: encoder.codingPath)
    if isJSONScalar(Value.self) {
      try context.audit.check(scalar: value, at: encoder.codingPath)
      var container = encoder.singleValueContainer()
      try container.encode(value)
    } else if let type = Value.self as? any SpeciallyEncoded.Type {
      try type.encode(value, to: SortingEncoder(base: encoder, context: context))
    } else {
      try value.encode(to: SortingEncoder(base: encoder, context: context))
    }
  }
}

/// Whether `JSONEncoder` and `JSONDecoder` handle a type themselves. Comparing is faster than a lookup in a set.
func isJSONScalar(_ type: Any.Type) -> Bool {
  type == String.self || type == Int.self || type == Bool.self || type == Double.self || type == UInt8.self
    || type == Float.self || type == Int8.self || type == Int16.self || type == Int32.self || type == Int64.self
    || type == Int128.self || type == UInt.self || type == UInt16.self || type == UInt32.self || type == UInt64.self
    || type == UInt128.self || type == Data.self || type == Date.self || type == Decimal.self || type == URL.self
}

/// Whether a value needs neither sorting nor an audit. Not wrapping it in `Sorted` saves more than the audit costs.
func isOrdinaryScalar<Value>(_ value: Value) -> Bool {
  if Value.self == Decimal.self { return (value as? Decimal)?.isNaN == false }
  if Value.self == URL.self, let url = value as? URL { return url.baseURL == nil && !url.relativeString.isEmpty }
  return isJSONScalar(Value.self)
}

// MARK: Optionals, sets and dictionaries

private protocol SpeciallyEncoded {
  func encodeCanonically(to encoder: SortingEncoder) throws
}

extension SpeciallyEncoded {
  /// Encodes a value of this very type. A dynamic cast would be slower, and could unwrap an optional.
  fileprivate static func encode(_ value: some Encodable, to encoder: SortingEncoder) throws {
    try unsafeBitCast(value, to: Self.self).encodeCanonically(to: encoder)
  }
}

extension Optional: SpeciallyEncoded where Wrapped: Encodable {
  fileprivate func encodeCanonically(to encoder: SortingEncoder) throws {
    guard let wrapped = self else { return try encode(to: encoder) }
    var container = Single(base: encoder.base.singleValueContainer(), context: encoder.context.insideOptional)
    try container.encode(wrapped)
  }
}

extension Set: SpeciallyEncoded where Element: Encodable {
  fileprivate func encodeCanonically(to encoder: SortingEncoder) throws {
    if count > 1 { encoder.context.audit.sortedCollections += 1 }
    try sorted(byEncodingOf: \.self, for: encoder).encode(to: encoder)
  }
}

extension Dictionary: SpeciallyEncoded where Key: Encodable, Value: Encodable {
  fileprivate func encodeCanonically(to encoder: SortingEncoder) throws {
    if count > 1 { encoder.context.audit.sortedCollections += 1 }
    // The standard library encodes these as an object, and all others as an array of alternating keys and values.
    if let type = Key.self as? any CodingKeyRepresentable.Type {
      guard Key.self == String.self || Key.self == Int.self || keysRoundTrip(as: type) else {
        throw CodingFailure("a key of type \(Key.self) is not restored from its `codingKey`", at: encoder.codingPath)
      }
      return try encode(to: encoder)
    }
    var container = encoder.unkeyedContainer()
    for (key, value) in try sorted(byEncodingOf: \.key, for: encoder) {
      try container.encode(key)
      try container.encode(value)
    }
  }

  /// Whether each key can be restored from its string, which also rules out collisions.
  private func keysRoundTrip<SameKey: CodingKeyRepresentable>(as type: SameKey.Type) -> Bool {
    keys.allSatisfy { key in
      let string = unsafeBitCast(key, to: type).codingKey.stringValue
      return SameKey(codingKey: string.codingKey).map { unsafeBitCast($0, to: Key.self) } == key
    }
  }
}

extension Collection {
  fileprivate func sorted(byEncodingOf key: (Element) -> some Encodable, for encoder: SortingEncoder) throws
    -> [Element]
  {
    guard count > 1 else { return Array(self) }
    // The elements are audited when they are encoded again, with their full paths.
    var context = encoder.context.nested(at: encoder.codingPath)
    context.audit = EncodingAudit()
    var pairs: [(element: Element, bytes: [UInt8])]
    do { pairs = try map { ($0, try CanonicalJSON.write(key($0), in: context)) } } catch {
      throw CodingFailure(error).inside(encoder.codingPath)
    }
    pairs.sort { $0.bytes.lexicographicallyPrecedes($1.bytes) }
    if (1..<pairs.count).contains(where: { pairs[$0 - 1].bytes == pairs[$0].bytes }) {
      encoder.context.audit.suspect("two different elements or keys have the same encoding", at: encoder.codingPath)
    }
    return pairs.map(\.element)
  }
}

// MARK: Forwarding

// A generic `encode` satisfies a container's requirement for all scalars, except those with a default implementation.

private struct SortingEncoder: Encoder {
  let base: any Encoder
  let context: EncodingContext

  var codingPath: [any CodingKey] { base.codingPath }
  var userInfo: [CodingUserInfoKey: Any] { base.userInfo }

  func container<Key>(keyedBy type: Key.Type) -> KeyedEncodingContainer<Key> {
    KeyedEncodingContainer(Keyed(base: base.container(keyedBy: type), context: context.nested(at: codingPath)))
  }
  func unkeyedContainer() -> any UnkeyedEncodingContainer {
    Unkeyed(base: base.unkeyedContainer(), context: context.nested(at: codingPath))
  }
  func singleValueContainer() -> any SingleValueEncodingContainer {
    Single(base: base.singleValueContainer(), context: context)
  }
}

private struct Keyed<Key: CodingKey>: KeyedEncodingContainerProtocol {
  var base: KeyedEncodingContainer<Key>
  let context: EncodingContext

  var codingPath: [any CodingKey] { base.codingPath }

  mutating func encodeNil(forKey key: Key) throws { try base.encodeNil(forKey: key) }
  mutating func encode(_ value: Int128, forKey key: Key) throws { try base.encode(value, forKey: key) }
  mutating func encode(_ value: UInt128, forKey key: Key) throws { try base.encode(value, forKey: key) }
  mutating func encode(_ value: some Encodable, forKey key: Key) throws {
    try isOrdinaryScalar(value) ? base.encode(value, forKey: key) : base.encode(Sorted(value, in: context), forKey: key)
  }
  mutating func encodeIfPresent(_ value: (some Encodable)?, forKey key: Key) throws {
    if let value { try base.encode(Sorted(value, in: context.insideOptional), forKey: key) }
  }
  mutating func nestedContainer<Nested>(keyedBy type: Nested.Type, forKey key: Key) -> KeyedEncodingContainer<Nested> {
    KeyedEncodingContainer(
      Keyed<Nested>(base: base.nestedContainer(keyedBy: type, forKey: key), context: context.nested(at: codingPath)))
  }
  mutating func nestedUnkeyedContainer(forKey key: Key) -> any UnkeyedEncodingContainer {
    Unkeyed(base: base.nestedUnkeyedContainer(forKey: key), context: context.nested(at: codingPath))
  }
  mutating func superEncoder() -> any Encoder { SortingEncoder(base: base.superEncoder(), context: context) }
  mutating func superEncoder(forKey key: Key) -> any Encoder {
    SortingEncoder(base: base.superEncoder(forKey: key), context: context)
  }
}

private struct Unkeyed: UnkeyedEncodingContainer {
  var base: any UnkeyedEncodingContainer
  let context: EncodingContext

  var codingPath: [any CodingKey] { base.codingPath }
  var count: Int { base.count }

  mutating func encodeNil() throws { try base.encodeNil() }
  mutating func encode(_ value: Int128) throws { try base.encode(value) }
  mutating func encode(_ value: UInt128) throws { try base.encode(value) }
  mutating func encode(_ value: some Encodable) throws {
    try isOrdinaryScalar(value) ? base.encode(value) : base.encode(Sorted(value, in: context))
  }
  mutating func nestedContainer<Nested>(keyedBy type: Nested.Type) -> KeyedEncodingContainer<Nested> {
    KeyedEncodingContainer(Keyed(base: base.nestedContainer(keyedBy: type), context: context.nested(at: codingPath)))
  }
  mutating func nestedUnkeyedContainer() -> any UnkeyedEncodingContainer {
    Unkeyed(base: base.nestedUnkeyedContainer(), context: context.nested(at: codingPath))
  }
  mutating func superEncoder() -> any Encoder { SortingEncoder(base: base.superEncoder(), context: context) }
}

private struct Single: SingleValueEncodingContainer {
  var base: any SingleValueEncodingContainer
  let context: EncodingContext

  var codingPath: [any CodingKey] { base.codingPath }

  mutating func encodeNil() throws {
    if context.isInsideOptional {
      context.audit.suspect("an optional that wraps nil or null would be decoded as nil", at: codingPath)
    }
    try base.encodeNil()
  }
  mutating func encode(_ value: Int128) throws { try base.encode(value) }
  mutating func encode(_ value: UInt128) throws { try base.encode(value) }
  mutating func encode(_ value: some Encodable) throws {
    try isOrdinaryScalar(value) ? base.encode(value) : base.encode(Sorted(value, in: context))
  }
}
