import Availability
import Checkers
import LabSuite
import Simulator
import Testing
import Vocabulary

/// Tests that a leader steps down when it stops receiving replies from a quorum (thesis §6.2). It counts them per
/// period, and the timer "quorum check" ends a period.
@Suite("CheckQuorum")
struct LostQuorums {
  /// Checks that the leader steps down. By convention, it does so within two election timeouts and keeps its term.
  private func expectStepDown(of leader: ServerID, _ cluster: inout Cluster, _ context: String) throws {
    let term = cluster.term(leader)
    let start = cluster.now
    let hasSteppedDown = try cluster.run(until: { !$0.leads(leader) }, within: electionTimeout * 10)
    try require(
      hasSteppedDown, .convention(.quorumCheck),
      "\(context). Expected \(leader) to step down, but it is still the leader after ten election timeouts.")

    let delay = cluster.now.duration(since: start)
    try cluster.conventions.require(
      delay <= electionTimeout * 2 && cluster.term(leader) == term, .convention(.quorumCheck),
      """
      \(context). Expected \(leader) to step down within two election timeouts and stay in term \(term), but it \
      stepped down after \(delay) and is in term \(cluster.term(leader)).
      """,
      advice: delay > electionTimeout * 2
        ? nil : "Check that stepping down neither changes the term nor starts an election.")
  }

  @Test(
    "A partitioned leader steps down and refuses commands", .graded("Thesis §6.2"), arguments: [3, 4, 5])
  func cutOff(servers: Int) {
    lab.enforcing(.quorumCheck).examine(servers: servers, seeds: 3) { cluster in
      let leader = try cluster.awaitReadyLeader()
      try cluster.run(for: .seconds(2))
      cluster.isolate(leader)
      try expectStepDown(of: leader, &cluster, "\(leader) was partitioned after two seconds as the leader")

      let answer = try cluster.propose(command("lost"), to: leader)
      try require(
        answer == .refused(leader: nil), .convention(.quorumCheck),
        """
        Expected \(leader), which has stepped down, to refuse a command without naming a leader, but got the answer \
        "\(answer.map { "\($0)" } ?? "nothing")".
        """, advice: "A leader that steps down becomes a follower with no known leader.")

      cluster.reconnect()
      try cluster.run(for: .seconds(1))
      try cluster.commit(command("end"))
    }
    if servers == 3 { examineAbortedTransfer() }
  }

  /// Aborting a transfer must not discard the replies that the current CheckQuorum period has counted.
  private func examineAbortedTransfer() {
    lab.examine(servers: 3, link: .fifo) { cluster in
      try cluster.elect(1, with: [2])
      try cluster.run(for: .milliseconds(100))
      cluster.isolate(1)
      cluster.dropAll()
      try cluster.transferLeadership(to: 2, at: 1)
      for timer in ["transfer", "quorum check"] { try cluster.fireIfArmed(Timer(timer), of: 1) }
      try cluster.expectLeader(
        1, in: 1, .convention(.quorumCheck), "Both followers replied in this period, before S1 aborted a transfer")
    }
  }

  @Test(
    "A leader that can send but not receive is replaced", .graded("Thesis §6.2"),
    arguments: [3, 5])
  func deaf(servers: Int) {
    lab.examine(servers: servers, seeds: 3) { cluster in
      let leader = try cluster.awaitReadyLeader()
      let others = cluster.servers.subtracting([leader])
      cluster.world { $0.cut(from: others, to: [leader]) }
      try expectStepDown(of: leader, &cluster, "\(leader)'s heartbeats are delivered, but all replies are dropped")
      try cluster.run(for: .seconds(1))
      try cluster.commit(command("goes on"), by: others)
    }
  }

  @Test(
    "Under a joint configuration, the leader needs replies from majorities of both C_old and C_new",
    .graded("§6, thesis §6.2"),
    arguments: [1, 2])
  func joint(side: Int) {
    lab.examine(servers: 5, voters: [1, 2, 3], link: .fifo) { cluster in
      try cluster.elect(3, with: [1])
      try cluster.run(for: .milliseconds(100))
      try cluster.change(.replace(with: [3, 4, 5]), at: 3)
      let isJoint = try cluster.run(until: { $0.status(3)?.configuration?.isJoint == true }, within: .seconds(1))
      try require(
        isJoint, .progress(.changesComplete), "Expected S3 to append C_old,new within a second, but it did not.")

      // Side 1 cuts off a majority of C_old, and side 2 a majority of C_new.
      let unreachable: ServerSet = side == 1 ? [1, 2] : [4, 5]
      cluster.partition(unreachable, from: cluster.servers.subtracting(unreachable))
      cluster.dropAll()
      try expectStepDown(
        of: 3, &cluster,
        "S3 has a joint configuration of {S1, S2, S3} and {S3, S4, S5}, and is partitioned from \(unreachable)")

      cluster.reconnect()
      try cluster.run(for: .seconds(2))
      try cluster.commit(command("end"), by: cluster.committedConfiguration.voters)
    }
  }

