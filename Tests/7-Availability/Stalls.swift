import Checkers
import LabSuite
import Simulator
import Testing
import Vocabulary

/// Tests situations in which other Raft implementations stopped making progress. The last two tests demonstrate limits
/// that Notes/7-availability.md explains.
@Suite("Stalls", .ungraded)
struct Stalls {
  @Test("A change is refused if the new voters have no active quorum", .graded("etcd #6156"), arguments: [false, true])
  func lostQuorum(isLeaderDown: Bool) {
    lab.examine(servers: 4, voters: [1, 2, 3], seeds: 5, covering: .crash) { cluster in
      let firstLeader = try cluster.awaitReadyLeader()
      let crashed = isLeaderDown ? firstLeader : ServerID(firstLeader.number % 3 + 1)
      try cluster.crash(crashed)
      // A new leader has had no reply from the crashed server. The old leader needs two periods to forget it.
      if !isLeaderDown { try cluster.run(for: electionTimeout * 2) }
      let leader = try cluster.awaitReadyLeader()
      // The IDs of the three voters add up to 6.
      let healthy = ServerID(6 - leader.number - crashed.number)

      // A server is active if it has replied to the leader recently. These changes leave no quorum of such voters.
      let unsafeChanges: [MembershipChange] = [
        .remove(healthy), .remove(leader), .replace(with: [leader, crashed]), .replace(with: [crashed, 4]),
        .setLearners([healthy]),
      ]
      for change in unsafeChanges {
        let answer = try cluster.change(change, at: leader)
        try require(
          answer == .refused(.noVoterLeft), .convention(.changesComplete),
          """
          \(crashed) is down. Expected \(leader) to refuse the request to \(change), which leaves no active quorum, \
          with "\(ChangeAnswer.refused(.noVoterLeft))", but got "\(answer?.description ?? "nothing")".
          """)
      }

      let safeChanges: [(MembershipChange, Configuration)] = [
        (.remove(crashed), voters([leader, healthy])), (.add(4), voters([1, 2, 3, 4])),
        (.replace(with: [leader, crashed, 4]), voters([leader, crashed, 4])),
        (.setLearners([crashed]), voters([leader, healthy], learners: [crashed])),
      ]
      for (change, configuration) in safeChanges {
        var copy = cluster
        try copy.commitChange(change, at: leader, expecting: configuration)
      }

      try cluster.start(crashed)
      try cluster.run(for: .milliseconds(100))
      try cluster.commitChange(.remove(healthy), at: leader, expecting: voters([leader, crashed]))
    }
  }

  @Test("A server that alone reaches a majority is elected if its log is up-to-date", .graded("Omni-Paxos"))
  func star() {
    lab.examine(servers: 5, seeds: 5) { cluster in
      let leader = try cluster.awaitReadyLeader()
      let hub = ServerID(leader.number % 5 + 1)
      try cluster.run(for: .milliseconds(100))
      cluster.keepOnlyLinks(of: hub)
      _ = try cluster.run(until: { $0.leads(hub) }, within: .seconds(5))
      try cluster.commit(command("x"), by: [hub])
    }
  }

  @Test("No leader is elected if the only server that reaches a majority is behind", .graded("Omni-Paxos"))
  func constrainedElection() {
    lab.examine(servers: 5, seeds: 3, covering: .preVote) { cluster in
      let leader = try cluster.awaitReadyLeader()
      let hub = ServerID(leader.number % 5 + 1)
      let others = cluster.servers.subtracting([leader, hub])
      cluster.isolate(hub)
      try cluster.commit(command("missed"), by: others.union([leader]))
      try cluster.crash(leader)
      cluster.keepOnlyLinks(of: hub)
      guard try cluster.remainsLeaderless() else { return }

      // One more link is enough.
      let pair = ServerSet(others.prefix(2))
      cluster.world { $0.reconnect(from: pair, to: pair) }
      try cluster.commit(command("x"), by: pair.union([hub]))
    }
  }

  @Test("No leader is elected while only a learner has the newest log", .graded("etcd #12359"))
  func learnerAhead() {
    lab.examine(servers: 4, voters: [1, 2, 3], link: .fifo, covering: .preVote) { cluster in
      let firstLeader = try cluster.awaitReadyLeader()
      try cluster.commitChange(.setLearners([4]), at: firstLeader, expecting: voters([1, 2, 3], learners: [4]))
      try cluster.run(for: .milliseconds(100))

      // The leader starts to promote S4, but only S4 receives the new configuration.
      let others = ServerSet([1, 2, 3]).subtracting([firstLeader])
      cluster.partition([firstLeader], from: others)
      try cluster.change(.add(4), at: firstLeader)
      _ = try cluster.run(until: { cluster in others.contains(where: cluster.leads) }, within: .seconds(3))
      let secondLeader = cluster.leader ?? firstLeader

      // The next leader overwrites that configuration on S4, and crashes before any voter has its entry.
      cluster.drop(.appendEntries, of: others.subtracting([secondLeader]).union([firstLeader]))
      try cluster.run(for: .milliseconds(3))
      try cluster.crash(secondLeader)
      cluster.reconnect()
      try cluster.run(for: electionTimeout * 2)
      guard try cluster.remainsLeaderless() else { return }

      // Either a forced reset or the crashed leader's return ends the stall.
      var copy = cluster
      try copy.resetPeers(to: copy.running, at: 4)
      try copy.commit(command("x"))

      try cluster.start(secondLeader)
      try cluster.commit(command("x"))
    }
  }
}

extension Cluster {
  /// Returns whether five seconds pass without a leader. A design that safely avoids the stall is not at fault.
  fileprivate mutating func remainsLeaderless() throws -> Bool {
    let isElected = try run(until: { $0.leader != nil }, within: .seconds(5))
    return try reached(!isElected, "five seconds without a leader")
  }

  /// Cuts every link except those between `hub` and the other servers.
  fileprivate mutating func keepOnlyLinks(of hub: ServerID) {
    for id in servers { isolate(id) }
    world { $0.reconnect(hub) }
  }
}
