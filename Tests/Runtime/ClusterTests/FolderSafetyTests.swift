import Console
import Foundation
import TestTraits
import Testing
import Vocabulary

@testable import Cluster
@testable import raft

@Suite("A data folder among other programs", .deadline, .serialized, .blocking)
struct FolderSafetyTests {
  private let files = FileManager.default

  private func entries(of folder: URL) throws -> [String] {
    try ["."] + files.contentsOfDirectory(atPath: folder.path).sorted()
  }

  /// The entries of a folder, and the folder itself, for which other users have any permission.
  private func exposed(in folder: URL) throws -> [String] {
    try entries(of: folder).filter {
      var status = stat()
      return stat("\(folder.path)/\($0)", &status) != 0 || status.st_mode & 0o077 != 0
    }
  }

  private func expose(_ folder: URL) throws {
    for name in try entries(of: folder) { chmod("\(folder.path)/\(name)", 0o755) }
  }

  @Test("new, existing and restored folders are private, but other programs' files keep their permissions")
  func permissions() throws {
    let cluster = try TestCluster.onTestClock(of: 1, groups: 2)
    let (folder, restored) = (cluster.folder(of: 1), cluster.backup(of: 1))
    #expect(try ["SET a 1", "RAFT SNAPSHOT"].map { try cluster.reply(from: 1, to: $0) } == ["+OK", "OK"])
    #expect(try exposed(in: folder) == [])
    cluster.kill(1)
    try files.createDirectory(at: restored, withIntermediateDirectories: false)
    try expose(restored)
    try BackupCommands.restore([folder.path, "--data", restored.path], on: Terminal { _, _ in })
    #expect(try exposed(in: restored) == [])

    for foreign in [[], ["journal.txt"]] {
      for name in foreign { try Data().write(to: folder.appending(path: name)) }
      try expose(folder)
      try cluster.start(1)
      #expect(try exposed(in: folder) == (foreign.isEmpty ? [] : ["."] + foreign))
      cluster.kill(1)
    }
  }

  @Test(
    "a server whose journal is lost acknowledges nothing more, and saves its state for a restart",
    arguments: [(1, "journal"), (2, "journal"), (2, "1-journal"), (2, "shared")], [false, true])
  func lostJournal(folder: (groups: Int, file: String), isReplaced: Bool) throws {
    let clock = TestClock()
    let cluster = try TestCluster(of: 1, groups: folder.groups, clock: clock)
    let client = try cluster.connect(to: 1)
    #expect(try cluster.reply(to: "SELECT \(folder.file == "1-journal" ? 1 : 0)", of: client) == "+OK")
    #expect(
      try ["INCR n", "RAFT SNAPSHOT", "INCR n"].map { try cluster.reply(to: $0, of: client) } == [":1", "OK", ":2"])
    let file = cluster.folder(of: 1).appending(path: folder.file)
    try files.removeItem(at: file)
    // A deletion must be noticed before the next write, and a replacement by the periodic check.
    if isReplaced {
      try Data().write(to: file)
      clock.advance(by: .seconds(1))
    }
    let failure = #expect(throws: ClusterFailure.self) { try cluster.reply(to: "SET other 1", of: client) }
    #expect(failure?.description.contains("written again from memory") == true && client.pollReplyCount() == 0)

    cluster.kill(1)
    try cluster.start(1)
    let reader = try cluster.connect(to: 1)
    #expect(try cluster.reply(to: "SELECT \(folder.file == "1-journal" ? 1 : 0)", of: reader) == "+OK")
    #expect(try cluster.reply(to: "GET n", of: reader) == "2")
  }

  @Test("an idle server saves a lost record again, and notices a lost folder")
  func idle() throws {
    let cluster = try TestCluster.onTestClock(of: 1)
    #expect(try cluster.reply(from: 1, to: "SET a 1") == "+OK")
    try cluster.run(eventLoopTurns: 300)
    let record = cluster.folder(of: 1).appending(path: FolderRecord.file)
    try files.removeItem(at: record)
    try cluster.run(until: { files.fileExists(atPath: record.path) }, "the record")
    try files.removeItem(at: cluster.folder(of: 1))
    #expect(try cluster.awaitStopReason(of: 1).contains("cannot be written again"))
  }
}
