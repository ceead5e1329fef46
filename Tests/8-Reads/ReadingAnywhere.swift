import Checkers
import LabSuite
import Reads
import Simulator
import Testing
import Vocabulary

/// Tests of reads at followers and learners (thesis §6.4). Such a server asks the leader for a read index, and answers
/// once it has applied the log up to that index.
@Suite("Reads at any server")
struct ReadingAnywhere {
  @Test("Followers and learners return the latest value", .graded("Thesis §6.4"))
  func everywhere() {
    lab.enforcing(.followerReads).examine(servers: 4, voters: [1, 2, 3], seeds: 3, covering: .committedConfiguration) {
      cluster in
      let leader = try cluster.writeOldValueAndAwaitLeader()
      try cluster.change(.setLearners([4]), at: leader)
      try cluster.run(for: .milliseconds(300))

      for (number, server) in cluster.servers.enumerated() {
        try cluster.write("value \(number)")
        try cluster.sendRead(number: UInt64(number) + 1, at: server)
        try cluster.expectRead(
          number: UInt64(number) + 1, at: server, returns: "value \(number)", .followerReads,
          within: .milliseconds(120),
          "\"value \(number)\" has just been stored")
      }

      let isSent = try cluster.run(until: { !$0.inFlight(.readIndex).isEmpty }, within: .milliseconds(200))
      try require(
        !isSent, .convention(.followerReads),
        "Expected no more ReadIndex requests to \(leader) after every read was answered, but one was sent.")
      for server in cluster.servers {
        try cluster.conventions.requireIfStrict(
          cluster.simulation.world.deadline(of: Timer("read retry"), at: server) == nil, .cost,
          "Expected \(server)'s read retry timer to stop after every read was answered, but it is still armed.")
      }
      for number in 1...4 as ClosedRange<UInt64> {
        let count = cluster.answers(to: number).count
        try require(count == 1, .convention(.followerReads), "Expected one answer to read \(number), but got \(count).")
      }

      // Every response lists the members, so that clients can find the leader (the rule `.routes`). That includes the
      // response to this request, which opens a session.
      try cluster.send(Request(number: 9, .open), from: reader, to: leader)
      _ = try cluster.run(until: { !$0.answers(to: 9).isEmpty }, within: .milliseconds(200))
      for (response, server) in cluster.responses(to: reader) {
        try require(
          response.members == [1, 2, 3], .convention(.routes),
          "Expected \(server)'s response to list only the voters, {S1, S2, S3}, but it lists \(response.members).")
      }
    }
  }

  @Test("A lagging server catches up to the read index before answering", .graded("Thesis §6.4"))
  func behind() {
    lab.examine(servers: 3, seeds: 5, link: .fifo, covering: .lostMessage) { cluster in
      let leader = try cluster.writeOldValueAndAwaitLeader()
      let follower = ServerID(leader.number % 3 + 1)
      try cluster.run(for: .milliseconds(100))
      try cluster.writeNewValue(bypassing: follower)
      try cluster.sendRead(number: 1, at: follower)

      // The follower gets its read index and then only has to wait for entries.
      let end = cluster.now + .milliseconds(80)
      var hasIndex = false
      var isResent = false
      while let step = try cluster.step(until: end) {
        if case .message(.readIndexReply, _) = step.event { hasIndex = true }
        if hasIndex, !step.receivers(of: .readIndex).isEmpty { isResent = true }
        cluster.dropEntries(to: follower)
      }

      try cluster.expectRead(
        number: 1, at: follower, returns: "new", .followerReads, within: .milliseconds(200),
        "\(follower) had not yet received the entry that stores \"new\"")
      try require(
        !isResent, .convention(.followerReads),
        "Expected \(follower) not to resend ReadIndex after it had received the read index, but it did.")
    }
  }

  @Test("The read index of one read is not used for a later read", .graded("Thesis §6.4"))
  func laterRead() {
    lab.examine(servers: 3, link: .fifo) { cluster in
      let leader = try cluster.writeOldValueAndAwaitLeader()
      let follower = ServerID(leader.number % 3 + 1)
      try cluster.run(for: .milliseconds(100))
      try cluster.sendRead(number: 1, at: follower)
      let hasReply = try cluster.run(until: { !$0.inFlight(.readIndexReply).isEmpty }, within: .milliseconds(200))
      guard try cluster.reached(hasReply, "\(leader) to reply to a ReadIndex from \(follower)") else { return }
      let reply = try cluster.intercept(.readIndexReply, from: leader, to: follower)

      try cluster.writeNewValue(bypassing: follower)
      try cluster.sendRead(number: 2, at: follower)
      try cluster.deliver(reply)
      try cluster.expectRead(
        number: 2, at: follower, returns: "new", .followerReads, within: .milliseconds(200),
        """
        \(follower) sent ReadIndex to \(leader) for read 1, then \"new\" was stored and read 2 arrived. Only then did \
        the reply for read 1 arrive
        """)
    }
  }

