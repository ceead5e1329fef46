import Bytes
import FileDisk
import Foundation
import Persistence
import SimulatedSystem
import TestTraits
import Testing
import Vocabulary

@testable import Cluster

/// Cuts the power at each system call that a server makes. Everything that the server has acknowledged must be durable
/// by then.
@Suite("Power loss", .deadline, .serialized, .blocking)
struct PowerLossTests {
  @Test("acknowledged writes survive a power loss", arguments: SimulatedSystem.Loss.allCases)
  func clients(losing loss: SimulatedSystem.Loss) throws {
    var configuration = try SingleServer.configuration(of: [1])
    configuration.groups = 2
    var call = 0
    var hasFailed = true
    while hasFailed {
      call += TestSize.choose(quick: 19, full: 1)
      // An in-memory file system, in which the system call with this number fails.
      let system = SimulatedSystem(.call(call, code: EIO), maxChunkBytes: 64)
      let counts = try incrementUntilFailure(on: system, configuration)
      hasFailed = system.callsMade.count >= call

      system.crash(losing: loss)
      let recoveredCounts = try recoverAndIncrement(on: system, configuration)
      let callName = hasFailed ? system.callsMade[call - 1] : "no failure"
      try #require(
        zip(counts, recoveredCounts).allSatisfy { ($0...$0 + 1).contains($1) },
        "\(callName), call \(call): expected the acknowledged counts \(counts), but the server recovered \(recoveredCounts)"
      )

      system.crash(losing: loss)
      let finalCounts = try SingleServer(on: system, configuration).replies(to: "GET n")
      try #require(
        finalCounts == recoveredCounts.map { "\($0 + 2)" },
        "call \(call): expected the counts to survive a second crash")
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
      let callsBefore = system.callsMade.count
      _ = try server.replies(to: "INCR n")
      #expect((1...10).contains(system.callsMade.dropFirst(callsBefore).count { $0 == "sync" }))
    }
    system.crash()
    #expect(try Set(SingleServer(on: system, configuration).replies(to: "GET n")) == ["2"])
  }

  private static let longValue = String(repeating: "x", count: 500)

  /// Increments a counter in both groups until a system call fails, and returns the last acknowledged values.
  private func incrementUntilFailure(on system: SimulatedSystem, _ configuration: NodeConfiguration) throws -> [Int] {
    var counts = [0, 0]
    guard let server = try? SingleServer(on: system, configuration) else { return counts }
    do {
      for command in ["SET a \(Self.longValue)", "DEL a"] {
        _ = try server.replies(to: command)
        // The server keeps serving while it takes the snapshot.
        server.sendAdminCommand("RAFT SNAPSHOT")
        for _ in 1...2 { counts = try server.replies(to: "INCR n").map { Int($0.dropFirst()) ?? -1 } }
        _ = try server.adminReplies()
      }
      // No writes arrive during this snapshot.
      server.sendAdminCommand("RAFT SNAPSHOT")
      _ = try server.adminReplies()
    } catch is ClusterFailure {
      // The injected fault has stopped the server.
    }
    return counts
  }

  /// Restarts the server and returns the recovered counters. It then increments them twice, around a smaller snapshot.
  private func recoverAndIncrement(on system: SimulatedSystem, _ configuration: NodeConfiguration) throws -> [Int] {
    let server = try SingleServer(on: system, configuration)
    let recoveredCounts = try server.replies(to: "GET n").map { Int($0) ?? 0 }
    _ = try server.replies(to: "DEL a")
    server.sendAdminCommand("RAFT SNAPSHOT")
    #expect(try server.replies(to: "INCR n") == recoveredCounts.map { ":\($0 + 1)" })
    #expect(try server.adminReplies() == ["OK", "OK"])
    #expect(try server.replies(to: "INCR n") == recoveredCounts.map { ":\($0 + 2)" })
    return recoveredCounts
  }

  /// Each reply is a promise that the vote or the entries are durable.
  @Test("granted votes and acknowledged entries survive a power loss", arguments: SimulatedSystem.Loss.allCases)
  func promises(losing loss: SimulatedSystem.Loss) throws {
    let peer = try ScriptedPeer()
    let configuration = try SingleServer.configuration(of: [1, 2, 3], peerPort: peer.port)
    var call = 0
    var hasFailed = true
    var replyCount = 0
    while hasFailed {
      call += 1
      let system = SimulatedSystem(.call(call, code: EIO), maxChunkBytes: 64)
      try peer.sendMessages(to: configuration, on: system)
      hasFailed = system.callsMade.count >= call

      system.crash(losing: loss)
      let files = try FileDisk(folder: configuration.folder, calls: system.calls).files()
      let state = try Recovery(of: files[Journal.file]).state
      for message in try peer.takeReceived() {
        replyCount += 1
        let callName = hasFailed ? system.callsMade[call - 1] : "no failure"
        try #require(
          state.containsWhatWasAcknowledged(by: message),
          "\(callName), call \(call): S1 sent \(message), but recovered \(state)")
      }
    }
    #expect(call > 50 && replyCount > 100)
  }
}

