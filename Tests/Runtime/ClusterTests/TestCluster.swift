import Availability
import FileDisk
import Foundation
import KeyValue
import Persistence
import Reads
import Testing
import Vocabulary

@testable import Cluster
@testable import raft

/// A cluster of servers with real disks and sockets, all on the test's thread. They run one iteration (a *turn*) of
/// their event loops after another, so a test waits for a state and never for a duration.
final class TestCluster {
  typealias Server = Durable<ReadingServer<Batched<RedisStore>, PacedServer<PassthroughExecutor, AvailableServer>>>
  /// The same server without `PacedServer`, which applies entries one per event. The simulator's rules require that
  /// committed entries are applied at once.
  typealias ServerForSimulator = Durable<ReadingServer<Batched<RedisStore>, AvailableServer>>

  private(set) var nodes: [ServerID: Node<Server>] = [:]
  private(set) var servers: ServerSet
  private(set) var addresses: [ServerID: Address] = [:]
  private var redisPorts: [ServerID: UInt16] = [:]
  private(set) var statusPorts: [ServerID: UInt16] = [:]
  private let folder: URL
  /// The servers' diagnostic messages.
  private(set) var logLines: [String] = []

  /// The timeout for an awaited state. It is generous, because the machine may be slow.
  private static let maxWait = Duration.seconds(120)
  /// The maximum that one round of turns counts toward `maxWait`. A longer round has been waiting for a CPU.
  private static let maxRound = Duration.milliseconds(20)

  /// An optional proxy through which the other servers reach one of them, and which a test can cut.
  private(set) var proxy: TrialLink?
  private var proxiedServer: ServerID?

  private let groups: Int
  /// Changes the options with which a server starts.
  var options: (inout NodeConfiguration) -> Void
  /// The cluster name with which a server starts.
  var name = "test"

  /// The system calls for each server's disk. Servers beyond the end of the array use the real ones.
  private let disks: [SystemCalls]
  /// The servers' clock, or nil for the system clock.
  private let clock: TestClock?
  /// How far that clock advances each time all servers have had a turn.
  private let tick: Duration

  init(
    of count: Int, proxying proxiedServer: ServerID? = nil, groups: Int = 1, on disks: [SystemCalls] = [],
    clock: TestClock? = nil, tick: Duration = .zero, startingServers: Bool = true,
    options: @escaping (inout NodeConfiguration) -> Void = { _ in }
  ) throws {
    self.options = options
    self.groups = groups
    self.disks = disks
    self.clock = clock
    self.tick = tick
    servers = ServerSet((1...count).map { ServerID($0) })
    folder = FileManager.default.temporaryDirectory.appending(path: "cluster-\(UUID())")
    for id in servers { try allocatePorts(for: id) }
    if let proxiedServer, let address = addresses[proxiedServer] {
      self.proxiedServer = proxiedServer
      proxy = try TrialLink(to: address)
    }
    try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
    for id in servers where startingServers { try start(id) }
  }

  private func allocatePorts(for id: ServerID) throws {
    let ports = try TestPorts.take(3)
    addresses[id] = Address(host: "127.0.0.1", port: ports[0])
    redisPorts[id] = ports[1]
    statusPorts[id] = ports[2]
  }

  /// Starts a server that belongs to no cluster yet.
  func startJoining(_ id: ServerID) throws { try start(id) { $0.isJoining = true } }

  /// The data folder of a server.
  func folder(of id: ServerID) -> URL { folder.appending(path: "\(id)") }

  deinit { try? FileManager.default.removeItem(at: folder) }

  /// The configuration of a server that has the addresses of `peers`, or of all servers by default.
  func configuration(_ id: ServerID, withAddressesOf peers: ServerSet? = nil) throws -> NodeConfiguration {
    var addresses = addresses.filter { peers?.contains($0.key) ?? true }
    if let proxy, let proxiedServer, proxiedServer != id {
      addresses[proxiedServer] = Address(host: "127.0.0.1", port: proxy.port)
    }
    var configuration = try NodeConfiguration(
      id, of: name, at: addresses, redis: redisPorts[id].map { Address(host: "127.0.0.1", port: $0) },
      folder: folder.appending(path: "\(id)").path)
    configuration.groups = groups
    if disks.count >= id.number { configuration.calls = disks[id.number - 1] }
    if let clock { configuration.now = clock.now }
    // Retry calls without limit, so that a slow machine cannot make them fail. `run` has its own timeout.
    configuration.settings.service.attempts = nil
    // With many groups, frequent timers would overload a busy machine.
    if groups > 1 {
      configuration.settings.election = ElectionSettings(
        timeout: .seconds(2) ... .seconds(4), heartbeatInterval: .milliseconds(400))
    }
    configuration.status = statusPorts[id].map { Address(host: "127.0.0.1", port: $0) }
    options(&configuration)
    return configuration
  }

  func makeNode(_ configuration: NodeConfiguration) throws -> Node<Server> {
    try Node(configuration) { [weak self] in self?.logLines.append($0) }
  }

