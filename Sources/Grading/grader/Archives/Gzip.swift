import Console
import Course

/// Decompresses gzip files (RFC 1952): a sequence of members, each with a header, DEFLATE data and a checksum.
struct Gzip {
  private let bytes: [UInt8]
  private let limit: Int

  static func recognizes(_ bytes: [UInt8]) -> Bool { bytes.starts(with: [0x1F, 0x8B]) }

  /// Decompresses a whole file, and throws if the output would exceed the limit.
  static func decompress(_ bytes: [UInt8], limit: Int) throws(Unreadable) -> [UInt8] {
    let file = Gzip(bytes: bytes, limit: limit)
    var output: [UInt8] = []
    var offset = 0
    // Tapes and some transfer tools pad files with zeros.
    while offset == 0 || bytes[offset...].contains(where: { $0 != 0 }) {
      offset = try file.decompressMember(at: offset, to: &output)
    }
    return output
  }

  /// Decompresses the member at an offset, and returns the offset of its end.
  private func decompressMember(at offset: Int, to output: inout [UInt8]) throws(Unreadable) -> Int {
    let data = try endOfHeader(at: offset)
    let inflated = try Inflate(bytes[data...], limit: limit - output.count)
    let trailer = try bytes.slice(at: inflated.end, count: 8)
    guard trailer.number(at: 0, bytes: 4) == Int(CRC32.of(inflated.output)),
      trailer.number(at: 4, bytes: 4) == inflated.output.count & 0xFFFF_FFFF
    else { throw .damaged("checksum mismatch") }
    output += inflated.output
    return inflated.end + 8
  }

  /// Skips a member's header (section 2.3): ten bytes, and the optional fields that its flags announce.
  private func endOfHeader(at offset: Int) throws(Unreadable) -> Int {
    let header = try bytes.slice(at: offset, count: 10)
    guard header.starts(with: [0x1F, 0x8B, 8]) else { throw .damaged("invalid gzip header") }
    let flags = Flags(rawValue: header.number(at: 3, bytes: 1))
    guard flags.isSubset(of: .known) else { throw Unreadable("it uses unsupported gzip flags") }
    var end = offset + 10
    if flags.contains(.extra) { end += 2 + (try bytes.slice(at: end, count: 2).number(at: 0, bytes: 2)) }
    for text in [Flags.name, .comment] where flags.contains(text) { end = try endOfString(at: end) }
    if flags.contains(.headerChecksum) { end += 2 }
    return try bytes.slice(at: end, count: 0).startIndex
  }

  /// The offset after the zero that terminates a string.
  private func endOfString(at offset: Int) throws(Unreadable) -> Int {
    guard offset < bytes.count, let zero = bytes[offset...].firstIndex(of: 0) else {
      throw .damaged("unexpected end of data")
    }
    return zero + 1
  }

  /// The optional fields of a header (section 2.3.1).
  private struct Flags: OptionSet {
    let rawValue: Int

    static let text = Flags(rawValue: 1)
    static let headerChecksum = Flags(rawValue: 2)
    static let extra = Flags(rawValue: 4)
    static let name = Flags(rawValue: 8)
    static let comment = Flags(rawValue: 16)
    static let known: Flags = [.text, .headerChecksum, .extra, .name, .comment]
  }
}
