import Foundation
import TestTraits
import Testing
import Vocabulary

@testable import Cluster
@testable import RaftCluster

/// A version of a service that keeps a limited number of items.
private protocol BoundedList: ReplicatedStateMachine, Codable where Command == Int, Output == Int {
  var capacity: Int { get }
  var items: [Int] { get set }
}

extension BoundedList {
  mutating func apply(_ item: Int, at position: Int) -> Int {
    if items.count < capacity { items.append(item) }
    return position
  }
}

private struct CapacityThree: BoundedList {
  var capacity = 3
  var items: [Int] = []
}

private struct CapacityOne: BoundedList {
  var capacity = 1
  var items: [Int] = []
}

private struct WithOptional: BoundedList {
  var capacity = 3
  var items: [Int] = []
  var note: String?
}

private struct WithRequired: BoundedList {
  var capacity = 3
  var items: [Int] = []
  var note = ""
}

private struct ConstantCapacity: BoundedList {
  enum CodingKeys: CodingKey { case capacity, items }
  let capacity = 1
  var items: [Int] = []
}

/// Differs from `TextList` only in what `apply` stores.
private struct UppercaseTextList: ReplicatedStateMachine, Codable {
  var texts: [String] = []

  mutating func apply(_ command: TextList.Command, at position: Int) -> String {
    if case .append(let text) = command { texts.append(text.uppercased()) }
    return "\(position)"
  }
}

