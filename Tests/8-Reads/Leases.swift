import Checkers
import LabSuite
import Reads
import Simulator
import Testing
import Vocabulary

/// Tests of leader leases, which rely on bounded clock drift (thesis §6.4.1).
@Suite("Leader leases")
struct Leases {
  @Test("A leader with a lease answers immediately and sends no messages", .graded("Thesis §6.4.1"), arguments: [3, 5])
  func atOnce(servers: Int) {
    lab.examine(servers: servers, seeds: 3, settings: withLeases) { cluster in
      let leader = try cluster.writeOldValueAndAwaitLeader()
      try cluster.run(for: .milliseconds(200))
      for number in 1...20 {
        let step = try cluster.sendRead(number: UInt64(number), at: leader)
        try require(
          step.effects.count == 1 && step.responses.count == 1, .convention(.lease),
          """
          Expected \(leader) to answer a read immediately and do nothing else after 200 ms as leader without faults, \
          but its effects were \(step.effects).
          """)
        try cluster.run(for: .milliseconds(7))
      }
    }
  }

  @Test(
    "A lease lasts for the minimum election timeout minus the clock drift, at most", .graded("Thesis §6.4.1"),
    arguments: [0, 10, 50], [50, 100])
  func duration(drift: Int, interval: Int) {
    var settings = withLeases
    settings.election.heartbeatInterval = .milliseconds(interval)
    settings.reads.clockDrift = drift
    // `drift` is in percent, and `interval` in milliseconds.
    let lease = settings.election.minimumTimeout * (100 - drift) / 100
    lab.enforcing(.lease).examine(servers: 3, settings: settings, link: .fifo) { cluster in
      let leader = try cluster.writeOldValueAndAwaitLeader()
      let followers = cluster.servers.subtracting([leader])
      var number: UInt64 = 0
      for follower in followers {
        cluster.reconnect()
        try cluster.run(for: .milliseconds(200))
        // The leader receives only one reply to this heartbeat, and none to later ones.
        cluster.world { $0.cut(from: followers.subtracting([follower]), to: [leader]) }
        try cluster.fire(.heartbeat, of: leader)
        let leaseStart = cluster.now
        try cluster.run(for: .milliseconds(10))
        cluster.world { $0.cut(from: followers, to: [leader]) }

        let moments: [(age: Duration, isValid: Bool)] = [
          (.milliseconds(20), true), (lease - .milliseconds(1), true), (lease + .milliseconds(1), false),
        ]
        // A leader is allowed to drop a lease two heartbeats after it began.
        for (age, isValid) in moments where !isValid || age < .milliseconds(2 * interval) {
          try cluster.run(for: (leaseStart + age).duration(since: cluster.now))
          number += 1
          let step = try cluster.sendRead(number: number, at: leader)
          try cluster.conventions.require(
            step.served.contains(number) == isValid, isValid ? .convention(.lease) : .safety(.lease),
            """
            Expected \(leader) \(isValid ? "" : "not ")to answer a read immediately, but it \
            \(isValid ? "did not" : "did"). The lease lasts at most \(lease). The last acknowledged heartbeat was sent \
            \(age) ago, and \(follower) acknowledged it.
            """)
          if !isValid { try expectNoRenewal(by: follower, of: leader, cluster) }
        }
      }

      // An earlier read is still unconfirmed, but a new lease must serve the next read anyway.
      cluster.reconnect()
      let end = cluster.now + .milliseconds(10)
      try cluster.fire(.heartbeat, of: leader)
      repeat { cluster.drop(.confirmLeadership) } while try cluster.step(until: end) != nil
      try cluster.conventions.require(
        try cluster.sendRead(number: 99, at: leader).served.contains(99), .convention(.lease),
        "Expected \(leader) to use its lease for a new read while an earlier read was unconfirmed, but it did not.")
    }
  }

