import Bytes
import FileDisk
import Foundation
import Persistence
import SimulatedSystem
import TestTraits
import Testing
import Vocabulary

@testable import Cluster

/// The power fails at every single call that a server makes to the system. What the server has told others must be on
/// the disk by then.
@Suite("Power loss", .deadline, .serialized, .blocking)
struct PowerLossTests {
  @Test("acknowledged writes survive a power loss", arguments: SimulatedSystem.Loss.allCases)
  func clients(losing loss: SimulatedSystem.Loss) throws {
    var configuration = try SingleServer.configuration(of: [1])
    configuration.groups = 2
    var (call, hasFailed) = (0, true)
    while hasFailed {
      call += TestSize.choose(quick: 19, full: 1)
      let system = SimulatedSystem(.call(call, code: EIO), maxChunkBytes: 64)
      let counts = try count(on: system, configuration)
      hasFailed = system.callsMade.count >= call
      system.crash(losing: loss)
      let found = try countAgain(on: system, configuration)
      let name = hasFailed ? system.callsMade[call - 1] : "no failure"
      try #require(
        zip(counts, found).allSatisfy { ($0...$0 + 1).contains($1) },
        "\(name), call \(call): expected the acknowledged counts \(counts), but the server recovered \(found)")
      system.crash(losing: loss)
      let next = try SingleServer(on: system, configuration).replies(to: "GET n")
      try #require(next == found.map { "\($0 + 2)" }, "call \(call): expected the counts to survive a second crash")
    }
    #expect(call > 60, "Expected the scenario to make more system calls.")
  }

  @Test("100 groups share a few syncs, and their writes survive a power loss")
  func sharedSyncs() throws {
    var configuration = try SingleServer.configuration(of: [1])
    configuration.groups = 100
    let system = SimulatedSystem(maxChunkBytes: 1 << 16)
    do {
      let server = try SingleServer(on: system, configuration)
      _ = try server.replies(to: "INCR n")
      let before = system.callsMade.count
      _ = try server.replies(to: "INCR n")
      #expect((1...10).contains(system.callsMade.dropFirst(before).count { $0 == "sync" }))
    }
    system.crash()
    #expect(try Set(SingleServer(on: system, configuration).replies(to: "GET n")) == ["2"])
  }

  private static let long = String(repeating: "x", count: 500)

  /// Counts in both groups, until the system fails, and returns how far the clients have got.
  private func count(on system: SimulatedSystem, _ configuration: NodeConfiguration) throws -> [Int] {
    var counts = [0, 0]
    guard let server = try? SingleServer(on: system, configuration) else { return counts }
    do {
      for command in ["SET a \(Self.long)", "DEL a"] {
        _ = try server.replies(to: command)
        // The server goes on while the snapshot is taken.
        server.adminCommand("RAFT SNAPSHOT")
        for _ in 1...2 { counts = try server.replies(to: "INCR n").map { Int($0.dropFirst()) ?? -1 } }
        _ = try server.outcomes()
      }
      // This time nothing changes meanwhile.
      server.adminCommand("RAFT SNAPSHOT")
      _ = try server.outcomes()
    } catch is ClusterFailure {
      // This is what the test is about.
    }
    return counts
  }

  /// What the next process finds. It goes on from there, with a smaller snapshot between two commands.
  private func countAgain(on system: SimulatedSystem, _ configuration: NodeConfiguration) throws -> [Int] {
    let server = try SingleServer(on: system, configuration)
    let found = try server.replies(to: "GET n").map { Int($0) ?? 0 }
    _ = try server.replies(to: "DEL a")
    server.adminCommand("RAFT SNAPSHOT")
    #expect(try server.replies(to: "INCR n") == found.map { ":\($0 + 1)" })
    #expect(try server.outcomes() == ["OK", "OK"])
    #expect(try server.replies(to: "INCR n") == found.map { ":\($0 + 2)" })
    return found
  }

  @Test("granted votes and acknowledged entries survive a power loss", arguments: SimulatedSystem.Loss.allCases)
  func promises(losing loss: SimulatedSystem.Loss) throws {
    let other = try OtherServer()
    let configuration = try SingleServer.configuration(of: [1, 2, 3], other: other.port)
    var (call, hasFailed, promises) = (0, true, 0)
    while hasFailed {
      call += 1
      let system = SimulatedSystem(.call(call, code: EIO), maxChunkBytes: 64)
      try other.speak(to: configuration, on: system)
      hasFailed = system.callsMade.count >= call
      system.crash(losing: loss)
      let files = try FileDisk(folder: configuration.folder, calls: system.calls).files()
      let state = try Recovery(of: files[Journal.file]).state
      for message in try other.takeReceived() {
        promises += 1
        let name = hasFailed ? system.callsMade[call - 1] : "no failure"
        try #require(state.keeps(message), "\(name), call \(call): S1 sent \(message), but recovered \(state)")
      }
    }
    #expect(call > 50 && promises > 100)
  }
}

/// A process on a simulated disk, and two clients of each of its groups. The second client gives orders.
private struct SingleServer {
  let node: Node<TestCluster.Server>
  private var clients: [RedisProbe] = []
  private var administrators: [RedisProbe] = []

  static func configuration(of servers: ServerSet, other: UInt16 = 1) throws -> NodeConfiguration {
    let ports = try TestPorts.take(2)
    var addresses: [ServerID: Address] = [:]
    for id in servers { addresses[id] = Address(host: "127.0.0.1", port: id == 1 ? ports[0] : other) }
    var configuration = try NodeConfiguration(
      1, of: "test", at: addresses, redis: Address(host: "127.0.0.1", port: ports[1]), folder: "server")
    // However slow the machine is, the server itself stands for no election.
    configuration.settings.election.timeout = .seconds(600) ... .seconds(600)
    return configuration
  }

