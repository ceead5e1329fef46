import Bytes

/// A CRC-32C (Castagnoli) checksum. It detects every single-bit error and every error burst of up to 32 bits.
///
/// iSCSI, ext4 and etcd's write-ahead log use the same polynomial. This implementation processes eight bytes at a time,
/// with one lookup table per byte position ("slicing-by-8").
package struct Checksum {
  private var remainder: UInt32 = .max
  /// Cached here because every access to a static property checks whether it has been initialized.
  private let tables = Self.allTables

  /// Creates the checksum of an empty input.
  package init() {}

  /// The checksum of all bytes added so far.
  package var value: UInt32 { ~remainder }

  /// Adds a number as eight little-endian bytes.
  package mutating func add(_ number: UInt64) {
    let mixed = number ^ UInt64(remainder)
    remainder = 0
    for byte in 0..<8 {
      remainder ^= tables[(7 - byte) << 8 | Int(mixed >> (8 * UInt64(byte)) & 0xFF)]
    }
  }

  /// Adds bytes to the input.
  package mutating func add(_ bytes: ArraySlice<UInt8>) {
    // For speed, a long input is replaced with a short one that has the same checksum.
    let bytes = CRCFolding.shorten(bytes, remainder: &remainder)
    bytes.withUnsafeBytes { buffer in
      let whole = buffer.count & ~7
      for offset in stride(from: 0, to: whole, by: 8) {
        add(UInt64(littleEndian: buffer.loadUnaligned(fromByteOffset: offset, as: UInt64.self)))
      }
      for byte in buffer[whole...] {
        remainder = remainder >> 8 ^ tables[Int(UInt8(truncatingIfNeeded: remainder) ^ byte)]
      }
    }
  }

  /// Eight tables of 256 values. Table `n` gives the contribution of a byte that is followed by `n` more bytes.
  private static let allTables: [UInt32] = {
    var tables: [UInt32] = (0..<256).map { byte in
      var remainder = UInt32(byte)
      for _ in 0..<8 { remainder = remainder >> 1 ^ (remainder & 1 == 1 ? 0x82F6_3B78 : 0) }
      return remainder
    }
    for offset in 256..<2048 {
      let before = tables[offset - 256]
      tables.append(before >> 8 ^ tables[Int(before & 0xFF)])
    }
    return tables
  }()
}
