import FileDisk
import Foundation
import HostConformance
import KeyValue
import Persistence
import TestTraits
import Testing
import Vocabulary

@testable import Cluster

/// Runs nodes with real disks and sockets. They use a test clock, so that a busy machine cannot cause a rule violation.
private final class NodeHost<Server: ProcessServer, Tested: RaftServer>: RunningHost {
  private var nodes: [ServerID: Node<Server>] = [:]
  private let configurations: [ServerID: NodeConfiguration]
  private let clock = TestClock()
  private let folder = FileManager.default.temporaryDirectory.appending(path: "host-\(UUID())")
  /// Extracts the server under test from the adapters that a node needs around it.
  private let unwrap: (Server) -> Tested

  init(servers count: Int, _ unwrap: @escaping (Server) -> Tested) throws {
    self.unwrap = unwrap
    let ports = try TestPorts.take(count)
    let pairs = ports.enumerated().map { (ServerID($0 + 1), Address(host: "127.0.0.1", port: $1)) }
    let addresses = Dictionary(uniqueKeysWithValues: pairs)
    var configurations: [ServerID: NodeConfiguration] = [:]
    for (id, _) in pairs {
      configurations[id] = try NodeConfiguration(
        id, of: "test", at: addresses, redis: nil, folder: folder.appending(path: "\(id)").path)
      configurations[id]?.now = clock.now
    }
    self.configurations = configurations
    try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
    // The rules apply once the founders have met.
    for configuration in configurations.values.map({ $0.running(Server.self) }) {
      var disk = try FileDisk(folder: configuration.folder)
      var record = FolderRecord(for: configuration)
      record.identity.folders = addresses.mapValues { UInt64($0.port) }
      try DataFolder(on: disk, for: configuration).prepare(record, on: &disk)
    }
  }

  deinit { try? FileManager.default.removeItem(at: folder) }

  func server(_ id: ServerID) -> Tested? { nodes[id].map { unwrap($0.servers[0].server) } }

  func start(_ id: ServerID) throws { nodes[id] = try Node(#require(configurations[id])) { _ in } }

  func crash(_ id: ServerID) throws { nodes[id] = nil }

  func run(for duration: Duration) throws {
    let end = clock.now() + duration
    while clock.now() < end {
      for id in nodes.keys.sorted() { try nodes[id]?.turn(waitingAtMost: .milliseconds(1)) }
      // The clock is paused during background snapshot work.
      if !nodes.values.contains(where: { $0.servers[0].snapshots.job != nil }) { clock.advance(by: .milliseconds(5)) }
    }
  }
}

private struct RealHost: HostUnderTest {
  /// Wraps the server as `raft serve` does: in `Durable` unless it writes to its disk itself, and in a `ServiceServer`
  /// unless it has its own state machine.
  func make<Server: RaftServer>(servers count: Int, of type: Server.Type) throws -> any RunningHost<Server> {
    // The `Without…` adapters supply stubs for the features that a node expects and the server may lack.
    typealias Adapted = WithoutTransfers<WithoutChanges<WithoutLog<Server>>>
    typealias WithStore = ServiceServer<Batched<RedisStore>, Adapted>
    return switch (Server.writesToDisk, Server.holdsStateMachine) {
    case (true, true): try NodeHost<Adapted, Server>(servers: count) { $0.inner.inner.inner }
    case (true, false): try NodeHost<WithStore, Server>(servers: count) { $0.server.inner.inner.inner }
    case (false, true): try NodeHost<Durable<Adapted>, Server>(servers: count) { $0.server.inner.inner.inner }
    case (false, false): try NodeHost<Durable<WithStore>, Server>(servers: count) { $0.server.server.inner.inner.inner }
    }
  }
}

/// The behavior of a `Probe`, a stub server that records its events: it only arms its election timer at startup.
private enum ArmsTimerOnly: ProbeScript {
  static var writesToDisk: Bool { true }

  static func effects(of event: ProbeEvent, at id: ServerID) -> [Effect] {
    guard case .boot = event else { return [] }
    return [.arm(.election, .seconds(10) ... .seconds(10))]
  }
}

@Suite("Host conformance of a real server", .deadline, .serialized, .blocking)
struct NodeConformanceTests {
  @Test("a timer that expires during a wait is handled before a message that arrives in the same wait")
  func timersFirst() throws {
    let clock = TestClock()
    let folder = FileManager.default.temporaryDirectory.appending(path: "host-\(UUID())")
    defer { try? FileManager.default.removeItem(at: folder) }
    let ports = try TestPorts.take(2)
    let address = Address(host: "127.0.0.1", port: ports[0])
    var configuration = try NodeConfiguration(
      1, of: "test", at: [1: address, 2: Address(host: "127.0.0.1", port: ports[1])], redis: nil, folder: folder.path)
    configuration.now = clock.now
    let node = try Node<WithoutTransfers<WithoutChanges<WithoutLog<Probe<ArmsTimerOnly>>>>>(configuration) { _ in }
    let peerConnection = Connection(try #require(Socket.connecting(to: try address.resolved())))
    let message = Message.timeoutNow(TimeoutNow(term: 1))
    let identity = ClusterIdentity(founders: [1, 2], folders: [2: 1])
    var greeting = Greeting(cluster: "test", sender: 2, receiver: 1, address: "127.0.0.1:1", identity: identity)
    greeting.service = .byteLevel
    for frame in [.greeting(greeting), .message(message)] as [PeerFrame] {
      peerConnection.send(frame.bytes)
      peerConnection.flush()
      // The timer expires during the iteration of the event loop in which the message arrives.
      if case .message = frame { clock.advanceAfterNextReading(by: .seconds(20)) }
      for _ in 1...5 { try node.turn(waitingAtMost: .milliseconds(10)) }
    }
    let events = node.servers[0].server.inner.inner.inner.events.dropFirst()
    #expect(Array(events) == [.timer(.election), .message(message, from: 2)])
  }

  @Test(
    "a real server satisfies each rule in Notes/reference/host.md", arguments: HostConformance.rules(for: RealHost()))
  func conforms(to rule: HostConformance) throws {
    try rule.check()
  }
}
