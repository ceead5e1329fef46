import Checkers
import LabSuite
import Persistence
import Simulator
import Vocabulary

extension Record {
  /// Returns an append record whose entries have the given terms.
  static func entries(_ terms: [Term], after index: Index) -> Record {
    .append(LabSuite.entries(terms, after: index)[...], after: index)
  }
}

/// The records of a server that voted, stored entries, and overwrote some of them.
let sampleRecords: [Record] = [
  .term(1, vote: 2),
  .entries([1, 1, 1], after: 0),
  .term(2, vote: nil),
  .truncate(after: 1),
  .entries([2], after: 1),
  .append(
    [
      Entry(term: 2, .noop),
      Entry(term: 2, .configuration(Configuration(groups: [[1, 2, 3], [3, 64]], learners: [7]))),
    ], after: 2),
  .term(3, vote: 64),
]

/// Returns the state after the first `count` records of `sampleRecords`.
func sampleState(after count: Int) -> PersistentState {
  var state = PersistentState()
  for record in sampleRecords.prefix(count) {
    switch record {
    case .term(let term, let vote):
      state.term = term
      state.vote = vote
    case .append(let entries, _): state.entries += entries
    case .truncate(let index): state.entries.removeSubrange(Int(index.number)...)
    case .snapshot(let snapshot): state.snapshot = snapshot
    }
  }
  return state
}

/// Returns the contents of a journal to which `records` were appended one at a time.
func journalBytes(_ records: [Record]) throws -> [UInt8] {
  var journal = Journal()
  var disk = MemoryDisk()
  for record in records {
    if let write = journal.append([record]) { try disk.perform(write) }
  }
  guard !records.isEmpty else { return [] }
  let bytes = disk.files()[Journal.file] ?? []
  // Each record is stored in a frame, which adds an 8-byte header and a 4-byte checksum.
  try require(
    bytes.count > 12 * records.count, .progress(.recovery),
    """
    Expected a journal with \(records.count) record(s) to be longer than \(12 * records.count) bytes, but it has \
    \(bytes.count).
    """)
  return bytes
}

/// Returns `journalBytes(records)` for a component test whose messages assume that the journal is intact.
func intactJournal(_ records: [Record]) throws -> [UInt8] {
  let bytes = try journalBytes(records)
  checkJournal(bytes, frames: records.count)
  return bytes
}

/// Returns the offset of each frame in the journal for `sampleRecords`, followed by the journal's length.
func sampleFrameOffsets() throws -> [Int] {
  // The first frame follows the 8-byte signature that identifies the file's format.
  try [8] + (1...sampleRecords.count).map { try journalBytes(Array(sampleRecords.prefix($0))).count }
}
