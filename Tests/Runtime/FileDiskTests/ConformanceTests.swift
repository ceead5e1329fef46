import FileDisk
import Simulator
import TestTraits
import Testing
import Vocabulary

/// The behavior that `MemoryDisk` and `FileDisk` must share.
@Suite("Disk conformance", .deadline)
struct ConformanceTests {
  enum Kind: CaseIterable, Sendable {
    case memory, folder

    /// Runs a scenario on an empty disk of this kind.
    func withNewDisk(_ scenario: (inout any Disk) throws -> Void) throws {
      switch self {
      case .memory:
        var disk: any Disk = MemoryDisk()
        try scenario(&disk)
      case .folder:
        try withTemporaryFolder { folder in
          var disk: any Disk = try FileDisk(folder: folder)
          try scenario(&disk)
        }
      }
    }
  }

  /// Sequences of changes, each with the files that it must produce.
  private static let cases: [(name: String, changes: [DiskWrite], files: [String: [UInt8]])] = [
    ("no changes", [], [:]),
    ("a write", [.bytes([1, 2, 3], of: "a", at: 0)], ["a": [1, 2, 3]]),
    ("an empty write", [.bytes([], of: "a", at: 0)], ["a": []]),
    ("two files", [.bytes([1], of: "a", at: 0), .bytes([2], of: "b", at: 0)], ["a": [1], "b": [2]]),
    ("an append", [.bytes([1, 2], of: "a", at: 0), .bytes([3], of: "a", at: 2)], ["a": [1, 2, 3]]),
    ("an overlap", [.bytes([1, 2], of: "a", at: 0), .bytes([7, 8], of: "a", at: 1)], ["a": [1, 7, 8]]),
    ("a write in the middle", [.bytes([1, 2, 3], of: "a", at: 0), .bytes([9], of: "a", at: 1)], ["a": [1, 9, 3]]),
    ("a gap", [.bytes([1], of: "a", at: 3)], ["a": [0, 0, 0, 1]]),
    ("a truncation", [.bytes([1, 2, 3], of: "a", at: 0), .cut("a", to: 1)], ["a": [1]]),
    ("a truncation beyond the end", [.bytes([1, 2], of: "a", at: 0), .cut("a", to: 5)], ["a": [1, 2]]),
    ("a truncation of a missing file", [.cut("a", to: 0)], [:]),
    (
      "a write after a truncation",
      [.bytes([1, 2, 3], of: "a", at: 0), .cut("a", to: 1), .bytes([9], of: "a", at: 2)],
      ["a": [1, 0, 9]]
    ),
    ("a rename", [.bytes([1], of: "a", at: 0), .rename("a", to: "b")], ["b": [1]]),
    (
      "a rename over another file",
      [.bytes([1], of: "a", at: 0), .bytes([2, 2], of: "b", at: 0), .rename("a", to: "b")],
      ["b": [1]]
    ),
    ("a rename of a missing file", [.bytes([2], of: "b", at: 0), .rename("a", to: "b")], ["b": [2]]),
    ("a rename to the same name", [.bytes([1], of: "a", at: 0), .rename("a", to: "a")], ["a": [1]]),
    (
      "a write under the old name", [.bytes([1], of: "a", at: 0), .rename("a", to: "b"), .bytes([2], of: "a", at: 0)],
      ["a": [2], "b": [1]]
    ),
    ("a removal", [.bytes([1], of: "a", at: 0), .remove("a")], [:]),
    ("a removal of a missing file", [.remove("a")], [:]),
    (
      "a write after a removal", [.bytes([1, 1], of: "a", at: 0), .remove("a"), .bytes([2], of: "a", at: 0)], ["a": [2]]
    ),
  ]

  @Test("changes take effect with or without a sync after each one", arguments: Kind.allCases, [true, false])
  func changes(kind: Kind, syncing: Bool) throws {
    for (name, changes, files) in Self.cases {
      try kind.withNewDisk { disk in
        for change in changes {
          try disk.perform(change)
          if syncing { try disk.sync() }
        }
        let actualFiles = try disk.files()
        #expect(actualFiles == files, "\(name)")
        try disk.sync()
        let syncedFiles = try disk.files()
        #expect(syncedFiles == files, "\(name), synced")
      }
    }
  }

  private static let invalidNames = [
    "", ".", "..", "a/b", "../a", "/a", "lock", ".a", "-a", "A", "a b", "a\0b", "\u{E4}", "a+b",
  ]

  private static let invalidChanges: [DiskWrite] =
    invalidNames.map { .bytes([1], of: $0, at: 0) } + [
      .bytes([1], of: String(repeating: "a", count: 256), at: 0), .cut("", to: 0), .remove("../a"),
      .rename("a/b", to: "a"), .rename("a", to: "b/a"), .rename("not-there", to: "lock"), .bytes([1], of: "a", at: -1),
      .cut("a", to: -1),
    ]

  @Test(
    "an invalid file name or offset fails the operation and all later operations", arguments: Kind.allCases,
    invalidChanges)
  func refusals(kind: Kind, change: DiskWrite) throws {
    try kind.withNewDisk { disk in
      try disk.perform(.bytes([1, 2], of: "a", at: 0))
      try disk.sync()
      let failure = try #require(throws: DiskFailure.self) { try disk.perform(change) }
      #expect(throws: failure) { try disk.perform(.remove("a")) }
      #expect(throws: failure) { try disk.sync() }
    }
  }

  @Test("file names may contain lowercase letters, digits, periods, hyphens and underscores", arguments: Kind.allCases)
  func names(kind: Kind) throws {
    let names = ["a", "0", "journal", "journal.new", "snapshot-12_3.part", String(repeating: "z", count: 255)]
    try kind.withNewDisk { disk in
      for name in names { try disk.perform(.bytes([1], of: name, at: 0)) }
      try disk.sync()
      let actualFiles = try disk.files()
      #expect(actualFiles == Dictionary(uniqueKeysWithValues: names.map { ($0, [1]) }))
    }
  }

  @Test(
    "FileDisk and MemoryDisk contain the same files after any sequence of changes",
    arguments: 1...30 as ClosedRange<UInt64>)
  func matchesMemoryDisk(seed: UInt64) throws {
    var random = Random(seed: seed)
    var memory = MemoryDisk()
    try withTemporaryFolder { folder in
      var disk = try FileDisk(folder: folder)
      for _ in 1...60 {
        let change = randomChange(&random)
        try memory.perform(change)
        try disk.perform(change)
        if random.chance(0.2) {
          try memory.sync()
          try disk.sync()
        }
        let actualFiles = try disk.files()
        #expect(actualFiles == memory.files(), "after \(change)")
      }
    }
  }

  private func randomChange(_ random: inout Random) -> DiskWrite {
    let names = ["a", "b", "c"]
    let name = names[Int(random.below(3))]
    switch random.below(6) {
    case 0: return .cut(name, to: Int(random.below(12)))
    case 1: return .rename(name, to: names[Int(random.below(3))])
    case 2: return .remove(name)
    default:
      let bytes = (0..<random.below(8)).map { _ in UInt8(random.below(256)) }
      return .bytes(bytes, of: name, at: Int(random.below(10)))
    }
  }
}
