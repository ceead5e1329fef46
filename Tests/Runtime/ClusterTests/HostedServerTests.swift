import Dispatch
import FileDisk
import Foundation
import Persistence
import Reads
import TestTraits
import Testing
import Vocabulary

@testable import Cluster

/// A `HostedServer` is one group's Raft server with its pending events, effects and background snapshot work.
@Suite("Hosted servers", .deadline, .blocking)
struct HostedServerTests {
  private typealias Hosted = HostedServer<TestCluster.Server>
  private let queue = DispatchQueue(label: "test")

  /// Starts a server, and treats its initial writes as synced.
  private func start(_ id: ServerID, in configuration: Configuration) throws -> Hosted {
    let (server, effects) = try TestCluster.Server.boot(
      id, in: configuration, settings: NodeConfiguration.settings, from: DiskImage())
    var hosted = Hosted(of: 0, server, effects)
    discardEffectsAndSync(&hosted)
    return hosted
  }

  private func discardEffectsAndSync(_ hosted: inout Hosted) {
    _ = hosted.takeEffects()
    hosted.markSynced()
  }

  /// Runs the snapshot's background work to completion. The server has not yet received the result.
  private func runSnapshotJob(of hosted: inout Hosted) throws {
    let folder = FileManager.default.temporaryDirectory.appending(path: "hosted-\(UUID())")
    let disk = try FileDisk(folder: folder.path)
    hosted.beginSnapshot(on: disk, by: queue)
    queue.sync {}
    try FileManager.default.removeItem(at: folder)
  }

  @Test("a leader postpones compaction that began while a follower was receiving a snapshot")
  func postponedCompaction() throws {
    var leader = try start(1, in: Configuration(groups: [[1]], learners: [2]))
    let reply = InstallSnapshot.Reply(
      term: leader.server.status.term, outcome: .received(last: leader.server.status.last, bytes: 1))
    leader.messages = [(.installSnapshotReply(reply), from: 2)]
    leader.handleMessages()
    discardEffectsAndSync(&leader)

    leader.snapshots.request()
    try runSnapshotJob(of: &leader)
    // The follower sends nothing more, so after these heartbeats the Raft server itself would allow a compaction.
    for _ in 1...20 {
      leader.timers = [.heartbeat: .now]
      leader.fireTimers(at: .now)
    }
    discardEffectsAndSync(&leader)

    #expect(leader.advanceSnapshot(at: .now) == .postponed)
    #expect(leader.effects.isEmpty)
    #expect(leader.updateSnapshotWork(at: .now + .seconds(1)), "Expected another attempt.")
  }

  @Test("a follower keeps a term that it learns while installing a snapshot in the background")
  func unwrittenTerm() throws {
    let leader = try start(1, in: Configuration(voters: [1]))
    let data = try #require(leader.server.stateMachineSnapshot).data
    var follower = try start(2, in: Configuration(voters: [1, 2, 3]))
    let snapshot = SnapshotMetadata(last: leader.server.status.last, configuration: Configuration(voters: [1, 2, 3]))
    let chunk = InstallSnapshot(term: 1, snapshot: snapshot, offset: 0, data: data, isLast: true)
    follower.messages = [(.installSnapshot(chunk), from: 1)]
    follower.handleMessages()
    discardEffectsAndSync(&follower)
    try runSnapshotJob(of: &follower)

    follower.messages = [(.appendEntries(AppendEntries(term: 9, previous: .origin, commitIndex: .zero)), from: 3)]
    follower.handleMessages()
    while follower.snapshots.job != nil {
      _ = follower.advanceSnapshot(at: .now)
      discardEffectsAndSync(&follower)
    }
    #expect(follower.server.status.term == 9)
  }

  @Test("a log of a million small entries is compacted, unless snapshots are disabled", arguments: [true, false])
  func manyEntries(isEnabled: Bool) throws {
    let configuration = Configuration(voters: [1, 2])
    let settings = Settings(snapshots: SnapshotSettings(interval: isEnabled ? 1 << 30 : nil))
    let last = LogPosition(term: 1, index: Index(1 << 20))
    let data = try #require(try start(1, in: configuration).server.stateMachineSnapshot).data
    let state = PersistentState(
      term: 1, snapshot: Snapshot(SnapshotMetadata(last: last, configuration: configuration), data: data))
    var files: [String: [UInt8]] = [:]
    try CourseJournal.write(of: state)?.apply(to: &files)
    let (server, effects) = try TestCluster.Server.boot(
      1, in: configuration, settings: settings, from: DiskImage(files: files))
    var hosted = Hosted(of: 0, server, effects, settings: settings)
    discardEffectsAndSync(&hosted)

    // The result is whether a snapshot can begin. `lastStart` is the commit index at which the previous one began.
    #expect(!hosted.updateSnapshotWork(at: .now))
    hosted.snapshots.lastStart = .zero
    #expect(hosted.updateSnapshotWork(at: .now) == isEnabled)
  }

  @Test("a server that is reset just as its election timer expires is elected once, and commits")
  func resetAtTimeout() throws {
    let survivor = try start(1, in: Configuration(voters: [1, 2, 3]))
    survivor.timers = [.election: .now]
    // The reset makes S1 the only voter.
    let (_, resetEffects) = survivor.server.resetPeers(to: [1])
    survivor.effects.add(resetEffects)
    let term = survivor.server.status.term

    survivor.fireTimers(at: .now)
    _ = survivor.server.propose([])
    survivor.work(until: .now + .seconds(60))

    let status = survivor.server.status
    #expect(status.isLeader && status.term == term)
    #expect(status.commitIndex == status.last.index)
  }

  @Test(
    "an expired timer fires unless a pending effect restarts or cancels that timer",
    arguments: [
      (Effect.disarm(.election), false), (.arm(.election, .seconds(1) ... .seconds(1)), false),
      (.disarm(.heartbeat), true), (.arm(.stickiness, .seconds(1) ... .seconds(1)), true),
    ])
  func pendingTimerEffect(effect: Effect, fires: Bool) throws {
    let follower = try start(1, in: Configuration(voters: [1, 2, 3]))
    follower.timers = [.election: .now]
    follower.effects.add([effect])
    follower.fireTimers(at: .now)
    #expect((follower.effects.effects != [effect]) == fires)
  }

  @Test("a request that follows the start of a lease is not sent before the lease starts")
  func leases() throws {
    let leader = try start(1, in: Configuration(groups: [[1]], learners: [2]))
    let request = Message.appendEntries(
      AppendEntries(term: leader.server.status.term, previous: .origin, commitIndex: .zero))
    // A lease starts when its timer, such as `.firstLease`, is armed.
    leader.effects.add([
      .write(.bytes([1], of: "journal", at: 0)), .sync, .send(request, to: 2),
      .arm(.firstLease, .seconds(1) ... .seconds(1)), .send(request, to: 3),
    ])

    // The host performs the `early` effects before its sync, and the `rest` after it.
    let orderedEffects = leader.takeEffects()
    #expect(orderedEffects.early == [.send(request, to: 2)])
    #expect(orderedEffects.rest.last == .send(request, to: 3))
  }
}

extension HostedServer {
  /// Handles the queued messages without a limit on space.
  fileprivate func handleMessages() {
    var credit = Int.max
    handleMessages(within: &credit)
  }
}
