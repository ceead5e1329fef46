import Console

/// Reads tar archives: a sequence of one-block headers, each followed by a file's data, padded to whole blocks
/// (POSIX.1, "pax Interchange Format" and "ustar Interchange Format").
struct TarReader {
  let bytes: [UInt8]
  let limits: ArchiveLimits

  static func recognizes(_ bytes: [UInt8]) -> Bool { (try? TarHeader(in: bytes, at: 0)) != nil }

  func entries() throws(Unreadable) -> [Archive.Entry] {
    var entries: [Archive.Entry] = []
    var (place, listed) = (0, 0)
    var announced = TarExtendedHeader()
    while let header = try TarHeader(in: bytes, at: place) {
      listed += 1
      try limits.accept(listed: listed)
      let size = header.hasData ? announced.size ?? header.size : 0
      let data = try bytes.part(at: place + TarHeader.length, count: size)
      switch header.type {
      case "x": try announced.take(pax: data)
      case "L": announced.path = data.textBeforeZero
      // Global headers and long link targets are not needed.
      case "g", "K": break
      default:
        let entry = entry(header, announced, data)
        announced = TarExtendedHeader()
        if Archive.isOutOfSight(entry.path) { break }
        try limits.accept(path: entry.path)
        entries.append(entry)
        try limits.accept(entries: entries.count)
      }
      place = data.endIndex + (-size & (TarHeader.length - 1))
    }
    return entries
  }

  private func entry(
    _ header: TarHeader, _ announced: TarExtendedHeader, _ data: ArraySlice<UInt8>
  ) -> Archive.Entry {
    let path = announced.path ?? header.path
    let limit = limits.fileBytes
    return Archive.Entry(path: path, kind: announced.isSparse ? .other : header.kind(of: path)) {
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
  mutating func take(pax data: ArraySlice<UInt8>) throws(Unreadable) {
    var rest = data
    while !rest.isEmpty {
      guard let blank = rest.prefix(20).firstIndex(of: UInt8(ascii: " ")),
        let length = Int(String(decoding: rest[..<blank], as: UTF8.self)),
        length > blank - rest.startIndex + 1, length <= rest.count
      else { throw .damaged("invalid pax header") }
      try take(record: rest[(blank + 1)..<(rest.startIndex + length - 1)])
      rest = rest.dropFirst(length)
    }
  }

  private mutating func take(record: ArraySlice<UInt8>) throws(Unreadable) {
    guard let sign = record.firstIndex(of: UInt8(ascii: "=")) else { return }
    let value = String(decoding: record[(sign + 1)...], as: UTF8.self)
    switch String(decoding: record[..<sign], as: UTF8.self) {
    case "path": path = value
    case "size":
      guard let size = Int(value), size >= 0 else { throw .damaged("invalid pax header") }
      self.size = size
    case let key: isSparse = isSparse || key.hasPrefix("GNU.sparse.")
    }
  }
}