  @Test("Replies from learners do not count for CheckQuorum", .graded("Thesis §4.2.1, §6.2"))
  func learners() {
    lab.examine(servers: 5, voters: [1, 2, 3], seeds: 2) { cluster in
      let leader = try cluster.awaitReadyLeader()
      try cluster.commitChange(.setLearners([4, 5]), at: leader, expecting: voters([1, 2, 3], learners: [4, 5]))
      cluster.partition([leader, 4, 5], from: ServerSet([1, 2, 3]).subtracting([leader]))
      try expectStepDown(of: leader, &cluster, "Only the learners S4 and S5 reply to \(leader)")
    }

    examineEveryPartition { cluster, side in
      // `side` is the part of the cluster that the leader can still reach.
      guard side.isQuorum else { return try expectStepDown(of: side.leader, &cluster, "\(side)") }
      let term = cluster.term(side.leader)
      try cluster.run(for: electionTimeout * 3)
      try cluster.expectLeader(side.leader, in: term, .progress(.quorumCheck), "\(side), which is a quorum")
    }
  }

  @Test("Replies to InstallSnapshot count for CheckQuorum", .graded("Thesis §6.2"))
  func snapshots() {
    examineSnapshotReplyAsOnlyReply()
    examineSlowSnapshot()
    examineUnderFaults(.quorumCheck, seeds: 4)
  }

  /// A reply to a snapshot chunk keeps the leader in place for one period. A reply from an earlier term does not.
  private func examineSnapshotReplyAsOnlyReply() {
    let manualSnapshots = Settings(snapshots: SnapshotSettings(interval: nil, chunkSize: 16))
    lab.examine(servers: 3, settings: manualSnapshots, link: .fifo) { cluster in
      try cluster.elect(1, with: [2])
      for number in 1...4 { try cluster.accept(command(number), by: 1) }
      try cluster.commitLog(of: 1, with: [2])
      cluster.dropAll()
      try cluster.compact(1)
      try cluster.beginSnapshotTransfer(from: 1, to: 3)
      try cluster.deliver(.installSnapshot, from: 1, to: 3)
      let reply = try cluster.intercept(.installSnapshotReply, from: 3, to: 1)

      try require(
        cluster.simulation.world.deadline(of: Timer("quorum check"), at: 1) != nil, .convention(.quorumCheck),
        "Expected the leader, S1, to have its quorum check timer armed, but it does not.",
        advice: "Arm that timer when a server becomes leader, and again whenever a period ends.")
      try cluster.fire(Timer("quorum check"), of: 1)
      cluster.isolate(1)
      cluster.dropAll()
      try cluster.deliver(reply)
      try cluster.fire(Timer("quorum check"), of: 1)
      try cluster.expectLeader(
        1, in: 1, .convention(.quorumCheck),
        "In the last CheckQuorum period, S1 received only S3's reply to a snapshot chunk")

      try cluster.inject(cluster.appendReply(.matched(through: 1), term: 0), from: 2, to: 1)
      try cluster.fire(Timer("quorum check"), of: 1)
      try require(
        !cluster.leads(1), .convention(.quorumCheck),
        """
        Expected S1 to step down, because the only reply in its last CheckQuorum period was from an earlier term, but \
        it is still the leader.
        """)
    }
  }

  /// The leader's quorum depends on a snapshot that takes several periods to send.
  private func examineSlowSnapshot() {
    let tinyChunks = Settings(snapshots: SnapshotSettings(interval: nil, chunkSize: 1))
    lab.examine(servers: 3, settings: tinyChunks, link: Link(latency: .milliseconds(45) ... .milliseconds(45))) {
      cluster in
      try cluster.elect(1, with: [2])
      try cluster.commitLog(of: 1, with: [2])
      cluster.dropAll()
      try cluster.compact(1)
      try cluster.crash(2)
      try cluster.awaitSameLogs(of: [1, 3], within: .seconds(20))
    }
  }
}