  /// Starts a server. `change` adjusts its configuration for this start only.
  func start(
    _ id: ServerID, withAddressesOf peers: ServerSet? = nil,
    _ change: (inout NodeConfiguration) throws -> Void = { _ in }
  ) throws {
    for server in (peers ?? []).union([id]) where addresses[server] == nil { try allocatePorts(for: server) }
    var configuration = try configuration(id, withAddressesOf: peers)
    try change(&configuration)
    servers.insert(id)
    nodes[id] = try makeNode(configuration)
  }

  /// Starts a second process with a server's ID on the ports of `alias`, by which the test refers to it from then on.
  func startDuplicate(_ id: ServerID, alias: ServerID, withAddressesOf peers: ServerSet, from folder: URL) throws {
    try start(alias) { configuration in
      var knownAddresses = addresses.filter { peers.contains($0.key) }
      knownAddresses[id] = addresses[alias]
      var duplicate = try NodeConfiguration(
        id, of: name, at: knownAddresses, redis: configuration.redis, folder: folder.path,
        settings: configuration.settings)
      duplicate.now = configuration.now
      duplicate.groups = configuration.groups
      configuration = duplicate
    }
  }

  /// Runs until a server stops by itself, and returns its reason.
  func awaitStopReason(of id: ServerID) throws -> String {
    let failure = try #require(throws: ClusterFailure.self) { try run(until: { false }, "\(id) to stop") }
    try #require(failure.description.hasPrefix("\(id) must stop"), "\(failure)")
    kill(id)
    return failure.description
  }

  /// Runs until a server has logged a line with this text.
  func awaitLogLine(_ text: String) throws {
    try run(until: { logLines.contains { $0.contains(text) } }, "the log line \"\(text)\"")
  }

  /// Sends a Redis command to a server on a new connection, and returns the reply.
  func reply(from id: ServerID, to command: String) throws -> String { try reply(to: command, of: connect(to: id)) }

  /// Sends `RAFT` with a subcommand, retries while the refusal is temporary, and returns the first other reply.
  func adminCommand(_ id: ServerID, _ command: String) throws -> String {
    var lastReply = ""
    try run(
      until: {
        let client = try connect(to: id)
        if groups > 1 { _ = try reply(to: "SELECT 0", of: client) }
        lastReply = try reply(to: "RAFT \(command)", of: client)
        return !lastReply.hasPrefix("-TRYAGAIN") && !lastReply.contains("has not connected")
      }, "a reply to \(command)")
    return lastReply
  }

  /// Stops a server abruptly, like a killed process. Only its disk survives.
  func kill(_ id: ServerID) { nodes[id] = nil }

  /// Kills a server, and deletes its folder.
  func killAndDeleteFolder(of id: ServerID) throws {
    kill(id)
    try FileManager.default.removeItem(at: folder.appending(path: "\(id)"))
  }

  var leader: ServerID? { servers.first { nodes[$0]?.server.status.isLeader == true } }

  /// Runs all servers until a condition holds. `goal` describes the condition in the timeout's error.
  func run(until condition: () throws -> Bool, _ goal: String) throws {
    var waited = Duration.zero
    while try !condition() {
      let start = MonotonicInstant.now
      defer { waited += min(MonotonicInstant.now - start, Self.maxRound) }
      guard waited < Self.maxWait else {
        throw ClusterFailure("timed out after \(Self.maxWait) waiting for \(goal)")
      }
      for id in servers { try nodes[id]?.turn(waitingAtMost: .milliseconds(1)) }
      clock?.advance(by: tick)
      guard let proxy else { continue }
      var sockets = WatchedSockets()
      proxy.watch(&sockets)
      sockets.wait(until: .now)
      proxy.advance(sockets)
    }
  }

  // MARK: Clients

  /// A client that is connected to a server.
  func connect(to id: ServerID) throws -> RedisTestClient {
    let address = Address(host: "127.0.0.1", port: redisPorts[id] ?? 0)
    let socket = try #require(Socket.connecting(to: try address.resolved()))
    return RedisTestClient(Connection(socket))
  }

  /// The body of a server's response to an HTTP GET.
  func httpBody(_ path: String, of id: ServerID) throws -> String {
    try http("GET \(path) HTTP/1.1\r\nHost: x\r\n\r\n", to: id).components(separatedBy: "\r\n\r\n").dropFirst().joined()
  }

  /// The whole response to an HTTP request.
  func http(_ request: String, to id: ServerID) throws -> String {
    let address = Address(host: "127.0.0.1", port: statusPorts[id] ?? 0)
    let connection = Connection(try #require(Socket.connecting(to: try address.resolved())))
    connection.send(Array(request.utf8))
    try run(
      until: {
        connection.flush()
        connection.receive(limit: 1 << 20)
        return !connection.isOpen
      }, "a response to \(request)")
    return String(decoding: connection.input, as: UTF8.self)
  }

  /// Sends a command on a client's connection, and runs the servers until its reply arrives.
  func reply(to command: String, of client: RedisTestClient) throws -> String {
    client.send(command)
    try run(until: { client.pollReplyCount() > 0 }, "a reply to \(command)")
    return client.takeReply()
  }
}

extension Node {
  /// The server of the first group.
  var server: Server { servers[0].server }
  var status: NodeStatus { status(of: 0) }
}
