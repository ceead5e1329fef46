import Checkers
import LabSuite
import Reads
import Simulator
import Testing
import Vocabulary

/// Behaviour tests: leaders that rely on their clocks (thesis §6.4.1).
@Suite("Leader leases")
struct Leases {
  @Test("With a lease the leader answers at once, and asks no server", .graded("Thesis §6.4.1"), arguments: [3, 5])
  func atOnce(servers: Int) {
    lab.examine(servers: servers, seeds: 3, settings: withLeases, covering: .immediateAnswer) { cluster in
      let leader = try cluster.begin()
      try cluster.run(for: .milliseconds(200))
      for number in 1...20 {
        let step = try cluster.read(as: UInt64(number), at: leader)
        try require(
          step.effects.count == 1 && step.responses.count == 1, .lease,
          """
          \(leader) has led without faults for 200 ms. It should answer a read at once, and do nothing else. Its \
          effects: \(step.effects).
          """)
        try cluster.run(for: .milliseconds(7))
      }
    }
  }

  @Test(
    "A lease lasts for the minimum election timeout, less the difference of the clocks", .graded("Thesis §6.4.1"),
    arguments: [0, 10, 50], [50, 100])
  func duration(drift: Int, interval: Int) {
    var settings = withLeases
    settings.election.heartbeatInterval = .milliseconds(interval)
    settings.reads.clockDrift = drift
    let lease = settings.election.minimumTimeout * (100 - drift) / 100
    lab.examine(servers: 3, settings: settings, link: inOrder, covering: .immediateAnswer) { cluster in
      let leader = try cluster.begin()
      let followers = cluster.servers.subtracting([leader])
      var number: UInt64 = 0
      for follower in followers {
        cluster.reconnect()
        try cluster.run(for: .milliseconds(200))
        // Of the replies to this heartbeat and later ones, the leader receives one.
        cluster.world { $0.cut(from: followers.subtracting([follower]), to: [leader]) }
        try cluster.fire(.heartbeat, of: leader)
        let beginning = cluster.now
        try cluster.run(for: .milliseconds(10))
        cluster.world { $0.cut(from: followers, to: [leader]) }
        let moments: [(Duration, Bool)] = [
          (.milliseconds(20), true), (lease - .milliseconds(1), true), (lease + .milliseconds(1), false),
        ]
        // A leader may give a lease up with the next heartbeat but one.
        for (age, isValid) in moments where !isValid || age < .milliseconds(2 * interval) {
          try cluster.run(for: (beginning + age).duration(since: cluster.now))
          number += 1
          let step = try cluster.read(as: number, at: leader)
          try require(
            step.responses.isEmpty != isValid, .lease,
            """
            \(follower) has replied to a heartbeat that \(leader) sent \(age) ago, and no server has replied since. \
            The lease lasts for \(lease), so \(leader) should \(isValid ? "" : "not ")answer a read at once. It does \
            the opposite.
            """)
        }
      }
    }
  }

  @Test(
    "A lease counts from the sending of the heartbeats, however late the replies are", .graded("Thesis §6.4.1"),
    arguments: [50, 100])
  func lateReplies(interval: Int) {
    var settings = withLeases
    settings.election.heartbeatInterval = .milliseconds(interval)
    lab.examine(servers: 3, seeds: 10, settings: settings, link: inOrder, covering: .partition) { cluster in
      let leader = try cluster.begin()
      let follower = ServerID(leader.number % 3 + 1)
      try cluster.run(for: .milliseconds(300))
      _ = try cluster.run(until: { $0.inFlight(.appendEntriesReply).count == 2 }, within: .milliseconds(200))
      let late = cluster.inFlight(.appendEntriesReply)
      for envelope in late { cluster.world { $0.drop(envelope) } }
      cluster.isolate(leader)
      cluster.world { $0.cutOff(1, from: [leader]) }
      // The lease has a few milliseconds left, and then the followers may elect another leader.
      try cluster.run(for: .milliseconds(120))
      for envelope in late { try cluster.deliver(envelope) }
      try cluster.run(for: .milliseconds(32))
      if cluster.leader == leader { try cluster.fire(.election, of: follower) }
      _ = try cluster.run(until: { $0.leader != leader }, within: .milliseconds(100))
      try cluster.write("new")
      try cluster.read(as: 1, at: leader)
      try cluster.run(for: .milliseconds(10))
      try cluster.expectNothingOld(
        as: 1, at: leader, .lease,
        """
        \(leader) was cut off after a heartbeat, the replies came 120 ms late, and "new" was stored at the next leader
        """)
    }
  }

