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

/// The servers of a cluster, with real disks and sockets, all in one thread: each goes one round after the other. So no
/// test waits for a moment in time; it waits for a state.
final class TestCluster {
  typealias Server = Durable<ReadingServer<Batched<RedisStore>, PacedServer<PassthroughExecutor, AvailableServer>>>
  /// The same server for the simulator, whose rules require that committed entries are applied at once.
  typealias UnpacedServer = Durable<ReadingServer<Batched<RedisStore>, AvailableServer>>

  private(set) var nodes: [ServerID: Node<Server>] = [:]
  private(set) var servers: ServerSet
  private(set) var addresses: [ServerID: Address] = [:]
  private var redisPorts: [ServerID: UInt16] = [:]
  private(set) var statusPorts: [ServerID: UInt16] = [:]
  private let folder: URL
  /// The lines that the servers have logged.
  private(set) var logLines: [String] = []

  /// A state that is awaited has to come within this time, however slow the machine is.
  private static let maxWait = Duration.seconds(120)
  /// The most that one round counts toward `maxWait`. A longer round has been waiting for a CPU.
  private static let maxRound = Duration.milliseconds(20)

  /// An optional proxy through which the other servers reach one of them, and which a test can cut.
  private(set) var link: TrialLink?
  private var linked: ServerID?

  private let groups: Int
  /// Changes the options with which a server starts.
  var options: (inout NodeConfiguration) -> Void
  /// The name with which a server starts.
  var name = "test"

  /// The system calls of the servers' disks, if they are not the system's own.
  private let disks: [SystemCalls]
  /// Their clock, if it is not the system's.
  private let clock: TestClock?
  /// How far that clock advances each time all servers have had a turn.
  private let tick: Duration

  init(
    of count: Int, linking linked: ServerID? = nil, groups: Int = 1, on disks: [SystemCalls] = [],
    clock: TestClock? = nil, tick: Duration = .zero, starts: Bool = true,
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
    if let linked, let address = addresses[linked] {
      self.linked = linked
      link = try TrialLink(to: address)
    }
    try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
    for id in servers where starts { try start(id) }
  }

  private func allocatePorts(for id: ServerID) throws {
    let ports = try TestPorts.take(3)
    addresses[id] = Address(host: "127.0.0.1", port: ports[0])
    (redisPorts[id], statusPorts[id]) = (ports[1], ports[2])
  }

  /// Starts a server that belongs to no cluster yet.
  func join(_ id: ServerID) throws { try start(id) { $0.isJoining = true } }

  /// The data folder of a server.
  func folder(of id: ServerID) -> URL { folder.appending(path: "\(id)") }

  deinit { try? FileManager.default.removeItem(at: folder) }

