import Foundation
import RaftCluster
import TestTraits
import Testing

/// Its snapshot cannot be taken while its value is -1, and cannot be restored while it is -2.
private struct FailsToSnapshot: ReplicatedStateMachine {
  struct Invalid: Error {}

  var value = 0

  init() {}

  init(snapshot: [UInt8]) throws {
    guard let value = Int(String(decoding: snapshot, as: UTF8.self)), value != -2 else { throw Invalid() }
    self.value = value
  }

  func snapshot() throws -> [UInt8] { if value == -1 { throw Invalid() } else { Array("\(value)".utf8) } }

  mutating func apply(_ command: Int, at position: Int) -> Int {
    value = command
    return position
  }
}

@Suite("An unusable snapshot never replaces the log", .deadline)
struct UnusableSnapshotTests {
  private let timeout = TestService.timeout

  @Test(
    "a server reports it, keeps serving, restarts, and recovers once a command repairs the state",
    arguments: [(-1, "cannot be encoded"), (-2, "cannot be restored")])
  func ownSnapshot(value: Int, reason: String) async throws {
    try await TestService.withServers(1, options: { $0.settings.snapshots.interval = 1000 }) { service in
      let node = try await service.start(1, as: FailsToSnapshot.self)
      try await waitUntil { try await node.submit(value, timeout: timeout) > 0 && node.status.snapshotFailure != nil }
      let status = try await service.client(of: FailsToSnapshot.self).status(of: 1, timeout: timeout)
      #expect(status.snapshotFailure?.contains(reason) == true)
      #expect(status.snapshotIndex == 0)
      let position = try await node.submit(value, timeout: timeout)
      try await service.stop(1)

      let restartedNode = try await service.start(1, as: FailsToSnapshot.self)
      #expect(try await restartedNode.submit(7, timeout: timeout) == position + 1)
      try await waitUntil {
        try await restartedNode.submit(7, timeout: timeout) > 0 && restartedNode.status.snapshotIndex > 0
      }
      #expect(restartedNode.status.snapshotFailure == nil)
    }
  }

  @Test("a follower that cannot restore its leader's snapshot stops without saving it")
  func receivedSnapshot() async throws {
    try await TestService.withServers(1, joiningLater: 1, options: { $0.settings.snapshots.interval = 200 }) {
      service in
      let leader = try await service.start(1)
      let client = try service.client()
      try await waitUntil { try await client.append("a") > 0 && leader.status.snapshotIndex > 0 }
      try await service.start(2, as: FailsToSnapshot.self)
      try await client.changeMembership(.setLearners([2]), timeout: timeout)
      let failure = await #expect(throws: ClusterFailure.self) { try await service.awaitEnd(of: 2) }
      #expect(failure?.description.contains("cannot be read") == true)
      try await service.stop(1)
      #expect(try await service.start(2, as: FailsToSnapshot.self).status.snapshotIndex == 0)
    }
  }
}