  @Test("A transfer ends the lease, even if it is given up", .graded("Thesis §6.4.1"), arguments: [false, true])
  func transfer(isGivenUp: Bool) {
    lab.examine(servers: 3, seeds: 5, settings: withLeases, link: inOrder, covering: .timeoutNow) { cluster in
      let leader = try cluster.begin()
      let target = ServerID(leader.number % 3 + 1)
      try cluster.run(for: .milliseconds(200))
      try cluster.fire(.heartbeat, of: leader)
      try cluster.run(for: .milliseconds(10))
      try cluster.transferLeadership(to: target, at: leader)
      let request = try cluster.intercept(.timeoutNow, from: leader, to: target)
      if isGivenUp {
        // Each reply of the target makes the leader ask again.
        while cluster.simulation.world.transferOutcomes.isEmpty {
          try cluster.step(until: cluster.now + .seconds(1))
          cluster.drop(.timeoutNow)
        }
        try cluster.run(for: .milliseconds(100))
      }
      cluster.isolate(leader)
      cluster.world { $0.cutOff(1, from: [leader]) }
      try cluster.deliver(request)
      _ = try cluster.run(until: { $0.leads(target) }, within: .milliseconds(50))
      let place = cluster.call(put("new"), by: 1)
      let isStored = try cluster.run(until: { $0.calls[place].outcome != nil }, within: .milliseconds(60))
      try cluster.read(as: 1, at: leader)
      try cluster.run(for: .milliseconds(10))
      guard isStored else { return }
      try cluster.expectNothingOld(
        as: 1, at: leader, .lease,
        """
        \(leader) was asked to hand over to \(target)\(isGivenUp ? ", and gave that up" : ""). \(target) receives \
        TimeoutNow, leads, and stores "new". \(leader) is cut off
        """)
    }
  }

  @Test("A new leader's lease is of use when an entry of its own is committed", .graded("Thesis §6.4.1"))
  func newLeader() {
    lab.examine(servers: 3, seeds: 8, settings: withLeases, link: inOrder, covering: .crash) { cluster in
      let leader = try cluster.begin()
      try cluster.run(for: .milliseconds(100))
      try cluster.write("new")
      try cluster.crash(leader)
      _ = try cluster.run(until: { $0.leader != nil }, within: .seconds(3))
      guard let next = cluster.leader else { throw Violation(.liveness, "Two of three servers elect no leader.") }
      // The follower receives a heartbeat before the leader's first entry.
      cluster.drop(.appendEntries)
      try cluster.fire(.heartbeat, of: next)
      _ = try cluster.run(until: { !$0.inFlight(.appendEntriesReply).isEmpty }, within: .milliseconds(20))
      try cluster.deliverAll(.appendEntriesReply)
      try cluster.read(as: 1, at: next)
      try cluster.expect(
        "new", as: 1, at: next, .lease, within: .milliseconds(200),
        "\"new\" was stored, its leader crashed, and \(next) leads now",
        advice: "A lease says that no other server leads. Does this leader know yet what is committed?")
    }
  }

  @Test("Only replies to this leadership extend the lease", .graded("Thesis §6.4.1"), arguments: [false, true])
  func otherTerms(isRefusal: Bool) {
    lab.examine(servers: 3, seeds: 2, settings: withLeases, covering: .partition) { cluster in
      let leader = try cluster.begin()
      let follower = ServerID(leader.number % 3 + 1)
      cluster.isolate(leader)
      try cluster.run(for: .milliseconds(200))
      guard cluster.leads(leader) else { return }
      // A follower refuses a request of an earlier leadership in its own term, and under that request's number.
      let reply =
        isRefusal
        ? cluster.reply(.refused, of: cluster.term(leader), number: 1000)
        : cluster.reply(.matched(through: .zero), of: .zero, number: 1000)
      try cluster.hand(reply, from: follower, to: leader)
      let step = try cluster.read(as: 1, at: leader)
      let what = isRefusal ? "the refusal of a request" : "a reply"
      try require(
        step.responses.isEmpty, .lease,
        """
        \(leader) was cut off 200 ms ago, and receives \(what) of an older term. It should have no lease, so a read \
        should wait. It responds at once.
        """,
        advice: "Which replies show that a follower has received a heartbeat of this very leadership?")
    }
  }

