import FileDisk
import Foundation
import Synchronization
import TestTraits
import Testing

@Suite("Freeing a replaced file", .deadline, .blocking, .enabled(if: SystemCalls.posix.isLastReference != nil))
struct HeldFileTests {
  enum User: CaseIterable { case nobody, name, hardLink, reader }

  @Test("a file is truncated only if nothing else can read it", arguments: User.allCases)
  func shrinking(user: User) throws {
    try withTemporaryFolder { folder in
      let lengths = Mutex<[Int]>([])
      var calls = SystemCalls.posix
      calls.resize = { _, length in lengths.withLock { $0.append(length) } }
      // A child that another test forks can briefly share a descriptor, so the system's answer is only reliably no.
      if user == .nobody { calls.isLastReference = { _ in true } }
      var disk = try FileDisk(folder: folder, calls: calls)
      try disk.perform(.bytes([1], of: "old", at: 12 << 20 - 1))
      let held = try disk.hold("old")
      let reader = user == .reader ? FileHandle(forReadingAtPath: "\(folder)/old") : nil
      if user == .hardLink { try FileManager.default.linkItem(atPath: "\(folder)/old", toPath: "\(folder)/link") }
      if user == .name { disk = disk.forAnotherThread } else { try disk.perform(.remove("old")) }
      held.shrinkIfReplaced()
      try reader?.close()
      let (actual, expected): ([Int], [Int]) = (lengths.withLock { $0 }, user == .nobody ? [8 << 20, 4 << 20] : [])
      #expect(actual == expected)
    }
  }
}
