import Console

/// The location of a zip archive's central directory, from the end record (4.3.16) or the zip64 end record (4.3.14).
struct ZipDirectory {
  /// The number of entries.
  let count: Int
  /// The offset of the directory.
  let startOffset: Int
  /// The number of bytes before the archive, as in a self-extracting program. The archive's offsets do not include
  /// them.
  let prefixLength: Int

  private static let recordLength = 22

  /// Locates the directory of an archive, which may be surrounded by other data.
  init(in bytes: [UInt8]) throws(Unreadable) {
    guard let end = Self.endRecord(in: bytes) else { throw .damaged("missing central directory") }
    let record = try bytes.slice(at: end, count: Self.recordLength)
    var count = record.number(at: 10, bytes: 2)
    var size = record.number(at: 12, bytes: 4)
    var offset = record.number(at: 16, bytes: 4)
    var limit = end
    // A value that overflows its field is stored in the zip64 record (4.4.1.4).
    if count == 0xFFFF || size == 0xFFFF_FFFF || offset == 0xFFFF_FFFF {
      // That record has 56 bytes, and is followed by a 20-byte locator.
      limit = end - 76
      guard let zip64 = try? bytes.slice(at: limit, count: 56), zip64.number(at: 0, bytes: 4) == 0x0606_4B50 else {
        throw .damaged("missing zip64 directory")
      }
      count = zip64.size(at: 32)
      size = zip64.size(at: 40)
      offset = zip64.size(at: 48)
    } else if record.number(at: 4, bytes: 4) != 0 {
      throw Unreadable("it is one part of a split archive")
    }
    self.count = count
    let isAtOffset = (try? bytes.slice(at: offset, count: 4))?.number(at: 0, bytes: 4) == 0x0201_4B50
    guard isAtOffset || size <= limit && offset <= limit - size else { throw .damaged("invalid central directory") }
    prefixLength = isAtOffset ? 0 : limit - size - offset
    startOffset = offset + prefixLength
  }

  /// The offset of the last end record. A comment of up to 65,535 bytes may follow it.
  static func endRecord(in bytes: [UInt8]) -> Int? {
    guard bytes.count >= recordLength else { return nil }
    // Mail programs and uploads may also append data, so search the last mebibyte.
    return (max(0, bytes.count - (1 << 20))...bytes.count - recordLength).last { offset in
      bytes[offset] == 0x50 && bytes[offset..<offset + 4].elementsEqual([0x50, 0x4B, 5, 6])
    }
  }
}

extension ArraySlice<UInt8> {
  /// Reads an eight-byte size. Impossibly large values are clamped.
  func size(at offset: Int) -> Int {
    let number = number(at: offset, bytes: 8)
    return (0...1 << 48).contains(number) ? number : 1 << 48
  }
}
