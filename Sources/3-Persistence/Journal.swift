import Bytes
import Vocabulary

/// The file to which a server appends every change of its persistent state, one record after another.
///
/// The file begins with a signature. Each record is in a frame:
///
///     length of the record        4 bytes
///     checksum of the length      4 bytes
///     the record                  as many bytes as `length` says
///     checksum of the record      4 bytes
///
/// The length has a checksum of its own, because a wrong length would make everything after it unreadable. Both
/// checksums include the frame's place in the file: bytes of a journal at another place, for example in a client's
/// command, are no frame. The two highest bits of a checksum are always set. So its last byte is not zero, even if one
/// of its bits is flipped, and a zero there means that the byte was never written.
public struct Journal: Hashable, Sendable {
  /// The file's name.
  public static let file = "journal"
  /// The name of a journal that is going to replace the file.
  public static let newFile = "journal.new"
  /// The first bytes of the file: what it is, and in which version.
  static let signature = Array("RaftLab2".utf8)
  static let headerLength = 8
  static let checksumLength = 4

  /// The length of the file in bytes: the place of the next frame.
  public private(set) var length: Int

  /// A journal whose file has this length. Zero: there is no file yet.
  package init(length: Int = 0) {
    self.length = length
  }

  /// Appends records, and returns the single write that the disk needs: at the end of the file, for all records
  /// together. Nil, if there are none. The first write of a file begins with the signature.
  public mutating func append(_ records: [Record]) -> DiskWrite? {
    // hole 3.3: return nil
    guard !records.isEmpty else { return nil }
    let start = length
    var bytes = start == 0 ? Self.signature : []
    bytes.reserveCapacity(records.reduce(bytes.count) { $0 + Self.headerLength + $1.size + Self.checksumLength })
    for record in records { Self.frame(record, at: start + bytes.count, into: &bytes) }
    length = start + bytes.count
    return .bytes(bytes, of: Self.file, at: start)
    // end of hole 3.3
  }

  /// Rewrites the file: these records replace all earlier ones. Returns the effects that the disk needs.
  ///
  /// The records are written to another file, which is synced and then renamed, and the renaming is synced too. After a
  /// crash there is the one file or the other, and each is complete.
  public mutating func replace(with records: [Record]) -> [Effect] {
    // hole 3.9: return []
    length = 0
    guard case .bytes(let bytes, _, let start)? = append(records) else { return [] }
    return [
      // A file that a crash left of an earlier attempt may be longer.
      .write(.cut(Self.newFile, to: 0)), .write(.bytes(bytes, of: Self.newFile, at: start)), .sync,
      .write(.rename(Self.newFile, to: Self.file)), .sync,
    ]
    // end of hole 3.9
  }

  private static func frame(_ record: Record, at place: Int, into bytes: inout [UInt8]) {
    let header = bytes.count
    bytes.append(number: 0 as UInt64)
    record.encode(into: &bytes)
    let length = UInt32(bytes.count - header - headerLength)
    bytes.append(number: checksum(of: bytes[(header + headerLength)...], at: place))
    bytes.replace(number: length, at: header)
    bytes.replace(number: headerChecksum(ofLength: length, at: place), at: header + 4)
  }

  // MARK: Checksums

  /// The checksum of a frame's length.
  static func headerChecksum(ofLength length: UInt32, at place: Int) -> UInt32 {
    var checksum = Checksum()
    checksum.add(UInt64(place))
    checksum.add(UInt64(length))
    return marked(checksum)
  }

  /// The checksum of a frame's record.
  static func checksum(of payload: ArraySlice<UInt8>, at place: Int) -> UInt32 {
    var checksum = Checksum()
    checksum.add(UInt64(place))
    checksum.add(payload)
    return marked(checksum)
  }

  private static func marked(_ checksum: Checksum) -> UInt32 { checksum.value | 0xC000_0000 }
}
