import Foundation
import TestTraits
import Testing

@testable import RaftCluster

@Suite("RaftNode", .deadline)
struct NodeTests {
  private let timeout = TestService.timeout

  @Test("every node accepts commands and queries")
  func anyNode() async throws {
    try await TestService.withServers(3) { service in
      let nodes = try await service.startAll()
      for (index, node) in nodes.enumerated() {
        #expect(try await node.submit(.append("\(index)"), timeout: timeout) == "\(index + 1)")
        #expect(try await nodes[(index + 1) % 3].query(.all, timeout: timeout) == (0...index).map(String.init))
      }
    }
  }

  @Test("a folder that version 6 wrote opens with its snapshot, its log and its command positions")
  func version6Folder() async throws {
    try await TestService.withServers(1) { service in
      let fixture = URL(filePath: #filePath).deletingLastPathComponent().appending(path: "Fixtures/version-6")
      let folder = try URL(filePath: service.configuration(1).folder)
      // `copyItem` would copy the folder's owner too, which fails in another user's checkout.
      try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
      for name in try FileManager.default.contentsOfDirectory(atPath: fixture.path) {
        try Data(contentsOf: fixture.appending(path: name)).write(to: folder.appending(path: name))
      }
      let node = try await service.start(1)
      #expect(try await node.submit(.append("text 21"), timeout: timeout) == "21")
      #expect(try await node.query(.all, timeout: timeout) == (1...21).map { "text \($0)" })
    }
  }

  @Test("cancellation releases the port and the folder, and command positions continue after a snapshot and a restart")
  func restart() async throws {
    try await TestService.withServers(1, options: { $0.settings.snapshots.interval = 200 }) { service in
      let first = try await service.start(1)
      for _ in 1...20 { try await first.submit(.append("a"), timeout: timeout) }
      try await waitUntil { first.status.snapshotIndex > 0 }
      try await service.stop(1)
      await #expect(throws: RaftError.notExecuted(.stopped)) { try await first.submit(.append("late")) }
      // A stopped node's `leadership`, an async sequence of the changes of leader, ends after one element.
      #expect(await first.leadership.reduce(0) { count, _ in count + 1 } == 1)
      #expect(try await service.start(1).submit(.append("b"), timeout: timeout) == "21")
    }
  }

  @Test("a leader hands over its leadership before it stops")
  func handover() async throws {
    try await TestService.withServers(3) { service in
      let oldLeader = try await awaitLeader(among: service.startAll())
      try await oldLeader.submit(.append("a"), timeout: timeout)
      try await service.stop(oldLeader.status.id)
      #expect(
        service.logLines.withLock { $0 }.contains { $0.hasPrefix("\(oldLeader.status.id) is transferring leadership") })
    }
  }