  /// Checks that an expired lease serves no follower, and that a confirmation round does not renew it. Unlike a
  /// heartbeat, ConfirmLeadership does not start leader stickiness at its receiver.
  private func expectNoRenewal(by follower: ServerID, of leader: ServerID, _ original: Cluster) throws {
    try original.expectNoLeaseForFollowers(at: leader, "The lease of \(leader) has expired")
    var cluster = original
    cluster.reconnect()
    try cluster.fire(.heartbeat, of: leader)
    cluster.drop(.appendEntries)

    for request in cluster.inFlight(.confirmLeadership) where request.receiver == follower {
      // A design in which the request does start it may renew the lease.
      let step = try cluster.deliver(request)
      for case .arm(Timer("stickiness"), _) in step.effects where cluster.conventions != .all { return }
      try cluster.deliverAll(.confirmLeadershipReply)
    }
    try cluster.expectNoLeaseForFollowers(
      at: leader, "The lease of \(leader) has expired, and \(follower) has answered only a ConfirmLeadership since")
  }

  @Test(
    "A lease starts when the heartbeats are sent, not when the replies arrive", .graded("Thesis §6.4.1"),
    arguments: [50, 100])
  func lateReplies(interval: Int) {
    var settings = withLeases
    settings.election.heartbeatInterval = .milliseconds(interval)
    lab.examine(servers: 3, seeds: 10, settings: settings, link: .fifo, covering: .partition) { cluster in
      let leader = try cluster.writeOldValueAndAwaitLeader()
      let follower = ServerID(leader.number % 3 + 1)
      try cluster.run(for: .milliseconds(300))

      _ = try cluster.run(until: { $0.inFlight(.appendEntriesReply).count == 2 }, within: .milliseconds(200))
      let lateReplies = cluster.inFlight(.appendEntriesReply)
      for envelope in lateReplies { cluster.world { $0.drop(envelope) } }
      cluster.isolate(leader)
      cluster.world { $0.cutOff(ClientID(1), from: [leader]) }

      // Wait until the lease has almost expired. Shortly after that, the followers may elect another leader.
      try cluster.run(for: .milliseconds(120))
      for envelope in lateReplies { try cluster.deliver(envelope) }
      try cluster.run(for: .milliseconds(32))
      if cluster.leader == leader { try cluster.fire(.election, of: follower) }
      _ = try cluster.run(until: { $0.leader != leader }, within: .milliseconds(100))

      try cluster.write("new")
      try cluster.sendRead(number: 1, at: leader)
      try cluster.run(for: .milliseconds(10))
      try cluster.expectNoStaleRead(
        number: 1, at: leader, .lease,
        """
        \(leader) was isolated after sending a heartbeat, the replies arrived 120 ms late, and the next leader stored \
        \"new\"
        """)
    }
  }

  @Test(
    "A leadership transfer ends the lease, even if the transfer is aborted", .graded("Thesis §6.4.1"),
    arguments: [false, true])
  func transfer(isGivenUp: Bool) {
    lab.examine(servers: 3, seeds: 5, settings: withLeases, link: .fifo, covering: .timeoutNow) { cluster in
      let leader = try cluster.writeOldValueAndAwaitLeader()
      let target = ServerID(leader.number % 3 + 1)
      try cluster.run(for: .milliseconds(200))
      try cluster.fire(.heartbeat, of: leader)
      try cluster.run(for: .milliseconds(10))

      for requestedTarget in [target, nil] {
        // The target lacks an entry, so the leader cannot send TimeoutNow yet.
        var copy = cluster
        try copy.append("c", at: leader)
        try copy.transferLeadership(to: requestedTarget, at: leader)
        let context = "\(leader) has accepted a transfer to \(requestedTarget?.description ?? "the best voter")"
        try copy.conventions.requireIfStrict(
          copy.immediateReadIndex(at: leader) == nil, .lease,
          "\(context). Expected it to have no lease, but it has one.")
        try copy.awaitTimeoutNow()
        try copy.expectNoLeaseForFollowers(at: leader, "\(context), and has sent TimeoutNow")
      }

      try cluster.transferLeadership(to: target, at: leader)
      try cluster.awaitTimeoutNow()
      let request = try cluster.intercept(.timeoutNow, from: leader, to: target)
      if isGivenUp {
        // The leader resends TimeoutNow after every reply from the target.
        let end = cluster.now + withLeases.election.timeout.upperBound + .milliseconds(110)
        while try cluster.step(until: end) != nil { cluster.drop(.timeoutNow) }
      }

      try cluster.expectNoLeaseForFollowers(at: leader, "\(leader) has accepted a leadership transfer in this term")
      cluster.isolate(leader)
      cluster.world { $0.cutOff(ClientID(1), from: [leader]) }
      try cluster.deliver(request)
      _ = try cluster.run(until: { $0.leads(target) }, within: .milliseconds(50))
      try cluster.write("new")

      try cluster.sendRead(number: 1, at: leader)
      try cluster.run(for: .milliseconds(10))
      try cluster.expectNoStaleRead(
        number: 1, at: leader, .lease,
        """
        \(leader) accepted a transfer to \(target)\(isGivenUp ? ", aborted it," : "") and was isolated. \(target) then \
        received TimeoutNow, and the next leader stored \"new\"
        """)
    }
  }