  @Test("A server that starts again ignores candidates, and a new one does not", .graded("Thesis §6.4.1"))
  func promise() {
    lab.examine(servers: 3, absent: [1, 2, 3]) { cluster in
      cluster.world { $0.setDisk(DiskImage(kept: PersistentState(term: 2)), of: 3) }
      for server: ServerID in [2, 3] { try cluster.start(server) }
      let cases: [(ServerID, Int, Bool)] = [(2, 0, true), (3, 0, false), (3, 149, false), (3, 150, true)]
      for (server, moment, expected) in cases {
        try cluster.run(for: .milliseconds(moment) - cluster.now.duration(since: .start))
        let step = try cluster.hand(cluster.request(of: 9, last: .origin), from: 1, to: server)
        try require(
          (step.vote?.granted == true) == expected, .lease,
          """
          S2 starts for the first time, and S3 with term 2 on its disk. \(moment) ms later S1 requests \(server)'s \
          vote. Expected: \(expected ? "granted" : "the request is ignored"). \
          \(step.vote.map { $0.granted ? "It is granted" : "It is refused" } ?? "There is no reply").
          """,
          advice: "Which servers may have received a heartbeat before they started, and for how long are they sticky?")
      }
    }
  }

  @Test("A server that restarts keeps its promise", .graded("Thesis §6.4.1"))
  func restart() {
    lab.examine(servers: 3, seeds: 10, settings: withLeases, link: inOrder, covering: .preVote, .crash) { cluster in
      let leader = try cluster.begin()
      let (voter, candidate) = (ServerID(leader.number % 3 + 1), ServerID((leader.number + 1) % 3 + 1))
      try cluster.run(for: .milliseconds(200))
      cluster.world { $0.cut(from: [leader], to: [candidate]) }
      _ = try cluster.run(until: { !$0.inFlight(.preVote).isEmpty }, within: .seconds(1))
      try cluster.restart(voter)
      cluster.isolate(leader)
      cluster.world { $0.cutOff(1, from: [leader]) }
      let isElected = try cluster.run(until: { $0.leads(candidate) }, within: .milliseconds(60))
      try require(
        !isElected, .lease,
        """
        \(voter) received a heartbeat of \(leader), restarted, and \(candidate) asks for its vote. Expected: \(voter) \
        ignores it for the minimum election timeout. Within 60 ms \(candidate) leads.
        """,
        advice: "Does a server that restarts ignore both PreVote and RequestVote?")
      try cluster.awaitLeader(of: [voter, candidate])
    }
  }

  @Test("A leader that removes itself does not rely on the server that is left", .graded("Thesis §6.4.1"))
  func removal() {
    lab.examine(servers: 2, seeds: 3, settings: withLeases, link: inOrder, covering: .crash) { cluster in
      let leader = try cluster.begin()
      let successor = ServerID(leader.number % 2 + 1)
      try cluster.run(for: .milliseconds(200))
      try cluster.fire(.heartbeat, of: leader)
      try cluster.run(for: .milliseconds(10))
      try cluster.change(.remove(leader), at: leader)
      let alone = Configuration(voters: [successor])
      _ = try cluster.run(
        until: { $0.simulation.server(successor)?.configuration == alone }, within: .milliseconds(100))
      cluster.isolate(leader)
      cluster.dropAll()
      cluster.world { $0.cutOff(1, from: [leader]) }
      try cluster.restart(successor)
      try cluster.write("new")
      try cluster.read(as: 1, at: leader)
      try cluster.run(for: .milliseconds(10))
      try cluster.expectNothingOld(
        as: 1, at: leader, .lease,
        """
        \(leader) has removed itself, and is cut off before it knows that this is committed. \(successor) restarts, \
        leads alone, and stores "new"
        """)
    }
  }
}

