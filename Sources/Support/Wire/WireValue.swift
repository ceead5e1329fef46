import Bytes

/// A value of the vocabulary as bytes: what servers send to each other, and to their hosts in other processes.
///
/// A value has one form: bytes that can be decoded are those that the value is encoded as. Numbers take eight bytes,
/// the lowest first; a case of an enumeration is a byte, and what it holds follows; a list, a text and a row of bytes
/// begin with their length in four bytes.
///
/// A decoder trusts no byte: bytes that are no value are an error, and no length in them is trusted. Terms and indexes
/// can be any number, as in a message that a server receives: there may be none after it.
package protocol WireValue {
  /// Adds the value's bytes at the end.
  func encode(into bytes: inout [UInt8])

  /// Reads a value.
  ///
  /// - Throws: what is wrong with the bytes.
  init(from reader: inout ByteReader) throws(Undecodable)
}

extension WireValue {
  /// The value's bytes.
  package var encoded: [UInt8] {
    var bytes: [UInt8] = []
    // Enough for most messages, which would otherwise be moved several times while they grow.
    bytes.reserveCapacity(192)
    encode(into: &bytes)
    return bytes
  }

  /// The value that is encoded as exactly these bytes.
  ///
  /// - Throws: what is wrong with the bytes.
  package init(decoding bytes: ArraySlice<UInt8>) throws(Undecodable) {
    var reader = ByteReader(bytes)
    self = try reader.value()
    guard reader.isAtEnd else { throw Undecodable("the data has trailing bytes") }
  }

  /// The value that is encoded as exactly these bytes.
  ///
  /// - Throws: what is wrong with the bytes.
  package init(decoding bytes: [UInt8]) throws(Undecodable) { try self.init(decoding: bytes[...]) }
}

// MARK: Parts of values

extension [UInt8] {
  /// Adds bytes, after their number.
  ///
  /// - Precondition: there are fewer than 2^32 of them.
  package mutating func encode(bytes: [UInt8]) {
    append(number: UInt32(bytes.count))
    append(contentsOf: bytes)
  }

  /// Adds a text in UTF-8.
  package mutating func encode(text: String) {
    append(number: UInt32(text.utf8.count))
    append(contentsOf: text.utf8)
  }

  /// Adds values, after their number.
  ///
  /// - Precondition: there are fewer than 2^32 of them.
  package mutating func encode(list: some Collection<some WireValue>) {
    append(number: UInt32(list.count))
    for value in list { value.encode(into: &self) }
  }

  /// Adds a size or a limit.
  package mutating func encode(size: Int) { append(number: Int64(size)) }
}

extension ByteReader {
  /// Reads a value.
  package mutating func value<Value: WireValue>() throws(Undecodable) -> Value { try Value(from: &self) }

  /// Reads a size or a limit. It is not negative, and so small that two of them can be added.
  package mutating func size() throws(Undecodable) -> Int {
    let number: UInt64 = try number()
    guard number <= UInt64(Int.max / 2) else { throw Undecodable("the size \(number) is too large") }
    return Int(number)
  }

  /// Reads bytes that follow their number.
  package mutating func byteString() throws(Undecodable) -> [UInt8] {
    let length: UInt32 = try number()
    return try bytes(Int(clamping: length))
  }

  /// Reads a text.
  package mutating func text() throws(Undecodable) -> String {
    guard let text = String(validating: try byteString(), as: UTF8.self) else {
      throw Undecodable("a string is not valid UTF-8")
    }
    return text
  }

  /// Reads values that follow their number. No memory is set aside for values that are not there.
  package mutating func list<Value: WireValue>() throws(Undecodable) -> [Value] {
    let length: UInt32 = try number()
    var values: [Value] = []
    for _ in 0..<length { values.append(try value()) }
    return values
  }

  /// The complaint about a byte that stands for no case.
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
