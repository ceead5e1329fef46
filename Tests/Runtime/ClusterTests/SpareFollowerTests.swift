import TestTraits
import Testing
import Vocabulary

@testable import Cluster

/// Three servers whose clock stands still, unless the test advances it. So what waits for a moment waits for good.
@Suite("Spare followers", .deadline, .blocking)
struct SpareFollowerTests {
  private let clock = TestClock()
  private let disks = (1...3).map { _ in WatchedDisk() }
  private let cluster: TestCluster
  private let leader: Node<TestCluster.Server>
  private let delay = Duration.milliseconds(5)

  /// Elects a leader, which has just sent heartbeats and committed a command. All servers hold all entries.
  init() throws {
    let (clock, cluster) = (clock, try TestCluster(of: 3, on: disks.map(\.calls), clock: clock))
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
    try passImminentProbes()
    try sendHeartbeats()
    try commit()
    try awaitAllFollowers()
  }

  /// Advances the clock until no connection probe is due during a test, because a probe flushes the delayed entries.
  private func passImminentProbes() throws {
    try cluster.run(
      until: {
        let end = clock.now() + delay * 4
        guard cluster.nodes.values.contains(where: { $0.network.deadline ?? end < end }) else { return true }
        clock.advance(by: .milliseconds(1))
        return false
      }, "the next probes")
  }

  private func sendHeartbeats() throws {
    leader.servers[0].timers[.heartbeat] = clock.now()
    try leader.turn(waitingAtMost: .zero)
  }

  private func propose() throws {
    leader.servers[0].effects.add(leader.servers[0].server.propose([1]).1)
    try leader.turn(waitingAtMost: .zero)
  }

  private func awaitCommit() throws {
    try cluster.run(until: { leader.server.status.commitIndex == leader.server.status.last.index }, "a commit")
  }

  private func commit() throws {
    try propose()
    try awaitCommit()
  }

  /// The followers that have acknowledged all entries.
  private var upToDate: [ServerID] {
    let status = leader.server.status
    return status.followers.filter { $0.matchIndex == status.last.index }.map(\.id)
  }

  private func awaitAllFollowers() throws { try cluster.run(until: { upToDate.count == 2 }, "all followers") }

  @Test("a spare follower receives committed entries later and syncs them in batches")
  func bundles() throws {
    for _ in 1...20 { try commit() }
    try #require(upToDate.count == 1)
    let spare = try #require(cluster.servers.first { $0 != leader.configuration.id && !upToDate.contains($0) })
    let syncs = disks[spare.number - 1].syncs
    clock.advance(by: delay)
    // These are the requests that may be on their way at a time. The leader sends the rest when it has their replies.
    try cluster.run(until: { leader.network.deadline == clock.now() + delay }, "the first entries")
    clock.advance(by: delay)
    try awaitAllFollowers()
    #expect(disks[spare.number - 1].syncs == syncs + 2)
  }

  @Test("when the quorum's follower crashes, only the next command waits for the spare follower")
  func crash() throws {
    try commit()
    cluster.kill(try #require(upToDate.first))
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
    leader.servers[0].effects.add(leader.servers[0].server.propose(Array(repeating: 1, count: 1 << 16)).1)
    try awaitAllFollowers()
  }

  @Test("a leader sets a deadline for delayed entries")
  func deadline() throws {
    try commit()
    #expect(leader.network.deadline == clock.now() + delay)
  }
}

@Suite("Choosing spare followers", .deadline, .blocking)
struct SpareChoiceTests {
  /// The spare followers of S1 after it has committed more, if S2, S3 and so on hold so many entries.
  private func choose(_ spares: inout SpareFollowers, _ matches: [UInt64], in configuration: Configuration) -> ServerSet
  {
    let followers = matches.enumerated().map { offset, match in
      Status.Follower(id: ServerID(offset + 2), matchIndex: Index(match), nextIndex: Index(match).next)
    }
    let last = LogPosition(term: 1, index: Index(matches.max() ?? 0))
    let status = Status(term: 1, vote: 1, role: .leader, last: last, commitIndex: last.index, followers: followers)
    spares.choose(of: 1, status, in: configuration)
    let request = AppendEntries(term: 1, previous: last, entries: [Entry(term: 1, .noop)], commitIndex: last.index)
    return ServerSet(followers.map(\.id).filter { spares.canDelay(.appendEntries(request), to: $0) })
  }

  @Test(
    "the voters with the most entries form the quorum",
    arguments: [
      (Configuration(voters: [1, 2, 3]), [4, 5], [2]),
      (Configuration(voters: [1, 2]), [5], []),
      (Configuration(voters: [1, 2, 3, 4, 5]), [5, 1, 2, 5], [3, 4]),
      (Configuration(voters: [1, 2], learners: [3]), [4, 5], [3]),
      (Configuration(voters: [2, 3, 4]), [5, 4, 5], [3]),
      (Configuration(groups: [[1, 2, 3], [1, 4, 5]]), [5, 1, 2, 4], [3, 4]),
    ] as [(Configuration, [UInt64], ServerSet)])
  func quorums(configuration: Configuration, matches: [UInt64], expected: ServerSet) {
    var spares = SpareFollowers()
    #expect(choose(&spares, matches, in: configuration) == expected)
  }

  @Test("a spare follower remains spare until it overtakes a follower in the quorum")
  func ties() {
    var spares = SpareFollowers()
    let chosen = [[4, 5], [6, 6], [7, 6]].map { choose(&spares, $0, in: Configuration(voters: [1, 2, 3])) }
    #expect(chosen == [[2], [2], [3]])
  }
}
