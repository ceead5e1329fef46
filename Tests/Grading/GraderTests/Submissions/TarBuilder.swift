/// Builds tar archives entry by entry.
enum TarBuilder {
  /// The two empty blocks that end an archive.
  static let end = [UInt8](repeating: 0, count: 1024)

  /// A ustar header and the padded contents. `size` overrides the header's octal size field.
  ///
  /// - Parameter type: "0" is a file, "1" and "2" are links, "3" is a device and "5" is a folder. "x" (pax) and "L"
  ///   (GNU) hold metadata for the next entry.
  static func entry(
    _ path: String, _ bytes: [UInt8] = [], type: Character = "0", prefix: String = "", size: String? = nil
  ) -> [UInt8] {
    let octalSize = String(bytes.count, radix: 8)
    // The name, mode, owner and group.
    var header = field(path, 100) + field("0000644", 8) + field("0", 8) + field("0", 8)
    // The size, modification time, blank checksum, type and link target.
    header +=
      field(size ?? octalSize, 12) + field("0", 12) + field("        ", 8) + field("\(type)", 1) + field("", 100)
    // The magic number and version, owner names and device numbers, path prefix and padding.
    header += field("ustar\0" + "00", 8) + field("", 80) + field(prefix, 155) + field("", 12)
    let checksum = String(header.reduce(0) { $0 + Int($1) }, radix: 8)
    header.replaceSubrange(148..<156, with: field(checksum, 8))
    let paddingToBlockSize = [UInt8](repeating: 0, count: -bytes.count & 511)
    return header + bytes + paddingToBlockSize
  }

  private static func field(_ text: String, _ width: Int) -> [UInt8] {
    Array(text.utf8) + [UInt8](repeating: 0, count: width - text.utf8.count)
  }
}
