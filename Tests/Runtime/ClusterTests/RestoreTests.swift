import Console
import Foundation
import KeyValue
import Synchronization
import TestTraits
import Testing
import Vocabulary

@testable import Cluster
@testable import raft

@Suite("Restoring a backup", .deadline, .serialized, .blocking)
struct RestoreTests {
  private let cluster: TestCluster

  init() throws { cluster = try TestCluster.onTestClock(of: 3, startingServers: false) }

  /// Verifies a backup whose `service` file records `kind`, restores it as a server, and returns the output.
  @discardableResult
  private func restore(_ kind: ServiceKind?, as id: ServerID = 1, _ options: String...) throws -> String {
    var files = try cluster.filesOfOlderRelease([(kind ?? .keyValue).sampleEntry])
    files["service"] = kind.map { ServiceRecord(kind: $0).bytes }
    let backup = cluster.backup(of: 1)
    let output = Mutex("")
    try FileManager.default.createDirectory(at: backup, withIntermediateDirectories: true)
    for (name, bytes) in files { try Data(bytes).write(to: backup.appending(path: name)) }

    let terminal = Terminal { text, _ in output.withLock { $0 += text } }
    try BackupCommands.verify([backup.path], on: terminal)
    let arguments = [backup.path, "--data", cluster.folder(of: id).path, "--id", "\(id.number)"]
    try BackupCommands.restore(arguments + options, on: terminal)
    return output.withLock { $0 }
  }

  @Test(
    "the printed instructions match the kind of service", arguments: [nil, ServiceKind.keyValue, .typed, .byteLevel])
  func advice(kind: ServiceKind?) throws {
    let text = try restore(kind)
    #expect(text.contains("service: \(kind?.name ?? "unknown")") && text.contains("Not checked"))
    #expect(text.contains("serve --id") == (kind == .keyValue || kind == nil))
    #expect(text.contains("cannot be determined") == (kind == nil))
    let entries = try CourseJournal.state(in: cluster.files(of: 1)["journal"] ?? []).entries
    #expect(entries.count == (kind == .typed ? 3 : 1), "Expected only a typed service to skip its lost positions.")
    #expect(try cluster.files(of: 1)["service"] == ServiceRecord(kind: kind, isRestored: true).bytes)
  }

  /// A typed service (`RaftNode`) numbers its commands. `--min-position` keeps a restored one from reusing numbers.
  @Test("a minimum command position becomes a command in a new session, for a typed service only")
  func minPosition() throws {
    for (kind, position) in [(ServiceKind.keyValue, 5), (.byteLevel, 5), (.typed, 0), (.typed, 1 << 62 + 1)] {
      #expect(throws: CommandError.self) { try restore(kind, "--min-position", "\(position)") }
    }
    #expect(try !restore(.typed, "--min-position", "258").contains("warning"))

    let entries = try CourseJournal.state(in: cluster.files(of: 1)["journal"] ?? []).entries
    let calls = entries.map { entry -> LogCommand.Call? in
      if case .command(let bytes) = entry.content { LogCommand(bytes)?.call } else { nil }
    }
    try #require(entries.map(\.term) == [1, 1, 1])
    #expect(calls[1] == .open(NodeConfiguration.settings.service.sessions))
    // The tag 0xC2, followed by 258 in little-endian order.
    #expect(calls[2] == .command([0xC2, 2, 1, 0, 0, 0, 0, 0, 0], in: 2))
  }

  @Test("a second restored server executes nothing while it waits for the first, and then stops")
  func everyMember() throws {
    for id in [1, 2] as ServerSet { try restore(.keyValue, as: id) }
    try cluster.start(1, withAddressesOf: [1])
    try cluster.start(2)
    let second = try #require(cluster.nodes[2])
    let last = second.server.status.last

    second.servers[0].requests.append((Request(number: 1, .open), from: second.clientIDs.allocate()))
    try second.turn(waitingAtMost: .zero)

    #expect(try cluster.awaitStopReason(of: 2).contains("on one server only"))
    #expect(second.server.status.last == last)
    #expect(try cluster.reply(from: 1, to: "SET k v") == "+OK")
  }

  @Test("a server restored with the original --servers accepts a new member, and rejects a returning old one")
  func originalServerList() throws {
    try cluster.start(3, withAddressesOf: [3])
    cluster.kill(3)
    try restore(.keyValue)
    try cluster.startJoining(2)
    try cluster.start(1)
    #expect(try cluster.adminCommand(1, "ADD 2").hasPrefix("done"))
    cluster.kill(1)
    for id in [3, 1] as ServerSet { try cluster.start(id) }
    try cluster.awaitLogLine("S1 closed its connection to S3: the log of S3 belongs to another cluster")
    #expect(try cluster.reply(from: 1, to: "SET k v") == "+OK")
  }
}
