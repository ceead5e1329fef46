import Availability
import Checkers
import KeyValue
import Persistence
import Reads
import Simulator
import TestTraits
import Testing
import Vocabulary

/// Records its commands. The command `[0]` is a read, `[13]` is a fatal error, and `[14]` is a fatal error that
/// violates the requirements of `apply` by returning a result for every command.
private struct FailingMachine: ReadableMachine {
  private(set) var serialized: [UInt8] = []
  private(set) var fatalErrorMessage: String?
  private(set) var events: [ServerEvent] = []

  init() {}
  init(serialized bytes: [UInt8]) { serialized = bytes }

  func read(_ command: [UInt8]) -> [UInt8]? { command == [0] ? serialized : nil }
  mutating func observe(_ event: ServerEvent) { events.append(event) }

  mutating func apply(_ commands: [[UInt8]]) -> [[UInt8]] {
    for (offset, command) in commands.enumerated() {
      if command == [13] || command == [14] {
        fatalErrorMessage = "injected error"
        return command == [13] ? Array(commands[..<offset]) : commands
      }
      serialized += command
    }
    return commands
  }
}

@Suite("Fatal errors of a state machine", .deadline)
struct FatalErrorTests {
  /// The services of lessons 6 and 8, each on top of lesson 7's Raft server.
  private typealias Service = ServiceServer<FailingMachine, AvailableServer>
  private typealias ReadServer = ReadingServer<FailingMachine, AvailableServer>

  private let voters = Configuration(voters: [1, 2, 3])

  private func entry(_ call: Request.Call, number: UInt64 = 1, at seconds: Int = 0) -> Entry {
    let command = LogCommand(Request(number: number, call), at: .seconds(seconds), limits: SessionLimits())
    return Entry(term: 1, .command(command.bytes))
  }

  /// Entries that open three sessions, then a batch of three commands whose second is `fatal` (index 5), and then
  /// further entries.
  private func log(fatal: UInt8) -> [Entry] {
    [
      entry(.open), entry(.open), entry(.open), entry(.command([7], in: 1)), entry(.command([fatal], in: 2)),
      entry(.command([8], in: 3)), entry(.command([8], in: 99)), entry(.open),
      entry(.command([9], in: 1), number: 2, at: 1), Entry(term: 1, .configuration(voters)),
    ]
  }

  @Test("a replica stops before the failed entry, however the entries are grouped", arguments: 1...10)
  func replica(groupSize: Int) {
    let entries = log(fatal: 13).enumerated().map { CommittedEntry($1, at: Index(UInt64($0 + 1))) }
    // A replica is a server's state machine together with its client sessions.
    var replica = Replica<FailingMachine>()
    let answers = stride(from: 0, to: entries.count, by: groupSize).flatMap { start in
      replica.apply(Array(entries[start...].prefix(groupSize)))
    }
    #expect(answers == [.opened(1), .opened(2), .opened(3), .done([7]), nil, nil, nil, nil, nil, nil])
    #expect(replica.applied == 4 && replica.machine.serialized == [7] && replica.sessions.count == 3)
  }

  @Test("no result of a batch is trusted if the state machine does not show which command failed")
  func ambiguousBatch() {
    var replica = Replica<FailingMachine>()
    let answers = replica.apply(log(fatal: 14).enumerated().map { CommittedEntry($1, at: Index(UInt64($0 + 1))) })
    #expect(answers.compactMap { $0 } == [.opened(1), .opened(2), .opened(3)])
    #expect(replica.applied == 3)
  }