/// Clocks that differ.
extension Leases {
  /// Clients read and write for a while, and leaders are cut off again and again. `rate` is how much longer a second
  /// takes on the leader's clock than on the others'.
  private func play(_ cluster: inout Cluster, rate: Double) throws {
    cluster.add((1...3).map { _ in SubmittedClient(of: cluster.servers, cluster.simulation.settings.service) })
    cluster.setPlan(mostlyReads(keys: 1))
    for _ in 1...4 {
      let leader = try cluster.awaitLeader()
      for id in cluster.servers { cluster.world { $0.setClockRate(id == leader ? rate : 1, of: id) } }
      try cluster.run(for: .milliseconds(300))
      // C1 still reaches the leader, and the others do not.
      cluster.isolate(leader)
      for client in [2, 3] as [ClientID] { cluster.world { $0.cutOff(client, from: [leader]) } }
      try cluster.run(for: .milliseconds(400))
      cluster.reconnect()
      for client in [2, 3] as [ClientID] { cluster.world { $0.mend(client, to: [leader]) } }
    }
    cluster.setPlan(nil)
    try cluster.heal()
    try cluster.awaitEnd()
  }

  @Test("A lease has ended when the next leader stores a value", .graded("Thesis §6.4.1"))
  func race() {
    // Followers ask for votes almost as early as they may, messages take almost no time, and C1 soon finds the leader.
    var settings = withLeases
    settings.election.timeout = .milliseconds(150) ... .milliseconds(160)
    settings.service = ServiceSettings(retry: .milliseconds(1) ... .milliseconds(2), longestRetry: .milliseconds(2))
    let fast = Link(latency: .microseconds(100) ... .microseconds(500))
    lab.examine(servers: 3, seeds: 50, settings: settings, link: fast, covering: .partition, .restart) { cluster in
      // Two clocks differ by as much as the settings say, or not at all.
      for id in cluster.servers {
        let rate = cluster.simulation.world.random.chance(0.5) ? 1.05 : 0.95
        cluster.world { $0.setClockRate(rate, of: id) }
      }
      let leader = try cluster.begin()
      let moment = cluster.simulation.world.random.nanoseconds(in: .milliseconds(110) ... .milliseconds(200))
      try cluster.run(for: .nanoseconds(moment))
      cluster.isolate(leader)
      cluster.world { $0.cutOff(1, from: [leader]) }
      if cluster.simulation.world.random.chance(0.3) { try cluster.restart(ServerID(leader.number % 3 + 1)) }
      _ = try cluster.run(until: { $0.leader != leader && $0.leader != nil }, within: .seconds(3))
      let place = cluster.call(put("new"), by: 1)
      for _ in 1...1000 where cluster.calls[place].outcome == nil { try cluster.run(for: .milliseconds(1)) }
      try cluster.awaitEnd(of: [place])
      try cluster.read(as: 1, at: leader)
      try cluster.run(for: .milliseconds(1))
      try cluster.expectNothingOld(
        as: 1, at: leader, .lease,
        "\(leader) is cut off, clocks differ by up to 10 %, and \"new\" has just been stored at the next leader")
    }
  }

  @Test("Clocks may differ by as much as the settings say", .graded("Thesis §6.4.1"), arguments: [0.9, 1, 1.11])
  func clocks(rate: Double) {
    lab.examine(servers: 3, seeds: 10, settings: withLeases, covering: .immediateAnswer, .partition) { cluster in
      try play(&cluster, rate: rate)
      try cluster.expectLinearizable()
    }
  }

  @Test("If they differ by more, a read can return an old value", .graded("Thesis §6.4.1"))
  func wrongClocks() {
    let careless = Settings(reads: ReadSettings(way: .lease, clockDrift: 0))
    lab.examine(servers: 3, seeds: 20, settings: careless, covering: .staleRead) { cluster in
      try play(&cluster, rate: 4)
      do { try cluster.expectLinearizable() } catch { cluster.world { $0.coverage[.staleRead] += 1 } }
    }
  }
}