  @Test("A lost ReadIndex is resent, even after a leader change", .graded("Thesis §6.4"))
  func lost() {
    lab.enforcing(.followerReads).examine(servers: 3, seeds: 4) { cluster in
      let leader = try cluster.writeOldValueAndAwaitLeader()
      let follower = ServerID(leader.number % 3 + 1)
      try cluster.run(for: .milliseconds(100))

      let step = try cluster.sendRead(number: 1, at: follower)
      guard try cluster.reached(step.responses.isEmpty, "the read to wait at \(follower)") else { return }
      cluster.drop(.readIndex)
      // Other reads keep arriving, and must not postpone the retry.
      for number in 11...25 {
        try cluster.run(for: .milliseconds(10))
        try cluster.sendRead(number: UInt64(number), at: follower)
      }
      try cluster.expectRead(
        number: 1, at: follower, returns: "old", .followerReads, within: .zero,
        "The first ReadIndex request was dropped 150 ms ago")
      try expectRetryWhileBehind(cluster, follower)

      cluster.isolate(follower)
      try cluster.sendRead(number: 5, at: follower)
      try cluster.run(for: .milliseconds(400))
      cluster.reconnect()
      try cluster.expectRead(
        number: 5, at: follower, returns: "old", .followerReads, within: .milliseconds(200),
        "It was cut off for 400 ms, lost track of its leader, and has been reconnected")

      try cluster.sendRead(number: 2, at: follower)
      try cluster.crash(leader)
      try cluster.expectRead(
        number: 2, at: follower, returns: "old", .followerReads, within: .seconds(3),
        "The leader crashed before replying to ReadIndex")
    }
  }

  /// Checks that ReadIndex is also resent if an earlier read has its index and is still waiting for entries.
  private func expectRetryWhileBehind(_ original: Cluster, _ follower: ServerID) throws {
    var cluster = original
    try cluster.writeNewValue(bypassing: follower)
    try cluster.sendRead(number: 3, at: follower)
    let end = cluster.now + .milliseconds(120)
    while try cluster.step(until: end) != nil { cluster.drop(MessageFilter(.appendEntries, to: [follower])) }
    try cluster.sendRead(number: 4, at: follower)
    cluster.drop(.readIndex)
    try cluster.expectRead(
      number: 4, at: follower, returns: "new", .followerReads, within: .milliseconds(300),
      "Its first ReadIndex request was dropped while an earlier read was waiting for entries")
  }

  @Test("A deposed leader does not confirm a follower's read", .graded("Thesis §6.4"))
  func deposedTogether() {
    lab.examine(servers: 5, seeds: 6, settings: Settings(service: fastRetries), covering: .partition) { cluster in
      let leader = try cluster.writeOldValueAndAwaitLeader()
      let follower = ServerID(leader.number % 5 + 1)
      let minority: ServerSet = [leader, follower]
      try cluster.run(for: .milliseconds(100))
      try cluster.delayQuorumCheck(of: leader)

      cluster.partition(minority, from: cluster.servers.subtracting(minority))
      cluster.world { $0.cutOff(ClientID(1), from: minority) }
      _ = try cluster.run(until: { $0.leader != leader && $0.leader != nil }, within: .seconds(1))
      try cluster.write("new")

      try cluster.sendRead(number: 1, at: follower)
      try cluster.run(for: .milliseconds(100))
      try cluster.expectNoStaleRead(
        number: 1, at: follower, .followerReads,
        "\(leader) and \(follower) were partitioned from the majority, whose new leader stored \"new\"")
    }
  }

  @Test("A server that knows no leader redirects the client", .graded("Thesis §6.2"))
  func noLeader() {
    lab.examine(servers: 3) { cluster in
      try cluster.sendRead(number: 1, at: 2)
      try cluster.run(for: .milliseconds(20))
      try require(
        cluster.answers(to: 1) == [.redirected(to: nil)],
        cluster.answers(to: 1).contains(where: \.isResult) ? .safety(.followerReads) : .convention(.followerReads),
        """
        Expected S2 to redirect the client once, without a hint, because no leader has been elected, but got \
        \(describe(cluster.answers(to: 1))).
        """)
    }
  }

  @Test("A client spreads its reads across all servers", .graded("Thesis §6.4"))
  func spread() {
    lab.examine(servers: 3, seeds: 2, covering: .completedCall) { cluster in
      let leader = try cluster.writeOldValueAndAwaitLeader()
      let initialCounts = cluster.requestCounts()
      for _ in 1...6 { try cluster.awaitEnd(of: [cluster.call(get, by: 1)]) }
      let readCounts = cluster.requestCounts(since: initialCounts)
      for (server, count) in zip(cluster.servers, readCounts) {
        try require(
          count > 0, .convention(.followerReads),
          "Expected \(server) to receive some of C1's six reads, but it received none.", advice: leaderTrackingAdvice)
      }
      try cluster.expectRequestCount(6, in: readCounts, "for six reads, each answered on the first attempt")

      let countsAfterReads = cluster.requestCounts()
      for number in 1...3 { try cluster.write("new \(number)") }
      try cluster.expectRequestCount(
        3, in: cluster.requestCounts(since: countsAfterReads),
        "for three writes, because reading from followers must not make it forget the leader")

      try cluster.crash(ServerID(leader.number % 3 + 1))
      for _ in 1...3 { try cluster.awaitEnd(of: [cluster.call(get, by: 1)], within: .seconds(2)) }
      try cluster.expectLinearizable()
    }
  }

