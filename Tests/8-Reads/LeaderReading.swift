import Checkers
import KeyValue
import LabSuite
import Reads
import Simulator
import Testing
import Vocabulary

/// Tests of a leader that confirms its leadership before it answers reads (thesis §6.4). In each confirmation round, it
/// sends ConfirmLeadership to the other voters.
@Suite("Reads at the leader")
struct LeaderReading {
  private let logBypassAdvice =
    "Whether a command bypasses the log depends on the command, the requested consistency and the settings."

  @Test(
    "A read returns the latest value without appending to the log", .graded("Thesis §6.4"),
    arguments: [1, 3, 4, 5])
  func latest(servers: Int) {
    // A sole voter has nothing to wait for. The test `rounds` checks how promptly other leaders answer.
    let harness = servers == 1 ? lab.enforcing(.readIndex) : lab
    harness.examine(servers: servers, seeds: 3) { cluster in
      let leader = try cluster.writeOldValueAndAwaitLeader()
      try cluster.run(for: .milliseconds(100))
      let lastPosition = cluster.status(leader)?.last

      // A read without a consistency level leaves the choice of method to the server's settings.
      for (number, consistency) in [(1, nil), (2, .linearizable)] as [(UInt64, ReadConsistency?)] {
        let step = try cluster.sendRead(number: number, at: leader, consistency)
        try require(
          !step.served.contains(number) || servers == 1, .safety(.readIndex),
          """
          Expected \(leader) to confirm its leadership with a quorum before answering a read, but it answered \
          immediately. The cluster has \(servers) servers.
          """)
        try cluster.expectRead(
          number: number, at: leader, returns: "old", .readIndex, within: .milliseconds(30),
          "\(leader) is the leader and has stored \"old\"")
      }
      try require(
        cluster.status(leader)?.last == lastPosition, .convention(.readIndex),
        "Expected \(leader)'s log to be unchanged after two reads, but it grew.",
        advice: logBypassAdvice)

      guard servers == 1 else { return }
      try cluster.restart(leader)
      try cluster.run(for: .milliseconds(100))
      try cluster.sendRead(number: 3, at: leader)
      try cluster.expectRead(
        number: 3, at: leader, returns: "old", .readIndex, within: .milliseconds(30),
        "\(leader), the only voter, has restarted"
      )
    }
  }

  @Test("Concurrent reads share a confirmation round", .graded("Thesis §6.4"))
  func sharing() {
    lab.examine(servers: 3, seeds: 3) { cluster in
      let leader = try cluster.writeOldValueAndAwaitLeader()
      let initialRounds = cluster.coverage[.readRound]

      // Read 1 arrives twice.
      for number in [1] + Array(1...100) { try cluster.sendRead(number: UInt64(number), at: leader) }
      try cluster.expectRead(
        number: 100, at: leader, returns: "old", .readIndex, within: .milliseconds(40),
        "100 reads arrived at the same time")

      let rounds = cluster.coverage[.readRound] - initialRounds
      try require(
        rounds <= 3, .convention(.cost),
        "Expected 100 simultaneous reads to need two rounds and at most one resend, but counted \(rounds) rounds.",
        advice: "Confirm all waiting reads in a single round.")

      try cluster.run(for: .milliseconds(200))
      let answerCount = cluster.answers(to: 1).count
      try require(
        answerCount == 1, .convention(.readIndex),
        "Expected one answer to a read that arrived twice while it was waiting, but got \(answerCount).",
        advice: answerCount > 1 ? "Before queuing a read, check whether it is already waiting." : nil)
    }
  }

