/// Reads numbers and byte strings from untrusted bytes, from the first to the last.
///
/// No length that the bytes claim is trusted: what is not there is an error, and no more memory is used than they take.
@usableFromInline
package struct ByteReader {
  @usableFromInline var rest: ArraySlice<UInt8>

  package init(_ bytes: ArraySlice<UInt8>) {
    rest = bytes
  }

  package var isAtEnd: Bool { rest.isEmpty }

  package mutating func byte() throws(Undecodable) -> UInt8 {
    guard let byte = rest.popFirst() else { throw Undecodable("it ends too early") }
    return byte
  }

  @inlinable
  package mutating func number<Number: FixedWidthInteger & BitwiseCopyable>() throws(Undecodable) -> Number {
    let count = Number.bitWidth / 8
    guard count <= rest.count else { throw Undecodable("it ends too early") }
    defer { rest.removeFirst(count) }
    return Number(littleEndian: rest.withUnsafeBytes { $0.loadUnaligned(as: Number.self) })
  }

  package mutating func bytes(_ count: Int) throws(Undecodable) -> [UInt8] { Array(try slice(count)) }

  /// The next bytes, where they are.
  package mutating func slice(_ count: Int) throws(Undecodable) -> ArraySlice<UInt8> {
    guard count <= rest.count else { throw Undecodable("it ends too early") }
    defer { rest.removeFirst(count) }
    return rest.prefix(count)
  }

  /// All bytes that are left.
  package mutating func remainder() -> [UInt8] {
    defer { rest = [] }
    return Array(rest)
  }
}

extension [UInt8] {
  /// Adds a number, the lowest byte first.
  @inlinable
  package mutating func append(number: some FixedWidthInteger) {
    Swift.withUnsafeBytes(of: number.littleEndian) { append(contentsOf: $0.assumingMemoryBound(to: UInt8.self)) }
  }
}

extension String {
  /// The text that bytes are; nil if they are not UTF-8.
  package init?(utf8 bytes: ArraySlice<UInt8>) {
    self.init(decoding: bytes, as: UTF8.self)
    // What is not UTF-8 is replaced by other characters. To compare is faster than `String(validating:as:)`.
    guard bytes.allSatisfy({ $0 < 0x80 }) || utf8.elementsEqual(bytes) else { return nil }
  }
}

/// Bytes are not what they should be.
public struct Undecodable: Error, Hashable, CustomStringConvertible {
  /// What is wrong with them.
  public let description: String

  @usableFromInline
  package init(_ description: String) {
    self.description = description
  }
}
