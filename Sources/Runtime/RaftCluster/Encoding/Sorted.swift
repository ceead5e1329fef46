import Foundation

/// Encodes a value with the elements of all its sets and dictionaries sorted by their encodings.
///
/// It gives the value an encoder that wraps every nested value in `Sorted` again.
struct Sorted<Value: Encodable>: Encodable {
  private let value: Value

  init(_ value: Value) { self.value = value }

  func encode(to encoder: any Encoder) throws {
    if scalars.contains(ObjectIdentifier(Value.self)) {
      var container = encoder.singleValueContainer()
      try container.encode(value)
    } else if Value.self is any Unordered.Type, let unordered = value as? any Unordered {
      try unordered.encodeSorted(to: SortingEncoder(base: encoder))
    } else {
      try value.encode(to: SortingEncoder(base: encoder))
    }
  }
}

/// The types that `JSONEncoder` encodes itself.
private let scalars = Set(
  [
    Bool.self, String.self, Double.self, Float.self, Int.self, Int8.self, Int16.self, Int32.self, Int64.self,
    Int128.self, UInt.self, UInt8.self, UInt16.self, UInt32.self, UInt64.self, UInt128.self, Data.self, Date.self,
    Decimal.self, URL.self,
  ].map { (type: Any.Type) in ObjectIdentifier(type) })

private protocol Unordered {
  func encodeSorted(to encoder: any Encoder) throws
}

extension Set: Unordered where Element: Encodable {
  fileprivate func encodeSorted(to encoder: any Encoder) throws { try sorted(byEncodingOf: \.self).encode(to: encoder) }
}

extension Dictionary: Unordered where Key: Encodable, Value: Encodable {
  fileprivate func encodeSorted(to encoder: any Encoder) throws {
    // The standard library encodes these as an object, and all others as an array of alternating keys and values.
    guard !(Key.self is any CodingKeyRepresentable.Type) else { return try encode(to: encoder) }
    var container = encoder.unkeyedContainer()
    for (key, value) in try sorted(byEncodingOf: \.key) {
      try container.encode(key)
      try container.encode(value)
    }
  }
}

extension Sequence {
  fileprivate func sorted(byEncodingOf key: (Element) -> some Encodable) throws -> [Element] {
    let pairs = try map { (element: $0, bytes: try CanonicalJSON.encode(key($0))) }
    return pairs.sorted { $0.bytes.lexicographicallyPrecedes($1.bytes) }.map(\.element)
  }
}

// MARK: Forwarding

// A generic `encode` satisfies a container's requirement for all scalars, except those with a default implementation.

private struct SortingEncoder: Encoder {
  let base: any Encoder

  var codingPath: [any CodingKey] { base.codingPath }
  var userInfo: [CodingUserInfoKey: Any] { base.userInfo }

  func container<Key>(keyedBy type: Key.Type) -> KeyedEncodingContainer<Key> {
    KeyedEncodingContainer(Keyed(base: base.container(keyedBy: type)))
  }
  func unkeyedContainer() -> any UnkeyedEncodingContainer { Unkeyed(base: base.unkeyedContainer()) }
  func singleValueContainer() -> any SingleValueEncodingContainer { Single(base: base.singleValueContainer()) }
}

private struct Keyed<Key: CodingKey>: KeyedEncodingContainerProtocol {
  var base: KeyedEncodingContainer<Key>

  var codingPath: [any CodingKey] { base.codingPath }

  mutating func encodeNil(forKey key: Key) throws { try base.encodeNil(forKey: key) }
  mutating func encode(_ value: Int128, forKey key: Key) throws { try base.encode(value, forKey: key) }
  mutating func encode(_ value: UInt128, forKey key: Key) throws { try base.encode(value, forKey: key) }
  mutating func encode(_ value: some Encodable, forKey key: Key) throws { try base.encode(Sorted(value), forKey: key) }
  mutating func nestedContainer<Nested>(keyedBy type: Nested.Type, forKey key: Key) -> KeyedEncodingContainer<Nested> {
    KeyedEncodingContainer(Keyed<Nested>(base: base.nestedContainer(keyedBy: type, forKey: key)))
  }
  mutating func nestedUnkeyedContainer(forKey key: Key) -> any UnkeyedEncodingContainer {
    Unkeyed(base: base.nestedUnkeyedContainer(forKey: key))
  }
  mutating func superEncoder() -> any Encoder { SortingEncoder(base: base.superEncoder()) }
  mutating func superEncoder(forKey key: Key) -> any Encoder { SortingEncoder(base: base.superEncoder(forKey: key)) }
}

private struct Unkeyed: UnkeyedEncodingContainer {
  var base: any UnkeyedEncodingContainer

  var codingPath: [any CodingKey] { base.codingPath }
  var count: Int { base.count }

  mutating func encodeNil() throws { try base.encodeNil() }
  mutating func encode(_ value: Int128) throws { try base.encode(value) }
  mutating func encode(_ value: UInt128) throws { try base.encode(value) }
  mutating func encode(_ value: some Encodable) throws { try base.encode(Sorted(value)) }
  mutating func nestedContainer<Nested>(keyedBy type: Nested.Type) -> KeyedEncodingContainer<Nested> {
    KeyedEncodingContainer(Keyed(base: base.nestedContainer(keyedBy: type)))
  }
  mutating func nestedUnkeyedContainer() -> any UnkeyedEncodingContainer {
    Unkeyed(base: base.nestedUnkeyedContainer())
  }
  mutating func superEncoder() -> any Encoder { SortingEncoder(base: base.superEncoder()) }
}

private struct Single: SingleValueEncodingContainer {
  var base: any SingleValueEncodingContainer

  var codingPath: [any CodingKey] { base.codingPath }

  mutating func encodeNil() throws { try base.encodeNil() }
  mutating func encode(_ value: Int128) throws { try base.encode(value) }
  mutating func encode(_ value: UInt128) throws { try base.encode(value) }
  mutating func encode(_ value: some Encodable) throws { try base.encode(Sorted(value)) }
}
