import Course
import Foundation
import TestTraits
import Testing
import Vocabulary

@testable import Cluster

/// The checks that a server makes before it starts. In a data folder, `owner` identifies the server and its options,
/// each Raft group has a journal (`journal`, `1-journal` and so on), and `shared` holds the groups' recent writes, so
/// that they can share one sync.
@Suite("Data folders and startup options", .deadline, .serialized, .blocking)
struct DataFolderTests {
  /// One stopped server with three groups, which has stored a key and recorded in `owner` how far its logs have
  /// reached.
  private func makeStoppedCluster(storing value: String = "precious") throws -> TestCluster {
    let clock = TestClock()
    let cluster = try TestCluster(of: 1, groups: 3, clock: clock)
    #expect(try cluster.reply(from: 1, to: "SET a \(value)") == "+OK")
    clock.advance(by: .seconds(3600))
    try cluster.nodes[1]?.turn(waitingAtMost: .zero)
    cluster.kill(1)
    return cluster
  }

  /// Returns the error with which S1 refuses to start, and checks that its folder is unchanged.
  private func startupError(
    _ cluster: TestCluster, withAddressesOf peers: ServerSet? = nil,
    _ change: (inout NodeConfiguration) -> Void = { _ in }
  ) throws -> String {
    let contentsBefore = try TestCluster.contents(of: cluster.folder(of: 1))
    let failure = try #require(throws: ClusterFailure.self) { try cluster.start(1, withAddressesOf: peers, change) }
    #expect(
      try TestCluster.contents(of: cluster.folder(of: 1)) == contentsBefore,
      "Expected the rejected folder to be unchanged.")
    return failure.description
  }

  @Test(
    "a folder with a missing file is rejected, and the error names the file",
    arguments: ["owner", "journal", "2-journal", "shared"])
  func missing(file: String) throws {
    let cluster = try makeStoppedCluster()
    try FileManager.default.removeItem(at: cluster.folder(of: 1).appending(path: file))
    let reason = try startupError(cluster)
    #expect(reason.contains("\"\(file)\" is missing") && reason.contains("--join"), "\(reason)")
  }

  @Test("an empty or truncated file is rejected", arguments: ["owner", "journal", "shared"], [0, 60])
  func shortened(file: String, length: Int) throws {
    let cluster = try makeStoppedCluster()
    if file == "journal" {
      // Starting moves the shared writes into the journals.
      try cluster.start(1)
      cluster.kill(1)
    }
    let url = cluster.folder(of: 1).appending(path: file)
    try Data(contentsOf: url).prefix(length).write(to: url)
    #expect(try startupError(cluster).contains("S1"))
  }

  @Test("a journal from another cluster is rejected even if it has the same length")
  func foreignJournal() throws {
    let cluster = try makeStoppedCluster()
    let otherCluster = try makeStoppedCluster(storing: "foreign!")
    for file in ["journal", "shared"] {
      try Data(contentsOf: otherCluster.folder(of: 1).appending(path: file)).write(
        to: cluster.folder(of: 1).appending(path: file))
    }
    #expect(try startupError(cluster).contains("does not match the committed entry at index"))
  }

  @Test("options that conflict with the folder are rejected, and the folder remains usable")
  func options() throws {
    let cluster = try makeStoppedCluster()
    #expect(try startupError(cluster) { $0.groups = 2 }.contains("start the server with --groups 3"))
    #expect(try startupError(cluster) { $0.lesson = 4 }.contains("--lesson 7 or later"))
    #expect(try startupError(cluster) { $0.isJoining = true }.contains("already contains a single-server cluster"))
    cluster.name = "other"
    #expect(try startupError(cluster).contains("belongs to S1 of cluster test, not to S1 of cluster other"))
    cluster.name = "test"
    try cluster.start(1, withAddressesOf: [1, 2, 3]) { $0.groups = 4 }
    #expect(try cluster.reply(from: 1, to: "GET a") == "precious")
    #expect(
      cluster.nodes[1]?.servers.map(\.members) == [[1], [1], [1], [1]],
      "Expected the new group to start with the initial members recorded in the folder.")
  }

  @Test("--servers cannot change in lessons without membership changes")
  func fixedMembers() throws {
    let cluster = try TestCluster(of: 1) { $0.lesson = 3 }
    cluster.kill(1)
    #expect(try startupError(cluster, withAddressesOf: [1, 2]).contains("membership changes require lesson 5"))
  }

  @Test("a folder without data accepts new options")
  func unused() throws {
    let cluster = try TestCluster(of: 3, startingServers: false)
    try cluster.start(1)
    cluster.kill(1)
    try cluster.start(1, withAddressesOf: [1])
    #expect(try cluster.reply(from: 1, to: "SET a 1") == "+OK")
  }

  @Test("a folder in a newer format is rejected with advice to use a newer release")
  func laterFormat() throws {
    let cluster = try makeStoppedCluster()
    try Data("RaftLabs data folder, format 4\n".utf8).write(to: cluster.folder(of: 1).appending(path: "owner"))
    #expect(try startupError(cluster) { $0.trustsFolder = true }.contains("use a newer release"))
  }

  @Test("with --trust-folder, a folder opens with its data even if the owner file is missing")
  func trusted() throws {
    let cluster = try makeStoppedCluster()
    try FileManager.default.removeItem(at: cluster.folder(of: 1).appending(path: "owner"))
    try cluster.start(1) { $0.trustsFolder = true }
    #expect(try cluster.reply(from: 1, to: "GET a") == "precious")
  }

  // MARK: Stored formats

  @Test("a journal in a newer format is reported as newer, not as damaged", arguments: ["journal", "shared"])
  func newerJournal(file: String) throws {
    let cluster = try makeStoppedCluster()
    // Starting moves the shared writes into the journals.
    try cluster.start(1)
    cluster.kill(1)
    if file == "journal" { try Data().write(to: cluster.folder(of: 1).appending(path: "shared")) }
    try Data("RaftLab3 and records".utf8).write(to: cluster.folder(of: 1).appending(path: file))
    let reason = try startupError(cluster)
    #expect(reason.contains("\"\(file)\" was written by a newer version") && !reason.contains("damaged"), "\(reason)")
  }

  @Test("with --trust-folder, a folder that contains only a format 1 journal is upgraded")
  func format1Journal() throws {
    let cluster = try TestCluster(of: 1, startingServers: false)
    let journal = cluster.folder(of: 1).appending(path: "journal")
    try FileManager.default.createDirectory(at: cluster.folder(of: 1), withIntermediateDirectories: true)
    // The first frame of the example in Notes/reference/journal-format.md: term 3, with a vote for S2.
    let frame: [UInt8] = [10, 0, 0, 0, 0x59, 0x4b, 0xd6, 0xdb, 1, 3, 0, 0, 0, 0, 0, 0, 0, 2, 0x07, 0xdb, 0xaf, 0xc1]
    try Data("RaftLab1".utf8 + frame).write(to: journal)
    try cluster.start(1) { $0.trustsFolder = true }
    #expect(try cluster.reply(from: 1, to: "SET a upgraded") == "+OK")
    cluster.kill(1)
    #expect(try Data(contentsOf: journal).starts(with: "RaftLab2".utf8 + frame))
    try cluster.start(1)
    #expect(try cluster.reply(from: 1, to: "GET a") == "upgraded")
  }

  /// Three stopped servers with two groups, in the folders of a fixture.
  private func makeCluster(from fixture: String) throws -> TestCluster {
    let cluster = try TestCluster(of: 3, groups: 2, startingServers: false) {
      $0.settings.election = NodeConfiguration.settings.election
    }
    for id in cluster.servers {
      let folder = URL(filePath: #filePath).deletingLastPathComponent().appending(path: "Fixtures/\(fixture)/\(id)")
      try FileManager.default.copyContents(at: folder, to: cluster.folder(of: id))
    }
    return cluster
  }

  /// Format 1 was written by version 2. It has a snapshot, a shared journal, and an `INCR` of `007`. Format 2 is
  /// the same cluster after an upgrade, a `WATCH`, a binary key and a further snapshot. Version 6 wrote the other two:
  /// one by migrating format 1, which leaves that version's commands in the log, and one from empty folders.
  @Test(
    "folders in every format keep all their data across two starts",
    arguments: ["format-1", "format-2", "format-1-migrated", "version-6"])
  func fixtures(name: String) throws {
    let cluster = try makeCluster(from: name)
    for _ in 1...2 {
      for id in cluster.servers { try cluster.start(id) }
      let client = try cluster.connect(to: 2)
      for (command, reply) in [
        ("GET early", "one+two"), ("GET ключ", "значение"), ("GET n", "8"), ("GET gone", "$-1"), ("GET once", "2"),
        ("GET both", "3"), (#"GET "\xff""#, name.hasPrefix("format-1") ? "$-1" : "binary"), ("SELECT 1", "+OK"),
        ("GET early", "other"), ("GET both", "3"), ("DBSIZE", ":2"),
      ] { #expect(try cluster.reply(to: command, of: client) == reply, "\(command)") }
      try cluster.run(
        until: { cluster.nodes.values.allSatisfy { $0.network.connected.count == 2 } }, "all servers to connect")
      for id in cluster.servers { cluster.kill(id) }
    }
  }

  @Test("a format 1 folder is validated before it is migrated")
  func oldFolders() throws {
    let cluster = try makeCluster(from: "format-1")
    #expect(try startupError(cluster) { $0.groups = 1 }.contains("start the server with --groups 2"))
    #expect(try startupError(cluster) { $0.lesson = 3 }.contains("--lesson 5 or later"))
    try FileManager.default.removeItem(at: cluster.folder(of: 1).appending(path: "journal"))
    #expect(try startupError(cluster).contains("S1"))
    for file in ["1-journal", "shared"] {
      try? FileManager.default.removeItem(at: cluster.folder(of: 1).appending(path: file))
    }
    #expect(try startupError(cluster).contains("\"journal\" is missing or empty"))
  }

  @Test("format 1 is readable even if the cluster name contains a line break")
  func oldNames() throws {
    // The last line of `owner` is the random number of the server's folder, and `others` has those of its peers.
    let record = try FolderRecord.format1(owner: Array("S2 of a\nb\n77".utf8), others: Array("1 5\n".utf8))
    #expect(record.server == 2 && record.cluster == "a\nb" && record.folders == [1: 5, 2: 77])
  }
}
