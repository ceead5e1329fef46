import Availability
import Foundation
import KeyValue
import Persistence
import Reads
import Synchronization
import TestTraits
import Testing
import Vocabulary

@testable import Cluster

/// Returns each command as its result. The command `[13]` is a fatal error.
private struct Echo: ReadableMachine {
  private(set) var serialized: [UInt8] = []
  private(set) var fatalErrorMessage: String?

  init() {}
  init(serialized bytes: [UInt8]) { serialized = bytes }

  func read(_ command: [UInt8]) -> [UInt8]? { nil }

  mutating func apply(_ commands: [[UInt8]]) -> [[UInt8]] {
    let executed = Array(commands.prefix { $0 != [13] })
    for command in executed { serialized += command }
    if executed.count < commands.count { fatalErrorMessage = "fatal command" }
    return executed
  }
}

@Suite("A node with a custom state machine", .deadline, .blocking)
final class CustomMachineTests {
  private typealias Server<Machine: ReadableMachine> = Durable<ReadingServer<Machine, AvailableServer>>

  private let configuration: NodeConfiguration

  init() throws {
    let address = Address(host: "127.0.0.1", port: try TestPorts.take(1)[0])
    let folder = FileManager.default.temporaryDirectory.appending(path: "machine-\(UUID())")
    configuration = try NodeConfiguration(1, of: "echo", at: [1: address], redis: nil, folder: folder.path)
  }

  deinit { try? FileManager.default.removeItem(atPath: configuration.folder) }

