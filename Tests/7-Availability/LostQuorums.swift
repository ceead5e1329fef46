import Availability
import Checkers
import LabSuite
import Simulator
import Testing
import Vocabulary

/// Tests that a leader steps down when it stops hearing from a quorum (thesis §6.2).
@Suite("CheckQuorum")
struct LostQuorums {
  /// Checks that the leader steps down within two election timeouts, without changing its term.
  private func expectStepDown(of leader: ServerID, _ cluster: inout Cluster, _ story: String) throws {
    let term = cluster.term(leader)
    let isOver = try cluster.run(until: { !$0.leads(leader) }, within: electionTimeout * 2)
    try require(
      isOver && cluster.term(leader) == term, .convention(.quorumCheck),
      """
      \(story). Expected \(leader) to step down within two election timeouts and stay in term \(term), but it is \
      \(cluster.role(leader)?.description ?? "down") in term \(cluster.term(leader)).
      """)
  }

  @Test(
    "A partitioned leader steps down and refuses commands", .graded("Thesis §6.2"), arguments: [3, 4, 5])
  func cutOff(servers: Int) {
    lab.examine(servers: servers, seeds: 3, covering: .quorumLoss) { cluster in
      let leader = try cluster.awaitReadiness()
      try cluster.run(for: .seconds(2))
      cluster.isolate(leader)
      try expectStepDown(of: leader, &cluster, "\(leader) was partitioned after two seconds as the leader")
      let answer = try cluster.propose(command("lost"), to: leader)
      try require(
        answer == .refused(leader: nil), .convention(.quorumCheck),
        """
        Expected \(leader), which has stepped down, to refuse a command without naming a leader, but got the answer \
        "\(answer.map { "\($0)" } ?? "nothing")".
        """
      )
      cluster.reconnect()
      try cluster.run(for: .seconds(1))
      try cluster.commit(command("end"))
    }
  }

  @Test(
    "A leader that can send but not receive is replaced", .graded("Howard and Abraham, 2020"),
    arguments: [3, 5])
  func deaf(servers: Int) {
    lab.examine(servers: servers, seeds: 3, covering: .quorumLoss) { cluster in
      let leader = try cluster.awaitReadiness()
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
    lab.examine(servers: 5, voters: [1, 2, 3], link: inOrder, covering: .quorumLoss) { cluster in
      try cluster.elect(3, with: [1])
      try cluster.run(for: .milliseconds(100))
      try cluster.change(.replace(with: [3, 4, 5]), at: 3)
      _ = try cluster.run(until: { $0.status(3)?.configuration?.isJoint == true }, within: .seconds(1))
      let cut: ServerSet = side == 1 ? [1, 2] : [4, 5]
      cluster.partition(cut, from: cluster.servers.subtracting(cut))
      cluster.dropAll()
      try expectStepDown(
        of: 3, &cluster,
        """
        S3 has a joint configuration of {S1, S2, S3} and {S3, S4, S5}, and is partitioned from \(cut)
        """)
      cluster.reconnect()
      try cluster.run(for: .seconds(2))
      try cluster.commit(command("end"), by: cluster.committedConfiguration.voters)
    }
  }

  @Test("Replies from learners do not count for CheckQuorum", .graded("Thesis §4.2.1, §6.2"))
  func learners() {
    lab.examine(servers: 5, voters: [1, 2, 3], seeds: 2, covering: .quorumLoss) { cluster in
      let leader = try cluster.awaitReadiness()
      try cluster.make(.setLearners([4, 5]), at: leader, voters([1, 2, 3], learners: [4, 5]))
      cluster.partition([leader, 4, 5], from: ServerSet([1, 2, 3]).subtracting([leader]))
      try expectStepDown(of: leader, &cluster, "Only the learners S4 and S5 reply to \(leader)")
    }
  }

  @Test("Replies to InstallSnapshot count for CheckQuorum", .graded("dragonboat"))
  func snapshots() {
    let onRequest = Settings(snapshots: SnapshotSettings(interval: nil, chunkSize: 16))
    lab.examine(servers: 3, settings: onRequest, link: inOrder) { cluster in
      try cluster.elect(1, with: [2])
      for number in 1...4 { try cluster.accept(command(number), by: 1) }
      _ = try cluster.converse(1, with: 2)
      cluster.dropAll()
      try cluster.compact(1)
      try cluster.fire(.heartbeat, of: 1)
      _ = try cluster.converse(1, with: 3)
      guard case .installSnapshot(let chunk)? = cluster.inFlight(.installSnapshot).first?.message else {
        throw Violation(
          .convention(.snapshotSending),
          "Expected S1 to send a snapshot to S3, which needs compacted entries, but it did not.")
      }
      try cluster.fire(Timer("quorum check"), of: 1)
      cluster.isolate(1)
      cluster.dropAll()
      let outcome = InstallSnapshot.Reply.Outcome.received(last: chunk.snapshot.last, bytes: chunk.data.count)
      try cluster.hand(.installSnapshotReply(chunk.reply(outcome, in: 1)), from: 3, to: 1)
      try cluster.fire(Timer("quorum check"), of: 1)
      try cluster.expectStays(
        1, in: 1, .quorumCheck, "In the last CheckQuorum period, S1 received only S3's reply to a snapshot chunk")
      try cluster.hand(cluster.reply(.matched(through: 1), of: 0), from: 2, to: 1)
      try cluster.fire(Timer("quorum check"), of: 1)
      try require(
        !cluster.leads(1), .convention(.quorumCheck),
        """
        Expected S1 to step down, because the only reply in its last CheckQuorum period was from an earlier term, but \
        it is still the leader.
        """)
    }
  }
}