  @Test("a failed server reports the cause and the index, and neither takes nor restores a snapshot")
  func service() throws {
    var (server, _) = try Service.boot(1, in: voters, settings: Settings(), from: DiskImage())
    let request = AppendEntries(term: 1, previous: .origin, entries: log(fatal: 13), commitIndex: 10)
    _ = server.receive(.appendEntries(request), from: 2)
    let reason = "the state machine failed at index 5: injected error"
    #expect(server.stateMachineFailure == reason)
    #expect(server.machine.events == [.followingStarted(FollowedLeader(2, in: 1)), .failed(reason)])
    #expect(server.stateMachineSnapshot == nil)
    #expect(server.compact(through: 4, []).0 == .outdated(by: .origin))

    let metadata = SnapshotMetadata(last: LogPosition(term: 1, index: 20), configuration: voters)
    let data = Replica<FailingMachine>().serialized
    _ = server.receive(
      .installSnapshot(InstallSnapshot(term: 1, snapshot: metadata, offset: 0, data: data, isLast: true)), from: 2)
    #expect(server.base.index == 20)
    #expect(server.replica.applied == 4 && server.machine.serialized == [7])
  }

  @Test("a failed leader serves neither reads nor read indexes", arguments: [7, 13] as [UInt8])
  func reads(command: UInt8) throws {
    var (server, _) = try ReadServer.boot(1, in: Configuration(voters: [1]), settings: Settings(), from: DiskImage())
    _ = server.receive(Request(number: 1, .open), from: 1)
    let session = server.status.last.index
    var effects = server.receive(Request(number: 2, .command([command], in: session)), from: 1)
    effects += server.receive(Request(number: 3, .command([0], in: session), consistency: .stale), from: 1)
    let readIndexRequest = ReadIndex(term: server.status.term, read: ReadID(client: 2, number: 1))
    effects += server.receive(.readIndex(readIndexRequest), from: 2)
    let servedCount = effects.count { effect in
      switch effect {
      case .respond(let response, _): response.answer == .done([command])
      case .send(.readIndexReply, _): true
      default: false
      }
    }
    #expect(servedCount == (command == 13 ? 0 : 3))
  }

  @Test("the simulator stops each server at the failed entry, also after a restart", arguments: [false, true])
  func simulator(groupCommit: Bool) throws {
    try expectStops(of: Durable<Service>.self, Client(of: [1, 2, 3]), groupCommit: groupCommit)
    try expectStops(of: Durable<ReadServer>.self, ReadingClient(of: [1, 2, 3]), groupCommit: groupCommit)
  }

  private func expectStops<Server: Vocabulary.Service>(
    of type: Server.Type, _ client: Server.Client, groupCommit: Bool
  ) throws {
    var cluster = CheckedCluster<Server>(of: 3, seed: 1)
    cluster.world { $0.groupCommit = groupCommit }
    try cluster.startAll()
    cluster.add([client])
    cluster.call([7], by: 1)
    try cluster.awaitEnd()
    let index = cluster.committed.count + 1
    cluster.call([13], by: 1)
    for _ in 1...4 {
      let violation = try #require(throws: Violation.self) { try cluster.run(for: .seconds(5)) }
      let stopped = try #require(cluster.servers.subtracting(cluster.running).min())
      #expect(violation.explanation == "\(stopped) stopped: the state machine failed at index \(index): injected error")
      try cluster.start(stopped)
    }
    #expect(cluster.calls.map(\.outcome) == [.done([7]), nil])
  }

  @Test("the simulator stops a server that cannot restore a snapshot, and the server does not restart")
  func snapshot() throws {
    var simulation = Simulation<Durable<ReadServer>>(servers: 3, seed: 1)
    _ = try simulation.boot(1)
    let metadata = SnapshotMetadata(last: LogPosition(term: 1, index: 5), configuration: voters)
    let chunk = InstallSnapshot(term: 1, snapshot: metadata, offset: 0, data: [1], isLast: true)
    let step = simulation.inject(.installSnapshot(chunk), from: 2, to: 1)
    let reason = "the snapshot through \(metadata.last) cannot be read: the data is truncated"
    #expect(step?.failure?.hasPrefix(reason) == true)
    #expect(simulation.server(1) == nil)
    let failure = #expect(throws: BootFailure.self) { try simulation.boot(1) }
    #expect(failure?.description.hasPrefix(reason) == true)
  }
}
