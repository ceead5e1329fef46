import Checkers
import LabSuite
import LogReplication
import Simulator
import Testing
import Vocabulary

/// Tests that a leader accepts commands, and that all servers commit and apply them in the same order. `at(2, 5)` is
/// the log position with term 2 and index 5, written 2.5.
///
/// LogReplicationLab.swift explains the test harness and the categories of failures.
@Suite("Agreement")
struct Agreement {
  @Test("A new leader appends and commits a no-op entry", .graded("§8"), arguments: 1...7)
  func beginsWithNoop(servers: Int) {
    // A design that does not support a single voter is excused here, because another test covers that case.
    lab.allowingSingleVoterStall.examine(servers: servers, seeds: 5, covering: .electedLeader) { cluster in
      let leader = try cluster.awaitLeader()
      let position = at(cluster.term(leader), 1)
      // From lab 5 on, a cluster's first leader appends its configuration instead.
      let allowedLogs: [[Entry.Content]] = [[.noop], [.configuration(cluster.simulation.configuration)]]
      try require(
        allowedLogs.contains(cluster.log(leader).map(\.content)), .convention(.replication),
        """
        Expected \(leader)'s log to contain one no-op entry after its election, but it contains \
        \(cluster.log(leader).map { "\($0.content)" }).
        """,
        advice: "Check what a server appends when it becomes leader (§8).")
      try cluster.awaitApplied(position, within: .seconds(1))
    }

    // A sole voter appends another no-op when it is reelected after a restart.
    guard servers == 1 else { return }
    lab.allowingSingleVoterStall.enforcing(.replication).examine(servers: 1) { cluster in
      try cluster.awaitLeader()
      try cluster.restart(1)
      try cluster.awaitLeader()
      try require(
        cluster.terms(1) == [1, 2], .convention(.replication),
        "S1 is the only voter, and restarted. Expected no-ops from terms [1, 2], but got terms \(cluster.terms(1)).",
        advice: "Check what a server appends when it becomes leader (§8).")
    }
  }

  @Test(
    "A new leader immediately sends its no-op, without older entries", .graded("§5.2, §8"),
    arguments: [3, 5])
  func firstEntryIsSent(servers: Int) {
    lab.examine(servers: servers, absent: ServerSet(first: servers), link: .fifo) { cluster in
      // Every server starts with three entries from term 1.
      for id in cluster.servers { try cluster.start(id, holding: [1, 1, 1]) }
      let others = cluster.servers.subtracting([1])
      let voters = ServerSet(others.prefix(servers / 2))
      try cluster.elect(1, with: voters)

      let sent = cluster.inFlight(.appendEntries).filter { $0.sender == 1 }
      let receivers = sent.reduce(into: ServerSet()) { $0.insert($1.receiver) }
      try require(
        receivers == others, .convention(receivers.contains(1) ? .cost : .stability),
        """
        Expected S1 to send AppendEntries to \(others) as soon as it was elected, but it sent requests to \
        \(receivers).
        """,
        advice: "Check which servers a new leader replicates to, and when it sends its first requests.")

      for envelope in sent {
        guard case .appendEntries(let request) = envelope.message else { continue }
        try require(
          request.entries.count == 1 && request.previous == at(1, 3), .convention(.followerProgress),
          """
          S1's log ended at 1.3 when it was elected. Expected its first request to \(envelope.receiver) to carry one \
          entry after 1.3, but got "\(envelope.message)".
          """, advice: "Check that a new leader's nextIndex is the index of its no-op, and that it sends that entry.")
      }
    }
  }

  @Test(
    "All servers commit and apply proposed commands in order", .graded("§5.3"), arguments: 1...7)
  func basic(servers: Int) {
    lab.allowingSingleVoterStall.examine(servers: servers, seeds: 5, covering: .electedLeader) { cluster in
      for number in 1...10 { try cluster.commit(command(number)) }

      let commands = cluster.committed.compactMap { entry -> [UInt8]? in
        guard case .command(let bytes) = entry.content else { return nil }
        return bytes
      }
      try require(
        commands == (1...10).map { command($0) }, .progress(.stateMachineSafety),
        """
        Expected commands 1 to 10 to be committed in the order in which they were proposed, but got \
        \(commands.map { String(decoding: $0, as: UTF8.self) }).
        """
      )

      try cluster.run(for: .milliseconds(200))
      try cluster.awaitSameLogs(of: cluster.servers)
    }
  }

