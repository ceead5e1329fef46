import FileDisk
import LogReplication
import Persistence
import TestTraits
import Testing
import Vocabulary

/// A durable server on a real disk, with a host that does nothing but perform effects.
@Suite("A durable server on a real disk", .deadline)
struct DurableServerTests {
  private struct Host {
    var disk: FileDisk
    var server: Durable<ReplicatingServer>
    var applied: [Entry] = []

    init(folder: String) throws {
      disk = try FileDisk(folder: folder)
      let image = DiskImage(files: try disk.files())
      let (server, effects) = try Durable<ReplicatingServer>.boot(
        1, in: Configuration(voters: [1]), settings: Settings(), from: image)
      self.server = server
      try perform(effects)
    }

    mutating func perform(_ effects: [Effect]) throws {
      for effect in effects {
        switch effect {
        case .write(let write): try disk.perform(write)
        case .sync: try disk.sync()
        case .apply(let entry, _): applied.append(entry)
        case .send, .arm, .disarm, .restore, .takeSnapshot, .announce, .reportTransfer, .respond: break
        }
      }
    }

    mutating func propose(_ command: [UInt8]) throws {
      let (_, effects) = server.propose(command)
      try perform(effects)
    }
  }

  @Test("applied commands are replayed after every restart")
  func restarts() throws {
    try withTemporaryFolder { folder in
      var commands: [[UInt8]] = []
      for round in 1...5 as ClosedRange<UInt8> {
        var host = try Host(folder: folder)
        #expect(host.server.status.term == Term(UInt64(round)))
        for number in 1...10 as ClosedRange<UInt8> {
          commands.append([round, number])
          try host.propose([round, number])
        }
        let applied = host.applied.compactMap { if case .command(let bytes) = $0.content { bytes } else { nil } }
        #expect(applied == commands)
      }
    }
  }

  @Test("a torn journal is repaired on disk, and a damaged journal is rejected")
  func damage() throws {
    try withTemporaryFolder { folder in
      // Each block releases the folder's lock when it ends.
      do {
        var host = try Host(folder: folder)
        try host.propose([1])
      }

      // Tear the last record, and restart.
      var intactJournal: [UInt8] = []
      do {
        var disk = try FileDisk(folder: folder)
        intactJournal = try disk.files()[Journal.file] ?? []
        try disk.perform(.cut(Journal.file, to: intactJournal.count - 5))
      }
      do {
        let host = try Host(folder: folder)
        #expect(host.server.status.term == 2 && host.server.persistent.entries.count == 2)
      }

      // Flip a bit in the first record.
      var disk = try FileDisk(folder: folder)
      try disk.perform(.bytes([intactJournal[20] ^ 1], of: Journal.file, at: 20))
      let damagedFiles = try disk.files()
      #expect(throws: CorruptJournal.self) { try Recovery(of: damagedFiles[Journal.file]) }
    }
  }
}
