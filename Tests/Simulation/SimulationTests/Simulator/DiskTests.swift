import TestTraits
import Testing
import Vocabulary

@testable import Simulator

@Suite("Simulated disks", .deadline)
struct DiskTests {
  /// Makes one synced and two unsynced writes, and crashes. Returns every file content that occurs with 200 seeds.
  private func contentsAfterCrash(_ configure: (inout MemoryDisk.Faults) -> Void = { _ in }) throws -> Set<[UInt8]> {
    var contents: Set<[UInt8]> = []
    for seed in 1...200 as ClosedRange<UInt64> {
      var random = Random(seed: seed)
      var disk = MemoryDisk()
      configure(&disk.faults)
      try disk.perform(.bytes([1, 1], of: "f", at: 0))
      try disk.sync()
      try disk.perform(.bytes([2, 2], of: "f", at: 2))
      try disk.perform(.bytes([3, 3], of: "f", at: 4))
      // `keeping` is the state that the host saves for a server without a journal.
      disk.crash(keeping: PersistentState(), &random)
      contents.insert(disk.files()["f"] ?? [])
    }
    return contents
  }

  @Test("a crash preserves a prefix of the unsynced writes")
  func prefix() throws {
    let contents = try contentsAfterCrash()
    #expect(contents == [[1, 1], [1, 1, 2, 2], [1, 1, 2, 2, 3, 3]])
  }

  @Test("with forgetsAnyWrite, a crash can lose any unsynced write")
  func anyWrite() throws {
    let contents = try contentsAfterCrash { $0.forgetsAnyWrite = true }
    #expect(contents == [[1, 1], [1, 1, 2, 2], [1, 1, 2, 2, 3, 3], [1, 1, 0, 0, 3, 3]])
  }

  @Test("the last write may be torn")
  func torn() throws {
    let contents = try contentsAfterCrash { $0.tearsWrites = true }
    #expect(contents.contains([1, 1, 2]) && contents.contains([1, 1, 2, 2, 3]))
    #expect(contents.allSatisfy { $0.starts(with: [1, 1]) })
  }

  @Test("bit flips affect only unsynced data")
  func bitFlip() throws {
    let contents = try contentsAfterCrash { $0.bitFlip = 1 }
    #expect(contents.contains { $0.count == 4 && $0 != [1, 1, 2, 2] })
    #expect(contents.allSatisfy { $0.starts(with: [1, 1]) })
  }

  @Test("data that survives one crash also survives the next")
  func secondCrash() throws {
    var random = Random(seed: 1)
    var disk = MemoryDisk()
    try disk.perform(.bytes([7], of: "f", at: 1))
    disk.crash(keeping: PersistentState(term: 3), &random)
    let image = disk.image
    disk.crash(keeping: PersistentState(term: 3), &random)
    #expect(disk.image == image)
  }
}