  @Test("A new leader uses its lease only after committing an entry from its own term", .graded("Thesis §6.4.1"))
  func newLeader() {
    lab.examine(servers: 3, seeds: 8, settings: withLeases, link: .fifo, covering: .crash) { cluster in
      let leader = try cluster.writeOldValueAndAwaitLeader()
      try cluster.run(for: .milliseconds(100))
      try cluster.write("new")
      try cluster.crash(leader)
      _ = try cluster.run(until: { $0.leader != nil }, within: .seconds(3))
      guard let successor = cluster.leader else {
        throw Violation(.progress(.liveness), "Expected the two remaining servers to elect a leader, but they did not.")
      }

      // The follower receives a heartbeat before the leader's first entry.
      cluster.drop(.appendEntries)
      try cluster.fire(.heartbeat, of: successor)
      _ = try cluster.run(until: { !$0.inFlight(.appendEntriesReply).isEmpty }, within: .milliseconds(20))
      try cluster.deliverAll(.appendEntriesReply)

      if let index = cluster.immediateReadIndex(at: successor) {
        try cluster.conventions.require(
          index.intValue >= cluster.committed.count, .safety(.lease),
          """
          Index \(cluster.committed.count) is committed. Expected the new leader, \(successor), to send a read index \
          that covers that entry, but it sent \(index).
          """)
      }

      try cluster.sendRead(number: 1, at: successor)
      try cluster.expectRead(
        number: 1, at: successor, returns: "new", .lease, within: .milliseconds(200),
        "The previous leader stored \"new\" and crashed, and \(successor) has just been elected",
        advice: "A lease only rules out other leaders. The leader must also know which entries are committed.")
    }
  }

  @Test(
    "Only replies to heartbeats from the current term count toward a lease", .graded("Thesis §6.4.1"),
    arguments: [false, true])
  func otherTerms(isRefusal: Bool) {
    lab.examine(servers: 3, seeds: 2, settings: withLeases, covering: .partition) { cluster in
      let leader = try cluster.writeOldValueAndAwaitLeader()
      let follower = ServerID(leader.number % 3 + 1)
      // After a long term, a request has a higher number than any in the leader's next term.
      try cluster.run(for: .seconds(2))
      try cluster.fire(.heartbeat, of: leader)
      let request = try cluster.intercept(.appendEntries, from: leader, to: follower)
      try cluster.deliver(request)
      var reply = try cluster.intercept(.appendEntriesReply, from: follower, to: leader)
      try cluster.reelect(leader, after: follower)
      try cluster.delayQuorumCheck(of: leader)
      // When a follower refuses a request from an earlier term, the reply has the current term but the old request's
      // number.
      if isRefusal {
        cluster.drop(.appendEntriesReply)
        try cluster.deliver(request)
        reply = try cluster.intercept(.appendEntriesReply, from: follower, to: leader)
      }

      cluster.isolate(leader)
      try cluster.run(for: .milliseconds(200))
      guard try cluster.reached(cluster.leads(leader), "\(leader) to remain the leader") else { return }
      try cluster.deliver(reply)

      let step = try cluster.sendRead(number: 1, at: leader)
      let replyDescription = isRefusal ? "a rejection of a request" : "a reply"
      try require(
        step.served.isEmpty, .safety(.lease),
        """
        Expected a read to wait because \(leader) has no lease, but it was answered immediately. \(leader) has been \
        isolated for 200 ms, and since then has received only \(replyDescription) from an older term.
        """,
        advice: "Count only replies that acknowledge a heartbeat from the leader's current term.")
    }
  }