  @Test("A bare majority commits an entry", .graded("§5.3"), arguments: [2, 3, 4, 5, 7])
  func bareMajority(servers: Int) {
    lab.examine(servers: servers, seeds: 3, covering: .electedLeader) { cluster in
      let leader = try cluster.awaitLeader()
      let others = cluster.servers.subtracting([leader])
      for id in others.prefix((servers - 1) / 2) { try cluster.crash(id) }
      try cluster.commit(command("bare"), within: .seconds(2))
    }
  }

  @Test(
    "Entries are committed only when a majority is reachable", .graded("§5.3"),
    arguments: [2, 3, 4, 5])
  func noQuorum(servers: Int) {
    lab.examine(servers: servers, seeds: 5, covering: .electedLeader, .partition) { cluster in
      let leader = try cluster.awaitLeader()
      try cluster.commit(command("before"))

      // The leader's side has at most half of the servers.
      let followers = cluster.servers.subtracting([leader])
      let minority = ServerSet([leader] + followers.prefix(max(0, servers / 2 - 1)))
      cluster.partition(minority, from: cluster.servers.subtracting(minority))
      let oldCommitIndex = cluster.commitIndex(leader)
      try cluster.accept(command("minority"), by: leader)
      try cluster.run(for: .seconds(2))

      try require(
        cluster.commitIndex(leader) == oldCommitIndex, .safety(.leaderCompleteness),
        """
        \(leader) can reach only \(minority) in a cluster of \(servers) servers. Expected its commit index to stay at \
        \(oldCommitIndex), but it is \(cluster.commitIndex(leader)).
        """
      )

      try cluster.healAndExpectConvergence()
    }
  }

  @Test("A sole voter is reelected and commits an entry from its new term", .graded("§5.2, §8"))
  func leadsAgain() {
    lab.examine(servers: 1, covering: .electedLeader) { cluster in
      try cluster.commit(command("a"))
      try cluster.restart(1)
      try cluster.commit(command("b"))
    }

    // From lab 5 on, a removed server can depose a sole voter.
    lab.examine(servers: 2, voters: [1], absent: [2], covering: .electedLeader) { cluster in
      try cluster.awaitLeader()
      // If the leader has appended no no-op, this proposes a command in its place.
      try cluster.ensureEntryInTerm()
      try cluster.accept(command("a"), by: 1)

      // S2 sends an AppendEntries refusal from term 9.
      try cluster.inject(cluster.appendReply(.refused, term: 9), from: 2, to: 1)
      try require(
        !cluster.leads(1), .progress(.termRule),
        "Expected S1, the leader of term 1, to step down on a reply from term 9, but it is still the leader.")

      try cluster.fire(.election, of: 1)
      try require(
        cluster.leads(1), .progress(.liveness),
        "Expected S1, the only voter, to become leader when its election timer expired, but it did not.")
      try cluster.ensureEntryInTerm()
      try cluster.commitLog(of: 1, with: [])
      try require(
        cluster.terms(1) == [1, 1, 10] && cluster.commitIndex(1) == 3, .progress(.replication),
        """
        S1 is the only voter and won term 10. Expected a log with terms [1, 1, 10] and commit index 3, but got terms \
        \(cluster.terms(1)) and commit index \(cluster.commitIndex(1)).
        """)
    }
  }

