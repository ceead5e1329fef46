import Checkers
import LabSuite
import LogReplication
import Simulator
import Testing
import Vocabulary

@Suite("Agreement")
struct Agreement {
  @Test("A new leader appends a no-op entry first, and commits it", .graded("§8"), arguments: 1...7)
  func beginsWithNoop(servers: Int) {
    lab.examine(servers: servers, seeds: 5, covering: .electedLeader) { cluster in
      let leader = try cluster.awaitLeader()
      let position = at(cluster.term(leader), 1)
      try require(
        cluster.log(leader).map(\.content) == [.noop], .replication,
        """
        \(leader) was elected with an empty log: expected one no-op entry, got \
        \(cluster.log(leader).map { "\($0.content)" }).
        """,
        advice: "What does a server append when it becomes leader (§8)?")
      try cluster.awaitApplied(position, within: .seconds(1))
    }
  }

  @Test(
    "A new leader sends its first entry at once, and no earlier one", .graded("§5.2, §8"),
    arguments: [3, 5])
  func firstEntryIsSent(servers: Int) {
    lab.examine(servers: servers, absent: ServerSet(first: servers), link: inOrder) { cluster in
      for id in cluster.servers { try cluster.start(id, holding: [1, 1, 1]) }
      let others = cluster.servers.subtracting([1])
      let voters = ServerSet(others.prefix(servers / 2))
      try cluster.elect(1, with: voters)
      let sent = cluster.inFlight(.appendEntries).filter { $0.sender == 1 }
      let receivers = sent.reduce(into: ServerSet()) { $0.insert($1.receiver) }
      try require(
        receivers == others, receivers.contains(1) ? .cost : .stability,
        "S1 was elected: expected a request to \(others), got one to \(receivers).",
        advice: "Which servers are the followers of a new leader, and when does it first send to them?")
      for envelope in sent {
        guard case .appendEntries(let request) = envelope.message else { continue }
        try require(
          request.entries.count == 1 && request.previous == at(1, 3), .progress,
          """
          S1 was elected when its log ended at 1.3. Its first request to \(envelope.receiver) should carry one entry \
          after 1.3, and is: \(envelope.message).
          """)
      }
    }
  }