  @Test("A read is answered once a quorum confirms a round that began after it arrived", .graded("Thesis §6.4"))
  func rounds() {
    lab.enforcing(.readIndex).examine(servers: 6, voters: [1, 2, 3, 4, 5], link: .fifo) { cluster in
      let leader = try cluster.writeOldValueAndAwaitLeader()
      try cluster.change(.setLearners([6]), at: leader)
      try cluster.run(for: .milliseconds(300))
      let idleHeartbeat = try cluster.fire(.heartbeat, of: leader)
      try cluster.expectStep(idleHeartbeat, answers: [], sendsTo: [], "when no read has arrived")

      // Read 1 starts the first round. Read 2 arrives during that round, so it has to wait for the next one.
      let voters = Array(([1, 2, 3, 4, 5] as ServerSet).subtracting([leader]))
      let firstRead = try cluster.sendRead(number: 1, at: leader)
      try cluster.expectStep(firstRead, answers: [], sendsTo: voters, "when the first read arrives")
      for voter in voters { try cluster.deliver(.confirmLeadership, from: leader, to: voter) }
      let firstReply = try cluster.deliver(.confirmLeadershipReply, from: voters[0], to: leader)
      try cluster.expectStep(firstReply, answers: [], sendsTo: [], "when only one of the four other voters has replied")
      let secondRead = try cluster.sendRead(number: 2, at: leader)
      try cluster.expectStep(secondRead, answers: [], sendsTo: [], "when a second read arrives during the first round")
      let heartbeat = try cluster.fire(.heartbeat, of: leader)
      try cluster.expectStep(
        heartbeat, answers: [], sendsTo: Array(voters[1...]), "on a heartbeat, when three voters have not replied")

      // The second reply completes a quorum, which ends the first round and starts the second.
      let secondReply = try cluster.deliver(.confirmLeadershipReply, from: voters[1], to: leader)
      try cluster.expectStep(secondReply, confirmed: 1, answers: [1], sendsTo: voters, "when a second voter replies")
      for voter in voters[2...] {
        let lateReply = try cluster.deliver(.confirmLeadershipReply, from: voter, to: leader)
        try cluster.expectStep(
          lateReply, confirmed: 1, answers: [], sendsTo: [], "when \(voter) replies late to the first round")
      }

      try cluster.run(for: .milliseconds(40))
      let finalHeartbeat = try cluster.fire(.heartbeat, of: leader)
      try cluster.expectStep(
        finalHeartbeat, confirmed: 2, answers: [], sendsTo: [], "on a heartbeat after both reads were answered")
      for number in [1, 2] as [UInt64] {
        let count = cluster.answers(to: number).count
        try cluster.conventions.require(
          count == 1, .convention(.readIndex), "Expected one answer to read \(number), but got \(count).")
      }

      // The round for read 3 gets one reply more than it needs, which must not count toward the round for read 4.
      try cluster.sendRead(number: 3, at: leader)
      for voter in voters[1...] {
        try cluster.deliver(.confirmLeadership, from: leader, to: voter)
        try cluster.deliver(.confirmLeadershipReply, from: voter, to: leader)
      }
      cluster.drop(.confirmLeadership)
      let fourthRead = try cluster.sendRead(number: 4, at: leader)
      try cluster.expectStep(
        fourthRead, confirmed: 3, answers: [], sendsTo: voters,
        "when a read arrives after a surplus reply to the last round")
      try cluster.deliver(.confirmLeadership, from: leader, to: voters[0])
      let onlyReply = try cluster.deliver(.confirmLeadershipReply, from: voters[0], to: leader)
      try cluster.expectStep(
        onlyReply, confirmed: 3, answers: [], sendsTo: [], "when one voter has replied to that read's round")
    }
  }

  @Test(
    "A leader that was deposed without knowing it does not return stale values", .graded("Thesis §6.4"),
    arguments: [3, 5])
  func deposed(servers: Int) {
    lab.examine(
      servers: servers, seeds: 6, settings: Settings(service: fastRetries), covering: .partition
    ) { cluster in
      let leader = try cluster.writeOldValueAndAwaitLeader()
      guard try cluster.replaceLeader(leader, then: { try $0.write("new") }) else { return }

      try cluster.sendRead(number: 1, at: leader)
      try cluster.run(for: .milliseconds(100))
      if cluster.simulation.world.deadline(of: quorumCheck, at: leader) != nil {
        try cluster.fire(quorumCheck, of: leader)
      }
      try cluster.run(for: .milliseconds(900))

      try cluster.expectNoStaleRead(
        number: 1, at: leader, .readIndex,
        "\(leader) was isolated while it was the leader, and its successor stored \"new\"")
      try require(
        cluster.answers(to: 1) == [.redirected(to: nil)], .convention(.callsComplete),
        """
        Expected \(leader) to step down after a second of isolation and redirect the waiting read once, without a \
        leader hint, but its answers were [\(cluster.answers(to: 1).map { describe($0) }.joined(separator: ", "))].
        """,
        advice: "When a server loses leadership, it must redirect the clients of its waiting reads.")
    }
  }

