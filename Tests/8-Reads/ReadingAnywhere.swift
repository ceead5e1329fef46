import Checkers
import LabSuite
import Reads
import Simulator
import Testing
import Vocabulary

/// Behaviour tests: followers and learners answer reads (thesis §6.4).
@Suite("Reads at any server")
struct ReadingAnywhere {
  @Test("Followers and learners return the latest value", .graded("Thesis §6.4"))
  func everywhere() {
    lab.examine(servers: 4, voters: [1, 2, 3], seeds: 3, covering: .committedConfiguration) { cluster in
      let leader = try cluster.begin()
      try cluster.change(.setLearners([4]), at: leader)
      try cluster.run(for: .milliseconds(300))
      for (number, server) in cluster.servers.enumerated() {
        try cluster.write("value \(number)")
        try cluster.read(as: UInt64(number) + 1, at: server)
        try cluster.expect(
          "value \(number)", as: UInt64(number) + 1, at: server, .followerReads, within: .milliseconds(120),
          "\"value \(number)\" was stored just now")
      }
      let isAsked = try cluster.run(until: { !$0.inFlight(.readIndex).isEmpty }, within: .milliseconds(200))
      try require(!isAsked, .followerReads, "All reads were answered, and \(leader) should be asked no more. It is.")
      for server in cluster.servers {
        try require(
          cluster.simulation.world.deadline(of: Timer("read retry"), at: server) == nil, .cost,
          "All reads were answered. Expected: \(server)'s read retry timer does not run any more. It runs.")
      }
      for number in 1...4 as ClosedRange<UInt64> {
        let count = cluster.answers(to: number).count
        try require(count == 1, .followerReads, "Read \(number) should have one answer. It has \(count).")
      }
      try cluster.send(Request(number: 9, .open), from: reader, to: leader)
      _ = try cluster.run(until: { !$0.answers(to: 9).isEmpty }, within: .milliseconds(200))
      for (response, server) in cluster.responses(to: reader) {
        try require(
          response.members == [1, 2, 3], .routes,
          """
          \(server) responds to the reader. Expected: it names the servers that can lead, {S1, S2, S3}. It names \
          \(response.members).
          """)
      }
    }
  }

  @Test("A server that is behind applies the log first", .graded("Thesis §6.4"))
  func behind() {
    lab.examine(servers: 3, seeds: 5, link: inOrder, covering: .lostMessage) { cluster in
      let leader = try cluster.begin()
      let follower = ServerID(leader.number % 3 + 1)
      try cluster.run(for: .milliseconds(100))
      try cluster.writeNew(unnoticedBy: follower)
      try cluster.read(as: 1, at: follower)
      // It waits for entries, and the leader's reply was enough.
      let end = cluster.now + .milliseconds(80)
      while let step = try cluster.step(until: end) {
        try require(
          step.receivers(of: .readIndex).isEmpty, .followerReads,
          """
          \(follower) has asked \(leader) about a read, and no question or reply is lost. Expected: it does not ask \
          again. It does.
          """,
          advice: "Does the leader reply, and is a read that has its index left out when questions are repeated?")
        cluster.dropEntries(to: follower)
      }
      try cluster.expect(
        "new", as: 1, at: follower, .followerReads, within: .milliseconds(200),
        "\"new\" was stored, and \(follower) has not received the entry yet")
    }
  }

  @Test("A leader's reply about one read says nothing about a later one", .graded("Thesis §6.4"))
  func laterRead() {
    lab.examine(servers: 3, link: inOrder, covering: .lostMessage) { cluster in
      let leader = try cluster.begin()
      let follower = ServerID(leader.number % 3 + 1)
      try cluster.run(for: .milliseconds(100))
      try cluster.read(as: 1, at: follower)
      let hasReply = try cluster.run(until: { !$0.inFlight(.readIndexReply).isEmpty }, within: .milliseconds(50))
      try require(
        hasReply, .followerReads,
        "\(follower) receives a read. Expected: it asks \(leader), which replies within 50 ms. No reply is sent.",
        advice: "Does the follower send ReadIndex, and does the leader confirm that read and reply?")
      let reply = try cluster.intercept(.readIndexReply, from: leader, to: follower)
      try cluster.writeNew(unnoticedBy: follower)
      try cluster.read(as: 2, at: follower)
      try cluster.deliver(reply)
      try cluster.expect(
        "new", as: 2, at: follower, .followerReads, within: .milliseconds(200),
        """
        \(follower) asked \(leader) about read 1, then "new" was stored, and read 2 arrived. Now \(follower) receives \
        the reply about read 1
        """)
    }
  }

