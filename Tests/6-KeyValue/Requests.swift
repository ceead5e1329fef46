import Checkers
import KeyValue
import LabSuite
import Membership
import Simulator
import Testing
import Vocabulary

/// How a server handles requests.
@Suite("Requests")
struct Requests {
  @Test("A leader answers when the command is applied, and not before", .graded("§8"), arguments: [1, 3, 5])
  func applied(servers: Int) {
    lab.examine(servers: servers) { cluster in
      let leader = try cluster.awaitLeader()
      let session = try cluster.openSession(at: leader)
      cluster.isolate(leader)
      try cluster.send(.put("a", [1]), number: 2, in: session, to: leader)
      try cluster.send(.open, number: 9, to: leader)
      try cluster.run(for: .milliseconds(100))
      let early = cluster.answers(to: 2) + cluster.answers(to: 9)
      if servers == 1 {
        try require(
          early.count == 2, .callsComplete,
          """
          \(leader) is a cluster of one, and should answer both requests, once each. Its answers are \(words(early)).
          """)
      } else {
        try require(
          early.isEmpty, .linearizability,
          "No other server has the entries, so \(leader) should not answer yet. Its answers are \(words(early)).")
      }
      cluster.reconnect()
      _ = try cluster.run(until: { !$0.answers(to: 2).isEmpty }, within: .seconds(2))
      let answers = cluster.answers(to: 2)
      try require(
        answers == [done(.done)], .callsComplete,
        "The leader reaches all servers, so the answer should be \(words(done(.done))). It is \(words(answers)).")
      try cluster.expect(done(.value([1])), to: .get("a"), number: 3, in: session, of: leader, .linearizability)
    }
  }

  @Test("A read sees all commands before it in the log", .graded("§8, thesis §6.4"))
  func readsInOrder() {
    lab.examine(servers: 3, seeds: 2) { cluster in
      let leader = try cluster.awaitLeader()
      let session = try cluster.openSession(at: leader)
      // All three are pending at the same time.
      try cluster.send(.put("a", [1]), number: 2, in: session, to: leader)
      try cluster.send(.append("a", [2]), number: 3, in: session, to: leader)
      try cluster.send(.get("a"), number: 4, in: session, to: leader)
      _ = try cluster.run(until: { !$0.answers(to: 4).isEmpty }, within: .seconds(2))
      let answers = cluster.answers(to: 4)
      try require(
        answers == [done(.value([1, 2]))], .linearizability,
        """
        A put of [1], an append of [2] and a get are in the log in this order. The get should be answered with \
        \(words(done(.value([1, 2])))); the answer is \(words(answers)).
        """)
    }
  }

  @Test("A server that does not lead names the leader, and appends nothing to its log", .graded("thesis §6.2"))
  func redirection() {
    lab.examine(servers: 3) { cluster in
      try cluster.send(.open, number: 1, to: 2)
      let leader = try cluster.awaitLeader()
      let follower = ServerID(leader.number % 3 + 1)
      let length = cluster.log(follower).count
      try cluster.send(.open, number: 2, to: follower)
      try cluster.run(for: .milliseconds(20))
      try expect(cluster.answers(to: 1), .redirected(to: nil), "S2 knew no leader")
      try expect(cluster.answers(to: 2), .redirected(to: leader), "\(follower) follows \(leader)")
      try require(
        cluster.log(follower).count == length, .proposals,
        "A follower's log should have \(length) entries after a request; it has \(cluster.log(follower).count).")
      cluster.isolate(follower)
      try cluster.run(for: .milliseconds(400))
      try cluster.send(.open, number: 6, to: follower)
      try cluster.run(for: .milliseconds(20))
      try expect(cluster.answers(to: 6), .redirected(to: nil), "\(follower) has lost its leader and is a candidate")
    }
  }

  private func expect(_ answers: [Response.Answer], _ expected: Response.Answer, _ story: String) throws {
    try require(
      answers == [expected], .routes,
      "\(story), so the answer should be \(words(expected)). It is \(words(answers)).")
  }

  @Test("A response carries the members of the cluster, also that of a follower", .graded("thesis §6.1"))
  func members() {
    lab.examine(servers: 3) { cluster in
      let leader = try cluster.awaitLeader()
      for number in 1...3 as ClosedRange<UInt64> { _ = try cluster.openSession(at: leader, number: number) }
      try cluster.send(.open, number: 4, to: ServerID(leader.number % 3 + 1))
      try cluster.run(for: .milliseconds(20))
      for number in [3, 4] as [UInt64] {
        let response = cluster.responses(to: 1).last { $0.response.number == number }?.response
        try require(
          response?.members == [1, 2, 3], .routes,
          "The members should be {S1, S2, S3}; response \(number) says \(response?.members ?? []).")
        try require(
          response?.membersIndex == 1, .routes,
          "The configuration is at index 1; response \(number) says \(response?.membersIndex ?? .zero).")
      }
    }
  }

