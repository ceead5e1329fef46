import Bytes
import FileDisk
import Vocabulary
import Wire

/// A write-ahead journal that lets many groups share one sync, although each group has its own journal.
///
/// The writes of all groups in a round are stored as one record in this journal, and only this file is synced. A
/// *checkpoint* later applies the writes to the groups' files and empties this one. Startup also performs a checkpoint.
///
/// 1. The logical contents of a group's file are its contents on disk plus the writes in this journal. No other change
///    may be made to the file before a checkpoint.
/// 2. A checkpoint is idempotent, so it can be repeated after a crash.
struct SharedJournal {
  /// The file name.
  static let file = "shared"
  /// The size at which a checkpoint is due. A checkpoint costs one sync per group that has written.
  private static let maxLength = 1 << 22

  private var journal = CourseJournal()
  /// The writes since the last checkpoint. Each is stored in the file as a log entry.
  private var writes: [DiskWrite] = []

  var length: Int { journal.length }

  /// Returns the writes that an earlier process left in the shared journal.
  static func writes(in files: [String: [UInt8]], of folder: String) throws(DiskFailure) -> [DiskWrite] {
    guard let bytes = files[file] else { return [] }
    do {
      return try CourseJournal.state(in: bytes).entries.compactMap { entry in
        if case .command(let write) = entry.content { try DiskWrite(decoding: write[...]) } else { nil }
      }
    } catch {
      throw DiskFailure("\(folder): \("\(error)".replacing("\"\(CourseJournal.file)\"", with: "\"\(file)\""))")
    }
  }

  /// Writes one round's appends to a single file. The caller must sync the disk.
  mutating func write(_ round: [(write: DiskWrite, of: GroupID)], on disk: inout FileDisk) throws(DiskFailure) {
    if journal.length >= Self.maxLength { try checkpoint(on: &disk) }
    if round.count == 1, writes.isEmpty {
      return try disk.perform(round[0].write.paddedToSector.inFiles(of: round[0].of))
    }
    let new = round.map { $0.inFiles(of: $1) }
    let entries = new.map { Entry(term: .zero, .command($0.encoded)) }
    let write = try journal.append(entries, after: Index.zero.advanced(by: writes.count))
    guard case .bytes(let bytes, _, let offset)? = write?.paddedToSector else {
      throw DiskFailure("expected lesson 3's Journal.append to return a write for a record, but it did not")
    }
    try disk.perform(.bytes(bytes, of: Self.file, at: offset))
    writes += new
  }

  /// Applies all pending writes to the groups' files.
  mutating func checkpoint(on disk: inout FileDisk) throws(DiskFailure) {
    guard !writes.isEmpty else { return }
    try Self.distribute(writes, on: &disk)
    self = SharedJournal()
  }

  /// Applies writes to their files and then empties the shared journal. The file is kept so that its loss is
  /// detectable.
  static func distribute(_ writes: [DiskWrite], on disk: inout FileDisk) throws(DiskFailure) {
    // Group the writes by file, because the disk keeps only a few files open. The sort is stable.
    for write in writes.sorted(by: { $0.file < $1.file }) { try disk.perform(write) }
    try disk.sync()
    try disk.perform(.cut(file, to: 0))
    // If a crash undid the truncation, the old writes could be replayed onto a journal that has since been rewritten.
    try disk.sync()
  }
}
