/// Reads numbers and byte strings from untrusted bytes, from the first to the last.
///
/// No length that the bytes claim is trusted: what is not there is an error, and no more memory is used than they take.
@usableFromInline
package struct ByteReader {
  @usableFromInline let all: ArraySlice<UInt8>
  /// So many of them were read.
  @usableFromInline var offset = 0

  package init(_ bytes: ArraySlice<UInt8>) {
    all = bytes
  }

  package var isAtEnd: Bool { offset == all.count }

  package mutating func byte() throws(Undecodable) -> UInt8 { try number() }

  @inlinable
  package mutating func number<Number: FixedWidthInteger & BitwiseCopyable>() throws(Undecodable) -> Number {
    let start = try advance(by: Number.bitWidth / 8)
    return Number(littleEndian: all.withUnsafeBytes { $0.loadUnaligned(fromByteOffset: start, as: Number.self) })
  }

  package mutating func bytes(_ count: Int) throws(Undecodable) -> [UInt8] {
    let start = try advance(by: count)
    return all.withUnsafeBufferPointer { Array($0[start..<start + count]) }
  }

  /// The next bytes, where they are.
  package mutating func slice(_ count: Int) throws(Undecodable) -> ArraySlice<UInt8> {
    let start = all.startIndex + (try advance(by: count))
    return all[start..<start + count]
  }

  /// All bytes that are left.
  package mutating func remainder() -> [UInt8] {
    defer { offset = all.count }
    return Array(copying: all.dropFirst(offset))
  }

  /// Goes past so many bytes, and returns the offset of the first.
  @inlinable
  mutating func advance(by count: Int) throws(Undecodable) -> Int {
    guard count <= all.count - offset else { throw Undecodable("the data is truncated") }
    defer { offset += count }
    return offset
  }
}

extension [UInt8] {
  /// A copy of some bytes. `Array(bytes)` first asks the runtime whether the two can share their memory.
  @inlinable
  package init(copying bytes: ArraySlice<UInt8>) { self = bytes.withUnsafeBufferPointer { Array($0) } }

  /// Adds a number, the lowest byte first.
  @inlinable
  package mutating func append(number: some FixedWidthInteger) {
    Swift.withUnsafeBytes(of: number.littleEndian) { append(contentsOf: $0.assumingMemoryBound(to: UInt8.self)) }
  }

  /// Writes a number over four bytes, the lowest first.
  package mutating func replace(number: UInt32, at place: Int) {
    precondition(place >= 0 && place <= count - 4)
    withUnsafeMutableBytes { $0.storeBytes(of: number.littleEndian, toByteOffset: place, as: UInt32.self) }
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
