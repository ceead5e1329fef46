import TestTraits
import Testing
import Vocabulary

@testable import Cluster

/// Each connection starts with a *greeting*, a frame that identifies the sender, its cluster and its data folder.
@Suite("Connections between servers", .deadline)
struct NetworkTests {
  private let clock = TestClock()

  /// Runs the processes until a condition holds, however slow the machine is.
  private func run(_ processes: TestProcess..., until condition: () -> Bool) throws {
    let end = MonotonicInstant.now + .seconds(60)
    while !condition() {
      guard MonotonicInstant.now < end else { throw ClusterFailure("timed out after a minute") }
      for process in processes { process.turn() }
      clock.advance(by: .milliseconds(5))
    }
  }

  @Test("servers that join later discover each other through the first server")
  func introductions() throws {
    let addresses = try TestPorts.take(3).map { Address(host: "127.0.0.1", port: $0) }
    let first = try TestProcess(1, at: [1: addresses[0]], clock)
    let second = try TestProcess(4, at: [1: addresses[0], 4: addresses[1]], clock)
    try run(first, second) { first.connected == [4] && second.connected == [1] }
    let third = try TestProcess(5, at: [1: addresses[0], 5: addresses[2]], clock)
    try run(first, second, third) { second.connected == [1, 5] && third.connected == [1, 4] }
  }

  @Test("a server that reuses another server's address replaces it as a peer")
  func reusedAddress() throws {
    let addresses = try TestPorts.take(3).map { Address(host: "127.0.0.1", port: $0) }
    let first = try TestProcess(1, at: [1: addresses[0], 2: addresses[1], 3: addresses[2]], clock)
    let third = try TestProcess(3, at: [1: addresses[0], 2: addresses[1], 3: addresses[2]], clock)
    let replacement = try TestProcess(4, at: [1: addresses[0], 4: addresses[1]], clock)
    try run(first, third, replacement) { first.connected == [3, 4] && third.connected == [1, 4] }
    let deadline = clock.now() + .seconds(3)
    try run(first, third, replacement) { clock.now() > deadline }
    #expect(!first.knows(2) && !third.knows(2) && !replacement.knows(2))
  }

  @Test("a server starts even if a peer's host cannot be resolved, and logs the error once")
  func unknownHosts() throws {
    let addresses = try TestPorts.take(2).map { Address(host: "127.0.0.1", port: $0) }
    // A DNS label has at most 63 characters, so resolution fails without contacting a name server.
    let unresolvable = Address(host: String(repeating: "x", count: 70) + ".invalid", port: 1)
    let first = try TestProcess(1, at: [1: addresses[0], 2: addresses[1], 3: unresolvable], clock)
    let second = try TestProcess(2, at: [1: addresses[0], 2: addresses[1]], clock)
    func hasLoggedError() -> Bool { first.logLines.contains { $0.contains("cannot resolve the address of S3") } }
    try run(first, second) { first.connected == [2] && hasLoggedError() }
    let deadline = clock.now() + .seconds(3)
    try run(first) { clock.now() > deadline }
    #expect(first.logLines.count == 1)
  }

