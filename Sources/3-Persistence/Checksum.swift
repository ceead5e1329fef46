/// A CRC-32C (Castagnoli): it detects every single flipped bit, and every burst of up to 32 wrong bits.
///
/// iSCSI, ext4 and etcd's log use the same polynomial. Eight bytes are processed at a time, with a table for each of
/// their places ("slicing by eight").
package struct Checksum {
  private var remainder: UInt32 = .max
  /// A global is looked up at every use, so a checksum does it once.
  private let tables = Self.allTables

  /// The checksum of no bytes.
  package init() {}

  /// The checksum of all bytes so far.
  package var value: UInt32 { ~remainder }

  /// Adds a number, the lowest byte first.
  package mutating func add(_ number: UInt64) {
    let mixed = number ^ UInt64(remainder)
    remainder = 0
    for byte in 0..<8 {
      remainder ^= tables[(7 - byte) << 8 | Int(mixed >> (8 * UInt64(byte)) & 0xFF)]
    }
  }

  /// Adds bytes.
  package mutating func add(_ bytes: ArraySlice<UInt8>) {
    bytes.withUnsafeBytes { buffer in
      let whole = buffer.count & ~7
      for place in stride(from: 0, to: whole, by: 8) {
        add(UInt64(littleEndian: buffer.loadUnaligned(fromByteOffset: place, as: UInt64.self)))
      }
      for byte in buffer[whole...] {
        remainder = remainder >> 8 ^ tables[Int(UInt8(truncatingIfNeeded: remainder) ^ byte)]
      }
    }
  }

  /// Eight tables of 256 values: what a byte adds to the remainder if 0, 1, … 7 more bytes follow it.
  private static let allTables: [UInt32] = {
    var tables: [UInt32] = (0..<256).map { byte in
      var remainder = UInt32(byte)
      for _ in 0..<8 { remainder = remainder >> 1 ^ (remainder & 1 == 1 ? 0x82F6_3B78 : 0) }
      return remainder
    }
    for place in 256..<2048 {
      let before = tables[place - 256]
      tables.append(before >> 8 ^ tables[Int(before & 0xFF)])
    }
    return tables
  }()
}