  @Test(
    "Proposed commands are committed and applied by all servers, in order", .graded("§5.3"), arguments: 1...7)
  func basic(servers: Int) {
    lab.examine(servers: servers, seeds: 5, covering: .electedLeader) { cluster in
      for number in 1...10 { try cluster.commit(command(number)) }
      let commands = cluster.committed.compactMap { if case .command(let bytes) = $0.content { bytes } else { nil } }
      try require(
        commands == (1...10).map { command($0) }, .stateMachineSafety,
        """
        Ten commands were proposed, each after the one before was applied: expected them in this order, got \
        \(commands.map { String(decoding: $0, as: UTF8.self) }).
        """
      )
      try cluster.run(for: .milliseconds(200))
      try cluster.expectSameLogs(of: cluster.servers)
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
    "Without a majority no entry is committed; with one all are", .graded("§5.3"),
    arguments: [2, 3, 4, 5])
  func noQuorum(servers: Int) {
    lab.examine(servers: servers, seeds: 5, covering: .electedLeader, .partition) { cluster in
      let leader = try cluster.awaitLeader()
      try cluster.commit(command("before"))
      let minority = ServerSet([leader] + cluster.servers.subtracting([leader]).prefix(max(0, servers / 2 - 1)))
      cluster.partition(minority, from: cluster.servers.subtracting(minority))
      let committed = cluster.commitIndex(leader)
      try cluster.accept(command("minority"), by: leader)
      try cluster.run(for: .seconds(2))
      try require(
        cluster.commitIndex(leader) == committed, .leaderCompleteness,
        "\(minority) are no majority of \(servers) servers, and \(leader) commits up to \(cluster.commitIndex(leader))."
      )
      try cluster.recover()
    }
  }

  @Test("The only voter leads again after a newer term, with a no-op of its new term", .graded("§5.2, §8"))
  func leadsAgain() {
    lab.examine(servers: 2, voters: [1], absent: [2], covering: .electedLeader) { cluster in
      try cluster.accept(command("a"), by: 1)
      try cluster.hand(cluster.reply(.refused, of: 9), from: 2, to: 1)
      try require(!cluster.leads(1), .termRule, "S1 led term 1 and received a reply of term 9: it should step down.")
      try cluster.fire(.election, of: 1)
      try require(
        cluster.leads(1), .liveness,
        "S1 is the only voter, and its election timer runs out. Expected: it leads. It does not.")
      try require(
        cluster.terms(1) == [1, 1, 10] && cluster.commitIndex(1) == 3, .replication,
        """
        S1 is the only voter and leads term 10: expected a log with the terms [1, 1, 10], all committed, got \
        \(cluster.terms(1)) with commit index \(cluster.commitIndex(1)).
        """)
    }
  }

  @Test("Without a leader a server refuses commands, and appends nothing", .graded("§8"))
  func refuses() {
    lab.examine(servers: 3) { cluster in
      for story in ["a follower", "a candidate"] {
        let answer = try cluster.propose(command("early"), to: 1)
        try require(
          answer == .refused(leader: nil), .proposals,
          """
          S1 is \(story), and knows no leader: it should refuse a command without naming one, and answers \
          "\(answer.map { "\($0)" } ?? "")".
          """)
        try require(
          cluster.log(1).isEmpty, .proposals,
          "S1 is \(story), and refuses a command: expected no entry in its log, got \(cluster.log(1).count).",
          advice: "Is the role checked before the command is appended?")
        try cluster.campaign(1)
      }
    }
  }

  @Test(
    "Only the leader accepts commands; the other servers name the leader they know", .graded("§8"),
    arguments: [3, 5])
  func proposals(servers: Int) {
    lab.examine(servers: servers, seeds: 3, covering: .electedLeader) { cluster in
      let before = try cluster.propose(command("early"), to: 1)
      try require(
        before == .refused(leader: nil), .proposals,
        """
        There is no leader yet: S1 should refuse a command without naming one, and answers \
        "\(before.map { "\($0)" } ?? "")".
        """
      )
      let leader = try cluster.awaitLeader()
      for id in cluster.servers.subtracting([leader]) {
        let answer = try cluster.propose(command("elsewhere"), to: id)
        try require(
          answer == .refused(leader: leader), .proposals,
          "\(leader) leads: \(id) should refuse a command and name it, and answers \"\(answer.map { "\($0)" } ?? "")\"."
        )
      }
      let last = cluster.status(leader)?.last.index ?? 0
      for number in 1...3 {
        let position = try cluster.accept(command(number), by: leader)
        try require(
          position.index == last.advanced(by: number), .proposals,
          """
          The log ended at \(last): command \(number) should be accepted at index \(last.advanced(by: number)), not \
          \(position).
          """
        )
      }
    }
  }

  @Test(
    "A hundred commands that are proposed at once are committed, each at its position", .graded("§5.3"),
    arguments: [3, 5])
  func concurrent(servers: Int) {
    lab.examine(servers: servers, seeds: 5, covering: .electedLeader) { cluster in
      let leader = try cluster.awaitLeader()
      let positions = try (1...100).map { try cluster.accept(command($0), by: leader) }
      try cluster.awaitApplied(positions.last ?? .origin)
      for (number, position) in zip(1..., positions) {
        try require(
          cluster.committed[Int(position.index.number) - 1].content == .command(command(number)), .stateMachineSafety,
          "Command \(number) was accepted at \(position), and another entry is committed there.")
      }
    }
  }

  @Test(
    "A command is applied by all servers although no other command follows", .graded("§5.3"), arguments: [2, 3, 5])
  func idle(servers: Int) {
    lab.examine(servers: servers, seeds: 5, covering: .electedLeader) { cluster in
      let leader = try cluster.awaitLeader()
      let position = try cluster.accept(command("last"), by: leader)
      try cluster.awaitApplied(position, within: .milliseconds(120))
    }
  }
}
