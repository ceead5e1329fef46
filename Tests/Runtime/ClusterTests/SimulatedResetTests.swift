import Availability
import Checkers
import Simulator
import TestTraits
import Testing
import Vocabulary

@testable import Cluster

/// Applies the rules of `Reset` and `CommittedLog` to logs that simulated faults produce. A reset forces a
/// configuration of the survivors, using one survivor's log.
@Suite("Resets in the simulator", .deadline)
struct SimulatedResetTests {
  private typealias SimulatedCluster = CheckedCluster<AvailableServer>

  /// Runs seven servers through partitions, restarts and snapshots for 12 steps, and then isolates one survivor every
  /// three steps. It also checks that no legitimate message would make a server stop.
  private func runWithFaults(seed: UInt64, survivors: ServerSet) throws -> SimulatedCluster {
    var settings = Settings()
    settings.replication.batch.entries = 2
    var cluster = SimulatedCluster(of: 7, settings: settings, seed: seed)
    try cluster.startAll()
    for step in 0..<(12 + 3 * UInt8(survivors.count)) as Range<UInt8> {
      let side = ServerSet(cluster.servers.filter { _ in cluster.simulation.world.random.below(3) == 0 })
      switch cluster.simulation.world.random.below(12) {
      case _ where step == 12: try cluster.heal()
      case _ where step > 12 && step % 3 == 2: cluster.isolate(Array(survivors)[Int(step - 12) / 3])
      case 0...3 where step > 12: break
      case 0, 1: try cluster.heal()
      case 2: cluster.partition(side, from: cluster.servers.subtracting(side))
      case 3: if let leader = cluster.leader { cluster.isolate(leader) }
      case 4: for id in side { try cluster.restart(id) }
      case 5: for id in side { _ = try cluster.compact(id) }
      default: break
      }

      for id in cluster.servers where cluster.status(id)?.isLeader == true { _ = try cluster.propose([step], to: id) }
      let end = cluster.now + .milliseconds(Int(cluster.simulation.world.random.below(300)))
      while cluster.now < end {
        try cluster.run(for: .milliseconds(3))
        for envelope in cluster.inFlight(.appendEntries) + cluster.inFlight(.installSnapshot) {
          guard let server = cluster.simulation.server(envelope.receiver), envelope.message.term >= server.status.term
          else { continue }
          #expect(log(of: server).firstConflict(in: envelope.message) == nil, "seed \(seed)")
        }
      }
    }
    return cluster
  }

  private func log(of server: AvailableServer) -> CommittedLog {
    CommittedLog(server.persistent, committedThrough: server.status.commitIndex)
  }

  private func report(of server: AvailableServer) -> PeerReport {
    let status = server.status
    return PeerReport(
      term: status.term, last: status.last, committed: log(of: server).committed, configuration: server.configuration)
  }

  /// How many of the cluster's committed entries a server has, in its log or its snapshot.
  private func committedCount(of committed: [Entry], at server: AvailableServer) -> Int {
    let compacted = server.base.index.intValue
    return compacted + zip(server.persistent.entries, committed.dropFirst(compacted)).prefix { $0 == $1 }.count
  }

