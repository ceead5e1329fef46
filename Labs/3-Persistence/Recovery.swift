import Bytes
import Holes
import Vocabulary

/// The state that a server recovers from its journal at startup, and any repair that the file needs.
///
/// A crash can leave the last write incomplete. Such a *torn tail* is safe to truncate, because the write was never
/// synced and so no message depends on it. Any other damage is *corruption*. The damaged record may contain a vote or
/// an acknowledged entry, and a server that started without it could vote twice or lose a committed entry. A server
/// with a corrupt journal must not start.
///
/// The two cases can be distinguished by how the file ends. After a torn write, the file either ends too early or, if
/// the file system extended it first, ends in zeros. A frame that was written to its last byte but is invalid counts as
/// corrupt. In one rare case such a frame is really a torn write; `Notes/reference/journal-format.md` explains why the
/// server still rejects it.
public struct Recovery: Hashable, Sendable {
  /// The recovered state.
  public private(set) var state = PersistentState()
  /// The journal, positioned to append after the last valid frame.
  public private(set) var journal = Journal()
  /// The writes that truncate a torn tail or upgrade the file. They must precede all other writes. An upgrade ends with
  /// a rename, which needs a sync both before and after it.
  public private(set) var repair: [DiskWrite] = []

  /// Reads a journal.
  ///
  /// Starting at `place`, each frame is decoded and its record is replayed, until the file ends or a torn tail begins.
  /// Afterward, `place` is the offset for the next frame. A record that cannot be decoded or replayed makes the journal
  /// corrupt at the offset of that record's frame.
  ///
  /// - Parameter bytes: The contents of the file, or nil if the server is starting for the first time and has no file.
  /// - Throws: `CorruptJournal` with the offset of the first invalid frame and the reason, or with the format version
  ///   if the file is too new for this release.
  public init(of bytes: [UInt8]?) throws(CorruptJournal) {
    let bytes = bytes ?? []
    // A file that contains only the old signature is rejected here. Only `Durable` upgrades such a file.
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

/// Splits the contents of a journal file into frames.
package struct Scan {
  private let bytes: [UInt8]

  /// Creates a `Scan` for the contents of a whole journal file.
  package init(_ bytes: [UInt8]) {
    self.bytes = bytes
  }

  /// Returns the offset of the first frame, or zero if the signature itself is torn.
  package func signatureEnd() throws(CorruptJournal) -> Int {
    let arrived = zip(bytes, Journal.signature).prefix { $0 == $1 }.count
    guard arrived < Journal.signature.count else { return arrived }
    if let version = Journal.newerVersion(of: bytes) { throw CorruptJournal(newerVersion: version) }
    guard isZero(from: arrived) else {
      throw CorruptJournal(at: 0, "the journal signature is missing")
    }
    return 0
  }

  /// Returns the encoded record in the frame at offset `place`, as a slice of the file. Returns nil if the journal ends
  /// there, either because the file ends or because the frame is torn.
  ///
  /// A frame is torn if either of its checksums was not completely written (`hasArrived`). The length is verified
  /// before it is used, so a corrupt length is an error even if the rest of the frame is missing.
  ///
  /// - Throws: `CorruptJournal` at `place` if the checksum of the length or of the record was completely written but
  ///   does not match.
  package func frame(at place: Int) throws(CorruptJournal) -> ArraySlice<UInt8>? {
    return hole("3.4", nil)
  }

  /// Reads the little-endian 32-bit number at offset `place`.
  private func number(at place: Int) -> UInt32 {
    bytes[place..<(place + 4)].reversed().reduce(0) { $0 << 8 | UInt32($1) }
  }

  /// Returns whether the checksum that ends at offset `end` was completely written. Its last byte is never zero.
  private func hasArrived(upTo end: Int) -> Bool {
    end <= bytes.count && !isZero(from: end - 1)
  }

  /// Returns whether the rest of the file is all zeros, as happens when a file is extended but the data is lost.
  private func isZero(from place: Int) -> Bool {
    bytes[place...].allSatisfy { $0 == 0 }
  }
}

extension PersistentState {
  /// Applies a record to the state, after checking that a correct server could have written it at this point:
  ///
  /// - The current term never decreases. Within a term, a vote can be cast but never changed or withdrawn.
  /// - New entries directly follow the last index. Terms never decrease along the log, starting from the term of the
  ///   base, and no entry's term is higher than the current term.
  /// - A truncation index lies between the index of the base and the last index, inclusive.
  /// - There is at most one snapshot, and it precedes all entries. Its term is at most the current term. Its index is
  ///   at least 1 and less than 2^62, so that even the sum of two indexes cannot overflow.
  ///
  /// - Throws: `Undecodable` with the reason if the record violates one of these conditions. The state is then
  ///   unchanged.
  package mutating func replay(_ record: Record) throws(Undecodable) {
    hole("3.5")
  }

  private var end: Index { base.index.advanced(by: entries.count) }
}

/// An error that occurs when a journal is damaged or was written by a newer release.
public struct CorruptJournal: Error, Hashable, CustomStringConvertible {
  /// The name of the journal file.
  public let file = Journal.file
  /// The byte offset of the invalid frame.
  public let offset: Int
  /// Why the journal cannot be read.
  public let reason: String
  /// The file's format version if it is too new for this release, or nil if the file is damaged.
  private let newerVersion: Int?

  init(at offset: Int, _ reason: String) {
    self.offset = offset
    self.reason = reason
    newerVersion = nil
  }

  init(newerVersion: Int) {
    offset = 0
    reason = "it uses format \(newerVersion), but this release supports only up to format \(Journal.version)"
    self.newerVersion = newerVersion
  }

  /// A message for the operator that gives the problem, its location and the remedy.
  public var description: String {
    guard newerVersion == nil else {
      return """
        The file "\(file)" was written by a newer version of RaftLabs: \(reason). Start the server with the newer \
        version. Do not delete the file: a server that forgets its vote can vote twice in one term.
        """
    }
    return """
      The file "\(file)" is damaged at byte \(offset): \(reason). The server must not start, because it may have lost \
      a vote or acknowledged entries. Restore the file from a fully up-to-date copy, or remove the server from the \
      cluster and add it again with a new ID. Do not delete the file: a server that forgets its vote can vote twice in \
      one term.
      """
  }
}
