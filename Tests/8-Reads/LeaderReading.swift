import Checkers
import KeyValue
import LabSuite
import Reads
import Simulator
import Testing
import Vocabulary

/// Behaviour tests: a leader that makes sure that it still leads (thesis §6.4).
@Suite("Reads at the leader")
struct LeaderReading {
  private let kinds = "Which commands only read, and what do the client and the settings say about them?"

  @Test(
    "A read returns the latest value, and takes no entry in the log", .graded("Thesis §6.4"),
    arguments: [1, 3, 4, 5])
  func latest(servers: Int) {
    lab.examine(servers: servers, seeds: 3) { cluster in
      let leader = try cluster.begin()
      try cluster.run(for: .milliseconds(100))
      let last = cluster.status(leader)?.last
      for (number, consistency) in [(1, nil), (2, .linearizable)] as [(UInt64, ReadConsistency?)] {
        let step = try cluster.read(as: number, at: leader, consistency)
        try require(
          step.responses.isEmpty || servers == 1, .readIndex,
          "\(leader) leads \(servers) servers, and receives a read. Expected: it asks the others. It answers at once.")
        try cluster.expect(
          "old", as: number, at: leader, .readIndex, within: .milliseconds(30),
          "\(leader) leads, and has stored \"old\"")
      }
      try require(
        cluster.status(leader)?.last == last, .readIndex,
        "\(leader) answered two reads. Expected: its log has not grown. It has.")
    }
  }

  @Test("Many reads share a round", .graded("Thesis §6.4"))
  func sharing() {
    lab.examine(servers: 3, seeds: 3, covering: .readRound) { cluster in
      let leader = try cluster.begin()
      let before = cluster.coverage[.readRound]
      for number in [1] + Array(1...100) { try cluster.read(as: UInt64(number), at: leader) }
      try cluster.expect("old", as: 100, at: leader, .readIndex, within: .milliseconds(40), "100 reads arrive at once")
      let rounds = cluster.coverage[.readRound] - before
      try require(
        rounds <= 3, .cost,
        "100 reads arrive at once. Expected: two rounds, and at most one repetition. It is \(rounds).",
        advice: "Do all waiting reads share the next round?")
      try cluster.run(for: .milliseconds(200))
      let answers = cluster.answers(to: 1).count
      try require(
        answers == 1, .readIndex,
        "A read arrives twice before it is answered. Expected: one answer. It is \(answers).",
        advice: "Is this read waiting already when it arrives?")
    }
  }

  @Test("A read is answered when a quorum has replied to a question that came after it", .graded("Thesis §6.4"))
  func rounds() {
    lab.examine(servers: 6, voters: [1, 2, 3, 4, 5], link: inOrder, covering: .readRound) { cluster in
      let leader = try cluster.begin()
      try cluster.change(.setLearners([6]), at: leader)
      try cluster.run(for: .milliseconds(300))
      try expect(try cluster.fire(.heartbeat, of: leader), answering: [], asking: [], "No read has arrived")
      let voters = Array(([1, 2, 3, 4, 5] as ServerSet).subtracting([leader]))
      let beginning = try cluster.read(as: 1, at: leader)
      try expect(beginning, answering: [], asking: voters, "A read arrives")
      for voter in voters { try cluster.deliver(.confirmLeadership, from: leader, to: voter) }
      let first = try cluster.deliver(.confirmLeadershipReply, from: voters[0], to: leader)
      try expect(first, answering: [], asking: [], "One of four voters has replied")
      let joining = try cluster.read(as: 2, at: leader)
      try expect(joining, answering: [], asking: [], "A second read arrives while the first one waits for replies")
      let repetition = try cluster.fire(.heartbeat, of: leader)
      try expect(
        repetition, answering: [], asking: Array(voters[1...]), "The others have not replied until the heartbeat")
      let second = try cluster.deliver(.confirmLeadershipReply, from: voters[1], to: leader)
      try expect(second, answering: [1], asking: voters, "A second voter has replied")
      for voter in voters[2...] {
        let late = try cluster.deliver(.confirmLeadershipReply, from: voter, to: leader)
        try expect(late, answering: [], asking: [], "\(voter) replies to the question before the last")
      }
      try cluster.run(for: .milliseconds(40))
      try expect(try cluster.fire(.heartbeat, of: leader), answering: [], asking: [], "Both reads were answered")
      for number in [1, 2] as [UInt64] {
        let count = cluster.answers(to: number).count
        try require(count == 1, .readIndex, "Read \(number) should have one answer. It has \(count).")
      }
    }
  }

  /// Fails unless the leader answers these reads in a step, and asks these voters to confirm that it leads.
  private func expect(
    _ step: Step, answering reads: [UInt64], asking voters: [ServerID], _ situation: String
  ) throws {
    let (found, asked) = (step.responses.map(\.response.number), step.receivers(of: .confirmLeadership))
    try require(
      found == reads && asked == ServerSet(voters), .readIndex,
      """
      \(situation). \(step.server) leads, and should answer the reads \(reads) and ask \(ServerSet(voters)). It \
      answers \(found), and asks \(asked).
      """)
  }

