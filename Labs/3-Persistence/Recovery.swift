import Bytes
import Holes
import Vocabulary

/// What a server recovers from its journal when it starts, and the repair that the file needs.
///
/// A crash may leave the last write undone or partly done. That is harmless, because no message relied on it yet: such
/// a *torn tail* is cut off. Everything else that does not fit is *corruption*. A message may have relied on what is
/// lost; a server that starts without it can vote twice, or lack entries that it acknowledged. It must not start.
///
/// How to tell the two apart: an incomplete write leaves a file that ends too early, or, if the file system extended
/// the file first, zeros up to the end. A record whose end has arrived, and that is wrong, is taken for corrupt. In one
/// rare case it is a torn write: `Notes/reference/journal-format.md` says why the server refuses it all the same.
public struct Recovery: Hashable, Sendable {
  /// The state that the journal describes.
  public private(set) var state = PersistentState()
  /// The journal, to which the server appends from now on.
  public private(set) var journal = Journal()
  /// The writes that cut off a torn tail, or that upgrade the file. They come before every other write. The last write
  /// of an upgrade is a rename, which needs a sync before it as well as after it.
  public private(set) var repair: [DiskWrite] = []

  /// Reads a journal.
  ///
  /// Frame after frame is read, and its record is replayed, up to the end of the file or a torn tail.
  ///
  /// - Parameter bytes: the whole file, or nil if there is none: the server starts for the first time.
  /// - Throws: `CorruptJournal`, with the place of the first frame that is wrong and the reason, or with the version of
  ///   a format that is too new.
  public init(of bytes: [UInt8]?) throws(CorruptJournal) {
    let bytes = bytes ?? []
    // Only `Durable` upgrades a file that holds nothing but the old signature.
    if let old = Format1Journal(bytes), bytes.count > Journal.signature.count {
      state = try old.state()
      for case .write(let write) in journal.replace(with: SavedState.allRecords(of: state)) { repair.append(write) }
      return
    }
    let scan = Scan(bytes)
    var place = try scan.signatureEnd()
    hole("3.6")
    journal = Journal(length: place)
    if place < bytes.count { repair = [.cut(Journal.file, to: place)] }
  }
}

/// The bytes of a journal, split into frames.
package struct Scan {
  private let bytes: [UInt8]

  /// The bytes of a whole journal.
  package init(_ bytes: [UInt8]) {
    self.bytes = bytes
  }

  /// The place of the first frame: zero, if the signature itself is torn.
  package func signatureEnd() throws(CorruptJournal) -> Int {
    let arrived = zip(bytes, Journal.signature).prefix { $0 == $1 }.count
    guard arrived < Journal.signature.count else { return arrived }
    if let version = Journal.newerVersion(of: bytes) { throw CorruptJournal(newerVersion: version) }
    guard isZero(from: arrived) else {
      throw CorruptJournal(at: 0, "the file does not begin with a journal's signature")
    }
    return 0
  }

  /// The record in the frame that begins at `place`, or nil if the journal ends there, at the end of the file or in a
  /// torn tail.
  ///
  /// - Throws: `CorruptJournal` at `place`, if a part of the frame is complete and its checksum is wrong.
  package func frame(at place: Int) throws(CorruptJournal) -> ArraySlice<UInt8>? {
    return hole("3.4", nil)
  }

  private func number(at place: Int) -> UInt32 {
    bytes[place..<(place + 4)].reversed().reduce(0) { $0 << 8 | UInt32($1) }
  }

  /// Whether the last byte of a checksum that ends at `end` was written. It is never zero.
  private func hasArrived(upTo end: Int) -> Bool {
    end <= bytes.count && !isZero(from: end - 1)
  }

  /// Whether only zeros follow, as in a file that was extended for bytes that were never written.
  private func isZero(from place: Int) -> Bool {
    bytes[place...].allSatisfy { $0 == 0 }
  }
}

extension PersistentState {
  /// Makes the change that a record describes.
  ///
  /// Terms never decrease, neither the server's nor along the log, and no entry is of a newer term than the server's. A
  /// vote does not change within a term. Entries follow the log's end; a truncation ends the log at an index that it
  /// has. A snapshot comes before all entries, once, and its index is at least 1 and less than 2^62: even the sum of
  /// two such indexes fits.
  ///
  /// - Throws: `Undecodable`, with the reason why no server can have written this record here. The state stays as it
  ///   was.
  package mutating func replay(_ record: Record) throws(Undecodable) {
    hole("3.5")
  }

  private var end: Index { base.index.advanced(by: entries.count) }
}

/// A journal cannot be read: it holds bytes that no server wrote, or a newer release wrote it.
public struct CorruptJournal: Error, Hashable, CustomStringConvertible {
  /// The file.
  public let file = Journal.file
  /// The place in the file of the frame that is wrong, in bytes.
  public let offset: Int
  /// What is wrong with it.
  public let reason: String
  /// The version of the file's format, if it is too new for this release. Nil if the file is damaged.
  private let newerVersion: Int?

  init(at offset: Int, _ reason: String) {
    self.offset = offset
    self.reason = reason
    newerVersion = nil
  }

  init(newerVersion: Int) {
    offset = 0
    reason = "it has format \(newerVersion), and this release reads up to format \(Journal.version)"
    self.newerVersion = newerVersion
  }

  /// What is wrong, where, and what to do.
  public var description: String {
    guard newerVersion == nil else {
      return """
        The file "\(file)" was written by a newer version of RaftLabs: \(reason). Start the server with the newer \
        version. Do not delete the file: a server without its vote can vote twice.
        """
    }
    return """
      The file "\(file)" is damaged at byte \(offset): \(reason). The votes and entries that this server acknowledged \
      are no longer known, so it must not start. Restore the file from a copy that is as new, or remove the server \
      from the cluster and add it under another identifier. Do not delete the file: a server without its vote can \
      vote twice.
      """
  }
}