  @Test(
    "A command that is too long or invalid is refused with a reason, and is not in the log", .graded("lesson 6"))
  func limits() {
    lab.examine(servers: 3) { cluster in
      let leader = try cluster.awaitLeader()
      let session = try cluster.openSession(at: leader)
      let length = cluster.log(leader).count
      let key = String(repeating: "k", count: StoreCommand.longestKey)
      let value = [UInt8](repeating: 1, count: StoreCommand.longestValue)
      let invalid = [
        StoreCommand.get(key + "k").bytes, StoreCommand.put("a", value + [1]).bytes, [], [99, 1, 2],
        StoreCommand.get(String(repeating: "ü", count: key.count / 2 + 1)).bytes,
      ]
      for (place, command) in invalid.enumerated() {
        let number = UInt64(place + 2)
        try cluster.send(.command(command, in: session), number: number, to: leader)
        try cluster.run(for: .milliseconds(20))
        guard case .refused? = cluster.answers(to: number).first else {
          throw Violation(
            .limits,
            """
            A command of \(command.count) bytes that is too long or invalid should be refused. The answer is \
            \(words(cluster.answers(to: number))).
            """)
        }
      }
      try require(
        cluster.log(leader).count == length, .limits,
        "All requests were refused, so the log should have \(length) entries. It has \(cluster.log(leader).count).")
      try cluster.expect(done(.done), to: .put(key, [1]), number: 20, in: session, of: leader, .limits)
    }
  }

  @Test("When too many requests are pending, the next is answered with \"busy\"", .graded("lesson 6"))
  func busy() {
    let settings = Settings(service: ServiceSettings(pendingRequests: 3))
    lab.examine(servers: 3, settings: settings) { cluster in
      let leader = try cluster.awaitLeader()
      cluster.isolate(leader)
      let length = cluster.log(leader).count
      let clients = (1...5).map { ClientID($0) }
      for client in clients { try cluster.send(.open, number: 1, to: leader, by: client) }
      try cluster.run(for: .milliseconds(20))
      let busy = clients.filter { cluster.answers(to: 1, of: $0) == [.busy] }
      try require(
        busy == [4, 5], .limits,
        """
        Three requests may be pending, and five have arrived. The server should answer "busy" to C4 and C5; it does so \
        to \(busy).
        """)
      try require(
        cluster.log(leader).count == length + 3, .limits,
        """
        Three requests are pending, and two were answered with "busy". Expected: three new entries. There are \
        \(cluster.log(leader).count - length).
        """)
      cluster.reconnect()
      _ = try cluster.run(
        until: { cluster in clients.prefix(3).allSatisfy { !cluster.answers(to: 1, of: $0).isEmpty } },
        within: .seconds(2))
      try cluster.send(.open, number: 2, to: leader, by: 4)
      try cluster.run(for: .milliseconds(100))
      let answers = cluster.answers(to: 2, of: 4)
      try require(
        answers.count == 1 && answers != [.busy], .limits,
        "No request is pending any more, so another should be accepted. The answer is \(words(answers)).")
    }
  }

  @Test("A request that arrives again while it is pending is one entry and one answer", .graded("§8"))
  func twice() {
    lab.examine(servers: 3, link: inOrder) { cluster in
      let leader = try cluster.awaitLeader()
      let session = try cluster.openSession(at: leader)
      let length = cluster.log(leader).count
      for _ in 1...3 { try cluster.send(.append("a", [1]), number: 2, in: session, to: leader) }
      try cluster.run(for: .milliseconds(200))
      try require(
        cluster.log(leader).count == length + 1, .exactlyOnce,
        """
        One request arrived three times while it was pending, and should be one entry. It is \
        \(cluster.log(leader).count - length).
        """, advice: "Is this request pending already when it arrives?")
      let answers = cluster.answers(to: 2)
      try require(
        answers == [done(.done)], .exactlyOnce,
        "There should be one answer, \(words(done(.done))). The answers are \(words(answers)).")
      // The next two come a millisecond apart, so the first is answered while the second is pending.
      try cluster.send(.append("a", [2]), number: 3, in: session, to: leader)
      for pause in [1000, 3500] {
        try cluster.run(for: .microseconds(pause))
        try cluster.send(.get("a"), number: 4, in: session, to: leader)
      }
      try require(
        cluster.log(leader).count == length + 3, .exactlyOnce,
        """
        Number 3 is answered, and number 4 arrives again while it is pending. There should be three entries by now; \
        there are \(cluster.log(leader).count - length).
        """,
        advice: "Is a later request of a client still pending when its earlier one is answered?")
      try cluster.expect(done(.value([1, 2])), to: .get("a"), number: 5, in: session, of: leader, .exactlyOnce)
    }
  }

  @Test("A command of a session that does not exist is answered, and not executed", .graded("thesis §6.3"))
  func noSession() {
    lab.examine(servers: 3) { cluster in
      let leader = try cluster.awaitLeader()
      // Bytes that no service has written do nothing.
      for _ in 1...8 { try cluster.commit(command("x")) }
      try cluster.expect(.expired, to: .put("a", [1]), number: 2, in: 77, of: leader, .sessions)
      let session = try cluster.openSession(at: leader, number: 3)
      try cluster.expect(done(.value(nil)), to: .get("a"), number: 4, in: session, of: leader, .sessions)
    }
  }

  @Test("The limits of sessions are the leader's, on all servers", .graded("thesis §6.3"))
  func limitsOfTheLeader() {
    lab.examine(servers: 2, absent: [1, 2]) { _ in
      var pair = try ServerPair(
        Settings(service: ServiceSettings(sessions: SessionLimits(count: 2, resultSize: 0))),
        Settings(service: ServiceSettings(sessions: SessionLimits(count: 7))))
      for (leader, count, expected) in [(1, 8, 2), (2, 0, 2), (2, 8, 7), (1, 0, 7), (1, 1, 2)] as [(ServerID, Int, Int)]
      {
        try pair.elect(leader)
        try pair.openSessions(count, at: leader)
        let found = pair.usableSessions(at: leader)
        try require(
          found == expected, .sessions,
          """
          S1 allows two sessions, and S2 seven. \(leader) leads, and has opened \(count). By the limits in the log \
          there should be \(expected) sessions; there are \(found).
          """)
      }
      try pair.expectEqualStates()
    }
  }
}