  @Test("A server with no known leader refuses commands and appends nothing", .graded("§8"))
  func refuses() {
    lab.examine(servers: 3) { cluster in
      for role in ["a follower", "a candidate"] {
        let result = try cluster.propose(command("early"), to: 1)
        try require(
          result == .refused(leader: nil), .convention(.proposals),
          """
          S1 is \(role) with no known leader. Expected it to refuse the command without naming a leader, but it \
          returned "\(result.map { "\($0)" } ?? "")".
          """)
        try require(
          cluster.log(1).isEmpty, .convention(.proposals),
          """
          S1 is \(role) and refused a command. Expected its log to stay empty, but its length is \
          \(cluster.log(1).count).
          """,
          advice: "Check the role before appending the command.")
        // Fire S1's election timer, so that it is a candidate in the next iteration.
        try cluster.campaign(1)
      }
    }
  }

  @Test(
    "Only the leader accepts commands, and followers redirect to it", .graded("§8"),
    arguments: [3, 5])
  func proposals(servers: Int) {
    // First check the rule under random faults, and then with a fixed schedule.
    lab.enforcing(.proposals, .roles).examine(servers: 3, seeds: 8) { try $0.proposeUnderFaults() }

    lab.examine(servers: servers, seeds: 3, covering: .electedLeader) { cluster in
      let earlyResult = try cluster.propose(command("early"), to: 1)
      try require(
        earlyResult == .refused(leader: nil), .convention(.proposals),
        """
        There is no leader yet. Expected S1 to refuse the command without naming a leader, but it returned \
        "\(earlyResult.map { "\($0)" } ?? "")".
        """
      )

      let leader = try cluster.awaitLeader()
      for id in cluster.servers.subtracting([leader]) {
        let result = try cluster.propose(command("elsewhere"), to: id)
        try require(
          result == .refused(leader: leader), .convention(.proposals),
          """
          Expected follower \(id) to refuse the command and name \(leader) as the leader, but it returned \
          "\(result.map { "\($0)" } ?? "")".
          """
        )
      }

      let lastIndex = cluster.status(leader)?.last.index ?? 0
      for number in 1...3 {
        let position = try cluster.accept(command(number), by: leader)
        try require(
          position.index == lastIndex.advanced(by: number), .convention(.proposals),
          """
          The leader's log ended at index \(lastIndex). Expected command \(number) to be accepted at index \
          \(lastIndex.advanced(by: number)), but got index \(position.index).
          """
        )
      }
    }
  }

  @Test(
    "A hundred concurrent commands are committed at the positions where they were accepted", .graded("§5.3"),
    arguments: [3, 5])
  func concurrent(servers: Int) {
    lab.examine(servers: servers, seeds: 5, covering: .electedLeader) { cluster in
      let leader = try cluster.awaitLeader()
      let positions = try (1...100).map { try cluster.accept(command($0), by: leader) }
      try cluster.awaitApplied(positions.last ?? .origin)
      for (number, position) in zip(1..., positions) {
        try require(
          cluster.committed[Int(position.index.number) - 1].content == .command(command(number)),
          .safety(.stateMachineSafety),
          """
          Expected command \(number) to be committed at \(position), where it was accepted, but a different entry was \
          committed there.
          """)
      }
    }
  }

  @Test("Commands are committed under steady load", .graded("§5.3"))
  func steadyLoad() { scenarios.steadyLoad() }

  @Test(
    "All servers apply the last command even if no further command arrives", .graded("§5.3"), arguments: [2, 3, 5])
  func idle(servers: Int) {
    lab.examine(servers: servers, seeds: 5, covering: .electedLeader) { cluster in
      let leader = try cluster.awaitLeader()
      let position = try cluster.accept(command("last"), by: leader)
      try cluster.awaitApplied(position)
    }

    guard servers == 5 else { return }
    // The reply that completes a majority for index 2 acknowledges a later index.
    lab.examine(servers: 5, link: .fifo) { cluster in
      // S1 wins term 1 and appends its no-op at index 1.
      try cluster.startTerm(of: 1, with: [2, 3])
      try cluster.accept(command("a"), by: 1)
      try cluster.replicate(from: 1, to: [2])
      try cluster.accept(command("b"), by: 1)
      cluster.dropAll()
      try cluster.replicate(from: 1, to: [3], expecting: "S1 to commit index 2") { $0.commitIndex(1) >= 2 }
    }
  }
}
