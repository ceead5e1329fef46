import Cluster
import FileDisk
import Membership
import Persistence
import Simulator
import TestTraits
import Testing
import Vocabulary

@Suite("Journal formats", .deadline)
struct JournalFormatTests {
  private typealias Server = Durable<ReconfigurableServer>

  private let states = JournalFixtures.states()
  private let boundaries = JournalFixtures.format1Boundaries

  /// Starts S3, which is a voter in all configurations of the fixtures.
  private func boot(from files: [String: [UInt8]]) throws(BootFailure) -> (server: Server, effects: [Effect]) {
    try Server.boot(3, in: Configuration(voters: [1, 2, 3]), settings: Settings(), upgrading: DiskImage(files: files))
  }

  @Test("the example journal from the first release is readable")
  func example() throws {
    let expected = PersistentState(term: 3, vote: 2, entries: [Entry(term: 3, .noop)])
    #expect(try boot(from: [Journal.file: JournalFixtures.format1Example]).server.persistent == expected)
  }

  @Test("a format 2 journal is read without being rewritten")
  func format2() throws {
    let recovery = try Recovery(of: JournalFixtures.format2)
    #expect(recovery.state == JournalFixtures.states(learners: [5]).last)
    // `repair` lists the writes that would drop a torn tail.
    #expect(recovery.repair.isEmpty)
  }

  @Test("a server upgrades a format 1 journal, appends to it, and restarts")
  func format1() throws {
    try withTemporaryFolder { folder in
      var disk = try FileDisk(folder: folder)
      try disk.perform(.bytes(JournalFixtures.format1, of: Journal.file, at: 0))
      var (server, effects) = try boot(from: try disk.files())
      #expect(server.persistent == states.last)
      effects += server.timerFired(.election)
      try disk.perform(effects)

      let files = try disk.files()
      #expect(Array(files.keys) == [Journal.file])
      #expect(files[Journal.file]?.starts(with: "RaftLab2".utf8) == true)
      let restarted = try boot(from: files)
      #expect(restarted.server.status.term == 4 && restarted.server.persistent == server.persistent)
      #expect(!restarted.effects.contains(.sync))
    }
  }

  @Test("a torn tail in format 1 is dropped, wherever the tear occurs", arguments: [0, 1, 100])
  func torn(zeros: Int) throws {
    try #require(boundaries.last == JournalFixtures.format1.count)
    for length in 0...JournalFixtures.format1.count {
      let files = [Journal.file: JournalFixtures.format1.prefix(length) + [UInt8](repeating: 0, count: zeros)]
      let expected = states[boundaries.lastIndex { $0 <= length } ?? 0]
      var disk = MemoryDisk(DiskImage(files: files.mapValues(Array.init)))
      var (server, effects) = try boot(from: disk.files())
      #expect(server.persistent == expected, "cut to \(length) bytes")
      effects += server.timerFired(.election)
      try disk.perform(effects)
      #expect(try boot(from: disk.files()).server.persistent == server.persistent, "cut to \(length) bytes")
    }
  }

  @Test("a flipped bit in format 1 is reported as damage at the offset of its frame")
  func flipped() throws {
    // The first 64 bits are the signature.
    for bit in 64..<(8 * JournalFixtures.format1.count) {
      var bytes = JournalFixtures.format1
      bytes[bit / 8] ^= 1 << UInt8(bit % 8)
      let error = try #require(throws: BootFailure.self) { try boot(from: [Journal.file: bytes]) }
      #expect(error.description.contains("is damaged at byte \(boundaries.last { $0 <= bit / 8 } ?? 0):"))
    }
  }

  @Test("an invalid format 1 record is reported as damage even if its checksums match")
  func invalidRecord() throws {
    var journal = try Recovery(of: nil).journal
    var disk = MemoryDisk()
    let gap = Record.append([Entry(term: 1, .noop)], after: 7)
    let write = journal.append([.term(1, vote: nil), gap])
    try disk.perform(try #require(write))
    try disk.perform(.bytes(Array("RaftLab1".utf8), of: Journal.file, at: 0))

    let error = try #require(throws: BootFailure.self) { try boot(from: disk.files()) }
    #expect(error.description.contains("is damaged at byte 30:"), "Expected the offset of the second frame.")
  }

  @Test("a crash at any point during the upgrade loses no data")
  func crashes() throws {
    let leftover = JournalFixtures.format2 + JournalFixtures.format2
    // The old journal has a torn tail, and an earlier upgrade has left its temporary file.
    let files = [Journal.file: JournalFixtures.format1 + [9, 0, 0], Journal.newFile: leftover]
    let effects = try boot(from: files).effects
    var random = Random(seed: 1)
    for count in 0...effects.count {
      for _ in 1...50 {
        var disk = MemoryDisk(DiskImage(files: files))
        // A crash can lose any of the unsynced writes, and not only the latest.
        disk.faults.forgetsAnyWrite = true
        disk.faults.tearsWrites = true
        try disk.perform(Array(effects.prefix(count)))
        disk.crash(keeping: PersistentState(), &random)
        let restarted = try boot(from: disk.files())
        try #require(restarted.server.persistent == states.last, "after \(effects.prefix(count))")
        try disk.perform(restarted.effects)
        let upgraded = try Recovery(of: disk.files()[Journal.file])
        try #require(upgraded.state == states.last && upgraded.repair.isEmpty, "after \(effects.prefix(count))")
      }
    }
  }

  @Test("a host that does not convert a format 1 journal is told to, and the journal is not reported as damaged")
  func unconverted() throws {
    let disk = DiskImage(files: [Journal.file: JournalFixtures.format1])
    let failure = try #require(throws: BootFailure.self) {
      try Server.boot(3, in: Configuration(voters: [1, 2, 3]), settings: Settings(), from: disk)
    }
    #expect(failure.description.contains("uses format 1") && failure.description.contains("upgrading:"))
    #expect(!failure.description.contains("damaged"))
  }

  @Test("a newer format is reported as newer, not as damaged", arguments: 3...9, [0, 40])
  func newer(version: Int, length: Int) throws {
    let bytes = Array("RaftLab\(version)".utf8) + [UInt8](repeating: 7, count: length)
    let message = try #require(throws: BootFailure.self) { try boot(from: [Journal.file: bytes]) }.description
    #expect(message.contains("newer version") && message.contains("format \(version)") && !message.contains("damaged"))
  }

  @Test("an unrecognized signature is reported as damage", arguments: ["RaftLab0", "RaftLab:", "RaftLob3"])
  func unknown(signature: String) throws {
    let error = try #require(throws: CorruptJournal.self) { try Recovery(of: Array(signature.utf8)) }
    #expect(error.description.contains("damaged at byte 0"))
  }
}

extension Disk {
  /// Performs the writes and syncs among a server's effects.
  mutating func perform(_ effects: [Effect]) throws {
    for effect in effects {
      if case .write(let write) = effect { try perform(write) }
      if case .sync = effect { try sync() }
    }
  }
}
