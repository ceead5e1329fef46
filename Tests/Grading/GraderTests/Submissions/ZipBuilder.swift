import Testing

@testable import Course
@testable import grader

/// Builds zip archives, including malformed ones: a test can override the fields of each entry.
///
/// The records and their fields follow section 4.3 of PKWARE's APPNOTE.TXT.
struct ZipBuilder {
  private static let localHeaderSignature = littleEndian(0x0403_4B50, 4)
  private static let directoryEntrySignature = littleEndian(0x0201_4B50, 4)
  private static let endRecordSignature = littleEndian(0x0605_4B50, 4)
  private static let zip64EndRecordSignature = littleEndian(0x0606_4B50, 4)
  private static let zip64LocatorSignature = littleEndian(0x0706_4B50, 4)
  private static let madeOnUnix = littleEndian(0x031E, 2)

  struct File {
    var path: String
    /// The entry's data, which must already be compressed with `method`.
    var bytes: [UInt8] = []
    /// The Unix file type and permissions.
    var mode = 0o100644
    /// 0 for stored data, and 8 for DEFLATE.
    var method = 0
    /// Bit 0 marks an encrypted entry.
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
      archive += localHeaderSignature + sharedFields(file) + Array(file.path.utf8) + file.bytes
    }
    let count = littleEndian(files.count, 2)
    return archive + directory + endRecordSignature + littleEndian(0, 4) + count + count
      + littleEndian(directory.count, 4)
      + littleEndian(archive.count, 4) + littleEndian(0, 2)
  }

  /// An archive of one file with all sizes and offsets in Zip64 fields, as Info-ZIP writes it on request.
  static func zip64Archive(_ path: String, _ bytes: [UInt8]) -> [UInt8] {
    let zip64Marker = littleEndian(0xFFFF_FFFF, 4)
    let sharedFields = sharedFields(File(path: path, bytes: bytes))
    let size = littleEndian(bytes.count, 8)
    let data = joined(localHeaderSignature, sharedFields, Array(path.utf8), bytes)
    let extra = joined(littleEndian(1, 2), littleEndian(24, 2), size, size, littleEndian(0, 8))
    let entry = joined(
      directoryEntrySignature, madeOnUnix, Array(sharedFields.prefix(14)), zip64Marker, zip64Marker,
      littleEndian(path.utf8.count, 2),
      littleEndian(extra.count, 2), littleEndian(0, 6), littleEndian(0o100644 << 16, 4), zip64Marker, Array(path.utf8),
      extra)
    let record = joined(
      zip64EndRecordSignature, littleEndian(44, 8), littleEndian(0, 12), littleEndian(1, 8), littleEndian(1, 8),
      littleEndian(entry.count, 8),
      littleEndian(data.count, 8))
    let locator = joined(
      zip64LocatorSignature, littleEndian(0, 4), littleEndian(data.count + entry.count, 8), littleEndian(1, 4))
    let end = joined(
      endRecordSignature, littleEndian(0, 4), littleEndian(0xFFFF, 2), littleEndian(0xFFFF, 2), zip64Marker,
      zip64Marker, littleEndian(0, 2))
    return joined(data, entry, record, locator, end)
  }

  private static func joined(_ parts: [UInt8]...) -> [UInt8] { parts.flatMap(\.self) }

  private static func directoryEntry(_ file: File, at offset: Int) -> [UInt8] {
    directoryEntrySignature + madeOnUnix + sharedFields(file) + littleEndian(0, 6)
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
