import Bytes
import Holes
import Vocabulary

/// An append-only file that records every change to a server's persistent state.
///
/// The file begins with a signature, followed by one frame per record:
///
///     length of the record        4 bytes
///     checksum of the length      4 bytes
///     record                      `length` bytes
///     checksum of the record      4 bytes
///
/// The length has its own checksum, because a wrong length would make the rest of the file unreadable. Both checksums
/// also cover the frame's file offset (`place` in the code). A copy of a frame at another offset, for example inside a
/// client's command, is therefore not valid.
///
/// The two highest bits of a checksum are always set, so its last byte is nonzero even after a bit flip. A zero in that
/// position means that the byte was never written.
public struct Journal: Hashable, Sendable {
  /// The name of the journal file.
  public static let file = "journal"
  /// The name of the temporary file that is used to rewrite the journal.
  public static let newFile = "journal.new"
  /// The first bytes of the file, which identify it as a journal and give its format version.
  static let signature = Array("RaftLab2".utf8)
  static let headerLength = 8
  static let checksumLength = 4

  /// The length of the file in bytes, which is also the offset of the next frame.
  public private(set) var length: Int

  /// Creates a journal for a file of the given length. A length of zero means that nothing has been written yet.
  package init(length: Int = 0) {
    self.length = length
  }

  /// Returns a single write that appends a frame for each record to the end of the file, and updates `length`.
  ///
  /// The first write to a file begins with the signature. Returns nil if `records` is empty.
  public mutating func append(_ records: [Record]) -> DiskWrite? {
    return hole("3.3", nil)
  }

  /// Returns the effects that atomically replace the contents of the journal with `records`, and updates `length`.
  ///
  /// The signature and the records are written to `newFile`, which is synced and then renamed to `file`. A second sync
  /// makes the rename durable. A crash therefore leaves either the complete old journal or the complete new one.
  ///
  /// An interrupted rewrite may have left a longer `newFile` behind, so the old contents of that file must be discarded
  /// first. If `records` is empty, there are no effects and `length` becomes zero.
  public mutating func replace(with records: [Record]) -> [Effect] {
    return hole("3.9", [])
  }

  /// Appends the frame for `record` to `bytes`. `place` is the offset that the frame will have in the file.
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

  /// Returns the checksum of the length field for the frame at offset `place`.
  static func headerChecksum(ofLength length: UInt32, at place: Int) -> UInt32 {
    var checksum = Checksum()
    checksum.add(UInt64(place))
    checksum.add(UInt64(length))
    return marked(checksum)
  }

  /// Returns the checksum of the record for the frame at offset `place`.
  static func checksum(of payload: ArraySlice<UInt8>, at place: Int) -> UInt32 {
    var checksum = Checksum()
    checksum.add(UInt64(place))
    checksum.add(payload)
    return marked(checksum)
  }

  private static func marked(_ checksum: Checksum) -> UInt32 { checksum.value | 0xC000_0000 }
}