  @Test("A server ignores candidates right after a restart, but not after its first start", .graded("Thesis §6.4.1"))
  func promise() {
    // A follower that acknowledges a heartbeat promises to be sticky: to ignore candidates for the minimum election
    // timeout. Leases depend on that promise.
    lab.enforcing(.lease, .stickiness).examine(
      servers: 4, voters: [1, 2, 3], absent: [1, 2, 3, 4], settings: withLeases
    ) { cluster in
      // `usesLeases` finds out whether the design has leases, and needs a cluster that has not run yet.
      let unusedCluster = cluster
      cluster.world { $0.setDisk(DiskImage(savedState: PersistentState(term: 2)), of: 3) }
      // S4 joined later, so only its log shows that it is a voter.
      let log = [Entry(term: 1, .configuration(Configuration(voters: [1, 2, 3, 4])))]
      cluster.world { $0.setDisk(DiskImage(savedState: PersistentState(term: 2, entries: log)), of: 4) }
      try cluster.startAll(except: [1])

      // Neither a request from a former leader nor a PreVote changes anything.
      try cluster.inject(cluster.appendRequest([], after: .origin, term: 1), from: 1, to: 3)
      try cluster.inject(.preVote(PreVote(term: 9, number: 1, last: at(1, 1))), from: 1, to: 3)

      let cases: [(server: ServerID, milliseconds: Int, grantsVote: Bool)] = [
        (2, 0, true), (3, 0, false), (4, 0, false), (3, 149, false), (3, 150, true),
      ]
      for (server, milliseconds, expected) in cases {
        try cluster.run(for: .milliseconds(milliseconds) - cluster.now.duration(since: .start))
        let step = try cluster.inject(cluster.voteRequest(term: 9, last: at(1, 1)), from: 1, to: server)
        // Without leases, a restarted server has no promise to keep.
        if step.vote?.granted == true, !expected, try !unusedCluster.usesLeases() { return }
        try cluster.conventions.require(
          (step.vote?.granted == true) == expected, expected ? .convention(.lease) : .safety(.lease),
          """
          Expected \(server) to \(expected ? "grant" : "ignore") S1's vote request \(milliseconds) ms after starting, \
          but it \(step.vote.map { $0.granted ? "granted it" : "refused it" } ?? "did not reply"). S2 started with an \
          empty disk, and S3 and S4 with term 2 on their disks.
          """,
          advice:
            """
            A restarted server may have acknowledged a heartbeat before it stopped, so it must be sticky for the \
            minimum election timeout. A server that starts for the first time must not be sticky.
            """)
      }
    }
  }

  @Test("A restart does not let a voter break the leader's lease", .graded("Thesis §6.4.1"))
  func restart() {
    lab.examine(servers: 3, seeds: 10, settings: withLeases, link: .fifo, covering: .crash) { cluster in
      let unusedCluster = cluster
      let leader = try cluster.writeOldValueAndAwaitLeader()
      let voter = ServerID(leader.number % 3 + 1)
      let candidate = ServerID((leader.number + 1) % 3 + 1)
      try cluster.run(for: .milliseconds(200))

      cluster.world { $0.cut(from: [leader], to: [candidate]) }
      _ = try cluster.run(until: { !$0.inFlight(.preVote).isEmpty }, within: .seconds(1))
      try cluster.restart(voter)
      cluster.isolate(leader)
      cluster.world { $0.cutOff(ClientID(1), from: [leader]) }

      let isElected = try cluster.run(until: { $0.leads(candidate) }, within: .milliseconds(60))
      try require(
        !isElected || !unusedCluster.usesLeases(), .safety(.lease),
        """
        Expected \(voter) to ignore candidates for the minimum election timeout after restarting, but \(candidate) was \
        elected within 60 ms. \(voter) had acknowledged a heartbeat from \(leader) just before the restart.
        """,
        advice: "A restarted server must ignore both PreVote and RequestVote.")
      try cluster.awaitLeader(of: [voter, candidate])
    }
  }

