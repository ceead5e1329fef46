@testable import Course
@testable import grader

/// A gzip file with uncompressed blocks of up to 65,535 bytes.
func gzipped(_ bytes: [UInt8]) -> [UInt8] {
  let header: [UInt8] = [0x1F, 0x8B, 8, 0, 0, 0, 0, 0, 0, 3]
  return header + storedBlocks(bytes) + littleEndian(Int(CRC32.of(bytes)), 4)
    + littleEndian(bytes.count, 4)
}

/// Encodes bytes as uncompressed DEFLATE blocks.
func storedBlocks(_ bytes: [UInt8]) -> [UInt8] {
  stride(from: 0, through: bytes.count, by: 0xFFFF).flatMap { start -> [UInt8] in
    let block = bytes[start..<min(start + 0xFFFF, bytes.count)]
    let isLast = start + 0xFFFF > bytes.count
    return [isLast ? 1 : 0] + littleEndian(block.count, 2) + littleEndian(block.count ^ 0xFFFF, 2) + block
  }
}

/// Encodes a number as `width` little-endian bytes.
func littleEndian(_ number: Int, _ width: Int) -> [UInt8] {
  (0..<width).map { UInt8(truncatingIfNeeded: $0 < 8 ? number >> (8 * $0) : 0) }
}
