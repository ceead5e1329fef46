import Course
import Foundation
import Testing
import Vocabulary

@testable import Cluster

/// Three nodes that run one lesson's server type, and a Redis client of the first.
final class LessonCluster<Server: ProcessServer> {
  private(set) var configurations: [NodeConfiguration] = []
  private var nodes: [Node<Server>] = []
  private var client: RedisTestClient?
  private let folder = FileManager.default.temporaryDirectory.appending(path: "lesson-\(UUID())")

  /// `format` is a student's own storage format, if any. `fixture` names the data folders to start from.
  init(lesson: Int, format: OwnFormat? = nil, fixture: String? = nil) throws {
    let ports = try TestPorts.take(4)
    let addresses = ports.map { Address(host: "127.0.0.1", port: $0) }
    try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
    for id in [1, 2, 3] as ServerSet {
      var configuration = try NodeConfiguration(
        id, of: "test", at: [1: addresses[0], 2: addresses[1], 3: addresses[2]], redis: id == 1 ? addresses[3] : nil,
        folder: folder.appending(path: "\(id)").path)
      configuration.lesson = lesson
      configuration.ownFormat = format
      if let fixture {
        let source = URL(filePath: #filePath).deletingLastPathComponent().appending(path: "Fixtures/\(fixture)/\(id)")
        try FileManager.default.copyContents(at: source, to: URL(filePath: configuration.folder))
      }
      configuration.settings.service.attempts = nil
      configurations.append(configuration)
    }
    try restart()
  }

  deinit { try? FileManager.default.removeItem(at: folder) }

  func stop() { nodes = [] }

  func restart() throws {
    stop()
    nodes = try configurations.map { try Node($0) { _ in } }
    let address = try #require(configurations[0].redis).resolved()
    client = RedisTestClient(Connection(try #require(Socket.connecting(to: address))))
  }

  var leaderCount: Int { nodes.count { $0.servers[0].server.status.isLeader } }

  func run(until condition: () -> Bool) throws {
    let end = MonotonicInstant.now + .seconds(120)
    while !condition() {
      guard MonotonicInstant.now < end else { throw ClusterFailure("timed out after two minutes") }
      for node in nodes { try node.turn(waitingAtMost: .milliseconds(1)) }
    }
  }

  func reply(to command: String) throws -> String {
    let client = try #require(client)
    client.send(command)
    try run { client.pollReplyCount() > 0 }
    return client.takeReply()
  }
}
