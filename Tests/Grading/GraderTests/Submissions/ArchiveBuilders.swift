import Foundation
import Testing

@testable import Course
@testable import grader

/// Builds zip archives, including malformed ones: a test can override the fields of each entry.
struct ZipBuilder {
  struct File {
    var path: String
    /// The entry's data, which must already be compressed with `method`.
    var bytes: [UInt8] = []
    var mode = 0o100644
    var method = 0
    var flags = 0
    /// The declared uncompressed size, if it differs from that of `bytes`.
    var size: Int?
    var checksum: UInt32?
  }

  static func archive(_ files: [File]) -> [UInt8] {
    var archive: [UInt8] = []
    var directory: [UInt8] = []
    for file in files {
      directory += directoryEntry(file, at: archive.count)
      archive += littleEndian(0x0403_4B50, 4) + sharedFields(file) + Array(file.path.utf8) + file.bytes
    }
    let count = littleEndian(files.count, 2)
    return archive + directory + littleEndian(0x0605_4B50, 4) + littleEndian(0, 4) + count + count
      + littleEndian(directory.count, 4)
      + littleEndian(archive.count, 4) + littleEndian(0, 2)
  }

  /// An archive of one file with all sizes and offsets in Zip64 fields, as Info-ZIP writes it on request.
  static func zip64Archive(_ path: String, _ bytes: [UInt8]) -> [UInt8] {
    let zip64Marker = littleEndian(0xFFFF_FFFF, 4)
    let sharedFields = sharedFields(File(path: path, bytes: bytes))
    let size = littleEndian(bytes.count, 8)
    let data = joined(littleEndian(0x0403_4B50, 4), sharedFields, Array(path.utf8), bytes)
    let extra = joined(littleEndian(1, 2), littleEndian(24, 2), size, size, littleEndian(0, 8))
    let entry = joined(
      littleEndian(0x0201_4B50, 4), littleEndian(0x031E, 2), Array(sharedFields.prefix(14)), zip64Marker, zip64Marker,
      littleEndian(path.utf8.count, 2),
      littleEndian(extra.count, 2), littleEndian(0, 6), littleEndian(0o100644 << 16, 4), zip64Marker, Array(path.utf8),
      extra)
    let record = joined(
      littleEndian(0x0606_4B50, 4), littleEndian(44, 8), littleEndian(0, 12), littleEndian(1, 8), littleEndian(1, 8),
      littleEndian(entry.count, 8),
      littleEndian(data.count, 8))
    let locator = joined(
      littleEndian(0x0706_4B50, 4), littleEndian(0, 4), littleEndian(data.count + entry.count, 8), littleEndian(1, 4))
    let end = joined(
      littleEndian(0x0605_4B50, 4), littleEndian(0, 4), littleEndian(0xFFFF, 2), littleEndian(0xFFFF, 2), zip64Marker,
      zip64Marker, littleEndian(0, 2))
    return joined(data, entry, record, locator, end)
  }

  private static func joined(_ parts: [UInt8]...) -> [UInt8] { parts.flatMap(\.self) }

  private static func directoryEntry(_ file: File, at offset: Int) -> [UInt8] {
    littleEndian(0x0201_4B50, 4) + littleEndian(0x031E, 2) + sharedFields(file) + littleEndian(0, 6)
      + littleEndian(file.mode << 16, 4) + littleEndian(offset, 4) + Array(file.path.utf8)
  }

  /// The fields that the local header and the central directory entry share.
  private static func sharedFields(_ file: File) -> [UInt8] {
    let checksum = file.checksum ?? CRC32.of(file.bytes)
    return littleEndian(20, 2) + littleEndian(file.flags, 2) + littleEndian(file.method, 2) + littleEndian(0, 4)
      + littleEndian(Int(checksum), 4)
      + littleEndian(file.bytes.count, 4) + littleEndian(file.size ?? file.bytes.count, 4)
      + littleEndian(file.path.utf8.count, 2)
      + littleEndian(0, 2)
  }
}

extension ZipBuilder.File: CustomTestStringConvertible {
  var testDescription: String { "\(path), \(bytes.count) bytes, method \(method), flags \(flags)" }
}

