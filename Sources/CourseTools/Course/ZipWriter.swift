import Console

/// Writes a zip archive without compression or timestamps, so that the same files always produce the same bytes.
///
/// Section numbers refer to PKWARE's APPNOTE.TXT 6.3.
package struct ZipWriter {
  /// The limits of an archive without the ZIP64 extension.
  static let maxFiles = Int(UInt16.max)
  static let maxBytes = Int(UInt32.max)

  private var contents: [UInt8] = []
  private var directory: [UInt8] = []
  private var count = 0
  private var drainedBytes = 0

  package init() {}

  /// Adds a file. The path must be relative and use forward slashes.
  ///
  /// - Parameter checksum: the CRC-32 of the bytes, if it is already known.
  package mutating func add(_ path: String, _ bytes: [UInt8], checksum: UInt32? = nil) throws {
    let name = Array(path.utf8)
    let offset = drainedBytes + contents.count
    // A directory entry takes 46 bytes, a local header 30 and the end record 22. The first two also store the name.
    let size = offset + directory.count + bytes.count + 2 * name.count + 98
    guard name.count <= UInt16.max, count < Self.maxFiles, size <= Self.maxBytes else {
      throw CommandError.failed("cannot add \(path): a zip archive is limited to \(Self.maxFiles) files and 4 GiB")
    }
    let header = Self.header(of: bytes, checksum: checksum ?? CRC32.of(bytes), nameLength: name.count)
    contents += Self.signature(3, 4) + header + name + bytes
    directory += Self.signature(1, 2) + Self.madeBy + header + Self.attributes(offset: offset) + name
    count += 1
  }

  /// Removes and returns the bytes written so far, so that a large archive can be streamed to a file.
  package mutating func drain() -> [UInt8] {
    defer { contents = [] }
    drainedBytes += contents.count
    return contents
  }

  /// The archive, except for drained bytes: the files, the central directory, and the end record (4.3.6, 4.3.16).
  package var archive: [UInt8] {
    let counts = Self.uint16(0) + Self.uint16(0) + Self.uint16(count) + Self.uint16(count)
    let extent = Self.uint32(directory.count) + Self.uint32(drainedBytes + contents.count)
    return contents + directory + Self.signature(5, 6) + counts + extent + Self.uint16(0)
  }

  /// The fields that a local header and a directory entry share (4.3.7): version 2.0 needed to extract, UTF-8 names
  /// (flag 11), no compression (method 0), and the earliest representable date.
  private static func header(of bytes: [UInt8], checksum: UInt32, nameLength: Int) -> [UInt8] {
    let firstOfJanuary1980 = 1 << 5 | 1
    return uint16(20) + uint16(1 << 11) + uint16(0) + uint16(0) + uint16(firstOfJanuary1980)
      + uint32(Int(checksum)) + uint32(bytes.count) + uint32(bytes.count) + uint16(nameLength) + uint16(0)
  }

  /// Version 2.0, on Unix (4.4.2).
  private static let madeBy: [UInt8] = [20, 3]

  /// The remaining fields of a directory entry (4.3.12): no comment, disk 0, mode 644, and the local header's offset.
  private static func attributes(offset: Int) -> [UInt8] {
    uint16(0) + uint16(0) + uint16(0) + uint32(0o100644 << 16) + uint32(offset)
  }

  private static func signature(_ first: UInt8, _ second: UInt8) -> [UInt8] { Array("PK".utf8) + [first, second] }

  private static func uint16(_ number: Int) -> [UInt8] { (0..<2).map { UInt8(truncatingIfNeeded: number >> (8 * $0)) } }

  private static func uint32(_ number: Int) -> [UInt8] { (0..<4).map { UInt8(truncatingIfNeeded: number >> (8 * $0)) } }
}
