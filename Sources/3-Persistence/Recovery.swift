import Bytes
import Vocabulary

/// The state that a server recovers from its journal at startup, and any repair that the file needs.
///
/// A crash can leave the last write incomplete. Such a *torn tail* is safe to truncate, because its sync never
/// completed and so no message depends on it. Any other damage is *corruption*. The damaged record may contain a vote
/// or an acknowledged entry, and a server that started without it could vote twice or lose a committed entry. A server
/// with a corrupt journal must not start.
public struct Recovery: Hashable, Sendable {
  /// The recovered state.
  public private(set) var state = PersistentState()
  /// The journal, positioned to append after the last valid frame.
  public private(set) var journal = Journal()
  /// The writes that truncate a torn tail. They must precede all other writes.
  public private(set) var repair: [DiskWrite] = []

  /// Reads a journal.
  ///
  /// Afterward, `state` reflects every record up to the end of the file or the start of a torn tail, and `place` is the
  /// offset at which the next frame belongs. `place` starts at the first frame, or at zero if even the signature is
  /// torn. A record that cannot be decoded or replayed makes the journal corrupt at the offset of that record's frame.
  ///
  /// - Parameter bytes: The contents of the file, or nil if the server is starting for the first time and has no file.
  /// - Throws: `CorruptJournal` with the offset of the first invalid frame and the reason, or with the format version
  ///   if the file has another one.
  public init(of bytes: [UInt8]?) throws(CorruptJournal) {
    let bytes = bytes ?? []
    let scan = Scan(bytes)
    var place = try scan.signatureEnd()
    // hole 3.6
    // Each record is a change to the state that the earlier ones produced, so none can be skipped. A frame with valid
    // checksums was written completely, so an invalid record in it is never the result of a torn write.
    while let payload = try scan.frame(at: place) {
      do throws(Undecodable) {
        try state.replay(try Record(decoding: payload))
      } catch {
        throw CorruptJournal(at: place, error.description)
      }
      place = payload.endIndex + Journal.checksumLength
    }
    // end of hole 3.6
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
    if let version = Journal.version(of: bytes) { throw CorruptJournal(version: version) }
    guard isZero(from: arrived) else {
      throw CorruptJournal(at: 0, "the journal signature is missing")
    }
    return 0
  }

  /// Returns the encoded record in the frame at offset `place`, as a slice that keeps the file's indexes. Returns nil
  /// if the journal ends there, either because the file ends or because the frame is torn. `Journal` shows the layout.
  ///
  /// A torn write leaves the file correct up to some byte, which can be anywhere in the frame. After that byte come
  /// only zeros, if anything: some file systems extend a file before they write its data. A checksum that was cut short
  /// in this way is no evidence of corruption.
  ///
  /// - Throws: `CorruptJournal` at `place` for other damage. In particular, neither a flipped bit anywhere in a frame,
  ///   even in the last one, nor a zeroed range in the middle of the file may pass for a torn write.
  package func frame(at place: Int) throws(CorruptJournal) -> ArraySlice<UInt8>? {
    // hole 3.4: return nil
    // A checksum never ends in zero, so it was cut short exactly if the file has nothing but zeros from its last byte
    // on. A zero that is followed by data is damage: a torn write leaves nothing after the tear.
    func hasArrived(upTo end: Int) -> Bool {
      end <= bytes.count && !isZero(from: end - 1)
    }
    // Verify the length before using it. A damaged length can point past the end of the file, and this frame and all
    // later ones would then be dropped as a torn tail.
    let start = place + Journal.headerLength
    guard hasArrived(upTo: start) else { return nil }
    let length = number(at: place)
    guard number(at: place + 4) == Journal.headerChecksum(ofLength: length, at: place) else {
      throw CorruptJournal(at: place, "the record length does not match its checksum")
    }
    let end = start + Int(length)
    guard hasArrived(upTo: end + Journal.checksumLength) else { return nil }
    // The frame was written to its last byte, so it may have been synced and acknowledged. In one rare case it is torn
    // all the same; `Notes/reference/journal-format.md` explains why the server still rejects it.
    guard number(at: end) == Journal.checksum(of: bytes[start..<end], at: place) else {
      throw CorruptJournal(at: place, "the record does not match its checksum")
    }
    return bytes[start..<end]
    // end of hole 3.4
  }

