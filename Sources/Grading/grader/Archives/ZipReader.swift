import Console
import Course

/// Reads zip archives (section numbers refer to PKWARE's APPNOTE.TXT). Only the central directory is trusted, because
/// the local headers could contradict it.
struct ZipReader {
  let bytes: [UInt8]
  let limits: ArchiveLimits

  static func recognizes(_ bytes: [UInt8]) -> Bool {
    bytes.starts(with: [0x50, 0x4B, 3, 4]) || bytes.starts(with: [0x50, 0x4B, 5, 6])
  }

  func entries() throws(Unreadable) -> [Archive.Entry] {
    let directory = try ZipDirectory(in: bytes)
    var files: [File] = []
    var offset = directory.startOffset
    for listed in 0..<directory.count {
      try limits.check(listed: listed)
      let file = try File(in: bytes, at: offset, after: directory.prefixLength)
      offset = file.end
      guard !Archive.isHidden(file.path) else { continue }
      try limits.check(path: file.path)
      files.append(file)
      try limits.check(entries: files.count)
    }
    // Zip bombs use overlapping entries to expand a small archive into a huge one.
    var compressed = 0
    for file in files {
      compressed += file.compressedSize
      guard compressed <= bytes.count else { throw .damaged("overlapping entries") }
    }
    return files.map { file in
      Archive.Entry(path: file.path, kind: file.kind) { () throws(Unreadable) in try contents(of: file) }
    }
  }

  /// Reads a file's data, which follows its local header (4.3.7).
  private func contents(of file: File) throws(Unreadable) -> [UInt8] {
    guard !file.isEncrypted else { throw Unreadable("it is encrypted") }
    guard file.size <= limits.fileBytes else { throw .tooLarge(limit: limits.fileBytes) }
    let header = try bytes.slice(at: file.headerOffset, count: 30)
    guard header.number(at: 0, bytes: 4) == 0x0403_4B50 else { throw .damaged("missing local header") }
    let offset = file.headerOffset + 30 + header.number(at: 26, bytes: 2) + header.number(at: 28, bytes: 2)
    let contents = try decompress(try bytes.slice(at: offset, count: file.compressedSize), of: file)
    guard contents.count == file.size, CRC32.of(contents) == file.checksum else {
      throw .damaged("checksum mismatch")
    }
    return contents
  }

  private func decompress(_ compressed: ArraySlice<UInt8>, of file: File) throws(Unreadable) -> [UInt8] {
    switch file.method {
    case 0:
      guard compressed.count == file.size else { throw .damaged("size mismatch") }
      return Array(compressed)
    case 8: return try Inflate(compressed, limit: limits.fileBytes).output
    default: throw Unreadable("it uses the unsupported compression method \(file.method)")
    }
  }
}

extension ZipReader {
  /// A file's entry in the central directory (4.3.12).
  private struct File {
    let path: String
    let kind: Archive.Entry.Kind
    let isEncrypted: Bool
    /// The compression method: 0 is stored, and 8 is DEFLATE (4.4.5).
    let method: Int
    let checksum: UInt32
    let compressedSize: Int
    let size: Int
    /// The offset of the local header.
    let headerOffset: Int
    /// The offset of the next directory entry.
    let end: Int

    /// Reads the entry at an offset, in an archive that starts after `prefixLength` bytes.
    init(in bytes: [UInt8], at offset: Int, after prefixLength: Int) throws(Unreadable) {
      let fixed = try bytes.slice(at: offset, count: 46)
      guard fixed.number(at: 0, bytes: 4) == 0x0201_4B50 else { throw .damaged("invalid central directory") }
      isEncrypted = fixed.number(at: 8, bytes: 2) & 1 == 1
      method = fixed.number(at: 10, bytes: 2)
      checksum = UInt32(fixed.number(at: 16, bytes: 4))
      let nameLength = fixed.number(at: 28, bytes: 2)
      let extraLength = fixed.number(at: 30, bytes: 2)
      path = String(decoding: try bytes.slice(at: offset + 46, count: nameLength), as: UTF8.self)
      kind = Self.kind(mode: fixed.number(at: 40, bytes: 2), path: path)
      var zip64 = Zip64ExtraField(in: try bytes.slice(at: offset + 46 + nameLength, count: extraLength))
      size = zip64.number(for: fixed.number(at: 24, bytes: 4))
      compressedSize = zip64.number(for: fixed.number(at: 20, bytes: 4))
      headerOffset = prefixLength + zip64.number(for: fixed.number(at: 42, bytes: 4))
      end = offset + 46 + nameLength + extraLength + fixed.number(at: 32, bytes: 2)
    }

    /// The upper half of the external attributes is the Unix file mode, or zero (4.4.15).
    private static func kind(mode: Int, path: String) -> Archive.Entry.Kind {
      switch mode & 0o170000 {
      case 0o120000: .link
      case 0o040000: .folder
      case 0, 0o100000: path.hasSuffix("/") ? .folder : .file
      default: .other
      }
    }
  }
}

/// The zip64 extra field, which follows the name and contains the values that overflow an entry's fields, in field
/// order (4.5.3).
private struct Zip64ExtraField {
  private var rest: ArraySlice<UInt8> = []

  init(in extra: ArraySlice<UInt8>) {
    var extra = extra
    while extra.count >= 4 {
      let kind = extra.number(at: 0, bytes: 2)
      let length = extra.number(at: 2, bytes: 2)
      if kind == 1 { rest = extra.dropFirst(4).prefix(length) }
      extra = extra.dropFirst(4 + length)
    }
  }

  /// Returns the field's own value, or the next zip64 value if the field has overflowed.
  mutating func number(for field: Int) -> Int {
    guard field == 0xFFFF_FFFF, rest.count >= 8 else { return field }
    defer { rest = rest.dropFirst(8) }
    return rest.size(at: 0)
  }
}
