import FileDisk
import Persistence
import SimulatedSystem
import TestTraits
import Testing
import Vocabulary

@testable import Cluster

/// The Raft groups of a process append to one shared file, so that they need only one sync. A *checkpoint* moves those
/// writes into each group's own journal.
@Suite("The shared journal", .deadline)
struct SharedJournalTests {
  private var disk: FileDisk
  private var shared = SharedJournal()

  init() throws { disk = try FileDisk(folder: "server", calls: SimulatedSystem(maxChunkBytes: 1 << 24).calls) }

  /// Appends `count` bytes to the journal of each group, and syncs.
  private mutating func append(_ count: Int, at offset: Int, by groups: GroupID...) throws {
    let write = DiskWrite.bytes(Array(repeating: 7, count: count), of: Journal.file, at: offset)
    try shared.write(groups.map { (write, of: $0) }, on: &disk)
    try disk.sync()
  }

  @Test(
    "a short append by a single group is padded only to the end of its last sector",
    arguments: [(100, 0, 512), (12, 500, 512), (13, 500, 1024), (600, 0, 600)])
  mutating func sectors(count: Int, offset: Int, size: Int) throws {
    try append(count, at: offset, by: 0)
    #expect(try disk.files().mapValues(\.count) == [Journal.file: size])
  }

  @Test("an append does not overtake the same group's earlier append to the shared file")
  mutating func order() throws {
    try append(3, at: 0, by: 0, 1)
    try append(2, at: 3, by: 1)
    #expect(try Array(disk.files().keys) == [SharedJournal.file])
    // Perform a checkpoint.
    try SharedJournal.distribute(try SharedJournal.writes(in: disk.files(), of: "server"), on: &disk)
    #expect(try disk.files().mapValues(\.count) == ["journal": 3, "1-journal": 5, "shared": 0])
  }

  @Test("checkpoints limit the size of the shared file")
  mutating func checkpoints() throws {
    try append(1 << 21, at: 0, by: 0, 1)
    try append(1, at: 1 << 21, by: 0, 1)
    #expect(try disk.files().mapValues(\.count) == ["journal": 1 << 21, "1-journal": 1 << 21, "shared": 512])
  }

  @Test("a damaged shared file is reported by name and kept")
  mutating func damage() throws {
    try append(3, at: 0, by: 0, 1)
    try disk.perform(.bytes([99], of: SharedJournal.file, at: 30))
    let failure = #expect(throws: DiskFailure.self) { try SharedJournal.writes(in: disk.files(), of: "server") }
    #expect(failure?.description.contains("The file \"shared\" is damaged at byte 8") == true)
    #expect(try Array(disk.files().keys) == [SharedJournal.file])
  }
}