  @Test("A leader that was deposed without knowing it does not answer", .graded("Thesis §6.4"), arguments: [3, 5])
  func deposed(servers: Int) {
    lab.examine(
      servers: servers, seeds: 6, settings: Settings(service: impatient), covering: .partition, .quorumLoss
    ) { cluster in
      let leader = try cluster.begin()
      guard try cluster.replace(leader, { try $0.write("new") }) else {
        return try cluster.run(for: .seconds(1))
      }
      try cluster.read(as: 1, at: leader)
      try cluster.run(for: .seconds(1))
      try cluster.expectNothingOld(
        as: 1, at: leader, .readIndex, "\(leader) led, was cut off, and \"new\" was stored at the next leader")
      try require(
        cluster.answers(to: 1) == [.redirected(to: nil)], .callsComplete,
        """
        \(leader) was cut off over a second ago. Expected: it steps down, and redirects the reader once, naming no \
        leader. The answers are [\(cluster.answers(to: 1).map { words($0) }.joined(separator: ", "))].
        """,
        advice: "What happens to waiting reads when a leadership ends?")
    }
  }

  @Test(
    "Neither a majority of C_new alone nor learners confirm that a server leads", .graded("§6, thesis §6.4"),
    arguments: [ReadSettings.Way.readIndex, .lease], [false, true])
  func otherQuorums(way: ReadSettings.Way, areLearners: Bool) {
    let settings = Settings(service: impatient, reads: ReadSettings(way: way))
    lab.examine(
      servers: 5, voters: [1, 2, 3], seeds: 5, settings: settings, link: inOrder, covering: .partition
    ) { cluster in
      let leader = try cluster.begin()
      let others = ServerSet([1, 2, 3]).subtracting([leader])
      try cluster.run(for: .milliseconds(200))
      try cluster.change(areLearners ? .setLearners([4, 5]) : .replace(with: [leader, 4, 5]), at: leader)
      _ = try cluster.run(
        until: { cluster in
          let configuration = cluster.status(leader)?.configuration
          return areLearners ? configuration?.learners == [4, 5] : configuration?.isJoint == true
        }, within: .seconds(1))
      cluster.partition([leader, 4, 5], from: others)
      cluster.dropAll()
      cluster.world { $0.cutOff(1, from: [leader, 4, 5]) }
      _ = try cluster.run(until: { cluster in others.contains { cluster.leads($0) } }, within: .seconds(1))
      try cluster.write("new")
      guard cluster.leads(leader) else { return }
      try cluster.read(as: 1, at: leader)
      try cluster.run(for: .milliseconds(20))
      try cluster.expectNothingOld(
        as: 1, at: leader, way == .lease ? .lease : .readIndex,
        """
        \(leader) reaches S4 and S5 only, which \(areLearners ? "are learners" : "vote in C_new"). \(others), a \
        majority of the voters until now, elected another leader, and "new" was stored there
        """)
    }
  }

  @Test("A reply to an earlier question says nothing about a later read", .graded("etcd-io/etcd #21375"))
  func lateReply() {
    lab.examine(
      servers: 3, seeds: 6, settings: Settings(service: impatient), link: inOrder, covering: .partition, .readRound
    ) { cluster in
      let leader = try cluster.begin()
      let follower = ServerID(leader.number % 3 + 1)
      try cluster.run(for: .milliseconds(100))
      try cluster.read(as: 1, at: leader)
      try cluster.deliver(.confirmLeadership, from: leader, to: follower)
      let late = try cluster.intercept(.confirmLeadershipReply, from: follower, to: leader)
      try cluster.expect("old", as: 1, at: leader, .readIndex, within: .milliseconds(50), "\"old\" is stored")
      guard try cluster.replace(leader, { try $0.write("new") }) else { return }
      try cluster.read(as: 2, at: leader)
      try cluster.deliver(late)
      try cluster.run(for: .milliseconds(20))
      try cluster.expectNothingOld(
        as: 2, at: leader, .readIndex,
        """
        \(leader) led, and was cut off. "new" was stored at the next leader. \(follower)'s reply to a question about \
        an earlier read arrives late
        """)
    }
  }

