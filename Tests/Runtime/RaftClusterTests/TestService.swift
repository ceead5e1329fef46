import Cluster
import Foundation
import Testing

@testable import RaftCluster

/// Records each appended text with its position.
struct Journal: ReplicatedStateMachine, Codable {
  enum Command: Codable { case append(String), reply(bytes: Int) }
  enum Query: Codable { case all, filler(bytes: Int) }

  var texts: [String] = []

  mutating func apply(_ command: Command, at position: Int) -> String {
    switch command {
    case .append(let text): texts.append(text)
    case .reply(let bytes): return String(repeating: "x", count: bytes)
    }
    return "\(position)"
  }

  func answer(_ query: Query) -> [String] {
    if case .filler(let bytes) = query { [String(repeating: "x", count: bytes)] } else { texts }
  }
}

/// A later version of `Journal`, with a new command and a new property.
struct NewerJournal: ReplicatedStateMachine, Codable {
  enum Command: Codable { case append(String), clear }

  var texts: [String] = []
  var clearances: Int?

  mutating func apply(_ command: Command, at position: Int) -> String {
    switch command {
    case .append(let text): texts.append(text)
    case .clear: (texts, clearances) = ([], (clearances ?? 0) + 1)
    }
    return "\(position)"
  }

  func answer(_ query: Journal.Query) -> [String] { texts }
}

/// The addresses and folders of a test's nodes, which run in tasks of their own.
final class TestService: Sendable {
  /// In a full run, other suites can keep a suspended test from resuming for many minutes.
  static let timeout = Duration.seconds(20 * 60)
  /// The other test targets use ports from 20,000 on.
  private static let nextPort = Locked(UInt16.random(in: 10_000...18_000))

  let addresses: [ServerID: Address]
  let folder = FileManager.default.temporaryDirectory.appending(path: "service-\(UUID())")
  /// The log lines of all nodes.
  let log = Locked<[String]>([])
  private let initialMembers: Int
  private let options: @Sendable (inout NodeConfiguration) -> Void
  private let tasks = Locked<[ServerID: Task<Void, any Error>]>([:])

  private init(initialMembers: Int, spares: Int, options: @escaping @Sendable (inout NodeConfiguration) -> Void) throws
  {
    let ports = try Self.nextPort.withLock { next in
      let ports = try Address.freePorts(initialMembers + spares, from: next)
      next = (ports.last ?? next) + 1
      return ports
    }
    addresses = Dictionary(
      uniqueKeysWithValues: ports.enumerated().map { (ServerID($0 + 1), Address(host: "127.0.0.1", port: $1)) })
    (self.initialMembers, self.options) = (initialMembers, options)
    try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
  }

  /// Runs a test, and then stops its nodes and removes their folders.
  static func with(
    _ initialMembers: Int, spares: Int = 0, options: @escaping @Sendable (inout NodeConfiguration) -> Void = { _ in },
    isolation: isolated (any Actor)? = #isolation, _ test: (TestService) async throws -> Void
  ) async throws {
    let service = try TestService(initialMembers: initialMembers, spares: spares, options: options)
    do { try await test(service) } catch { Issue.record(error) }
    for id in service.addresses.keys { try await service.stop(id) }
    try FileManager.default.removeItem(at: service.folder)
  }

  func configuration(_ id: ServerID) throws -> NodeConfiguration {
    let known = addresses.filter { $0.key.number <= initialMembers || $0.key == id }
    var configuration = try NodeConfiguration(id, of: "test", at: known, folder: folder.appending(path: "\(id)").path)
    configuration.isJoining = id.number > initialMembers
    options(&configuration)
    return configuration
  }

  @discardableResult
  func start<Machine>(_ id: ServerID, as machine: Machine.Type = Journal.self) async throws -> RaftNode<Machine> {
    let configuration = try configuration(id)
    let (nodes, started) = AsyncStream.makeStream(of: RaftNode<Machine>.self)
    let task = Task {
      defer { started.finish() }
      let record: @Sendable (String) -> Void = { [log] line in log.withLock { $0.append(line) } }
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

  func startAll() async throws -> [RaftNode<Journal>] {
    var nodes: [RaftNode<Journal>] = []
    for number in 1...initialMembers { nodes.append(try await start(ServerID(number))) }
    return nodes
  }

  /// Cancels a node's task, and waits for it.
  func stop(_ id: ServerID) async throws {
    tasks.withLock { $0[id] }?.cancel()
    try await awaitEnd(of: id)
  }

  func awaitEnd(of id: ServerID) async throws { try await tasks.withLock { $0.removeValue(forKey: id) }?.value }

  func client<Machine>(of machine: Machine.Type = Journal.self, maxCalls: Int = 4096) throws -> RaftClient<Machine> {
    try RaftClient(of: addresses.filter { $0.key.number <= initialMembers }, in: "test", maxPendingCalls: maxCalls)
  }
}

extension RaftClient<Journal> {
  @discardableResult
  func append(_ text: String) async throws(RaftError) -> Int {
    Int(try await submit(.append(text), timeout: TestService.timeout)) ?? 0
  }

  var texts: [String] { get async throws { try await query(.all, timeout: TestService.timeout) } }
}

/// Waits for a state. It counts attempts instead of time, because other suites can delay each of them.
func until(_ condition: () async throws -> Bool, sourceLocation: SourceLocation = #_sourceLocation) async throws {
  var attempts = 0
  while try await !condition() {
    attempts += 1
    try #require(attempts < 6000, "the awaited state did not occur", sourceLocation: sourceLocation)
    try await Task.sleep(for: .milliseconds(10))
  }
}

/// Waits until all of these nodes follow one of them, and returns that one.
func leader<Machine>(of nodes: [RaftNode<Machine>]) async throws -> RaftNode<Machine> {
  var found: RaftNode<Machine>?
  try await until {
    found = nodes.first { node in nodes.allSatisfy { $0.status.leadership.leader == node.status.id } }
    return found != nil
  }
  return try #require(found)
}