  @Test("the closure passed to `run` runs on the caller's actor, and `run` returns its result or error")
  @MainActor
  func scope() async throws {
    struct BodyError: Error {}
    try await TestService.withServers(1) { service in
      let configuration = try service.configuration(1)
      await #expect(throws: BodyError.self) {
        try await RaftNode<TextList>.run(configuration, log: { _ in }) { _ in throw BodyError() }
      }
      var calls = 0
      let result = try await RaftNode<TextList>.run(configuration, log: { _ in }) { node in
        MainActor.assertIsolated()
        calls += 1
        return try await node.submit(.append("a"), timeout: timeout)
      }
      #expect((result, calls) == ("1", 1))
    }
  }

  @Test("a node that cannot start reports the reason")
  func startFailures() async throws {
    final class ClassMachine: ReplicatedStateMachine, Codable {
      func apply(_ command: Int, at position: Int) -> Int { 0 }
      init() {}
    }
    func startFailure<Machine>(_ node: RaftNode<Machine>.Type, _ configuration: NodeConfiguration) async -> String {
      do { try await node.run(configuration, log: { _ in }) { _ in } } catch { return error.localizedDescription }
      return ""
    }
    try await TestService.withServers(1) { service in
      var configuration = try service.configuration(1)
      #expect(await startFailure(RaftNode<ClassMachine>.self, configuration).contains("not a class"))
      try await service.start(1)
      #expect(await startFailure(RaftNode<TextList>.self, configuration).contains(configuration.folder))
      configuration.groups = 2
      #expect(await startFailure(RaftNode<TextList>.self, configuration).contains("one group"))
    }
  }

  @Test("a newer version reads old data, and an older one stops at a command that it does not know")
  func versions() async throws {
    try await TestService.withServers(1) { service in
      try await service.start(1).submit(.append("old"), timeout: timeout)
      try await service.stop(1)
      let newer = try await service.start(1, as: NewerTextList.self)
      #expect(try await newer.query(.all, timeout: timeout) == ["old"])
      #expect(try await newer.submit(.clear, timeout: timeout) == "2")
      try await service.stop(1)
      let failure = await #expect(throws: ClusterFailure.self) { try await service.start(1) }
      #expect(failure?.description.contains("cannot decode Command") == true)
    }
  }

  @Test("a failure while running cancels the closure passed to `run`, and `run` throws it")
  func failure() async throws {
    try await TestService.withServers(3) { service in
      let newer = [
        try await service.start(1, as: NewerTextList.self), try await service.start(2, as: NewerTextList.self),
      ]
      try await service.start(3, as: NewerTextList.self)
      try await waitUntil { newer[0].status.commitIndex > 0 }
      try await service.stop(3)
      try await newer[0].submit(.clear, timeout: timeout)
      let configuration = try service.configuration(3)
      let failure = await #expect(throws: ClusterFailure.self) {
        try await RaftNode<TextList>.run(configuration, log: { _ in }) { _ in
          try? await Task.sleep(for: timeout)
          #expect(Task.isCancelled)
        }
      }
      #expect(failure?.description.hasPrefix("S3 must stop: the state machine failed") == true)
    }
  }

  @Test("a transfer appears in every node's leadership sequence")
  func transfer() async throws {
    try await TestService.withServers(3) { service in
      let nodes = try await service.startAll()
      let oldLeadership = try await awaitLeader(among: nodes).status.leadership
      let target = try #require(nodes.first { $0.status.id != oldLeadership.leader })
      let sequences = nodes.map(\.leadership)
      // A busy machine can make a transfer time out, or elect another server.
      try await waitUntil {
        try? await target.transferLeadership(to: target.status.id, timeout: timeout)
        return try await awaitLeader(among: nodes).status.id == target.status.id
      }
      for (node, sequence) in zip(nodes, sequences) {
        let change = try #require(await sequence.first { $0.leader == target.status.id })
        #expect(change.term > oldLeadership.term)
        #expect(change.isLeader == (node.status.id == target.status.id))
      }
    }
  }

  @Test("a client follows the cluster to a server that was added after it connected")
  func membership() async throws {
    try await TestService.withServers(1, joiningLater: 1) { service in
      let first = try await service.start(1)
      let client = try service.client()
      let reader = try service.client()
      try await client.append("a")
      #expect(try await reader.texts == ["a"])

      // The change waits for the server to start.
      async let addition: Void = client.changeMembership(.setLearners([2]), timeout: timeout)
      let second = try await service.start(2)
      try await addition
      let status = try await client.status(of: 1, timeout: timeout)
      #expect((status.voters, status.learners, status.leadership.leader) == ([1], [2], 1))
      try await waitUntil { try await client.status(of: 2, timeout: timeout) == second.status }
      try await waitUntil { try await client.status(of: 1, timeout: timeout) == first.status }

      // S2 replaces S1.
      try await second.changeMembership(.add(2), timeout: timeout)
      try await waitUntil {
        (try? await client.changeMembership(.remove(1), timeout: timeout)) != nil || second.status.voters == [2]
      }
      try await waitUntil { second.status.leadership.isLeader }
      try await service.stop(1)

      #expect(try await client.append("b") == 2)
      #expect(try await reader.append("c") == 3)
      #expect(try await reader.texts == ["a", "b", "c"])
      #expect((second.status.voters, second.status.learners) == ([2], []))
    }
  }

  @Test("an impossible change is not executed")
  func refusedChanges() async throws {
    try await TestService.withServers(1) { service in
      let node = try await service.start(1)
      for change in [MembershipChange.add(1), .remove(5), .replace(with: [])] {
        let error = await #expect(throws: RaftError.self) { try await node.changeMembership(change, timeout: timeout) }
        guard case .notExecuted(.refused)? = error else { throw error ?? CancellationError() }
      }
      try await waitUntil {
        let error = await #expect(throws: RaftError.self) {
          try await node.changeMembership(.add(7), timeout: .milliseconds(250))
        }
        guard case .notExecuted(.timedOut(let reason))? = error else { return false }
        return reason.contains("{S7} has not connected")
      }
    }
  }
}