private func fixture(_ name: String) throws -> [UInt8] {
  try Array(Data(contentsOf: URL(filePath: #filePath).deletingLastPathComponent().appending(path: "Fixtures/\(name)")))
}

/// The first leader writes its state machine's initial state to the log, so that all versions start from the same one.
@Suite("Replicas do not diverge silently", .deadline)
struct DivergenceTests {
  private let timeout = TestService.timeout

  @Test("a changed initial value affects neither a restarted server nor a new one")
  func initialValue() async throws {
    try await TestService.withServers(1, joiningLater: 1) { service in
      let first = try await service.start(1, as: CapacityThree.self)
      for item in 1...4 { try await first.submit(item, timeout: timeout) }
      try await service.stop(1)
      let nodes = [try await service.start(1, as: CapacityOne.self), try await service.start(2, as: CapacityOne.self)]
      try await nodes[0].changeMembership(.setLearners([2]), timeout: timeout)
      try await waitUntil {
        nodes[1].status.learners == [2] && nodes[1].status.commitIndex == nodes[0].status.lastIndex
      }
      for node in nodes { #expect(await node.states.first { _ in true }?.items == [1, 2, 3]) }
      #expect(service.logLines.withLock { $0.filter { $0.hasPrefix("warning:") } } == [])
    }
  }

  @Test("a changed constant, which decoding cannot restore, is reported by name")
  func changedConstant() async throws {
    try await TestService.withServers(1) { service in
      try await service.start(1, as: CapacityThree.self).submit(1, timeout: timeout)
      try await service.stop(1)
      try await service.start(1, as: ConstantCapacity.self).submit(2, timeout: timeout)
      let warning = "warning: the property \"capacity\" is 3 in the cluster's initial state, but S1 restores it as 1."
      #expect(service.logLines.withLock { $0.count { $0.hasPrefix(warning) } } == 1)
    }
  }

  @Test("nested values count as changed, but added, removed and reordered ones do not")
  func propertyChanges() {
    let oldJSON = #"{"gone":1,"limits":{"max":9007199254740993,"on":true,"rate":1.50},"name":"a","set":[1,2]}"#
    let newJSON = #"{"limits":{"max":9007199254740992,"on":false,"rate":1.5},"name":"b","new":1,"set":[2,1]}"#
    let changes = PropertyChange.all(from: Array(oldJSON.utf8), to: Array(newJSON.utf8))
    #expect(changes.map(\.path) == ["limits.max", "limits.on", "name"])
    #expect(PropertyChange.all(from: [1], to: [2]) == [])
  }

  @Test("a log without an initial state gets one, which then also governs the commands before it")
  func lateInitialState() throws {
    let log = logOfOneSession([try batch(.commands, [1, 2]), try batch(.commands, [3, 4])])
    var leader = try SteppedServer<CapacityThree>(log: log)
    leader.becomeLeader()
    leader.finishWork()
    #expect(try leader.server.persistent.entries.last?.content == .command(fixture("initial-state-1")))

    // Only the first initial state in a log counts, so the capacity is 3.
    let ignoredInitialState = ControlEntry.initialState(try CapacityOne().snapshot()).bytes
    var changedServer = try SteppedServer<CapacityOne>(
      log: log + [log[1], fixture("initial-state-1"), log[2], ignoredInitialState])
    changedServer.commit(through: 7)
    changedServer.finishWork()
    #expect(changedServer.state.items == [1, 2, 3])
    #expect(changedServer.server.executor.machine.position == 4)
  }

  @Test("a version that cannot read the initial state does not start, and one with a new optional property does")
  func changedProperties() throws {
    let log = [try fixture("initial-state-1")]
    _ = try SteppedServer<WithOptional>(log: log)
    let failure = #expect(throws: BootFailure.self) { try SteppedServer<WithRequired>(log: log) }
    #expect(failure?.description.contains("the property \"note\" is missing") == true)
  }

  @Test("a leader that cannot apply the log adds neither its initial state nor a command")
  func wrongService() throws {
    var node = try SteppedServer<TextList>(log: logOfOneSession([batch(.commands, [1])]))
    node.becomeLeader()
    let last = node.server.status.last
    node.send(try batch(.commands, [TextList.Command.append("a")]), number: 3)
    node.finishWork()
    #expect(node.server.stateMachineFailure?.contains("at index 2") == true)
    #expect(node.server.status.last == last)
  }

  @Test(
    "the minimum command position that a restore sets never lowers the position", arguments: [(1000, 1000), (2, 3)])
  func minPosition(minimum: Int, next: Int) throws {
    let raisePosition = TypedFormat.command(minPosition: minimum)
    var node = try SteppedServer<CapacityThree>(log: logOfOneSession([batch(.commands, [1, 2]), raisePosition]))
    node.becomeLeader()
    node.send(raisePosition, number: 4)
    node.send(try batch(.commands, [3]), number: 5)
    node.finishWork()
    guard case .refused? = node.answers.first?.answer else { throw ClusterFailure("a client raised the position") }
    #expect(try node.answers.last?.answer.results() == [next])
  }

  /// A *snapshot point* is a log entry at which every server takes a snapshot. The interval is in bytes of entries.
  @Test("a follower takes its snapshot at the leader's snapshot points, or by itself after two intervals")
  func snapshotPoints() throws {
    func snapshotRequests(_ log: [[UInt8]], interval: Int?) throws -> [Index] {
      var node = try SteppedServer<CapacityThree>(log: log, snapshotInterval: interval)
      for index in 1...log.count {
        node.commit(through: Index(UInt64(index)))
        node.finishWork()
      }
      return node.snapshotRequests
    }
    let filler = [UInt8](repeating: 0xFF, count: 1000)
    let snapshotPoint = try fixture("snapshot-point-1")
    #expect(try snapshotRequests([filler, snapshotPoint, filler, snapshotPoint], interval: 1000) == [2, 4])
    #expect(try snapshotRequests([filler, filler, filler], interval: 1000) == [2, 3])
    #expect(try snapshotRequests([filler, snapshotPoint], interval: nil) == [])
  }

  @Test("every server reports the peers whose states differ, and no others")
  func digests() async throws {
    try await TestService.withServers(3, options: { $0.settings.snapshots.interval = 500 }) { service in
      let nodes = [try await service.start(1), try await service.start(2)]
      let divergentNode = try await service.start(3, as: UppercaseTextList.self)
      let client = try service.client()
      func divergentPeers() -> [ServerSet] {
        nodes.map(\.status.divergentPeers) + [divergentNode.status.divergentPeers]
      }

      // Uppercase text is stored alike on all three servers, and lowercase text is not.
      try await waitUntil { try await client.append("A") > 30 && divergentNode.status.snapshotIndex > 0 }
      #expect(divergentPeers() == [[], [], []])
      try await waitUntil { try await client.append("a") > 0 && divergentPeers() == [[3], [3], [1, 2]] }
      #expect(try await client.status(of: 3, timeout: timeout).divergentPeers == [1, 2])
    }
  }

  @Test("only checksums of states at the same command position are compared, and a later match clears a difference")
  func comparison() {
    var digests = DigestComparison()
    #expect(digests.add(StateDigest(of: [1], at: 5), of: 2) == [])
    #expect(digests.add(StateDigest(of: [2], at: 4)) == [])
    #expect(digests.add(StateDigest(of: [2], at: 5)) == [2])
    #expect(digests.add(StateDigest(of: [3], at: 6)) == [])
    #expect(digests.divergent == [2])
    #expect(digests.add(StateDigest(of: [3], at: 6), of: 2) == [])
    #expect(digests.divergent == [])
  }
}
