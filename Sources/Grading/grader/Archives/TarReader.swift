import Console

/// Reads tar archives: a sequence of one-block headers, each followed by a file's data, padded to whole blocks
/// (POSIX.1, "pax Interchange Format" and "ustar Interchange Format").
struct TarReader {
  let bytes: [UInt8]
  let limits: ArchiveLimits

  static func recognizes(_ bytes: [UInt8]) -> Bool { (try? TarHeader(in: bytes, at: 0)) != nil }

  func entries() throws(Unreadable) -> [Archive.Entry] {
    var entries: [Archive.Entry] = []
    var offset = 0
    var listed = 0
    var extended = TarExtendedHeader()
    while let header = try TarHeader(in: bytes, at: offset) {
      listed += 1
      try limits.check(listed: listed)
      let size = header.hasData ? extended.size ?? header.size : 0
      let data = try bytes.slice(at: offset + TarHeader.length, count: size)
      switch header.type {
      case "x": try extended.parse(pax: data)
      case "L": extended.path = data.nullTerminatedString
      // Global headers and long link targets are not needed.
      case "g", "K": break
      default:
        let entry = entry(header, extended, data)
        extended = TarExtendedHeader()
        if Archive.isHidden(entry.path) { break }
        try limits.check(path: entry.path)
        entries.append(entry)
        try limits.check(entries: entries.count)
      }
      let paddingToWholeBlock = -size & (TarHeader.length - 1)
      offset = data.endIndex + paddingToWholeBlock
    }
    return entries
  }

  private func entry(
    _ header: TarHeader, _ extended: TarExtendedHeader, _ data: ArraySlice<UInt8>
  ) -> Archive.Entry {
    let path = extended.path ?? header.path
    let limit = limits.fileBytes
    return Archive.Entry(path: path, kind: extended.isSparse ? .other : header.kind(of: path)) {
      () throws(Unreadable) in
      guard data.count <= limit else { throw .tooLarge(limit: limit) }
      return Array(data)
    }
  }
}

/// Metadata for the next entry that does not fit into its header.
struct TarExtendedHeader {
  var path: String?
  private(set) var size: Int?
  /// Whether the entry is a GNU sparse file, of which only some ranges are stored.
  private(set) var isSparse = false

  /// Parses the records of a pax header, such as `21 path=Labs/a.swift` and a line feed. The number is the length of
  /// the record, in bytes.
  mutating func parse(pax data: ArraySlice<UInt8>) throws(Unreadable) {
    var rest = data
    while !rest.isEmpty {
      guard let space = rest.prefix(20).firstIndex(of: UInt8(ascii: " ")),
        let length = Int(String(decoding: rest[..<space], as: UTF8.self)),
        length > space - rest.startIndex + 1, length <= rest.count
      else { throw .damaged("invalid pax header") }
      try parse(record: rest[(space + 1)..<(rest.startIndex + length - 1)])
      rest = rest.dropFirst(length)
    }
  }

  private mutating func parse(record: ArraySlice<UInt8>) throws(Unreadable) {
    guard let equalsSign = record.firstIndex(of: UInt8(ascii: "=")) else { return }
    let value = String(decoding: record[(equalsSign + 1)...], as: UTF8.self)
    switch String(decoding: record[..<equalsSign], as: UTF8.self) {
    case "path": path = value
    case "size":
      guard let size = Int(value), size >= 0 else { throw .damaged("invalid pax header") }
      self.size = size
    case let key: isSparse = isSparse || key.hasPrefix("GNU.sparse.")
    }
  }
}