  @Test(
    "Neither learners nor a majority of C_new alone can confirm leadership", .graded("§6, thesis §6.4"),
    arguments: [ReadSettings.Mode.readIndex, .lease], [false, true])
  func otherQuorums(mode: ReadSettings.Mode, areLearners: Bool) {
    let settings = Settings(service: fastRetries, reads: ReadSettings(mode: mode))
    lab.examine(
      servers: 5, voters: [1, 2, 3], seeds: 5, settings: settings, link: .fifo, covering: .partition
    ) { cluster in
      let leader = try cluster.writeOldValueAndAwaitLeader()
      let others = ServerSet([1, 2, 3]).subtracting([leader])
      try cluster.run(for: .milliseconds(200))
      try cluster.delayQuorumCheck(of: leader)
      try cluster.change(areLearners ? .setLearners([4, 5]) : .replace(with: [leader, 4, 5]), at: leader)
      _ = try cluster.run(
        until: { cluster in
          let configuration = cluster.status(leader)?.configuration
          return areLearners ? configuration?.learners == [4, 5] : configuration?.isJoint == true
        }, within: .seconds(1))

      cluster.partition([leader, 4, 5], from: others)
      cluster.dropAll()
      cluster.world { $0.cutOff(ClientID(1), from: [leader, 4, 5]) }
      _ = try cluster.run(until: { cluster in others.contains { cluster.leads($0) } }, within: .seconds(1))
      try cluster.write("new")
      guard try cluster.reached(cluster.leads(leader), "\(leader) to remain a leader") else { return }

      try cluster.sendRead(number: 1, at: leader)
      try cluster.run(for: .milliseconds(20))
      try cluster.expectNoStaleRead(
        number: 1, at: leader, mode == .lease ? .lease : .readIndex,
        """
        \(leader) can reach only S4 and S5, which \(areLearners ? "are learners" : "are voters in C_new"). \(others), \
        a majority of the original voters, elected another leader and stored \"new\"
        """)
    }
  }

  @Test("A late reply to an earlier round does not confirm a later read", .graded("etcd-io/raft 63903dd"))
  func lateReply() {
    lab.examine(
      servers: 3, seeds: 6, settings: Settings(service: fastRetries), link: .fifo
    ) { cluster in
      let leader = try cluster.writeOldValueAndAwaitLeader()
      let follower = ServerID(leader.number % 3 + 1)
      try cluster.run(for: .milliseconds(100))

      try cluster.sendRead(number: 1, at: leader)
      guard try cluster.awaitConfirmLeadership(to: follower) else { return }
      try cluster.deliver(.confirmLeadership, from: leader, to: follower)
      let lateReply = try cluster.intercept(.confirmLeadershipReply, from: follower, to: leader)
      try cluster.expectRead(
        number: 1, at: leader, returns: "old", .readIndex, within: .milliseconds(50),
        "The value \"old\" has been stored")

      guard try cluster.replaceLeader(leader, then: { try $0.write("new") }) else { return }
      try cluster.sendRead(number: 2, at: leader)
      try cluster.deliver(lateReply)
      try cluster.run(for: .milliseconds(20))
      try cluster.expectNoStaleRead(
        number: 2, at: leader, .readIndex,
        """
        \(leader) was isolated while it was the leader, and its successor stored \"new\". Then \(follower)'s delayed \
        confirmation of an earlier read arrived
        """)
    }
  }

  @Test("A reply to a ConfirmLeadership from an earlier term does not confirm a read", .graded("§5.1, thesis §6.4"))
  func earlierLeadership() {
    lab.examine(servers: 3, link: .fifo) { cluster in
      let leader = try cluster.writeOldValueAndAwaitLeader()
      let follower = ServerID(leader.number % 3 + 1)
      try cluster.sendRead(number: 1, at: leader)
      guard try cluster.awaitConfirmLeadership(to: follower) else { return }
      let oldRequest = try cluster.intercept(.confirmLeadership, from: leader, to: follower)

      try cluster.reelect(leader, after: follower)
      try cluster.deliver(oldRequest)
      let replies = try cluster.inFlight(.confirmLeadershipReply).map { _ in
        try cluster.intercept(.confirmLeadershipReply, from: follower, to: leader)
      }

      cluster.isolate(leader)
      try cluster.sendRead(number: 2, at: leader)
      let served = try replies.flatMap { try cluster.deliver($0).served }
      try require(
        !served.contains(2), .safety(.readIndex),
        """
        Expected the read to keep waiting, but \(leader) answered it. \(leader) was reelected and then isolated, and \
        the only confirmation was \(follower)'s reply to a ConfirmLeadership from \(leader)'s earlier term.
        """, advice: "A reply contains the voter's current term, and round numbers restart in every term.")
    }
  }