  /// The configuration of a server that knows the addresses of all servers, or of some.
  func configuration(_ id: ServerID, naming named: ServerSet? = nil) throws -> NodeConfiguration {
    var addresses = addresses.filter { named?.contains($0.key) ?? true }
    if let link, let linked, linked != id { addresses[linked] = Address(host: "127.0.0.1", port: link.port) }
    var configuration = try NodeConfiguration(
      id, of: name, at: addresses, redis: redisPorts[id].map { Address(host: "127.0.0.1", port: $0) },
      folder: folder.appending(path: "\(id)").path)
    configuration.groups = groups
    if disks.count >= id.number { configuration.calls = disks[id.number - 1] }
    if let clock { configuration.now = clock.now }
    // However slow the machine is, a call has an outcome. `run` says how long that may take.
    configuration.settings.service.attempts = nil
    // Timers that run out all the time would leave a busy machine no time for anything else.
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

  func start(
    _ id: ServerID, naming named: ServerSet? = nil, _ change: (inout NodeConfiguration) throws -> Void = { _ in }
  ) throws {
    for server in (named ?? []).union([id]) where addresses[server] == nil { try allocatePorts(for: server) }
    var configuration = try configuration(id, naming: named)
    try change(&configuration)
    servers.insert(id)
    nodes[id] = try makeNode(configuration)
  }

  /// Starts a second process with a server's ID on the ports of `alias`, by which the test refers to it from then on.
  func startDuplicate(_ id: ServerID, at alias: ServerID, naming named: ServerSet, from folder: URL) throws {
    try start(alias) { configuration in
      var known = addresses.filter { named.contains($0.key) }
      known[id] = addresses[alias]
      var duplicate = try NodeConfiguration(
        id, of: name, at: known, redis: configuration.redis, folder: folder.path, settings: configuration.settings)
      (duplicate.now, duplicate.groups) = (configuration.now, configuration.groups)
      configuration = duplicate
    }
  }

  /// Runs until a server stops by itself, and returns its reason.
  func reasonToStop(of id: ServerID) throws -> String {
    let failure = try #require(throws: ClusterFailure.self) { try run(until: { false }, "\(id) to stop") }
    try #require(failure.description.hasPrefix("\(id) must stop"), "\(failure)")
    kill(id)
    return failure.description
  }

  /// Runs until a server has logged a line with this text.
  func awaitLogLine(_ text: String) throws {
    try run(until: { logLines.contains { $0.contains(text) } }, "the log line \"\(text)\"")
  }

  /// The reply to a command on a new connection.
  func ask(_ id: ServerID, _ command: String) throws -> String { try reply(to: command, of: connect(to: id)) }

  /// Repeats an administrator's command while it cannot be carried out yet, and returns the first other reply.
  func adminCommand(_ id: ServerID, _ command: String) throws -> String {
    var answer = ""
    try run(
      until: {
        answer = try ask(id, "RAFT \(command)")
        return !answer.hasPrefix("-TRYAGAIN") && !answer.contains("has not connected")
      }, "a reply to \(command)")
    return answer
  }

  /// Stops a server abruptly, like a killed process. Only its disk survives.
  func kill(_ id: ServerID) { nodes[id] = nil }

  /// Kills a server, and deletes its folder.
  func destroy(_ id: ServerID) throws {
    kill(id)
    try FileManager.default.removeItem(at: folder.appending(path: "\(id)"))
  }

  var leader: ServerID? { servers.first { nodes[$0]?.server.status.isLeader == true } }

  /// Lets all servers go on until a condition holds.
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
      guard let link else { continue }
      var sockets = WatchedSockets()
      link.watch(&sockets)
      sockets.wait(until: .now)
      link.advance(sockets)
    }
  }

  // MARK: Clients

  /// A client that is connected to a server.
  func connect(to id: ServerID) throws -> RedisProbe {
    let address = Address(host: "127.0.0.1", port: redisPorts[id] ?? 0)
    let socket = try #require(Socket.connecting(to: try address.resolved()))
    return RedisProbe(Connection(socket))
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

  /// The reply to a command, as text.
  func reply(to command: String, of client: RedisProbe) throws -> String {
    client.send(command)
    try run(until: { client.receive() > 0 }, "a reply to \(command)")
    return client.takeReply()
  }
}

/// A Redis client: it sends commands, and splits what comes back into replies of one line, or of two for byte strings.
final class RedisProbe {
  private let connection: Connection
  private var replies: [String] = []

  init(_ connection: Connection) { self.connection = connection }

  /// Whether the server has closed the connection.
  var isClosed: Bool { !connection.isOpen }

  func send(_ command: String) {
    connection.send(Array("\(command)\r\n".utf8))
  }

  /// Says that no more commands will come.
  func endInput() {
    connection.flush()
    shutdown(connection.socket.descriptor, Int32(SHUT_WR))
  }

  func sendWithoutReading(_ command: String, times: Int) {
    connection.send(Array(String(repeating: command + "\r\n", count: times).utf8))
    connection.flush()
  }

  /// Reads what has arrived, and returns how many replies wait.
  func receive() -> Int {
    let bufferedBytes = connection.input.count
    connection.flush()
    connection.receive(limit: 2 * StoreCommand.maxValueLength)
    // Scanning an incomplete reply again takes so long that a wait for it would barely approach its timeout.
    guard connection.input.count > bufferedBytes else { return replies.count }
    while let end = connection.input.firstIndex(of: 0x0A) {
      let line = String(decoding: connection.input[..<end], as: UTF8.self).replacing("\r", with: "")
      if line.hasPrefix("$"), line != "$-1" {
        let rest = connection.input[(end + 1)...]
        guard let second = rest.dropFirst(Int(line.dropFirst()) ?? 0).firstIndex(of: 0x0A) else { break }
        replies.append(String(decoding: rest[..<second].dropLast(), as: UTF8.self))
        connection.consume(second + 1 - connection.input.startIndex)
      } else {
        replies.append(line)
        connection.consume(end + 1 - connection.input.startIndex)
      }
    }
    return replies.count
  }

  func takeReply() -> String { replies.removeFirst() }

  func takeReplies() -> [String] {
    defer { replies = [] }
    return replies
  }
}

extension String {
  /// A Redis command as programs send it. Its arguments can be empty or long.
  static func array(_ arguments: String...) -> String {
    "*\(arguments.count)\r\n" + arguments.map { "$\($0.utf8.count)\r\n\($0)" }.joined(separator: "\r\n")
  }
}

extension Node {
  /// The server of the first group.
  var server: Server { servers[0].server }
  var status: NodeStatus { status(of: 0) }
}