/// A node on a simulated disk. Each of its groups has one client for data commands and one for admin commands.
private struct SingleServer {
  let node: Node<TestCluster.Server>
  private var clients: [RedisTestClient] = []
  private var administrators: [RedisTestClient] = []

  static func configuration(of servers: ServerSet, peerPort: UInt16 = 1) throws -> NodeConfiguration {
    let ports = try TestPorts.take(2)
    var addresses: [ServerID: Address] = [:]
    for id in servers { addresses[id] = Address(host: "127.0.0.1", port: id == 1 ? ports[0] : peerPort) }
    var configuration = try NodeConfiguration(
      1, of: "test", at: addresses, redis: Address(host: "127.0.0.1", port: ports[1]), folder: "server")
    // However slow the machine is, the server starts no election itself.
    configuration.settings.election.timeout = .seconds(600) ... .seconds(600)
    return configuration
  }

  init(on system: SimulatedSystem, _ configuration: NodeConfiguration) throws {
    var configuration = configuration
    configuration.calls = system.calls
    node = try Node(configuration) { _ in }
    let address = try #require(configuration.redis)
    func connect() throws -> RedisTestClient {
      RedisTestClient(Connection(try #require(Socket.connecting(to: try address.resolved()))))
    }
    for group in 0..<configuration.groups {
      clients.append(try connect())
      administrators.append(try connect())
      for client in [clients[group], administrators[group]] { client.send("SELECT \(group)") }
    }
    _ = try takeReplies(of: clients + administrators)
  }

  /// Sends a command to all groups in the same iteration of the event loop, and returns their replies.
  func replies(to command: String) throws -> [String] {
    for client in clients { client.send(command) }
    return try takeReplies(of: clients)
  }

  /// Sends an admin command, which arrives before the next command.
  func sendAdminCommand(_ command: String) {
    for administrator in administrators {
      administrator.send(command)
      _ = administrator.pollReplyCount()
    }
  }

  /// Waits for each group's reply to the admin command.
  func adminReplies() throws -> [String] { try takeReplies(of: administrators) }

  private func takeReplies(of clients: [RedisTestClient]) throws -> [String] {
    // All of them send before any of them waits, so that their commands share a sync.
    try run { clients.map { $0.pollReplyCount() }.allSatisfy { $0 > 0 } }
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

/// The server neither failed nor replied in time.
private struct NoReply: Error {}

/// A stub for S2, which sends a fixed sequence of requests as a candidate and as a leader, and records S1's replies.
private final class ScriptedPeer {
  private let listener: Socket
  private var connections: [Connection] = []
  private var received: [Message] = []

  init() throws { listener = try Socket.listening(at: Address(host: "127.0.0.1", port: 0)) }

  var port: UInt16 { listener.port }

  /// The snapshot of a server that has applied nothing.
  private static let emptyState: [UInt8] = {
    let configuration = Configuration(voters: [1, 2, 3])
    guard let (server, _) = try? TestCluster.Server.boot(1, in: configuration, settings: Settings(), from: DiskImage())
    else { return [] }
    return server.stateMachineSnapshot?.data ?? []
  }()
  private static let entries = (1...5).map { Entry(term: $0 < 3 ? 2 : 4, .command([UInt8($0)])) }
  private static let messages: [Message] = [
    .requestVote(RequestVote(term: 2, last: .origin)),
    .appendEntries(AppendEntries(term: 2, previous: .origin, entries: Array(entries[..<2]), commitIndex: 1)),
    // An entry from the leader of term 3, which the leader of term 4 then replaces.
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
  func sendMessages(to configuration: NodeConfiguration, on system: SimulatedSystem) throws {
    do {
      let server = try SingleServer(on: system, configuration)
      let address = try #require(configuration.addresses[1])
      let connection = Connection(try #require(Socket.connecting(to: try address.resolved())))
      connections.append(connection)
      let identity = ClusterIdentity(founders: [1, 2, 3], folders: [2: 2, 3: 3])
      let greeting = Greeting(cluster: "test", sender: 2, receiver: 1, address: "x:1", identity: identity)
      connection.send(PeerFrame.greeting(greeting).bytes)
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
      // The injected fault has stopped the server.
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
    defer {
      received = []
      connections = []
    }
    return received
  }
}

extension PersistentState {
  /// Whether the state contains the vote, entries or snapshot of a reply.
  fileprivate func containsWhatWasAcknowledged(by message: Message) -> Bool {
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
