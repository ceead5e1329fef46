import Console

/// The header of a file in a tar archive (POSIX.1, "ustar Interchange Format").
struct TarHeader {
  /// The size of a header and of a data block, in bytes.
  static let length = 512

  let path: String
  /// The type flag, such as a file, a folder, or metadata for the next entry.
  let type: Character
  let size: Int

  /// Parses the header at an offset. Returns nil at the end of the archive: a block of zeros, or the end of the file.
  init?(in bytes: [UInt8], at offset: Int) throws(Unreadable) {
    if offset >= bytes.count { return nil }
    let block = try bytes.slice(at: offset, count: Self.length)
    if block.allSatisfy({ $0 == 0 }) { return nil }
    guard try Self.number(in: block, at: 148, count: 8) == Self.checksum(of: block) else {
      throw .damaged("header checksum mismatch")
    }
    type = Character(UnicodeScalar(block[offset + 156]))
    size = try Self.number(in: block, at: 124, count: 12)
    let name = block[offset..<offset + 100].nullTerminatedString
    // Only POSIX archives have a prefix field; GNU archives use these bytes for something else.
    let isPosix = block[(offset + 257)...].starts(with: Array("ustar\0".utf8))
    let prefix = isPosix ? block[offset + 345..<offset + 500].nullTerminatedString : ""
    path = prefix.isEmpty ? name : "\(prefix)/\(name)"
  }

  /// Whether data follows the header. Links, devices, folders and pipes have none, regardless of the size field.
  var hasData: Bool { !("1"..."6").contains(type) }

  func kind(of path: String) -> Archive.Entry.Kind {
    switch type {
    // Old archives store a folder as a file whose name ends in a slash.
    case "0", "7", "\0": path.hasSuffix("/") ? .folder : .file
    case "1", "2": .link
    case "5": .folder
    default: .other
    }
  }

  /// The sum of all bytes, with the checksum field counted as spaces.
  private static func checksum(of block: ArraySlice<UInt8>) -> Int {
    let checksumField = block.startIndex + 148..<block.startIndex + 156
    let blockSum = block.reduce(0) { $0 + Int($1) }
    let fieldSum = block[checksumField].reduce(0) { $0 + Int($1) }
    return blockSum - fieldSum + checksumField.count * Int(UInt8(ascii: " "))
  }

  /// Reads an octal number, or a big-endian binary one if the first bit is set.
  private static func number(in block: ArraySlice<UInt8>, at offset: Int, count: Int) throws(Unreadable) -> Int {
    let field = block[block.startIndex + offset..<block.startIndex + offset + count]
    if field[field.startIndex] == 0x80 {
      guard field.dropFirst().dropLast(7).allSatisfy({ $0 == 0 }) else { throw .damaged("invalid size") }
      return field.suffix(7).reduce(0) { $0 << 8 | Int($1) }
    }
    let digits = String(decoding: field, as: UTF8.self).split { $0 == " " || $0 == "\0" }
    guard digits.count <= 1, let number = Int(digits.first ?? "0", radix: 8), number >= 0 else {
      throw .damaged("invalid number")
    }
    return number
  }
}
