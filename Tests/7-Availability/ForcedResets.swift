import Availability
import Checkers
import LabSuite
import Simulator
import Testing
import Vocabulary

/// Tests `resetPeers`, which forces a new set of voters on a cluster that has lost its majority, and its safeguards.
/// The C++ library braft calls it `reset_peers`.
@Suite("Forced resets")
struct ForcedResets {
  private let resetAdvice =
    """
    resetPeers must be refused if the server has a leader or is not among the new voters. Otherwise it must append the \
    configuration in a new term and start an election.
    """

  @Test("resetPeers is refused while the cluster has a leader", .graded("braft, reset_peers"))
  func refused() {
    lab.examine(servers: 3, seeds: 2) { cluster in
      let leader = try cluster.awaitReadyLeader()
      try cluster.run(for: .milliseconds(100))
      let term = cluster.term(leader)

      for id in cluster.servers {
        let answer = try cluster.resetPeers(to: [id], at: id)
        try require(
          answer == .refused(.leaderIsAlive), .convention(.latestConfiguration),
          """
          resetPeers was called on \(id) while \(leader) is the leader. Expected the answer \
          "\(ChangeAnswer.refused(.leaderIsAlive))", but got "\(answer?.description ?? "nothing")".
          """,
          advice: resetAdvice)

        let otherServer = ServerID(id.number % 3 + 1)
        let nonmemberAnswer = try cluster.resetPeers(to: [otherServer], at: id)
        try require(
          nonmemberAnswer == .refused(.notMember(id)), .convention(.latestConfiguration),
          """
          resetPeers was called on \(id) with \(otherServer) as the only voter. Expected the answer \
          "\(ChangeAnswer.refused(.notMember(id)))", but got "\(nonmemberAnswer?.description ?? "nothing")".
          """, advice: "resetPeers checks that the server is among the new voters before it checks for a leader.")
      }

      try cluster.expectLeader(leader, in: term, .progress(.stability), "All resetPeers requests were refused")
    }
  }

  @Test(
    "After resetPeers, the survivors continue in a newer term, even across a restart", .graded("braft, reset_peers"))
  func fenced() {
    durableLab.examine(servers: 5, seeds: 3, covering: .crash, .committedConfiguration) { cluster in
      let leader = try cluster.awaitReadyLeader()
      try cluster.run(for: .milliseconds(100))
      let survivor = leader
      let otherSurvivor = ServerID(leader.number % 5 + 1)
      let lostServers = cluster.servers.subtracting([survivor, otherSurvivor])
      for id in lostServers { try cluster.crash(id) }
      try cluster.run(for: electionTimeout * 2)
      _ = try cluster.run(until: { !$0.leads(leader) }, within: .seconds(3))

      let term = cluster.term(survivor)
      let answer = try cluster.resetPeers(to: [survivor, otherSurvivor], at: survivor)
      try cluster.conventions.require(
        answer == .accepted && cluster.term(survivor) > term.next,
        .convention(.latestConfiguration),
        """
        After \(lostServers) were lost, resetPeers was called on \(survivor) in term \(term) to form a cluster with \
        \(otherSurvivor). Expected it to accept and advance two terms, one for the configuration and one for the \
        election, but it answered "\(answer?.description ?? "nothing")" and is in term \(cluster.term(survivor)).
        """, advice: resetAdvice)

      for id: ServerID in [survivor, otherSurvivor] { try cluster.restart(id) }
      try cluster.run(for: .seconds(1))
      try cluster.commit(command("goes on"), by: [survivor, otherSurvivor])
      try expectUnusedTerm()
    }
  }

  /// Checks that the forced configuration replaces any other, and gets a new term even if the log has no entry from the
  /// current one. Another survivor may have such an entry at the same index.
  private func expectUnusedTerm() throws {
    let cases: [(vote: ServerID?, configuration: Configuration)] = [
      (nil, voters([1, 2, 3, 4, 5])),
      (1, Configuration(groups: [[1, 2, 3], [4, 5]])),
      (4, voters([4, 5], learners: [1])),
      (nil, voters([1, 2, 3], learners: [4, 5])),
    ]
    for (vote, configuration) in cases {
      let log = [Entry(term: 1, .configuration(configuration))]
      let disk = DiskImage(savedState: PersistentState(term: 4, vote: vote, entries: log))
      var server = try lab.start(4, in: .none, from: disk).server
      // S4's last heartbeat is old enough that leader stickiness has ended.
      _ = server.receive(.appendEntries(AppendEntries(term: 4, previous: at(1, 1), commitIndex: .zero)), from: 1)
      _ = server.timerFired(Timer("stickiness"))

      _ = server.resetPeers(to: [4, 5])
      let entry = server.persistent.entries.dropFirst().first
      try require(
        entry == Entry(term: 5, .configuration(voters([4, 5]))),
        .convention(.latestConfiguration),
        """
        S4 is in term 4, and its log ends with the configuration \(configuration) from term 1. Expected resetPeers to \
        append {S4, S5} in term 5, but it appended \
        \(entry.map { "\($0.content) in term \($0.term)" } ?? "nothing").
        """, advice: resetAdvice)
    }
  }

  @Test("A sole survivor becomes leader immediately after resetPeers", .graded("braft, reset_peers"))
  func alone() {
    lab.examine(servers: 3, covering: .crash) { cluster in
      let leader = try cluster.awaitReadyLeader()
      for id in cluster.servers where id != leader { try cluster.crash(id) }
      try cluster.run(for: electionTimeout * 2)
      _ = try cluster.run(until: { !$0.leads(leader) }, within: .seconds(3))

      try cluster.resetPeers(to: [leader], at: leader)
      try require(
        cluster.leads(leader) && cluster.commitIndex(leader) == cluster.status(leader)?.last.index,
        .convention(.latestConfiguration),
        """
        resetPeers was called on \(leader) with itself as the only voter. Expected it to become leader immediately and \
        commit its whole log, but \(cluster.summary(of: [leader])) and has committed \(cluster.commitIndex(leader)) of \
        \(cluster.status(leader)?.last.index ?? .zero) entries.
        """,
        advice: resetAdvice)
    }
  }
}
