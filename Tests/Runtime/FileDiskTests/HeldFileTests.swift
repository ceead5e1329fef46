import FileDisk
import Foundation
import Synchronization
import TestTraits
import Testing

/// Freeing a large file at once stalls other syncs, so a disk holds a replaced file open and truncates it in steps.
@Suite("Freeing a replaced file", .deadline, .blocking, .enabled(if: SystemCalls.posix.isLastReference != nil))
struct HeldFileTests {
  /// What else still refers to the file.
  enum Reference: CaseIterable { case unreferenced, originalName, hardLink, openReader }

  @Test("a file is truncated only if nothing else can read it", arguments: Reference.allCases)
  func shrinking(reference: Reference) throws {
    try withTemporaryFolder { folder in
      let truncatedLengths = Mutex<[Int]>([])
      var calls = SystemCalls.posix
      calls.resize = { _, length in truncatedLengths.withLock { $0.append(length) } }
      // A child process of another test can briefly share the descriptor, which would make the real check return false.
      if reference == .unreferenced { calls.isLastReference = { _ in true } }
      var disk = try FileDisk(folder: folder, calls: calls)
      try disk.perform(.bytes([1], of: "old", at: 12 << 20 - 1))
      let heldFile = try disk.hold("old")
      let openReader = reference == .openReader ? FileHandle(forReadingAtPath: "\(folder)/old") : nil
      if reference == .hardLink { try FileManager.default.linkItem(atPath: "\(folder)/old", toPath: "\(folder)/link") }
      // A second `FileDisk` for the folder has no open files, so only the name still refers to the file.
      if reference == .originalName { disk = disk.forAnotherThread } else { try disk.perform(.remove("old")) }

      heldFile.shrinkIfReplaced()
      try openReader?.close()

      // The file has 12 MiB, and shrinks by 4 MiB at a time.
      let expected: [Int] = reference == .unreferenced ? [8 << 20, 4 << 20] : []
      let actual: [Int] = truncatedLengths.withLock { $0 }
      #expect(actual == expected)
    }
  }
}