/// Makes tar archives entry by entry.
enum TarBuilder {
  static let end = [UInt8](repeating: 0, count: 1024)

  static func entry(
    _ path: String, _ bytes: [UInt8] = [], type: Character = "0", prefix: String = "", size: String? = nil
  ) -> [UInt8] {
    let octal = String(bytes.count, radix: 8)
    var header = field(path, 100) + field("0000644", 8) + field("0", 8) + field("0", 8)
    header += field(size ?? octal, 12) + field("0", 12) + field("        ", 8) + field("\(type)", 1) + field("", 100)
    header += field("ustar\0" + "00", 8) + field("", 80) + field(prefix, 155) + field("", 12)
    let sum = String(header.reduce(0) { $0 + Int($1) }, radix: 8)
    header.replaceSubrange(148..<156, with: field(sum, 8))
    return header + bytes + [UInt8](repeating: 0, count: -bytes.count & 511)
  }

  private static func field(_ text: String, _ width: Int) -> [UInt8] {
    Array(text.utf8) + [UInt8](repeating: 0, count: width - text.utf8.count)
  }
}

/// A gzip file with uncompressed blocks of up to 65,535 bytes.
func gzipped(_ bytes: [UInt8]) -> [UInt8] {
  [0x1F, 0x8B, 8, 0, 0, 0, 0, 0, 0, 3] + storedBlocks(bytes) + littleEndian(Int(CRC32.of(bytes)), 4)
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

/// Data that other programs have compressed.
enum CompressedSample {
  static func bytes(_ base64: String) -> [UInt8] { Data(base64Encoded: base64).map { [UInt8]($0) } ?? [] }

  /// The numbers 0, 1, 4, … with spaces between, and the same deflated by zlib, with dynamic Huffman codes.
  static let squares = Array((0..<150).map { "\($0 * $0)" }.joined(separator: " ").utf8)
  static let deflatedSquares = bytes(
    "JZLJAQMxCANbcQnmWI7+G8vI+cRkLWAQvsdOnj1Wx78TdXJP5Rk7du8x58zkFsUiQeMf5+wJT/Rko8vknDyf7/m6TqErzuZ/"
      + "8324X3RbqkuiXSqYUcpU05ziFuqSavepbwmgRNIQ2aQYIPQrChOx3z0eN4/nNcjI8FLU+ja6XXShjKC+oCEP6kVSOdQjmm4x"
      + "9I2FIC8sKaoM+DIhzYI5W9NqjO8yz2caODQxN+fTzF8rWr7V5ZYsw00y6iO3mio11Ov7yRwymp6nP/p2Q9ALy8j6cfgmtYuC"
      + "eQb61RwoiKDETabcuW9XMuv6i/PK4EKBzYjNlGfmoTjlo5UstZG7/t90yHP/ZL+3NuH7lvL2E/m9BWlrsVpgWr23oVwoFc9o"
      + "deTxGxhhzxP7RnG97xXS1NOXrLR+dTpVs1/9XvWa15elK348e8W2j3Pf41jxMzOz+NVcflsPxP4vJPRETD64knkuaH8=")

  /// "a rose is a rose is a rose", with fixed Huffman codes.
  static let deflatedRose = bytes("S1Qoyi9OVcgsVkhEYwEA")

  /// A zip archive that was written into a pipe: the sizes follow the file's data.
  static let streamedZip = bytes(
    "UEsDBBQACAAIAAAAIQAAAAAAAAAAAAAAAAAkAAAATGFicy8xLUxlYWRlckVsZWN0aW9uL0VsZWN0aW9uLnN3aWZ0Ky4pKk0uUXDNSU0uyczP"
      + "U6iu5SomSggAUEsHCOJO5xQYAAAAOQAAAFBLAQIUAxQACAAIAAAAIQDiTucUGAAAADkAAAAkAAAAAAAAAAAAAACAAQAAAABMYWJzLzEtTGVh"
      + "ZGVyRWxlY3Rpb24vRWxlY3Rpb24uc3dpZnRQSwUGAAAAAAEAAQBSAAAAagAAAAAA")
}
