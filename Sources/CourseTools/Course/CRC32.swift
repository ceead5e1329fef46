/// The checksum of zip and gzip (RFC 1952, section 8). It detects corruption, but not tampering.
package struct CRC32 {
  package static func of(_ bytes: [UInt8]) -> UInt32 {
    let table = table
    var remainder = UInt32.max
    for byte in bytes {
      remainder = remainder >> 8 ^ table[Int(UInt8(truncatingIfNeeded: remainder) ^ byte)]
    }
    return ~remainder
  }

  /// The remainder for each byte value.
  private static let table: [UInt32] = (0..<256).map { byte in
    (0..<8).reduce(UInt32(byte)) { remainder, _ in
      remainder >> 1 ^ (remainder & 1 == 1 ? 0xEDB8_8320 : 0)
    }
  }
}
