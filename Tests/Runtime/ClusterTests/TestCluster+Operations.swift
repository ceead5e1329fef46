import Foundation
import Testing
import Vocabulary

@testable import Cluster

/// The steps that the tests of operating procedures share.
extension TestCluster {
  /// A cluster whose clock advances only as its servers run, so elections take no real time and a busy machine causes
  /// none.
  static func onTestClock(of count: Int, groups: Int = 1, startingServers: Bool = true) throws -> TestCluster {
    try TestCluster(
      of: count, groups: groups, clock: TestClock(), tick: .milliseconds(10), startingServers: startingServers)
  }

  /// A cluster on a test clock that S1 leads, with the same log on every server.
  static func ledByS1(of count: Int) throws -> TestCluster {
    let cluster = try onTestClock(of: count)
    _ = try cluster.makeLeader(1, thenSend: "SET n 0")
    try cluster.awaitReplication()
    return cluster
  }

  /// The folder that holds a server's backup.
  func backup(of id: ServerID) -> URL { folder(of: id).appendingPathExtension("backup") }

  func backUp(_ id: ServerID) throws { try Self.copy(folder(of: id), to: backup(of: id)) }

  /// Replaces a server's files with its backup. By default it recreates the folder, which the server detects as a copy.
  /// `inPlace` overwrites the files, as rolling back a volume snapshot does, which leaves no trace.
  func restoreFolder(of id: ServerID, inPlace: Bool = false) throws {
    if !inPlace { try killAndDeleteFolder(of: id) }
    try Self.copy(backup(of: id), to: folder(of: id))
  }

  /// Copies as `cp -R` does. On macOS, `FileManager` would preserve the files' creation times.
  private static func copy(_ source: URL, to target: URL) throws {
    try FileManager.default.createDirectory(at: target, withIntermediateDirectories: true)
    for (name, data) in try contents(of: source) { try data.write(to: target.appending(path: name)) }
  }

  static func contents(of folder: URL) throws -> [String: Data] {
    let names = try FileManager.default.contentsOfDirectory(atPath: folder.path)
    return Dictionary(uniqueKeysWithValues: try names.map { ($0, try Data(contentsOf: folder.appending(path: $0))) })
  }

  /// Changes the `owner` file of a stopped server, in which it records its options and what it knows about its peers.
  func editOwnerFile(of id: ServerID, _ change: (inout FolderRecord) -> Void) throws {
    let file = folder(of: id).appending(path: FolderRecord.file)
    var record = try FolderRecord(decoding: Array(Data(contentsOf: file)))
    change(&record)
    try Data(record.bytes).write(to: file)
  }

  /// Runs until all founders have met. From then on, a majority can elect a leader.
  func awaitFounding() throws {
    try run(until: { nodes.values.allSatisfy { !$0.servers[0].isFounding } }, "the founders to meet")
  }

  /// Runs until all running servers have committed the same log in every group.
  func awaitReplication() throws {
    try run(
      until: {
        let logs = nodes.values.map { $0.servers.map(\.server.status) }
        return Set(logs.map { $0.map(\.last) }).count == 1
          && logs.joined().allSatisfy { $0.commitIndex == $0.last.index }
      }, "equal logs")
  }

  /// Runs each server's event loop this many times.
  func run(eventLoopTurns turns: Int) throws {
    var turn = 0
    try run(
      until: {
        turn += 1
        return turn > turns
      }, "\(turns) turns")
  }

  /// Runs until no server leads or hears from a leader, which is when none has leader stickiness.
  func awaitNoLeader() throws {
    try run(
      until: { nodes.values.allSatisfy { $0.servers.allSatisfy { $0.server.membership?.isSticky == false } } },
      "the cluster to have no leader")
  }

  /// Transfers leadership to a server, so that it replies from its own state, and returns its reply to a command.
  func makeLeader(_ id: ServerID, thenSend command: String) throws -> String {
    try run(
      until: {
        if leader != id { _ = try reply(from: id, to: "RAFT TRANSFER \(id.number)") }
        return leader == id
      }, "\(id) to lead")
    return try reply(from: id, to: command)
  }
}