  @Test("a server closes connections that send no greeting or are superseded by a reconnect")
  func oldConnections() throws {
    let address = Address(host: "127.0.0.1", port: try TestPorts.take(1)[0])
    let process = try TestProcess(1, at: [1: address], clock)
    func connect(greeting: Bool) throws -> Connection {
      let connection = Connection(try #require(Socket.connecting(to: try address.resolved())))
      let frame = PeerFrame.greeting(
        Greeting(cluster: "test", sender: 2, receiver: 1, address: "127.0.0.1:1", incarnation: 2))
      if greeting { connection.send(frame.bytes) }
      return connection
    }
    func isOpen(_ connection: Connection) -> Bool {
      connection.flush()
      connection.receive(limit: 1 << 10)
      return connection.isOpen
    }

    let silentConnection = try connect(greeting: false)
    let oldConnection = try connect(greeting: true)
    try run(process) { isOpen(oldConnection) && process.logLines.count == 1 }
    let newConnection = try connect(greeting: true)
    try run(process) { isOpen(newConnection) && !isOpen(oldConnection) }
    #expect(isOpen(silentConnection))

    clock.advance(by: .seconds(10))
    try run(process) { !isOpen(silentConnection) }
    #expect(isOpen(newConnection))
  }

  @Test("a connection is replaced if its keep-alives go unanswered, but not when it is idle or the process pauses")
  func silence() throws {
    let addresses = try TestPorts.take(2).map { Address(host: "127.0.0.1", port: $0) }
    let first = try TestProcess(1, at: [1: addresses[0], 2: addresses[1]], clock)
    let second = try TestProcess(2, at: [1: addresses[0], 2: addresses[1]], clock)
    try run(first, second) { first.connected == [2] }
    for step in Array(repeating: 1, count: 20) + [3600, 1] {
      clock.advance(by: .seconds(step))
      for process in [first, second, first, second] { process.turn() }
      try #require(first.connected == [2])
    }

    // The kernel still acknowledges what S2 no longer reads, as a stuck proxy would.
    let start = clock.now()
    try run(first) { first.connected == [] || clock.now() > start + .seconds(7) }
    #expect(first.connected == [] && first.network.silent == [2] && clock.now() > start + .seconds(4))
    try run(first, second) { first.connected == [2] }
    #expect(first.received == [] && second.received == [])
  }

  @Test("a server replies to the parts of a slow frame, and to a client's keep-alives", arguments: [true, false])
  func keepAlives(isClient: Bool) throws {
    let address = Address(host: "127.0.0.1", port: try TestPorts.take(1)[0])
    let process = try TestProcess(1, at: [1: address], clock)
    let connection = Connection(try #require(Socket.connecting(to: try address.resolved())))
    let greeting = isClient ? .clientGreeting(ClientGreeting(cluster: "test")) : Self.greeting()
    // `.alive` is a keep-alive. One is due every second, and `tolerance` is how many of them a server may leave
    // unanswered. The last two items are the first bytes of a frame that never completes.
    for bytes in [greeting.bytes, Notice.alive(tolerance: 0).frame().bytes, [1], [0]] {
      clock.advance(by: .seconds(1))
      connection.send(bytes)
      try run(process) {
        connection.flush()
        connection.receive(limit: 1 << 16)
        return (try? PeerFrame.take(from: connection)) == Notice.alive(tolerance: 1).frame()
      }
    }
    #expect(connection.isOpen)
  }

  private static let request = PeerFrame.message(.requestVote(RequestVote(term: 1, last: .origin)))
  private static let reply = PeerFrame.message(.requestVoteReply(RequestVote.Reply(term: 1, granted: true)))

  @Test("a reply is sent on the connection that carried the request")
  func replies() throws {
    let addresses = try TestPorts.take(3).map { Address(host: "127.0.0.1", port: $0) }
    let first = try TestProcess(1, at: [1: addresses[0], 2: addresses[1]], clock)
    // S2 cannot connect to S1.
    let second = try TestProcess(2, at: [1: addresses[2], 2: addresses[1]], clock)
    try run(first, second) { first.connected == [2] }
    first.network.send(Self.request, to: 2)
    try run(first, second) { second.received == [Self.request] }
    second.network.send(Self.reply, to: 1)
    try run(first, second) { first.received == [Self.reply] }
  }

  /// `folder` is the random number of the sender's data folder. S9 has founded the cluster.
  private static func greeting(of sender: ServerID = 2, in cluster: String = "test", folder: UInt64 = 2) -> PeerFrame {
    let identity = ClusterIdentity(founders: [9], folders: [9: 9, sender: folder], isEstablished: true)
    return .greeting(Greeting(cluster: cluster, sender: sender, receiver: 1, address: "x:1", identity: identity))
  }

  @Test(
    "after a reconnect, replies are accepted only from the same server with the same data folder",
    arguments: [
      (greeting(folder: 9), "S2 has a different data folder"), (greeting(in: "other"), "got other"),
      (greeting(of: 3), "a greeting from S2"), (reply, "a greeting from S2"),
    ])
  func otherEnds(firstFrame: PeerFrame, reason: String) throws {
    let addresses = try TestPorts.take(2).map { Address(host: "127.0.0.1", port: $0) }
    let listener = try Socket.listening(at: addresses[1])
    let process = try TestProcess(1, at: [1: addresses[0], 2: addresses[1]], clock)
    /// Acts as S2: accepts each connection, and sends a frame followed by a vote.
    func acceptAndReply(after firstFrame: PeerFrame, until condition: () -> Bool) throws {
      var connection: Connection?
      try run(process) {
        if let socket = listener.accepted() {
          connection = Connection(socket)
          connection?.send(firstFrame.bytes + Self.reply.bytes)
        }
        connection?.flush()
        return condition()
      }
    }
    try acceptAndReply(after: Self.greeting()) { process.received.count == 1 }
    try acceptAndReply(after: firstFrame) { process.received.count > 1 || process.network.refusals > 0 }
    #expect(process.received == [Self.reply])
    #expect(process.logLines.last?.contains(reason) == true)
  }

  @Test("an invalid frame closes the connection")
  func nonsense() throws {
    let address = Address(host: "127.0.0.1", port: try TestPorts.take(1)[0])
    let process = try TestProcess(1, at: [1: address], clock)
    let connection = Connection(try #require(Socket.connecting(to: try address.resolved())))
    connection.send(PeerFrame.framed([99]))
    // The process's clock does not advance, so the timeout for a missing greeting cannot be what closes the connection.
    let end = MonotonicInstant.now + .seconds(30)
    while connection.isOpen, .now < end {
      connection.flush()
      process.turn()
      connection.receive(limit: 1 << 10)
    }
    #expect(!connection.isOpen)
    #expect(process.logLines.count == 1)
  }
}

/// A node's network layer, without its Raft servers.
private final class TestProcess {
  private final class LogLines { var lines: [String] = [] }

  private let log = LogLines()
  var logLines: [String] { log.lines }
  private(set) var received: [PeerFrame] = []
  let network: NodeNetwork
  private var clientIDs: ClientIDAllocator
  private let clock: TestClock

  init(_ id: ServerID, at addresses: [ServerID: Address], _ clock: TestClock) throws {
    var configuration = try NodeConfiguration(id, of: "test", at: addresses, redis: nil, folder: "")
    configuration.now = clock.now
    configuration.isJoining = true
    self.clock = clock
    let registry = PeerRegistry(
      FolderRecord(for: configuration, number: UInt64(id.number)), for: configuration, logs: [])
    network = try NodeNetwork(configuration, registry) { [log] in log.lines.append($0) }
    clientIDs = ClientIDAllocator(at: id, startedAt: 0)
  }

  var connected: ServerSet { network.connected }
  func knows(_ id: ServerID) -> Bool { network.knows(id) }

  /// Runs one iteration of the event loop.
  func turn() {
    network.connect(at: clock.now())
    network.flush()
    var sockets = WatchedSockets()
    network.watch(&sockets)
    sockets.wait(until: .now + .milliseconds(1))
    network.receive(sockets, using: &clientIDs, deliver: { frame, _ in received.append(frame) })
  }
}