  @Test("A leader that removes itself stops using its lease", .graded("Thesis §6.4.1"))
  func removal() {
    lab.examine(servers: 2, seeds: 3, settings: withLeases, link: .fifo, covering: .crash) { cluster in
      let leader = try cluster.writeOldValueAndAwaitLeader()
      let successor = ServerID(leader.number % 2 + 1)
      try cluster.run(for: .milliseconds(200))
      try cluster.fire(.heartbeat, of: leader)
      try cluster.run(for: .milliseconds(10))

      try cluster.change(.remove(leader), at: leader)
      let finalConfiguration = Configuration(voters: [successor])
      _ = try cluster.run(
        until: { $0.simulation.server(successor)?.configuration == finalConfiguration }, within: .milliseconds(100))

      cluster.isolate(leader)
      cluster.dropAll()
      cluster.world { $0.cutOff(ClientID(1), from: [leader]) }
      try cluster.restart(successor)
      try cluster.write("new")

      try cluster.expectNoLeaseForFollowers(at: leader, "\(leader) has removed itself, and \(successor) is the leader")
      try cluster.sendRead(number: 1, at: leader)
      try cluster.run(for: .milliseconds(10))
      try cluster.expectNoStaleRead(
        number: 1, at: leader, .lease,
        """
        \(leader) removed itself and was isolated before the change was committed. \(successor) then restarted, became \
        leader as the only voter and stored \"new\"
        """)
    }
  }
}

extension Cluster {
  /// Runs until a TimeoutNow is in flight.
  fileprivate mutating func awaitTimeoutNow() throws {
    let isSent = try run(until: { !$0.inFlight(.timeoutNow).isEmpty }, within: .milliseconds(300))
    try require(isSent, .progress(.leadershipTransfer), "Expected the leader to send TimeoutNow, but it did not.")
  }

  /// Returns the read index that a copy of the leader sends immediately in reply to a follower's ReadIndex, if any. The
  /// follower would answer its client once it has applied the log up to that index.
  fileprivate func immediateReadIndex(at leader: ServerID) -> Index? {
    guard var server = simulation.server(leader) else { return nil }
    let request = ReadIndex(term: term(leader), read: ReadID(client: reader, number: 99))
    let effects = server.receive(.readIndex(request), from: ServerID(leader.number % servers.count + 1))
    for case .send(.readIndexReply(let reply), _) in effects where reply.read == request.read { return reply.index }
    return nil
  }

  /// Checks that a leader without a usable lease does not answer a follower's ReadIndex immediately either.
  fileprivate func expectNoLeaseForFollowers(at leader: ServerID, _ context: String) throws {
    try conventions.require(
      immediateReadIndex(at: leader) == nil, .safety(.lease),
      "\(context). Expected it not to answer a follower's ReadIndex immediately, but it did.",
      advice: "A follower's read needs the same checks as a read from the leader's own client.")
  }
}

/// Tests with clock drift.
extension Leases {
  /// Runs a workload of reads and writes while leaders are isolated repeatedly. A second on the leader's clock takes
  /// `rate` times as long as a second on the other clocks.
  private func runWorkload(on cluster: inout Cluster, leaderClockRate rate: Double) throws {
    cluster.add((1...3).map { _ in SubmittedClient(of: cluster.servers, cluster.simulation.settings.service) })
    for _ in 1...4 {
      let leader = try cluster.awaitLeader()
      for id in cluster.servers { cluster.world { $0.setClockRate(id == leader ? rate : 1, of: id) } }
      // Until the leader's lease is timed by this clock, new calls would only make the test slower.
      cluster.setWorkload(nil)
      try cluster.run(for: .milliseconds(250))
      cluster.setWorkload(mostlyReads(keys: 1))
      try cluster.run(for: .milliseconds(50))
      // Only C1 can still reach the leader.
      cluster.isolate(leader)
      for client in [2, 3] as [ClientID] { cluster.world { $0.cutOff(client, from: [leader]) } }
      try cluster.run(for: .milliseconds(400))
      cluster.reconnect()
      for client in [2, 3] as [ClientID] { cluster.world { $0.reconnect(client, to: [leader]) } }
    }
    cluster.setWorkload(nil)
    try cluster.heal()
    try cluster.awaitEnd()
  }