  @Test("A new leader answers reads only after committing an entry from its own term", .graded("etcd #7331"))
  func newLeader() {
    lab.alwaysRunning(seeds: 8).examine(servers: 3, seeds: 8, link: .fifo, covering: .crash) { cluster in
      let leader = try cluster.writeOldValueAndAwaitLeader()
      try cluster.run(for: .milliseconds(100))
      try cluster.write("new")
      // The followers have the entry but do not know that it is committed.
      try cluster.crash(leader)
      _ = try cluster.run(until: { $0.leader != nil }, within: .seconds(3))
      guard let successor = cluster.leader else {
        throw Violation(.progress(.liveness), "Expected the two remaining servers to elect a leader, but they did not.")
      }
      cluster.drop(.appendEntries)

      // On a copy of the cluster, the remaining follower requests a read index: the index up to which it must apply the
      // log before it answers. The three IDs add up to 6.
      let follower = ServerID(6 - leader.number - successor.number)
      var copy = cluster
      try copy.fire(.heartbeat, of: successor)
      try copy.deliver(.appendEntries, from: successor, to: follower)
      copy.drop(.appendEntriesReply)
      var step: Step? = try copy.sendRead(number: 2, at: follower)
      while let currentStep = step {
        for case (.readIndexReply(let reply), _) in currentStep.sent {
          try copy.conventions.require(
            reply.index.intValue >= cluster.committed.count, .safety(.readIndex),
            """
            \(leader) committed index \(cluster.committed.count) and crashed. Expected its successor, \(successor), to \
            send a read index that covers that entry, but it sent \(reply.index).
            """)
        }
        step = try copy.step(until: cluster.now + .milliseconds(200))
      }

      try cluster.sendRead(number: 1, at: successor)
      try cluster.expectRead(
        number: 1, at: successor, returns: "new", .readIndex, within: .milliseconds(200),
        "The previous leader stored \"new\" and crashed, and \(successor) has just been elected")
    }
  }

  @Test("Lost ConfirmLeadership requests are resent with the next heartbeat", .graded("Thesis §6.4"))
  func lostQuestions() {
    // With a clock drift of 99%, a lease expires before it can be acknowledged.
    for reads in [ReadSettings(mode: .readIndex), ReadSettings(mode: .lease, clockDrift: 99)] {
      lab.enforcing(.readIndex).examine(servers: 3, seeds: 3, settings: Settings(reads: reads)) { cluster in
        let leader = try cluster.writeOldValueAndAwaitLeader()
        try cluster.run(for: .milliseconds(100))
        try cluster.sendRead(number: 1, at: leader)
        cluster.drop(.confirmLeadership)
        try cluster.expectRead(
          number: 1, at: leader, returns: "old", .readIndex, within: .milliseconds(80),
          "The first ConfirmLeadership requests were dropped")

        try cluster.sendRead(number: 2, at: leader)
        try cluster.change(.replace(with: [leader]), at: leader)
        let end = cluster.now + .milliseconds(100)
        repeat { cluster.drop(.confirmLeadership) } while try cluster.step(until: end) != nil
        try cluster.expectRead(
          number: 2, at: leader, returns: "old", .readIndex, within: .milliseconds(20),
          "Its ConfirmLeadership requests were dropped, but it has since become the only voter")
      }
    }

    // The leader must keep resending, however many requests are lost.
    lab.examine(servers: 3) { cluster in
      let leader = try cluster.writeOldValueAndAwaitLeader()
      try cluster.sendRead(number: 1, at: leader)
      try cluster.runWhileDropping(.confirmLeadership)
      try cluster.sendRead(number: 2, at: leader)
      try cluster.expectRead(
        number: 2, at: leader, returns: "old", .readIndex, within: .seconds(30),
        "An earlier read lost all its requests for a while")
    }

    // Resending must not invalidate the replies that are on their way.
    let frequentHeartbeats = Settings(election: ElectionSettings(heartbeatInterval: .milliseconds(15)))
    lab.examine(servers: 3, settings: frequentHeartbeats, link: Link(latency: .milliseconds(10) ... .milliseconds(10)))
    {
      cluster in
      let leader = try cluster.writeOldValueAndAwaitLeader()
      try cluster.sendRead(number: 1, at: leader)
      try cluster.expectRead(
        number: 1, at: leader, returns: "old", .readIndex, within: .milliseconds(100),
        "A round trip takes longer than the heartbeat interval")
    }
  }