  @Test("A lost question is asked again, also of another leader", .graded("Thesis §6.4"))
  func lost() {
    lab.examine(servers: 3, seeds: 4, covering: .lostMessage, .crash) { cluster in
      let leader = try cluster.begin()
      let follower = ServerID(leader.number % 3 + 1)
      try cluster.run(for: .milliseconds(100))
      try cluster.read(as: 1, at: follower)
      cluster.drop(.readIndex)
      // Other reads arrive all the time.
      for number in 11...20 {
        try cluster.run(for: .milliseconds(10))
        try cluster.read(as: UInt64(number), at: follower)
      }
      try cluster.expect(
        "old", as: 1, at: follower, .followerReads, within: .zero, "The question to the leader was lost 100 ms ago")
      try cluster.read(as: 2, at: follower)
      try cluster.crash(leader)
      try cluster.expect(
        "old", as: 2, at: follower, .followerReads, within: .seconds(3), "The leader crashes before it replies")
    }
  }

  @Test("A leader that was deposed answers no other server either", .graded("Thesis §6.4"))
  func deposedTogether() {
    lab.examine(servers: 5, seeds: 6, settings: Settings(service: impatient), covering: .partition) { cluster in
      let leader = try cluster.begin()
      let follower = ServerID(leader.number % 5 + 1)
      let minority: ServerSet = [leader, follower]
      try cluster.run(for: .milliseconds(100))
      cluster.partition(minority, from: cluster.servers.subtracting(minority))
      cluster.world { $0.cutOff(1, from: minority) }
      _ = try cluster.run(until: { $0.leader != leader && $0.leader != nil }, within: .seconds(1))
      try cluster.write("new")
      try cluster.read(as: 1, at: follower)
      try cluster.run(for: .milliseconds(100))
      try cluster.expectNothingOld(
        as: 1, at: follower, .followerReads,
        "\(leader) and \(follower) were cut off together, and \"new\" was stored at the next leader")
    }
  }

  @Test("A server without a leader sends the client to another one", .graded("Thesis §6.2"))
  func noLeader() {
    lab.examine(servers: 3) { cluster in
      try cluster.read(as: 1, at: 2)
      try cluster.run(for: .milliseconds(20))
      try require(
        cluster.answers(to: 1) == [.redirected(to: nil)], .followerReads,
        """
        There is no leader yet. Expected: S2 sends the client to another server. The answer is \
        \(words(cluster.answers(to: 1).first)).
        """)
    }
  }

  @Test("Clients spread their reads over all servers", .graded("Thesis §6.4"))
  func spread() {
    lab.examine(servers: 3, seeds: 2, covering: .completedCall) { cluster in
      let leader = try cluster.begin()
      let before = cluster.requests()
      for _ in 1...6 { try cluster.awaitEnd(of: [cluster.call(get, by: 1)]) }
      let reads = cluster.requests(since: before)
      for (server, count) in zip(cluster.servers, reads) {
        try require(
          count > 0, .followerReads,
          "C1 has read six times. Expected: \(server) has its part. It has received no request.", advice: memory)
      }
      try cluster.expect(6, in: reads, "C1 has read six times. Expected: it takes the first answer to each")
      let afterReads = cluster.requests()
      for number in 1...3 { try cluster.write("new \(number)") }
      try cluster.expect(
        3, in: cluster.requests(since: afterReads),
        "C1 has read at all servers, and writes three times. Expected: it still knows its leader")
      try cluster.crash(ServerID(leader.number % 3 + 1))
      for _ in 1...3 { try cluster.awaitEnd(of: [cluster.call(get, by: 1)], within: .seconds(2)) }
      try cluster.expectLinearizable()
    }
  }