  init(on system: SimulatedSystem, _ configuration: NodeConfiguration) throws {
    var configuration = configuration
    configuration.calls = system.calls
    node = try Node(configuration) { _ in }
    let address = try #require(configuration.redis)
    func connect() throws -> RedisProbe {
      RedisProbe(Connection(try #require(Socket.connecting(to: try address.resolved()))))
    }
    for group in 0..<configuration.groups {
      clients.append(try connect())
      administrators.append(try connect())
      for client in [clients[group], administrators[group]] { client.send("SELECT \(group)") }
    }
    _ = try takeReplies(of: clients + administrators)
  }

  /// The replies of all groups to a command, which arrives in the same round everywhere.
  func replies(to command: String) throws -> [String] {
    for client in clients { client.send(command) }
    return try takeReplies(of: clients)
  }

  /// Sends an admin command, which arrives before the next command.
  func adminCommand(_ adminCommand: String) {
    for administrator in administrators {
      administrator.send(adminCommand)
      _ = administrator.receive()
    }
  }

  /// The outcomes of the admin command.
  func outcomes() throws -> [String] { try takeReplies(of: administrators) }

  private func takeReplies(of clients: [RedisProbe]) throws -> [String] {
    // All of them send before any of them waits, so that their commands share a sync.
    try run { clients.map { $0.receive() }.allSatisfy { $0 > 0 } }
    return clients.map { $0.takeReply() }
  }

  func run(until condition: () throws -> Bool) throws {
    let end = MonotonicInstant.now + .seconds(60)
    while try !condition() {
      guard MonotonicInstant.now < end else { throw NoReply() }
      try node.turn(waitingAtMost: .milliseconds(1))
    }
  }
}

/// A server that has not failed, and does not reply.
private struct NoReply: Error {}

/// S2, as the test plays it: it stands for election, and leads.
private final class OtherServer {
  private let listener: Socket
  private var connections: [Connection] = []
  private var received: [Message] = []

  init() throws { listener = try Socket.listening(at: Address(host: "127.0.0.1", port: 0)) }

  var port: UInt16 { listener.port }

  /// The snapshot of a server that has applied nothing.
  private static let emptyState: [UInt8] = {
    let configuration = Configuration(voters: [1, 2, 3])
    let server = try? TestCluster.Server.boot(1, in: configuration, settings: Settings(), from: DiskImage()).0
    return server?.stateMachineSnapshot?.data ?? []
  }()
  private static let entries = (1...5).map { Entry(term: $0 < 3 ? 2 : 4, .command([UInt8($0)])) }
  private static let messages: [Message] = [
    .requestVote(RequestVote(term: 2, last: .origin)),
    .appendEntries(AppendEntries(term: 2, previous: .origin, entries: Array(entries[..<2]), commitIndex: 1)),
    // S3 has led in between, and this entry of its is replaced.
    .appendEntries(
      AppendEntries(
        term: 3, previous: LogPosition(term: 2, index: 2), entries: [Entry(term: 3, .command([9]))], commitIndex: 1)),
    .requestVoteInTransfer(RequestVote(term: 4, last: LogPosition(term: 3, index: 3))),
    .appendEntries(
      AppendEntries(term: 4, previous: LogPosition(term: 2, index: 2), entries: Array(entries[2...]), commitIndex: 4)),
    .installSnapshot(
      InstallSnapshot(
        term: 5,
        snapshot: SnapshotMetadata(
          last: LogPosition(term: 5, index: 9), configuration: Configuration(voters: [1, 2, 3])),
        offset: 0, data: emptyState, isLast: true)),
  ]

  /// Sends the messages to S1, each when the reply to the one before has arrived, until S1 fails.
  func speak(to configuration: NodeConfiguration, on system: SimulatedSystem) throws {
    do {
      let server = try SingleServer(on: system, configuration)
      let address = try #require(configuration.addresses[1])
      let connection = Connection(try #require(Socket.connecting(to: try address.resolved())))
      connections.append(connection)
      connection.send(
        PeerFrame.greeting(Greeting(cluster: "test", sender: 2, receiver: 1, address: "x:1", incarnation: 2)).bytes)
      for (number, message) in Self.messages.enumerated() {
        connection.send(PeerFrame.message(message).bytes)
        try server.run {
          connection.flush()
          try receive()
          // A snapshot that cannot be stored is not answered.
          return received.count > number || server.node.servers[0].snapshots.failure != nil
        }
      }
    } catch is ClusterFailure {
      // This is what the test is about.
    }
  }

  private func receive() throws {
    while let socket = listener.accepted() { connections.append(Connection(socket)) }
    for connection in connections {
      connection.receive(limit: 1 << 20)
      while let frame = try PeerFrame.take(from: connection) {
        if case .message(let message, _) = frame { received.append(message) }
      }
    }
  }

  /// Everything that S1 has sent before it failed.
  func takeReceived() throws -> [Message] {
    try receive()
    defer { (received, connections) = ([], []) }
    return received
  }
}

extension PersistentState {
  /// Whether the state holds what a message has promised.
  fileprivate func keeps(_ message: Message) -> Bool {
    guard message.term <= term else { return false }
    let last = LogPosition(term: entries.last?.term ?? base.term, index: base.index.advanced(by: entries.count))
    return switch message {
    case .requestVoteReply(let reply) where reply.granted: term > reply.term || vote == 2
    case .appendEntriesReply(let reply): reply.outcome == .matched(through: last.index) || term > reply.term
    case .installSnapshotReply(let reply): reply.outcome == .installed(through: last.index)
    default: false
    }
  }
}
