import Cluster
import Foundation
import Testing

@testable import RaftCluster

/// The addresses and folders of a test's nodes, which run in tasks of their own.
final class TestService: Sendable {
  /// When all tests run together, other suites can keep a suspended test from resuming for many minutes.
  static let timeout = Duration.seconds(20 * 60)
  /// The other test targets use ports from 20,000 on.
  private static let nextPort = Locked(UInt16.random(in: 10_000...18_000))

  let addresses: [ServerID: Address]
  let folder = FileManager.default.temporaryDirectory.appending(path: "service-\(UUID())")
  /// The diagnostic messages of all nodes.
  let logLines = Locked<[String]>([])
  private let initialMembers: Int
  private let options: @Sendable (inout NodeConfiguration) -> Void
  private let tasks = Locked<[ServerID: Task<Void, any Error>]>([:])

  private init(initialMembers: Int, joiningLater: Int, options: @escaping @Sendable (inout NodeConfiguration) -> Void)
    throws
  {
    let ports = try Self.nextPort.withLock { next in
      let ports = try Address.freePorts(initialMembers + joiningLater, from: next)
      next = (ports.last ?? next) + 1
      return ports
    }
    addresses = Dictionary(
      uniqueKeysWithValues: ports.enumerated().map { (ServerID($0 + 1), Address(host: "127.0.0.1", port: $1)) })
    self.initialMembers = initialMembers
    self.options = options
    try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
  }

  /// Runs a test, and then stops its nodes and removes their folders. `joiningLater` is the number of additional
  /// servers that can join the cluster.
  static func withServers(
    _ initialMembers: Int, joiningLater: Int = 0,
    options: @escaping @Sendable (inout NodeConfiguration) -> Void = { _ in },
    isolation: isolated (any Actor)? = #isolation, _ test: (TestService) async throws -> Void
  ) async throws {
    let service = try TestService(initialMembers: initialMembers, joiningLater: joiningLater, options: options)
    do { try await test(service) } catch { Issue.record(error) }
    for id in service.addresses.keys { try await service.stop(id) }
    try FileManager.default.removeItem(at: service.folder)
  }

  func configuration(_ id: ServerID) throws -> NodeConfiguration {
    let knownAddresses = addresses.filter { $0.key.number <= initialMembers || $0.key == id }
    var configuration = try NodeConfiguration(
      id, of: "test", at: knownAddresses, folder: folder.appending(path: "\(id)").path)
    configuration.isJoining = id.number > initialMembers
    options(&configuration)
    return configuration
  }

  /// Runs a node in a new task, and returns it once it has started.
  @discardableResult
  func start<Machine>(_ id: ServerID, as machine: Machine.Type = TextList.self) async throws -> RaftNode<Machine> {
    let configuration = try configuration(id)
    let (nodes, started) = AsyncStream.makeStream(of: RaftNode<Machine>.self)
    let task = Task {
      defer { started.finish() }
      let record: @Sendable (String) -> Void = { [logLines] line in logLines.withLock { $0.append(line) } }
      try await RaftNode<Machine>.run(configuration, log: record) { node in
        started.yield(node)
        for await _ in node.leadership {}
      }
    }
    for await node in nodes {
      tasks.withLock { $0[id] = task }
      return node
    }
    try await task.value
    throw CancellationError()
  }

  func startAll() async throws -> [RaftNode<TextList>] {
    var nodes: [RaftNode<TextList>] = []
    for number in 1...initialMembers { nodes.append(try await start(ServerID(number))) }
    return nodes
  }

  /// Cancels a node's task, and waits for it.
  func stop(_ id: ServerID) async throws {
    tasks.withLock { $0[id] }?.cancel()
    try await awaitEnd(of: id)
  }

  /// Waits for a node's task to end, and rethrows its error.
  func awaitEnd(of id: ServerID) async throws { try await tasks.withLock { $0.removeValue(forKey: id) }?.value }

  func client<Machine>(of machine: Machine.Type = TextList.self, maxCalls: Int = 4096) throws -> RaftClient<Machine> {
    try RaftClient(of: addresses.filter { $0.key.number <= initialMembers }, in: "test", maxPendingCalls: maxCalls)
  }
}