  @Test("a server that would save nothing is refused before its folder is created")
  func notDurable() {
    let failure = #expect(throws: ClusterFailure.self) {
      try Node<ServiceServer<Echo, AvailableServer>>(self.configuration) { _ in }
    }
    #expect(failure?.description.contains("wrap it in `Durable`") == true)
    #expect(!FileManager.default.fileExists(atPath: configuration.folder))
  }

  /// Runs the node until a client on another thread has executed the command.
  private func execute<Machine>(
    _ command: [UInt8], on node: Node<Server<Machine>>, attempts: Int? = nil
  ) throws -> Result<[UInt8], StoreFailure>? {
    let outcome = ThreadResult()
    Thread.detachNewThread { [addresses = configuration.addresses] in
      let settings = ServiceSettings(attempts: attempts)
      guard let client = try? ClusterClient(of: addresses, in: "echo", settings: settings) else { return }
      let result = Result { () throws(StoreFailure) in try client.execute(command) }
      outcome.value.withLock { $0 = result }
    }
    let deadline = ContinuousClock.now + .seconds(120)
    while outcome.value.withLock({ $0 == nil }), .now < deadline { try node.turn(waitingAtMost: .milliseconds(1)) }
    return outcome.value.withLock { $0 }
  }

  /// The log command for a client's request.
  private func entry(_ call: Request.Call, number: UInt64) -> [UInt8] {
    LogCommand(Request(number: number, call), at: .zero, limits: SessionLimits()).bytes
  }

  @Test("a client's command and its result are passed unchanged, up to the size limit")
  func client() throws {
    let node = try Node<Server<Echo>>(configuration) { _ in }
    #expect(try execute([1, 2, 3], on: node) == .success([1, 2, 3]))
    let largestCommand = [UInt8](repeating: 1, count: ClusterClient.maxCommandSize)
    guard case .failure(.refused(let reason))? = try execute(largestCommand + [1], on: node) else {
      Issue.record("an oversized command was not refused")
      return
    }
    #expect(reason.contains("at most \(largestCommand.count) bytes"))
    #expect(node.server().server.service.machine.serialized == [1, 2, 3])
    _ = try execute(largestCommand, on: node)
    #expect(node.server().server.service.machine.serialized.count == 3 + largestCommand.count)
  }

  @Test("a full server refuses the commands that would enlarge its state, without executing them")
  func full() throws {
    var configuration = configuration
    configuration.memoryLimit = 2_000_000
    let node = try Node<Server<Echo>>(configuration) { _ in }
    let command = [UInt8](repeating: 1, count: 20_000)
    let results = try (1...20).map { _ in try execute(command, on: node) }
    #expect(results.last == .failure(.refused("out of space: S1 is low on memory. Delete data")))
    let executed = results.count { $0 == .success(command) }
    #expect(node.server().server.service.machine.serialized.count == executed * command.count && executed > 3)
  }

  /// The folder has a snapshot of most of the commands 1 to 30, and the others in its log.
  @Test("a folder that version 6 wrote opens with all its commands")
  func version6Folder() throws {
    let fixture = URL(filePath: #filePath).deletingLastPathComponent().appending(path: "Fixtures/version-6-byte-level")
    let folder = URL(filePath: configuration.folder)
    // `copyItem` would copy the folder's owner too, which fails in another user's checkout.
    try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
    for name in try FileManager.default.contentsOfDirectory(atPath: fixture.path) {
      try Data(contentsOf: fixture.appending(path: name)).write(to: folder.appending(path: name))
    }
    let node = try Node<Server<Echo>>(configuration) { _ in }
    #expect(try execute([31], on: node) == .success([31]))
    #expect(node.server().server.service.machine.serialized == Array(1...31))
  }

  @Test("a client whose session was evicted executes its next command, once")
  func eviction() throws {
    var configuration = configuration
    configuration.settings.service.sessions = SessionLimits(count: 1)
    let node = try Node<Server<Echo>>(configuration) { _ in }
    let outcome = ThreadResult()
    Thread.detachNewThread { [addresses = configuration.addresses] in
      let settings = ServiceSettings(attempts: nil)
      let clients = (1...2).compactMap { _ in try? ClusterClient(of: addresses, in: "echo", settings: settings) }
      // The server keeps one session, so each call evicts the other client's.
      let results = [0, 1, 0].map { index in Result { () throws(StoreFailure) in try clients[index].execute([7]) } }
      outcome.value.withLock { $0 = results.last }
    }
    let deadline = ContinuousClock.now + .seconds(120)
    while outcome.value.withLock({ $0 == nil }), .now < deadline { try node.turn(waitingAtMost: .milliseconds(1)) }
    #expect(outcome.value.withLock { $0 } == .success([7]))
    #expect(node.server().server.service.machine.serialized == [7, 7, 7])
  }

  @Test("a node without the RaftNode API refuses admin commands from a client on its peer port")
  func administration() throws {
    var logLines: [String] = []
    let node = try Node<Server<Echo>>(configuration) { logLines.append($0) }
    let address = try #require(configuration.addresses[1]).resolved()
    let connection = Connection(try #require(Socket.connecting(to: address)))
    for frame in [PeerFrame.clientGreeting(ClientGreeting(cluster: "echo")), .adminCommand(["TRANSFER"], from: 1)] {
      connection.send(frame.bytes)
    }
    let deadline = ContinuousClock.now + .seconds(120)
    while connection.isOpen, .now < deadline {
      connection.flush()
      try node.turn(waitingAtMost: .milliseconds(1))
      connection.receive(limit: 1 << 16)
    }
    #expect(logLines.contains { $0.contains("closed a connection from a client") })
  }

  @Test("a batching state machine still accepts only one command at a time from a client")
  func batches() throws {
    var logLines: [String] = []
    let node = try Node<Server<Batched<Echo>>>(configuration) { logLines.append($0) }
    #expect(try execute(Batch([[1]]).bytes, on: node) == .success(Batch([[1]]).bytes))
    _ = try execute(Batch([[2], [3]]).bytes, on: node, attempts: 6)
    #expect(node.server().server.service.machine.serialized == [1])
    #expect(logLines.contains { $0.hasSuffix("a client may send only single-command requests") })
  }

  @Test("Redis data commands are refused, and admin commands are not", arguments: [false, true])
  func redis(isBatched: Bool) throws {
    let port = Address(host: "127.0.0.1", port: try TestPorts.take(1)[0])
    let configuration = try NodeConfiguration(
      1, of: "echo", at: configuration.addresses, redis: port, folder: configuration.folder)
    func check(_ node: Node<some ProcessServer>) throws {
      let client = RedisTestClient(Connection(try #require(Socket.connecting(to: try port.resolved()))))
      let lastPosition = node.server().status.last
      let commands = ["GET x", "SET x 1", "DBSIZE", "WATCH x", "MULTI", "EXEC", "PING", "RAFT SET spare_delay 0"]
      for command in commands { client.send(command) }
      let deadline = ContinuousClock.now + .seconds(120)
      while client.pollReplyCount() < commands.count, .now < deadline { try node.turn(waitingAtMost: .milliseconds(1)) }
      let replies = client.takeReplies()
      #expect(replies.prefix(5).allSatisfy { $0.hasPrefix("-ERR this server runs a custom state machine") })
      #expect(replies.dropFirst(5) == ["-ERR EXEC without MULTI", "+PONG", "OK"])
      #expect(node.server().status.last == lastPosition)
    }
    if isBatched {
      try check(Node<Server<Batched<Echo>>>(configuration) { _ in })
    } else {
      try check(Node<Server<Echo>>(configuration) { _ in })
    }
  }

  @Test("a proposal is refused unless the server is the leader of the expected term")
  func expectedTerm() throws {
    let node = try Node<Server<Echo>>(configuration) { _ in }
    let status = node.server().status
    #expect(node.propose([1], expecting: status.term.next) == .refused(leader: nil))
    let nextPosition = LogPosition(term: status.term, index: status.last.index.next)
    #expect(node.propose([1], expecting: status.term) == .accepted(at: nextPosition))
  }

  @Test("a fatal error stops the node, and a restart fails at the same entry")
  func fatalError() throws {
    try expectStop(of: Echo.self, at: [13])
  }

  @Test("a fatal error inside a batch stops the node")
  func fatalErrorInBatch() throws {
    try expectStop(of: Batched<Echo>.self, at: Batch([[1], [13], [2]]).bytes)
  }

  /// Checks that a command stops the node, and that replaying it stops the restarted node too.
  private func expectStop<Machine: ReadableMachine>(of type: Machine.Type, at command: [UInt8]) throws {
    let reason: String
    do {
      let node = try Node<Server<Machine>>(configuration) { _ in }
      let status = node.server().status
      // A session is identified by the index of the entry that opens it.
      let session = status.last.index.next
      _ = node.propose(entry(.open, number: 1), expecting: status.term)
      _ = node.propose(entry(.command(command, in: session), number: 2), expecting: status.term)
      reason = "the state machine failed at index \(session.next): fatal command"
      #expect(throws: ClusterFailure("S1 must stop: \(reason)")) { try node.turn() }
    }
    let failure = #expect(throws: ClusterFailure.self) { try Node<Server<Machine>>(self.configuration) { _ in } }
    #expect(failure?.description.hasSuffix(reason) == true)
  }
}

/// Passes a result from a client's thread to the test.
private final class ThreadResult: Sendable {
  let value = Mutex<Result<[UInt8], StoreFailure>?>(nil)
}
