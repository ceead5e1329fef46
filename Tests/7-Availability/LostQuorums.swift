import Availability
import Checkers
import LabSuite
import Simulator
import Testing
import Vocabulary

/// Behaviour tests: a leader that no quorum replies to steps down (thesis §6.2).
@Suite("CheckQuorum")
struct LostQuorums {
  /// Fails unless a leader steps down within two election timeouts, and stays in its term.
  private func expectStepDown(of leader: ServerID, _ cluster: inout Cluster, _ story: String) throws {
    let term = cluster.term(leader)
    let isOver = try cluster.run(until: { !$0.leads(leader) }, within: electionTimeout * 2)
    try require(
      isOver && cluster.term(leader) == term, .quorumCheck,
      """
      \(story). Expected: within two election timeouts \(leader) steps down, in term \(term). It is \
      \(cluster.role(leader)?.description ?? "down") in term \(cluster.term(leader)).
      """)
  }

  @Test(
    "A leader that is cut off tells its clients that it does not lead", .graded("Thesis §6.2"), arguments: [3, 4, 5])
  func cutOff(servers: Int) {
    lab.examine(servers: servers, seeds: 3, covering: .quorumLoss) { cluster in
      let leader = try cluster.awaitReadiness()
      try cluster.run(for: .seconds(2))
      cluster.isolate(leader)
      try expectStepDown(of: leader, &cluster, "\(leader) led for two seconds, and is cut off")
      let answer = try cluster.propose(command("lost"), to: leader)
      try require(
        answer == .refused(leader: nil), .quorumCheck,
        """
        \(leader) has stepped down. Expected: it refuses a command, and names no leader. \
        It answers: \(answer.map { "\($0)" } ?? "nothing").
        """
      )
      cluster.reconnect()
      try cluster.run(for: .seconds(1))
      try cluster.commit(command("end"))
    }
  }

  @Test(
    "A leader that sends and receives nothing makes room for another", .graded("Howard and Abraham, 2020"),
    arguments: [3, 5])
  func deaf(servers: Int) {
    lab.examine(servers: servers, seeds: 3, covering: .quorumLoss) { cluster in
      let leader = try cluster.awaitReadiness()
      let others = cluster.servers.subtracting([leader])
      cluster.world { $0.cut(from: others, to: [leader]) }
      try expectStepDown(of: leader, &cluster, "\(leader)'s heartbeats arrive, and no reply reaches it")
      try cluster.run(for: .seconds(1))
      try cluster.commit(command("goes on"), by: others)
    }
  }

  @Test(
    "A quorum of one group is not enough in a joint configuration", .graded("§6, thesis §6.2"), arguments: [1, 2])
  func joint(side: Int) {
    lab.examine(servers: 5, voters: [1, 2, 3], link: inOrder, covering: .quorumLoss) { cluster in
      try cluster.elect(3, with: [1])
      try cluster.run(for: .milliseconds(100))
      try cluster.change(.replace(with: [3, 4, 5]), at: 3)
      _ = try cluster.run(until: { $0.status(3)?.configuration?.isJoint == true }, within: .seconds(1))
      let cut: ServerSet = side == 1 ? [1, 2] : [4, 5]
      cluster.partition(cut, from: cluster.servers.subtracting(cut))
      cluster.dropAll()
      try expectStepDown(of: 3, &cluster, "{S1, S2, S3} and {S3, S4, S5} are in force, and \(cut) are cut off")
      cluster.reconnect()
      try cluster.run(for: .seconds(2))
      try cluster.commit(command("end"), by: cluster.committedConfiguration.voters)
    }
  }

  @Test("Learners keep no leader in office", .graded("Thesis §4.2.1, §6.2"))
  func learners() {
    lab.examine(servers: 5, voters: [1, 2, 3], seeds: 2, covering: .quorumLoss) { cluster in
      let leader = try cluster.awaitReadiness()
      try cluster.make(.setLearners([4, 5]), at: leader, voters([1, 2, 3], learners: [4, 5]))
      cluster.partition([leader, 4, 5], from: ServerSet([1, 2, 3]).subtracting([leader]))
      try expectStepDown(of: leader, &cluster, "Only S4 and S5, which are learners, reply to \(leader)")
    }
  }

  @Test("A follower that receives a snapshot is there, too", .graded("dragonboat"))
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
        throw Violation(.snapshotSending, "S3 lacks entries that S1 has discarded. Expected: S1 sends a snapshot.")
      }
      try cluster.fire(Timer("quorum check"), of: 1)
      cluster.isolate(1)
      cluster.dropAll()
      let outcome = InstallSnapshot.Reply.Outcome.received(last: chunk.snapshot.last, bytes: chunk.data.count)
      try cluster.hand(.installSnapshotReply(chunk.reply(outcome, in: 1)), from: 3, to: 1)
      try cluster.fire(Timer("quorum check"), of: 1)
      try cluster.expectStays(1, in: 1, .quorumCheck, "S3 has replied to a chunk of a snapshot, and to nothing else")
      try cluster.hand(cluster.reply(.matched(through: 1), of: 0), from: 2, to: 1)
      try cluster.fire(Timer("quorum check"), of: 1)
      try require(
        !cluster.leads(1), .quorumCheck,
        "Since its last quorum check S1 has received a reply of an earlier term. Expected: it steps down. It leads.")
    }
  }
}
