import TestTraits
import Testing
import Vocabulary

@testable import Cluster

/// A *spare* follower is one that the leader does not need for its quorum. The leader delays entries to it for up to
/// `spare_delay`, to send them in batches. The clock advances only when a test advances it, so delayed entries stay
/// delayed until then.
@Suite("Spare followers", .deadline, .blocking)
struct SpareFollowerTests {
  private let clock = TestClock()
  private let disks = (1...3).map { _ in SyncTrackingDisk() }
  private let cluster: TestCluster
  private let leader: Node<TestCluster.Server>
  private let delay = Duration.milliseconds(5)

  /// Elects a leader, which has just sent heartbeats and committed a command. All servers hold all entries.
  init() throws {
    let clock = self.clock
    let cluster = try TestCluster(of: 3, on: disks.map(\.calls), clock: clock)
    for node in cluster.nodes.values {
      try #require(node.runtimeSettings.spareDelay == .zero, "Expected spare_delay to be zero by default.")
      try node.runtimeSettings.set("spare_delay", to: 5)
    }
    try cluster.run(
      until: {
        clock.advance(by: .milliseconds(1))
        return cluster.leader != nil && cluster.nodes.values.allSatisfy { $0.server.status.commitIndex > .zero }
      }, "a leader")
    self.cluster = cluster
    leader = try #require(cluster.leader.flatMap { cluster.nodes[$0] })
    try skipImminentKeepAlives()
    try sendHeartbeats()
    try commit()
    try awaitAllFollowers()
  }

  /// Advances the clock until no keep-alive is due during a test, because sending one flushes the delayed entries.
  private func skipImminentKeepAlives() throws {
    try cluster.run(
      until: {
        let end = clock.now() + delay * 4
        guard cluster.nodes.values.contains(where: { $0.network.deadline ?? end < end }) else { return true }
        clock.advance(by: .milliseconds(1))
        return false
      }, "the next keep-alives")
  }

  private func sendHeartbeats() throws {
    leader.servers[0].timers[.heartbeat] = clock.now()
    try leader.turn(waitingAtMost: .zero)
  }

  private func propose() throws {
    let (_, effects) = leader.servers[0].server.propose([1])
    leader.servers[0].effects.add(effects)
    try leader.turn(waitingAtMost: .zero)
  }

  private func awaitCommit() throws {
    try cluster.run(until: { leader.server.status.commitIndex == leader.server.status.last.index }, "a commit")
  }

  private func commit() throws {
    try propose()
    try awaitCommit()
  }

  private var caughtUpFollowers: [ServerID] {
    let status = leader.server.status
    return status.followers.filter { $0.matchIndex == status.last.index }.map(\.id)
  }

  private func awaitAllFollowers() throws { try cluster.run(until: { caughtUpFollowers.count == 2 }, "all followers") }

  @Test("a spare follower receives committed entries later and syncs them in batches")
  func batches() throws {
    for _ in 1...20 { try commit() }
    try #require(caughtUpFollowers.count == 1)
    let spare = try #require(cluster.servers.first { $0 != leader.configuration.id && !caughtUpFollowers.contains($0) })
    let syncs = disks[spare.number - 1].syncs
    clock.advance(by: delay)
    // The first batch fills the window. The leader sends the remaining entries when it has the replies.
    try cluster.run(until: { leader.network.deadline == clock.now() + delay }, "the first entries")
    clock.advance(by: delay)
    try awaitAllFollowers()
    #expect(disks[spare.number - 1].syncs == syncs + 2)
  }

  @Test("when the quorum's follower crashes, only the next command waits for the spare follower")
  func crash() throws {
    try commit()
    cluster.kill(try #require(caughtUpFollowers.first))
    try propose()
    clock.advance(by: delay)
    try awaitCommit()
    for _ in 1...3 { try commit() }
  }

  @Test("the first entry after a heartbeat is sent to all followers immediately")
  func heartbeats() throws {
    try commit()
    try sendHeartbeats()
    try commit()
    try awaitAllFollowers()
  }

  @Test("no entry is delayed when spare_delay is zero")
  func noDelay() throws {
    try leader.runtimeSettings.set("spare_delay", to: 0)
    for _ in 1...3 { try commit() }
    try awaitAllFollowers()
  }

  @Test("a large entry is not delayed")
  func largeEntries() throws {
    let (_, effects) = leader.servers[0].server.propose(Array(repeating: 1, count: 1 << 16))
    leader.servers[0].effects.add(effects)
    try awaitAllFollowers()
  }

  @Test("a leader sets a deadline for delayed entries")
  func deadline() throws {
    try commit()
    #expect(leader.network.deadline == clock.now() + delay)
  }
}
