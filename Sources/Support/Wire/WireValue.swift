// The Wire module defines the binary encoding of the types in `Vocabulary`. The real cluster uses it for messages
// between servers, and the grader uses it to exchange events and effects with the process that runs a submission.
//
// Each encodable type conforms to `WireValue`: it appends itself to a byte array, and decodes itself from a
// `ByteReader`. Start with the protocol and the primitives in this file. The other files contain the conformances,
// grouped by topic.

import Bytes

/// A type with a binary encoding, used between servers and between a server and a host in another process.
///
/// The encoding is canonical: each value has exactly one valid encoding. Integers take eight bytes, little-endian. An
/// enum is a one-byte tag followed by its payload. Arrays, strings and byte strings start with a four-byte length.
///
/// Decoders treat their input as untrusted. They check every length and throw on invalid data. Terms and indexes are
/// not range-checked, so a decoded value may be the maximum integer, which has no successor.
package protocol WireValue {
  /// Appends the encoding of the value.
  func encode(into bytes: inout [UInt8])

  /// Decodes a value from the reader.
  ///
  /// - Throws: `Undecodable` if the bytes are invalid.
  init(from reader: inout ByteReader) throws(Undecodable)
}

extension WireValue {
  /// The encoding of the value.
  package var encoded: [UInt8] {
    var bytes: [UInt8] = []
    // Enough for most messages, which avoids reallocating as the buffer grows.
    bytes.reserveCapacity(192)
    encode(into: &bytes)
    return bytes
  }

  /// Decodes a value that occupies all of the given bytes.
  ///
  /// - Throws: `Undecodable` if the bytes are invalid.
  package init(decoding bytes: ArraySlice<UInt8>) throws(Undecodable) {
    var reader = ByteReader(bytes)
    self = try reader.value()
    guard reader.isAtEnd else { throw Undecodable("the data has trailing bytes") }
  }

  /// Decodes a value that occupies all of the given bytes.
  ///
  /// - Throws: `Undecodable` if the bytes are invalid.
  package init(decoding bytes: [UInt8]) throws(Undecodable) { try self.init(decoding: bytes[...]) }
}

// MARK: Primitives

extension [UInt8] {
  /// Appends a length-prefixed byte string.
  ///
  /// - Precondition: the length is less than 2^32.
  package mutating func encode(bytes: [UInt8]) {
    append(number: UInt32(bytes.count))
    append(contentsOf: bytes)
  }

  /// Appends a string as length-prefixed UTF-8.
  package mutating func encode(text: String) {
    append(number: UInt32(text.utf8.count))
    append(contentsOf: text.utf8)
  }

  /// Appends a length-prefixed list of values.
  ///
  /// - Precondition: the length is less than 2^32.
  package mutating func encode(list: some Collection<some WireValue>) {
    append(number: UInt32(list.count))
    for value in list { value.encode(into: &self) }
  }

  /// Appends a size or a limit.
  package mutating func encode(size: Int) { append(number: Int64(size)) }
}

extension ByteReader {
  /// Reads a value.
  package mutating func value<Value: WireValue>() throws(Undecodable) -> Value { try Value(from: &self) }

  /// Reads a size or a limit. The result is non-negative and small enough that adding two of them cannot overflow.
  package mutating func size() throws(Undecodable) -> Int {
    let number: UInt64 = try number()
    guard number <= UInt64(Int.max / 2) else { throw Undecodable("the size \(number) is too large") }
    return Int(number)
  }

  /// Reads a length-prefixed byte string.
  package mutating func byteString() throws(Undecodable) -> [UInt8] {
    let length: UInt32 = try number()
    return try bytes(Int(clamping: length))
  }

  /// Reads a length-prefixed UTF-8 string.
  package mutating func text() throws(Undecodable) -> String {
    guard let text = String(utf8: try byteString()[...]) else {
      throw Undecodable("a string is not valid UTF-8")
    }
    return text
  }

  /// Reads a length-prefixed list of values. It does not reserve memory based on the untrusted length.
  package mutating func list<Value: WireValue>() throws(Undecodable) -> [Value] {
    let length: UInt32 = try number()
    var values: [Value] = []
    for _ in 0..<length { values.append(try value()) }
    return values
  }

  /// Returns the error for an unknown enum tag.
  package func noCase(_ byte: UInt8, of kind: String) -> Undecodable { Undecodable("\(byte) is not a valid \(kind)") }
}

extension Bool: WireValue {
  package func encode(into bytes: inout [UInt8]) { bytes.append(self ? 1 : 0) }

  package init(from reader: inout ByteReader) throws(Undecodable) {
    switch try reader.byte() {
    case 0: self = false
    case 1: self = true
    case let byte: throw reader.noCase(byte, of: "Boolean")
    }
  }
}

extension Optional: WireValue where Wrapped: WireValue {
  package func encode(into bytes: inout [UInt8]) {
    (self != nil).encode(into: &bytes)
    self?.encode(into: &bytes)
  }

  package init(from reader: inout ByteReader) throws(Undecodable) {
    self = try reader.value() as Bool ? .some(try reader.value()) : .none
  }
}
