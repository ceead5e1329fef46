import Bytes
import FileDisk
import Persistence
import Vocabulary
import Wire

/// Lets the servers of many groups share a sync, although each has a journal of its own.
///
/// What they write in a round is one record in a further journal, and only that file is synced. Later the writes are
/// made where they belong (a checkpoint), and the file is emptied. A process that starts does the same.
///
/// 1. The servers' files are what the disk holds, and then the writes of this journal. So no other change is made to
///    them before a checkpoint.
/// 2. A checkpoint can be repeated after a crash: each of its writes puts the same bytes at the same place.
struct SharedJournal {
  /// The name of its file.
  static let file = "shared"
  /// From so many bytes on a checkpoint is due. It takes a sync for each group that has written.
  private static let longest = 1 << 22

  private var journal = Journal()
  /// The writes since the last checkpoint. In the file each is an entry.
  private var writes: [DiskWrite] = []

  /// The writes that an earlier process has left in the file, among the files of a folder.
  static func writes(in files: [String: [UInt8]], of folder: String) throws(DiskFailure) -> [DiskWrite] {
    do {
      return try Recovery(of: files[file]).state.entries.compactMap { entry in
        if case .command(let write) = entry.content { try DiskWrite(decoding: write[...]) } else { nil }
      }
    } catch {
      throw DiskFailure("\(folder): \("\(error)".replacing("\"\(Journal.file)\"", with: "\"\(file)\""))")
    }
  }

  /// Writes what the servers append in one round, to a single file. The caller syncs the disk.
  mutating func write(_ round: [(write: DiskWrite, of: GroupID)], on disk: inout FileDisk) throws(DiskFailure) {
    if journal.length >= Self.longest { try checkpoint(on: &disk) }
    if round.count == 1, writes.isEmpty {
      return try disk.perform(round[0].write.fillingSector.inFiles(of: round[0].of))
    }
    let new = round.map { $0.inFiles(of: $1) }
    let entries = new.map { Entry(term: .zero, .command($0.encoded)) }
    let record = Record.append(entries[...], after: Index.zero.advanced(by: writes.count))
    guard case .bytes(let bytes, _, let offset)? = journal.append([record])?.fillingSector else {
      throw DiskFailure("the journal of lesson 3 makes no write of a record")
    }
    try disk.perform(.bytes(bytes, of: Self.file, at: offset))
    writes += new
  }

  /// Brings all writes into the servers' own files.
  mutating func checkpoint(on disk: inout FileDisk) throws(DiskFailure) {
    guard !writes.isEmpty else { return }
    try Self.distribute(writes, on: &disk)
    self = SharedJournal()
  }

  /// Makes writes where they belong, and then empties the file. It stays, so that its loss can be noticed.
  static func distribute(_ writes: [DiskWrite], on disk: inout FileDisk) throws(DiskFailure) {
    // File after file: the disk holds only a few of them open. The writes to one file keep their order.
    for write in writes.sorted(by: { $0.file < $1.file }) { try disk.perform(write) }
    try disk.sync()
    try disk.perform(.cut(file, to: 0))
    // If its contents came back after a crash, its writes could meet a journal that was rewritten meanwhile.
    try disk.sync()
  }
}