  @Test("The old leader's lease expires before the next leader commits a write", .graded("Thesis §6.4.1"))
  func race() {
    // Make the race as close as possible: early elections, a fast network, and a client that retries quickly.
    var settings = withLeases
    settings.election.timeout = .milliseconds(150) ... .milliseconds(160)
    settings.service = ServiceSettings(retry: .milliseconds(1) ... .milliseconds(2), maxRetryTimeout: .milliseconds(2))
    let fastLink = Link(latency: .microseconds(100) ... .microseconds(500))
    lab.alwaysRunning(seeds: 12).examine(
      servers: 3, seeds: 50, settings: settings, link: fastLink, covering: .partition, .restart
    ) { cluster in
      // Any two clocks either agree or differ by the maximum drift that the settings allow.
      for id in cluster.servers {
        let rate = cluster.simulation.world.random.chance(0.5) ? 1.05 : 0.95
        cluster.world { $0.setClockRate(rate, of: id) }
      }

      let leader = try cluster.writeOldValueAndAwaitLeader()
      let delay = cluster.simulation.world.random.nanoseconds(in: .milliseconds(110) ... .milliseconds(200))
      try cluster.run(for: .nanoseconds(delay))
      cluster.isolate(leader)
      cluster.world { $0.cutOff(ClientID(1), from: [leader]) }
      if cluster.simulation.world.random.chance(0.3) { try cluster.restart(ServerID(leader.number % 3 + 1)) }
      _ = try cluster.run(until: { $0.leader != leader && $0.leader != nil }, within: .seconds(3))

      let callIndex = cluster.call(put("new"), by: 1)
      for _ in 1...1000 where cluster.calls[callIndex].outcome == nil { try cluster.run(for: .milliseconds(1)) }
      try cluster.awaitEnd(of: [callIndex])

      try cluster.sendRead(number: 1, at: leader)
      try cluster.run(for: .milliseconds(1))
      try cluster.expectNoStaleRead(
        number: 1, at: leader, .lease,
        "\(leader) is isolated, the clocks drift by up to 10 %, and the next leader has just stored \"new\"")
    }
  }

  @Test(
    "Lease reads are linearizable while clock drift stays within the configured bound", .graded("Thesis §6.4.1"),
    arguments: [0.9, 1.11])
  func clocks(rate: Double) {
    // A slow clock is the dangerous one, because it makes the leader's lease last longer.
    let seeds = rate > 1 ? 10 : 3
    lab.alwaysRunning(seeds: 8).examine(servers: 3, seeds: seeds, settings: withLeases, covering: .partition) {
      cluster in
      try runWorkload(on: &cluster, leaderClockRate: rate)
      _ = try cluster.reached(cluster.coverage[.immediateAnswer] > 0, "a read under a lease")
      try cluster.expectLinearizable()
    }
  }

  @Test(
    "Lease reads can be stale when clock drift exceeds the configured bound", .graded("Thesis §6.4.1"),
    arguments: [0, 80])
  func wrongClocks(bound: Int) {
    // The leader's clock runs at a quarter of the speed, which is a drift of 75 %. A bound above that must be safe.
    let isSafe = bound > 75
    // Only the reference solution has to produce a stale read. A more cautious design may avoid it.
    let requiredEvent: Coverage.Counter = !isSafe && lab.conventions == .all ? .staleRead : .partition
    let settings = Settings(reads: ReadSettings(mode: .lease, clockDrift: bound))
    lab.examine(servers: 3, seeds: isSafe ? 10 : 20, settings: settings, covering: requiredEvent) { cluster in
      try runWorkload(on: &cluster, leaderClockRate: 4)
      if isSafe {
        try cluster.expectLinearizable()
      } else if requiredEvent == .staleRead, (try? cluster.expectLinearizable()) == nil {
        cluster.world { $0.coverage[.staleRead] += 1 }
      }
    }
  }
}
