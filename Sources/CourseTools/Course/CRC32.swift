/// The checksum of zip and gzip (RFC 1952, section 8). It detects corruption, but not tampering.
package struct CRC32 {
  package static func of(_ bytes: [UInt8]) -> UInt32 {
    var remainder = UInt32.max
    // The tools are built without optimization, where a plain loop over pointers is many times faster.
    func update(_ bytes: UnsafePointer<UInt8>, _ count: Int, _ table: UnsafePointer<UInt32>) {
      var index = 0
      while index < count {
        remainder =
          remainder &>> 8 ^ table[Int(truncatingIfNeeded: UInt8(truncatingIfNeeded: remainder) ^ bytes[index])]
        index += 1
      }
    }
    update(bytes, bytes.count, table)
    return ~remainder
  }

  /// The remainder for each byte value.
  private static let table: [UInt32] = (0..<256).map { byte in
    (0..<8).reduce(UInt32(byte)) { remainder, _ in
      remainder >> 1 ^ (remainder & 1 == 1 ? 0xEDB8_8320 : 0)
    }
  }
}