  /// Reads the little-endian 32-bit number at offset `place`.
  private func number(at place: Int) -> UInt32 {
    bytes[place..<(place + 4)].reversed().reduce(0) { $0 << 8 | UInt32($1) }
  }

  /// Returns whether the file contains only zeros from offset `place` on.
  private func isZero(from place: Int) -> Bool {
    bytes[place...].allSatisfy { $0 == 0 }
  }
}

extension PersistentState {
  /// Applies a record to the state, unless no correct server could have written it at this point (Figures 2 and 3).
  ///
  /// A correct server's records mean what `Record` says, and preserve the invariants on terms and votes that `Election`
  /// and `Log` document. The base counts as the entry before the first. A server never stores an entry or a snapshot
  /// from a term that it has not yet reached.
  ///
  /// The format settles the borderline cases. A record is not invalid merely because it changes nothing, or has term 0.
  /// A truncation must name the index of the base or of an existing entry. A snapshot requires a state with neither
  /// entries nor a snapshot. Its index is at least 1 and less than 2^62, so that even the sum of two indexes cannot
  /// overflow.
  ///
  /// - Throws: `Undecodable` with the reason if the record is invalid. The state is then unchanged.
  package mutating func replay(_ record: Record) throws(Undecodable) {
    // hole 3.5
    // Checksums show that these are the bytes that were written, but not that the writer was correct. Every case checks
    // first and changes the state afterward.
    switch record {
    case .term(let newTerm, let newVote):
      // The term never decreases. Within a term, a vote can be cast, but never changed or withdrawn.
      guard newTerm > term || (newTerm == term && (vote == nil || vote == newVote)) else {
        throw Undecodable("a record lowers the term or changes a vote within a term")
      }
      term = newTerm
      vote = newVote
    case .append(let newEntries, let index):
      guard index == end else { throw Undecodable("new entries follow index \(index), but the log ends at \(end)") }
      // Terms never decrease along the log and never exceed the current term, so one sequence checks both rules.
      let terms = [entries.last?.term ?? base.term] + newEntries.map { $0.term } + [term]
      guard zip(terms, terms.dropFirst()).allSatisfy({ $0 <= $1 }) else {
        throw Undecodable("the terms of the log entries decrease or exceed the current term")
      }
      entries += newEntries
    case .truncate(let index):
      guard index >= base.index, index <= end else {
        throw Undecodable("truncation index \(index) is outside the range \(base.index) to \(end)")
      }
      entries.removeSubrange(base.index.distance(to: index)...)
    case .snapshot(let newSnapshot):
      // Only a rewrite stores a snapshot, once, between the term and the entries.
      let isPossible = newSnapshot.last.term <= term && (1..<1 << 62).contains(newSnapshot.last.index.number)
      guard isPossible, snapshot == nil, entries.isEmpty else {
        throw Undecodable("the snapshot through \(newSnapshot.last) is misplaced or has an invalid term or index")
      }
      snapshot = newSnapshot
    }
    // end of hole 3.5
  }

  /// The last index of the log.
  private var end: Index { base.index.advanced(by: entries.count) }
}

/// An error that occurs when a journal is damaged or has another format version.
public struct CorruptJournal: Error, Hashable, CustomStringConvertible {
  /// The name of the journal file.
  public let file = Journal.file
  /// The byte offset of the invalid frame.
  public let offset: Int
  /// Why the journal cannot be read.
  public let reason: String
  /// The file's format version if that is why it cannot be read, or nil if the file is damaged.
  private let version: Int?

  init(at offset: Int, _ reason: String) {
    self.offset = offset
    self.reason = reason
    version = nil
  }

  init(version: Int) {
    offset = 0
    reason = "it uses format \(version), but this server reads format \(Journal.version)"
    self.version = version
  }

  /// A message for the operator that gives the problem, its location and the remedy.
  public var description: String {
    if let version {
      let isNewer = version > Journal.version
      let remedy =
        isNewer
        ? "Start the server with the newer version"
        : "Have the host convert it, with `boot(_:in:settings:upgrading:)` from the module Cluster"
      return """
        The file "\(file)" was written by \(isNewer ? "a newer" : "another") version of RaftLabs: \(reason). \
        \(remedy). Do not delete the file: a server that forgets its vote can vote twice in one term.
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
