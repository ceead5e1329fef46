#if OPEN_LESSON_3
  typealias Checksum = BytewiseChecksum
#endif

/// A slower equivalent of lesson 3's CRC-32C, for builds in which lab 3 is in open form and does not have it.
struct BytewiseChecksum {
  private(set) var value: UInt32 = 0

  private static let table = (0..<256).map { byte in
    (0..<8).reduce(UInt32(byte)) { bits, _ in bits.isMultiple(of: 2) ? bits >> 1 : bits >> 1 ^ 0x82F6_3B78 }
  }

  mutating func add(_ number: UInt64) { withUnsafeBytes(of: number.littleEndian) { add($0) } }

  mutating func add(_ bytes: some Sequence<UInt8>) {
    let table = Self.table
    value = ~bytes.reduce(~value) { $0 >> 8 ^ table[Int(UInt8(truncatingIfNeeded: $0) ^ $1)] }
  }
}
