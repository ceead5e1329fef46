import Availability
import Checkers
import LabSuite
import Simulator
import Testing
import Vocabulary

/// Behaviour tests: servers that receive the log and do not vote (thesis §4.2.1).
@Suite("Learners")
struct Learners {
  @Test("Learners receive the log, and count for nothing", .graded("Thesis §4.2.1"))
  func replicate() {
    lab.examine(servers: 5, voters: [1, 2, 3], seeds: 3, covering: .committedConfiguration) { cluster in
      let leader = try cluster.awaitReadiness()
      try cluster.make(.setLearners([4, 5]), at: leader, voters([1, 2, 3], learners: [4, 5]))
      try expectRefusals(at: leader, &cluster)
      try cluster.commit(command("for all"), by: [1, 2, 3, 4, 5])
      try cluster.hand(.timeoutNow(TimeoutNow(term: cluster.term(leader))), from: leader, to: 4)
      cluster.partition([leader, 4, 5], from: ServerSet([1, 2, 3]).subtracting([leader]))
      let position = try cluster.accept(command("for none"), by: leader)
      try cluster.run(for: .milliseconds(50))
      let transfer = try cluster.transferLeadership(to: nil, at: leader)
      try require(
        [1, 2, 3].contains { transfer == .accepted(to: $0) }, .learners,
        """
        The learners hold more of \(leader)'s log than any voter. \(leader) is asked to hand over to the best server. \
        Expected: it takes a voter. It answers: \(transfer?.description ?? "nothing").
        """,
        advice: "Among which servers does the leader choose its successor?")
      try cluster.run(for: .milliseconds(200))
      try require(
        cluster.commitIndex(leader) < position.index, .learners,
        """
        Only learners receive \(leader)'s entry at \(position). Expected: it is not committed. \(leader) has \
        committed up to \(cluster.commitIndex(leader)).
        """)
      try cluster.expectNoLeader(among: [4, 5], for: .seconds(2))
      cluster.reconnect()
      try cluster.run(for: .seconds(1))
      try cluster.commit(command("end"), by: [1, 2, 3, 4, 5])
    }
  }

  /// S4 and S5 are learners: they cannot become learners again, nor be removed like voters.
  private func expectRefusals(at leader: ServerID, _ cluster: inout Cluster) throws {
    let answer = try cluster.change(.setLearners([4, 5]), at: leader)
    try require(
      answer == .refused(.unchanged), .learners,
      """
      S4 and S5 are learners, and the same learners are requested again. Expected: \
      \(ChangeAnswer.refused(.unchanged)). The answer: \(answer?.description ?? "none").
      """)
    let removal = try cluster.change(.remove(4), at: leader)
    try require(
      removal == .refused(.notMember(4)), .learners,
      """
      \(leader) is asked to remove S4, a learner. Expected: refused, because S4 does not vote. The answer: \
      \(removal?.description ?? "none").
      """)
  }

  @Test("A learner becomes a voter, and a voter a learner", .graded("Thesis §4.2.1"), arguments: [false, true])
  func promotion(ofLeader: Bool) {
    lab.examine(servers: 4, voters: [1, 2, 3], seeds: 3, covering: .committedConfiguration) { cluster in
      var leader = try cluster.awaitReadiness()
      try cluster.make(.setLearners([4]), at: leader, voters([1, 2, 3], learners: [4]))
      try removeCrashedLearner(at: leader, &cluster)
      try cluster.make(.setLearners([4]), at: leader, voters([1, 2, 3], learners: [4]))
      try cluster.crash(4)
      try cluster.change(.add(4), at: leader)
      try cluster.run(for: .milliseconds(300))
      try require(
        cluster.status(leader)?.configuration?.voters.contains(4) == false, .learners,
        "S4, a learner that is down, is to vote. Expected: it catches up first. It counts as a voter already.",
        advice:
          "Does the leader rely on what S4 acknowledged before the request? That does not show that S4 still runs.")
      _ = try cluster.run(until: { $0.simulation.world.outcomes.last == .notCaughtUp([4]) }, within: .seconds(5))
      try cluster.start(4)
      try cluster.make(.add(4), at: leader, voters([1, 2, 3, 4]))
      leader = try cluster.awaitReadiness()
      let demoted = ofLeader ? leader : ServerID(leader.number % 4 + 1)
      let rest = cluster.servers.subtracting([demoted])
      try cluster.make(.setLearners([demoted]), at: leader, voters(rest, learners: [demoted]))
      let outcome = cluster.simulation.world.outcomes.last
      try require(
        outcome == .done(voters(rest, learners: [demoted])), .learners,
        """
        \(demoted) was made a learner. Expected: the change is announced. \
        The last report: \(outcome.map { "\($0)" } ?? "none").
        """
      )
      try cluster.run(for: .seconds(1))
      try cluster.commit(command("end"), by: cluster.servers)
      try require(
        !cluster.leads(demoted), .learners, "\(demoted) is a learner. Expected: it does not lead. It does.")
    }
  }

  /// S4, a learner, is removed while it is down, and receives its removal after its restart.
  private func removeCrashedLearner(at leader: ServerID, _ cluster: inout Cluster) throws {
    try cluster.crash(4)
    try cluster.make(.setLearners([]), at: leader, voters([1, 2, 3]))
    try cluster.start(4)
    try cluster.run(for: .milliseconds(300))
    try require(
      cluster.status(4)?.configuration == voters([1, 2, 3]), .learners,
      """
      S4, a learner, was down when it was removed. Expected in force at S4 after its restart: {S1, S2, S3}. It is \
      \(cluster.status(4)?.configuration ?? Configuration.none).
      """,
      advice: "Does the leader still replicate to a removed learner for a while?")
  }

  @Test("Learners stay learners across crashes and snapshots", .graded("§7, thesis §4.2.1"))
  func restarts() {
    let compacting = Settings(snapshots: SnapshotSettings(interval: nil))
    durableLab.examine(
      servers: 5, voters: [1, 2, 3], seeds: 3, settings: compacting, covering: .compaction, .crash, .installedSnapshot
    ) {
      cluster in
      let leader = try cluster.awaitReadiness()
      cluster.isolate(5)
      try cluster.make(.setLearners([4, 5]), at: leader, voters([1, 2, 3], learners: [4, 5]))
      try cluster.commit(command("before"), by: [1, 2, 3, 4])
      for id: ServerID in [1, 2, 3, 4] { try cluster.compact(id) }
      for id in cluster.servers { try cluster.restart(id) }
      cluster.reconnect()
      try cluster.run(for: .seconds(2))
      try cluster.commit(command("after"), by: cluster.servers)
      for id in cluster.servers {
        let found = cluster.status(id)?.configuration ?? .none
        try require(
          found == voters([1, 2, 3], learners: [4, 5]), .learners,
          """
          S4 and S5 are learners by a snapshot, and all servers were restarted. Expected at \(id): the same. \
          It is \(found).
          """
        )
      }
    }
  }
}