  @Test("an accepted reset keeps every committed entry that a survivor has, and the survivors converge")
  func survivors() throws {
    var accepted = 0
    var acceptedWithUnequalLogs = 0
    var refusedLossyResets = 0
    var runsWithoutReset = 0
    let seeds = TestSize.choose(quick: 50, full: 5000)
    for seed in 1...UInt64(seeds) {
      // Two or three survivors, which vary with the seed.
      let voters = ServerSet((0..<2 + seed % 2).map { ServerID(Int((seed + 2 * $0) % 7) + 1) })
      var cluster = try runWithFaults(seed: seed, survivors: voters)
      let committed = cluster.committed
      for id in cluster.servers.subtracting(voters) { try cluster.crash(id) }
      // Drop the messages in flight.
      cluster.dropAll()
      cluster.world { $0.heal() }
      try cluster.run(for: .seconds(2))

      // Try the reset at each survivor, on a copy of the simulation.
      let servers = Dictionary(
        uniqueKeysWithValues: try voters.map { ($0, try #require(cluster.simulation.server($0))) })
      let requiredCount = servers.values.map { committedCount(of: committed, at: $0) }.max() ?? 0
      let acceptedBefore = accepted
      for (id, server) in servers {
        let reports = servers.filter { $0.key != id }.mapValues(report)
        guard Reset(server: id, voters: voters).refusal(log(of: server), reports) == nil else {
          if committedCount(of: committed, at: server) < requiredCount { refusedLossyResets += 1 }
          continue
        }
        accepted += 1
        if reports.values.contains(where: { $0.last != server.status.last }) { acceptedWithUnequalLogs += 1 }
        let recoveredServers = try resetAndRun(cluster.simulation, at: id, with: reports)
        #expect(
          recoveredServers.allSatisfy { committedCount(of: committed, at: $0) >= requiredCount },
          "seed \(seed), reset at \(id)")
        #expect(Set(recoveredServers.map(\.status.last)).count == 1, "seed \(seed), reset at \(id)")
        #expect(
          recoveredServers.allSatisfy { $0.status.commitIndex == $0.status.last.index }, "seed \(seed), reset at \(id)")
      }
      if accepted == acceptedBefore { runsWithoutReset += 1 }
    }

    // Check that the runs have covered the interesting cases, and that the rule does not refuse too often.
    #expect(acceptedWithUnequalLogs > seeds / 4)
    #expect(refusedLossyResets > seeds / 4)
    #expect(runsWithoutReset <= seeds / 10, "no survivor accepted the reset in \(runsWithoutReset) runs")
  }

  /// Resets a server as `resetPeers(to:after:)` does, and returns the survivors a few seconds later.
  private func resetAndRun(
    _ initialSimulation: Simulation<AvailableServer>, at id: ServerID, with reports: [ServerID: PeerReport]
  ) throws -> [AvailableServer] {
    var simulation = initialSimulation
    let voters = ServerSet(reports.keys).union([id])
    for (peer, report) in reports {
      _ = simulation.inject(.requestVoteReply(RequestVote.Reply(term: report.term, granted: false)), from: peer, to: id)
    }
    #expect(simulation.resetPeers(to: voters, at: id)?.answer == .accepted)
    let end = simulation.world.now + .seconds(3)
    while simulation.step(until: end) != nil {}
    return try voters.map { try #require(simulation.server($0)) }
  }

  /// A log with one entry for each of these terms.
  private func log(_ terms: [Term], committed: Index) -> CommittedLog {
    CommittedLog(PersistentState(entries: terms.map { Entry(term: $0, .noop) }), committedThrough: committed)
  }

  /// S1's refusal to reset the cluster to itself and S2.
  private func refusal(_ own: CommittedLog, _ other: CommittedLog) -> String? {
    let report = PeerReport(term: 9, last: other.last, committed: other.committed, configuration: .none)
    return Reset(server: 1, voters: [1, 2]).refusal(own, [2: report])
  }

  @Test("the most up-to-date log is not enough if the other may have a committed entry (Figure 8)")
  func figure8() {
    #expect(refusal(log([1, 3], committed: 1), log([1, 2], committed: 2))?.contains("`raft reset 2` to S2") == true)
    #expect(refusal(log([1, 3], committed: 1), log([1, 2], committed: 1))?.contains("`raft reset 1` to S1") == true)
    #expect(refusal(log([1, 2], committed: 2), log([1, 3], committed: 1)) == nil)
    // A higher commit index alone does not make a deposed leader the better choice.
    #expect(refusal(log([1, 1, 3], committed: 1), log([1, 1, 1], committed: 2))?.contains("reset 1` to S1") == true)
    // A deposed leader's longer log is no obstacle once a later term has committed an entry.
    #expect(refusal(log([1, 3], committed: 2), log([1, 2, 2, 2], committed: 1)) == nil)
  }

  @Test("the new configuration gets a term that no survivor has reached")
  func term() {
    var (server, _) = AvailableServer.boot(
      1, in: Configuration(voters: [1, 2, 3]), settings: Settings(), from: .init())
    _ = server.resetPeers(
      to: [1, 2], after: [2: PeerReport(term: 7, last: .origin, committed: .origin, configuration: .none)])
    #expect(server.status.last == LogPosition(term: 8, index: 1))
  }
}