  @Test("A reply to a question of an earlier leadership confirms no read", .graded("§5.1, thesis §6.4"))
  func earlierLeadership() {
    lab.examine(servers: 3, link: inOrder, covering: .partition, .readRound) { cluster in
      let leader = try cluster.begin()
      let follower = ServerID(leader.number % 3 + 1)
      try cluster.read(as: 1, at: leader)
      let question = try cluster.intercept(.confirmLeadership, from: leader, to: follower)
      try cluster.reelect(leader, after: follower)
      try cluster.deliver(question)
      let replies = try cluster.inFlight(.confirmLeadershipReply).map { _ in
        try cluster.intercept(.confirmLeadershipReply, from: follower, to: leader)
      }
      cluster.isolate(leader)
      try cluster.read(as: 2, at: leader)
      let responses = try replies.flatMap { try cluster.deliver($0).responses }
      try require(
        responses.isEmpty, .readIndex,
        """
        \(leader) leads for the second time. \(follower) replies to a question of its first term. Then \(leader) is \
        cut off, a read arrives, and that reply. Expected: the read waits. It is answered.
        """, advice: "A reply has the voter's term. Do the rounds of two leaderships have the same numbers?")
    }
  }

  @Test("A new leader answers when an entry of its own is committed", .graded("etcd #7331"))
  func newLeader() {
    lab.examine(servers: 3, seeds: 8, link: inOrder, covering: .crash) { cluster in
      let leader = try cluster.begin()
      try cluster.run(for: .milliseconds(100))
      try cluster.write("new")
      // The others hold the entry, and do not know that it is committed.
      try cluster.crash(leader)
      _ = try cluster.run(until: { $0.leader != nil }, within: .seconds(3))
      guard let next = cluster.leader else { throw Violation(.liveness, "Two of three servers elect no leader.") }
      cluster.drop(.appendEntries)
      try cluster.read(as: 1, at: next)
      try cluster.expect(
        "new", as: 1, at: next, .readIndex, within: .milliseconds(200),
        "\"new\" was stored, its leader crashed, and \(next) leads now")
    }
  }

  @Test("Lost questions are asked again with the next heartbeat", .graded("Thesis §6.4"))
  func lostQuestions() {
    lab.examine(servers: 3, seeds: 3, covering: .lostMessage) { cluster in
      let leader = try cluster.begin()
      try cluster.run(for: .milliseconds(100))
      try cluster.read(as: 1, at: leader)
      cluster.drop(.confirmLeadership)
      try cluster.expect(
        "old", as: 1, at: leader, .readIndex, within: .milliseconds(80), "The questions about a read are lost")
    }
  }

  @Test("A command that writes takes an entry, whatever consistency its client asks for", .graded("§8"))
  func writes() {
    lab.examine(servers: 3) { cluster in
      let leader = try cluster.begin()
      for (number, consistency) in [(1, nil), (2, .linearizable), (3, .stale)] as [(UInt64, ReadConsistency?)] {
        let last = cluster.status(leader)?.last.index ?? .zero
        let write = Request(number: number, .command(put("new"), in: 1), consistency: consistency)
        try cluster.send(write, from: reader, to: leader)
        try require(
          cluster.status(leader)?.last.index == last.next, .readIndex,
          "\(leader) leads, and receives a put. Expected: its log grows by one entry. It does not.",
          advice: kinds)
      }
    }
  }

  @Test("By the settings reads go through the log", .graded("§8"))
  func throughLog() {
    lab.examine(servers: 3, settings: Settings(reads: ReadSettings(way: .log))) { cluster in
      let leader = try cluster.begin()
      let last = cluster.status(leader)?.last.index ?? .zero
      let place = cluster.call(StoreCommand.get("a").bytes, by: 1)
      try cluster.awaitEnd(of: [place])
      try cluster.read(as: 1, at: leader, nil)
      try require(
        cluster.status(leader)?.last.index == last.next, .readIndex,
        """
        By the settings reads go through the log. C1 reads with a consistency, and the reader without one. Expected: \
        only the latter takes an entry, so the log ends at \(last.next). It ends at \
        \(cluster.status(leader)?.last.index ?? .zero).
        """,
        advice: kinds)
    }
  }

  @Test("Too many pending reads are answered with \"busy\"", .graded("lesson 6"))
  func busy() {
    let few = Settings(service: ServiceSettings(pendingRequests: 2))
    lab.examine(servers: 3, settings: few, covering: .partition) { cluster in
      let leader = try cluster.begin()
      cluster.isolate(leader)
      // The leader cannot confirm that it leads, and a follower cannot reach it.
      for (server, first) in [(leader, 1), (ServerID(leader.number % 3 + 1), 4)] as [(ServerID, UInt64)] {
        for number in first...(first + 2) { try cluster.read(as: number, at: server) }
        try cluster.run(for: .milliseconds(20))
        let answers = [first, first + 1, first + 2].map { cluster.answers(to: $0) }
        let isRead = answers.joined().contains { if case .done = $0 { true } else { false } }
        try require(
          answers == [[], [], [.busy]], !isRead ? .limits : server == leader ? .readIndex : .followerReads,
          """
          By the settings two requests can be pending, and three reads arrive at \(server). Expected: the third is \
          answered with "busy", and the others wait. The answers are \
          \(answers.map { words($0.first) }.joined(separator: ", ")).
          """)
      }
    }
  }
}
