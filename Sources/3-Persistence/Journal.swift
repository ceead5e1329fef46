import Bytes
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
/// Both checksums also cover the frame's file offset. A copy of a frame at another offset, for example inside a client's
/// command, is therefore not valid.
///
/// Numbers are little-endian. The two highest bits of a checksum are always set, so its last byte is nonzero even after
/// a bit flip.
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

  /// Returns the single write that adds `records` to the journal, in order, or nil if there are none.
  ///
  /// After the write, `file` has the layout shown above, even if it was empty before, and `length` is its length. The
  /// write does not touch the bytes that are already there.
  public mutating func append(_ records: [Record]) -> DiskWrite? {
    // hole 3.3: return nil
    guard !records.isEmpty else { return nil }
    let start = length
    // The signature shares the first write, so a server that has nothing to save creates no file.
    var bytes = start == 0 ? Self.signature : []
    bytes.reserveCapacity(records.reduce(bytes.count) { $0 + Self.headerLength + $1.size + Self.checksumLength })
    // The checksums cover the frame's offset in the file, not its offset in this write.
    for record in records { Self.frame(record, at: start + bytes.count, into: &bytes) }
    length = start + bytes.count
    return .bytes(bytes, of: Self.file, at: start)
    // end of hole 3.3
  }

  /// Returns the effects that atomically replace the journal with one that contains only `records` (thesis §5.1.3).
  ///
  /// Wherever a crash occurs, `file` is either the complete old journal or the complete new one. After the last effect,
  /// it is certain to be the new one, and `length` is its length. Remember that a crash can lose any of the unsynced
  /// writes and keep the others.
  ///
  /// Recovery ignores `newFile`, in which an interrupted rewrite may have left anything. There are at most five writes,
  /// however many records there are. `Durable` never passes an empty list, for which there are no effects and `length`
  /// becomes zero.
  public mutating func replace(with records: [Record]) -> [Effect] {
    // hole 3.9: return []
    // The old journal is the only copy of the state, so the new one is built in another file and takes its place in
    // one atomic step, a rename. The first sync keeps the rename from reaching the disk before the data does. The
    // second makes the rename durable before any message depends on the new journal.
    length = 0
    guard case .bytes(let bytes, _, let start)? = append(records) else { return [] }
    return [
      // An interrupted rewrite may have left a longer file behind.
      .write(.cut(Self.newFile, to: 0)), .write(.bytes(bytes, of: Self.newFile, at: start)), .sync,
      .write(.rename(Self.newFile, to: Self.file)), .sync,
    ]
    // end of hole 3.9
  }

  /// Appends the frame for `record` to `bytes`. The frame will be at `offset` in the file.
  private static func frame(_ record: Record, at offset: Int, into bytes: inout [UInt8]) {
    let header = bytes.count
    bytes.append(number: 0 as UInt64)
    record.encode(into: &bytes)
    let length = UInt32(bytes.count - header - headerLength)
    bytes.append(number: checksum(of: bytes[(header + headerLength)...], at: offset))
    bytes.replace(number: length, at: header)
    bytes.replace(number: headerChecksum(ofLength: length, at: offset), at: header + 4)
  }

  // MARK: Checksums

  /// Returns the checksum of the length field for the frame at `offset`.
  static func headerChecksum(ofLength length: UInt32, at offset: Int) -> UInt32 {
    var checksum = Checksum()
    checksum.add(UInt64(offset))
    checksum.add(UInt64(length))
    return marked(checksum)
  }

  /// Returns the checksum of the record for the frame at `offset`.
  static func checksum(of payload: ArraySlice<UInt8>, at offset: Int) -> UInt32 {
    var checksum = Checksum()
    checksum.add(UInt64(offset))
    checksum.add(payload)
    return marked(checksum)
  }

  private static func marked(_ checksum: Checksum) -> UInt32 { checksum.value | 0xC000_0000 }
}