  @Test("A write goes through the log, regardless of the requested consistency", .graded("§8"))
  func writes() {
    lab.examine(servers: 3) { cluster in
      let leader = try cluster.writeOldValueAndAwaitLeader()
      for (number, consistency) in [(1, nil), (2, .linearizable), (3, .stale)] as [(UInt64, ReadConsistency?)] {
        let lastIndex = cluster.status(leader)?.last.index ?? .zero
        let write = Request(number: number, .command(put("new"), in: 1), consistency: consistency)
        let step = try cluster.send(write, from: reader, to: leader)
        try require(
          cluster.status(leader)?.last.index == lastIndex.next,
          step.served.isEmpty ? .convention(.readIndex) : .safety(.readIndex),
          "Expected the leader \(leader) to append one entry for a put, but it did not.",
          advice: logBypassAdvice)
      }
    }
  }

  @Test("Reads can be configured to go through the log", .graded("§8"))
  func throughLog() {
    lab.examine(servers: 3, settings: Settings(reads: ReadSettings(mode: .log))) { cluster in
      let leader = try cluster.writeOldValueAndAwaitLeader()
      let lastIndex = cluster.status(leader)?.last.index ?? .zero
      let callIndex = cluster.call(StoreCommand.get("a").bytes, by: 1)
      try cluster.awaitEnd(of: [callIndex])

      try cluster.sendRead(number: 1, at: leader, nil)
      try require(
        cluster.status(leader)?.last.index == lastIndex.next, .convention(.readIndex),
        """
        Expected the log to end at \(lastIndex.next), but it ends at \(cluster.status(leader)?.last.index ?? .zero). \
        When `settings.reads.mode` is `.log`, a read goes through the log unless it specifies a consistency level. The \
        test sent one read with a consistency level and one without.
        """,
        advice: logBypassAdvice)
    }
  }

  @Test("A server answers \"busy\" when too many reads are waiting", .graded("lesson 6"))
  func busy() {
    let twoPendingRequests = Settings(service: ServiceSettings(pendingRequests: 2))
    lab.examine(servers: 3, settings: twoPendingRequests, covering: .partition) { cluster in
      let leader = try cluster.writeOldValueAndAwaitLeader()
      cluster.isolate(leader)
      // The isolated leader cannot confirm its leadership, and the follower cannot reach it.
      let follower = ServerID(leader.number % 3 + 1)
      for (server, firstNumber) in [(leader, 1), (follower, 4)] as [(ServerID, UInt64)] {
        let numbers = firstNumber...(firstNumber + 2)
        for number in numbers { try cluster.sendRead(number: number, at: server) }
        try cluster.run(for: .milliseconds(20))

        let answers = numbers.map { cluster.answers(to: $0) }
        // `ReadingAnywhere` checks whether followers serve reads at all.
        guard try cluster.reached(answers[0] != [.redirected(to: leader)], "\(server) to accept a read") else { return }
        let isServed = answers.joined().contains(where: \.isResult)
        let readRule: Property = server == leader ? .readIndex : .followerReads
        try require(
          answers == [[], [], [.busy]], isServed ? .safety(readRule) : .convention(.limits),
          """
          Expected \(server) to keep two reads waiting and answer the third with \"busy\", because the limit is two, \
          but got \(answers.map { describe($0.first) }.joined(separator: ", ")).
          """)
      }
    }
  }
}

extension Cluster {
  /// Checks which reads the leader answers in a step, and which voters it sends ConfirmLeadership to. A quorum has
  /// confirmed the reads up to number `confirmed`.
  fileprivate func expectStep(
    _ step: Step, confirmed: UInt64 = 0, answers reads: [UInt64], sendsTo voters: [ServerID], _ context: String
  ) throws {
    let answeredReads = step.responses.map(\.response.number)
    let receivers = step.receivers(of: .confirmLeadership)
    try conventions.require(
      answeredReads == reads && receivers == ServerSet(voters),
      step.served.contains { $0 > confirmed } ? .safety(.readIndex) : .convention(.readIndex),
      """
      Expected the leader \(step.server) to answer the reads \(reads) and send ConfirmLeadership to \
      \(ServerSet(voters)) \(context), but it answered \(answeredReads) and sent it to \(receivers).
      """)
  }

  /// Waits for the leader to send a voter ConfirmLeadership. Returns false for a design that uses heartbeats instead.
  fileprivate mutating func awaitConfirmLeadership(to voter: ServerID) throws -> Bool {
    let isSent = try run(
      until: { $0.inFlight(.confirmLeadership).contains { $0.receiver == voter } }, within: .milliseconds(100))
    return try reached(isSent, "the leader to send \(voter) ConfirmLeadership")
  }
}
