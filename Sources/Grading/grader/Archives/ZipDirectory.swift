/// Where a zip archive lists its files: what the record at its end says (4.3.16), or the one of zip64 (4.3.14).
struct ZipDirectory {
  /// How many files are listed.
  let count: Int
  /// Where the list begins.
  let place: Int
  /// How many bytes stand before the archive. A program that unpacks itself begins so, and no place in the archive
  /// counts them.
  let lead: Int

  private static let recordLength = 22

  /// The directory of an archive, which may have other bytes before it and after it.
  init(in bytes: [UInt8]) throws(Unreadable) {
    guard let end = Self.endRecord(in: bytes) else { throw .damaged("its directory is missing") }
    let record = try bytes.part(at: end, count: Self.recordLength)
    var (count, size, offset) = (
      record.number(at: 10, bytes: 2), record.number(at: 12, bytes: 4), record.number(at: 16, bytes: 4)
    )
    var limit = end
    // A number that does not fit stands in another record (4.4.1.4).
    if count == 0xFFFF || size == 0xFFFF_FFFF || offset == 0xFFFF_FFFF {
      // It has 56 bytes, and 20 follow that say where it is.
      limit = end - 76
      guard let wide = try? bytes.part(at: limit, count: 56), wide.number(at: 0, bytes: 4) == 0x0606_4B50 else {
        throw .damaged("its zip64 directory is missing")
      }
      (count, size, offset) = (wide.size(at: 32), wide.size(at: 40), wide.size(at: 48))
    } else if record.number(at: 4, bytes: 4) != 0 {
      throw Unreadable("one part of a split archive")
    }
    self.count = count
    let isThere = (try? bytes.part(at: offset, count: 4))?.number(at: 0, bytes: 4) == 0x0201_4B50
    guard isThere || size <= limit && offset <= limit - size else { throw .damaged("its directory is broken") }
    lead = isThere ? 0 : limit - size - offset
    place = offset + lead
  }

  /// Where the last record that can end an archive begins. A comment of up to 65,535 bytes may follow it.
  static func endRecord(in bytes: [UInt8]) -> Int? {
    guard bytes.count >= recordLength else { return nil }
    // A comment may follow it, and what a mail or an upload adds. That is less than a mebibyte.
    return (max(0, bytes.count - (1 << 20))...bytes.count - recordLength).last { place in
      bytes[place] == 0x50 && bytes[place..<place + 4].elementsEqual([0x50, 0x4B, 5, 6])
    }
  }
}

extension ArraySlice<UInt8> {
  /// The number in eight bytes. One that no archive can have is as good as a very large one.
  func size(at offset: Int) -> Int {
    let number = number(at: offset, bytes: 8)
    return (0...1 << 48).contains(number) ? number : 1 << 48
  }
}