  @Test("A client retries a redirected read immediately", .graded("Thesis §6.2"))
  func redirected() {
    lab.examine(servers: 3, seeds: 2, covering: .partition, .completedCall) { cluster in
      let leader = try cluster.writeOldValueAndAwaitLeader()
      let follower = ServerID(leader.number % 3 + 1)
      cluster.partition([follower], from: cluster.servers.subtracting([follower]))
      try cluster.run(for: .seconds(1))
      for _ in 1...3 { try cluster.expectCompletion(of: get, within: belowRetryTimeout) }

      let initialCounts = cluster.requestCounts()
      try cluster.write("new")
      try cluster.expectRequestCount(
        1, in: cluster.requestCounts(since: initialCounts),
        "for a write, because \(follower)'s redirects must not make it forget the leader")
    }
  }

  @Test("A client times out only once on a server that is down", .graded("Thesis §6.2"))
  func down() {
    lab.examine(servers: 5, seeds: 2, covering: .crash, .completedCall) { cluster in
      let leader = try cluster.writeOldValueAndAwaitLeader()
      func readFiveTimes(within limit: Duration) throws {
        for _ in 1...5 { try cluster.expectCompletion(of: get, within: limit) }
      }
      try cluster.crash(ServerID(leader.number % 5 + 1))
      try readFiveTimes(within: .milliseconds(200) + belowRetryTimeout)
      try readFiveTimes(within: belowRetryTimeout)
      try cluster.expectCompletion(of: put("new"), within: belowRetryTimeout)
      try cluster.crash(leader)
      try readFiveTimes(within: .seconds(3))
    }
  }

  @Test(
    "A client tries another server after one timeout when the leader is down", .graded("Thesis §6.2"),
    arguments: [(1, get), (2, get), (3, get), (1, put("new")), (2, put("new"))])
  func leaderDown(reads: Int, command: [UInt8]) {
    let settings = Settings(service: ServiceSettings(retry: .milliseconds(100) ... .milliseconds(100)))
    lab.examine(servers: 3, settings: settings, covering: .crash, .completedCall) { cluster in
      let leader = try cluster.writeOldValueAndAwaitLeader()
      for _ in 1...reads { try cluster.awaitEnd(of: [cluster.call(get, by: 1)]) }
      try cluster.crash(leader)

      let initialCounts = cluster.requestCounts()
      let callIndex = cluster.call(command, by: 1)
      try cluster.run(for: .milliseconds(190))

      let counts = zip(cluster.servers, cluster.requestCounts(since: initialCounts))
      try require(
        counts.contains { server, count in server != leader && count > 0 }, .convention(.callsComplete),
        """
        Expected C1 to try another server after its 100 ms timeout because \(leader) is down, but it had not after 190 \
        ms.
        """,
        advice: leaderTrackingAdvice)
      try cluster.awaitEnd(of: [callIndex], within: .seconds(3))
    }
  }
}

private let leaderTrackingAdvice =
  "The client must track the leader separately from the server that answered its last read."

/// A duration just below the client's shortest retry timeout.
private let belowRetryTimeout = Duration.milliseconds(90)

extension CheckedCluster where Server: Service {
  /// Drops the AppendEntries messages that are in flight to a server.
  fileprivate mutating func dropEntries(to server: ServerID) {
    for envelope in inFlight(.appendEntries) where envelope.receiver == server { world { $0.drop(envelope) } }
  }

  /// Writes "new" through C1 while dropping every AppendEntries to `server`.
  fileprivate mutating func writeNewValue(bypassing server: ServerID) throws {
    let callIndex = call(put("new"), by: 1)
    let end = now + .seconds(3)
    while calls[callIndex].outcome == nil, try step(until: end) != nil { dropEntries(to: server) }
    try awaitEnd(of: [callIndex])
  }

  /// Returns the number of requests that C1 has sent to each server.
  fileprivate func requestCounts() -> [Int] {
    servers.map { simulation.world.traffic(ofRequestsFrom: 1, to: $0).messages }
  }

  /// Returns the number of requests that C1 has sent to each server since `initialCounts` were taken.
  fileprivate func requestCounts(since initialCounts: [Int]) -> [Int] { zip(requestCounts(), initialCounts).map(-) }

  /// Checks the total number of requests that C1 has sent.
  fileprivate func expectRequestCount(_ count: Int, in counts: [Int], _ context: String) throws(Violation) {
    let total = counts.reduce(0, +)
    try require(
      total == count, .convention(.followerReads),
      "Expected C1 to send \(count) request\(count == 1 ? "" : "s") \(context), but it sent \(total).",
      advice: leaderTrackingAdvice
    )
  }
}