  @Test("A client whose server cannot read asks another one at once", .graded("Thesis §6.2"))
  func redirected() {
    lab.examine(servers: 3, seeds: 2, covering: .partition, .completedCall) { cluster in
      let leader = try cluster.begin()
      let follower = ServerID(leader.number % 3 + 1)
      cluster.partition([follower], from: cluster.servers.subtracting([follower]))
      try cluster.run(for: .seconds(1))
      for _ in 1...3 { try cluster.awaitEnd(of: [cluster.call(get, by: 1)], within: atOnce) }
      let before = cluster.requests()
      try cluster.write("new")
      try cluster.expect(
        1, in: cluster.requests(since: before),
        "\(follower) has sent C1's reads to another server, and C1 writes. Expected: C1 still knows its leader")
    }
  }

  @Test("A client waits only once for a server that is down", .graded("Thesis §6.2"))
  func down() {
    lab.examine(servers: 5, seeds: 2, covering: .crash, .completedCall) { cluster in
      let leader = try cluster.begin()
      func read(within limit: Duration) throws {
        for _ in 1...5 { try cluster.awaitEnd(of: [cluster.call(get, by: 1)], within: limit) }
      }
      try cluster.crash(ServerID(leader.number % 5 + 1))
      try read(within: .milliseconds(200) + atOnce)
      try read(within: atOnce)
      try cluster.awaitEnd(of: [cluster.call(put("new"), by: 1)], within: atOnce)
      try cluster.crash(leader)
      try read(within: .seconds(3))
    }
  }

  @Test(
    "A client whose leader is down asks another server after the first timeout", .graded("Thesis §6.2"),
    arguments: [(1, get), (2, get), (3, get), (1, put("new")), (2, put("new"))])
  func leaderDown(reads: Int, command: [UInt8]) {
    let settings = Settings(service: ServiceSettings(retry: .milliseconds(100) ... .milliseconds(100)))
    lab.examine(servers: 3, settings: settings, covering: .crash, .completedCall) { cluster in
      let leader = try cluster.begin()
      for _ in 1...reads { try cluster.awaitEnd(of: [cluster.call(get, by: 1)]) }
      try cluster.crash(leader)
      let before = cluster.requests()
      let place = cluster.call(command, by: 1)
      try cluster.run(for: .milliseconds(190))
      let others = zip(cluster.servers, cluster.requests(since: before)).filter { $0.0 != leader }
      try require(
        others.contains { $0.1 > 0 }, .callsComplete,
        """
        \(leader) is down, and C1 has waited for 190 ms. Expected: after 100 ms it has asked another server. It has not.
        """,
        advice: memory)
      try cluster.awaitEnd(of: [place], within: .seconds(3))
    }
  }
}

private let memory = "What does a client remember of its leader, and of the server that has answered its last read?"

/// Less than the shortest time after which a client sends a request again.
private let atOnce = Duration.milliseconds(90)

extension CheckedCluster where Server: Service {
  /// Loses the entries and heartbeats that are on their way to a server.
  fileprivate mutating func dropEntries(to server: ServerID) {
    for envelope in inFlight(.appendEntries) where envelope.receiver == server { world { $0.drop(envelope) } }
  }

  /// Has C1 store "new", while a server receives no entry.
  fileprivate mutating func writeNew(unnoticedBy server: ServerID) throws {
    let place = call(put("new"), by: 1)
    while calls[place].outcome == nil {
      try step(until: now + .seconds(1))
      dropEntries(to: server)
    }
  }

  /// How many requests C1 has sent to each server.
  fileprivate func requests() -> [Int] {
    servers.map { simulation.world.traffic(ofRequestsFrom: 1, to: $0).messages }
  }

  /// How many it has sent since then.
  fileprivate func requests(since before: [Int]) -> [Int] { zip(requests(), before).map(-) }

  /// Fails unless C1 has sent so many requests.
  fileprivate func expect(_ count: Int, in requests: [Int], _ situation: String) throws(Violation) {
    let total = requests.reduce(0, +)
    try require(
      total == count, .followerReads,
      "\(situation). Requests, expected and sent: \(count), \(total).", advice: memory)
  }
}
