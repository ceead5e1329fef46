import Availability
import Checkers
import Simulator
import TestTraits
import Testing
import Vocabulary

@testable import Cluster

/// The rules of `Reset` and `CommittedLog`, applied to the logs that simulated faults leave behind.
@Suite("Resets in the simulator", .deadline)
struct SimulatedResetTests {
  private typealias Run = CheckedCluster<AvailableServer>

  /// Seven servers that have been through partitions, restarts and snapshots, and from which the survivors were then
  /// cut off one by one. On the way, it checks that no legitimate message would stop a server.
  private func disturbed(seed: UInt64, survivors: ServerSet) throws -> Run {
    var settings = Settings()
    settings.replication.batch.entries = 2
    var run = Run(of: 7, settings: settings, seed: seed)
    try run.startAll()
    for number in 0..<(12 + 3 * UInt8(survivors.count)) as Range<UInt8> {
      let side = ServerSet(run.servers.filter { _ in run.simulation.world.random.below(3) == 0 })
      switch run.simulation.world.random.below(12) {
      case _ where number == 12: try run.heal()
      case _ where number > 12 && number % 3 == 2: run.isolate(Array(survivors)[Int(number - 12) / 3])
      case 0...3 where number > 12: break
      case 0, 1: try run.heal()
      case 2: run.partition(side, from: run.servers.subtracting(side))
      case 3: if let leader = run.leader { run.isolate(leader) }
      case 4: for id in side { try run.restart(id) }
      case 5: for id in side { _ = try run.compact(id) }
      default: break
      }
      for id in run.servers where run.status(id)?.isLeader == true { _ = try run.propose([number], to: id) }
      let end = run.now + .milliseconds(Int(run.simulation.world.random.below(300)))
      while run.now < end {
        try run.run(for: .milliseconds(3))
        for envelope in run.inFlight(.appendEntries) + run.inFlight(.installSnapshot) {
          guard let server = run.simulation.server(envelope.receiver), envelope.message.term >= server.status.term
          else { continue }
          #expect(log(of: server).firstConflict(in: envelope.message) == nil, "seed \(seed)")
        }
      }
    }
    return run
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
  private func count(of committed: [Entry], at server: AvailableServer) -> Int {
    let compacted = server.base.index.intValue
    return compacted + zip(server.persistent.entries, committed.dropFirst(compacted)).prefix { $0 == $1 }.count
  }

  @Test("an accepted reset keeps every committed entry that a survivor has, and the survivors converge")
  func survivors() throws {
    var (accepted, unequal, dangerous, stuck) = (0, 0, 0, 0)
    let seeds = TestSize.choose(quick: 50, full: 5000)
    for seed in 1...UInt64(seeds) {
      let voters = ServerSet((0..<2 + seed % 2).map { ServerID(Int((seed + 2 * $0) % 7) + 1) })
      var run = try disturbed(seed: seed, survivors: voters)
      let committed = run.committed
      for id in run.servers.subtracting(voters) { try run.crash(id) }
      run.dropAll()
      run.world { $0.heal() }
      try run.run(for: .seconds(2))
      let servers = Dictionary(uniqueKeysWithValues: try voters.map { ($0, try #require(run.simulation.server($0))) })
      let needed = servers.values.map { count(of: committed, at: $0) }.max() ?? 0
      let before = accepted
      for (id, server) in servers {
        let reports = servers.filter { $0.key != id }.mapValues(report)
        guard Reset(server: id, voters: voters).refusal(log(of: server), reports) == nil else {
          if count(of: committed, at: server) < needed { dangerous += 1 }
          continue
        }
        accepted += 1
        if reports.values.contains(where: { $0.last != server.status.last }) { unequal += 1 }
        let after = try recover(run.simulation, at: id, with: reports)
        #expect(after.allSatisfy { count(of: committed, at: $0) >= needed }, "seed \(seed), reset at \(id)")
        #expect(Set(after.map(\.status.last)).count == 1, "seed \(seed), reset at \(id)")
        #expect(after.allSatisfy { $0.status.commitIndex == $0.status.last.index }, "seed \(seed), reset at \(id)")
      }
      if accepted == before { stuck += 1 }
    }
    // Without these the runs would prove nothing, or the rule would refuse too much to be useful.
    #expect(unequal > seeds / 4 && dangerous > seeds / 4, "\(unequal) unequal, \(dangerous) dangerous")
    #expect(stuck <= seeds / 10, "no survivor accepted the reset in \(stuck) runs")
  }

  /// Resets a server as `resetPeers(to:after:)` does, and returns the survivors a few seconds later.
  private func recover(
    _ start: Simulation<AvailableServer>, at id: ServerID, with reports: [ServerID: PeerReport]
  ) throws -> [AvailableServer] {
    var simulation = start
    let voters = ServerSet(reports.keys).union([id])
    for (peer, report) in reports {
      _ = simulation.inject(.requestVoteReply(RequestVote.Reply(term: report.term, granted: false)), from: peer, to: id)
    }
    #expect(simulation.resetPeers(to: voters, at: id)?.answer == .accepted)
    let end = simulation.world.now + .seconds(3)
    while simulation.step(until: end) != nil {}
    return try voters.map { try #require(simulation.server($0)) }
  }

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
