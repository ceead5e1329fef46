import Checkers
import KeyValue
import LabSuite
import Membership
import Simulator
import Testing
import Vocabulary

/// Tests of how a server handles client requests. The test acts as the clients (see ScriptedClients.swift), by default
/// as C1, and `answers(to:)` takes a request number.
@Suite("Requests")
struct Requests {
  @Test("The leader responds only after the command is applied", .graded("§8"), arguments: [1, 3, 5])
  func applied(servers: Int) {
    lab.examine(servers: servers) { cluster in
      let leader = try cluster.awaitLeader()
      let session = try cluster.openSession(at: leader)

      cluster.isolate(leader)
      try cluster.send(.put("a", [1]), number: 2, in: session, to: leader)
      try cluster.send(.open, number: 9, to: leader)
      try cluster.run(for: .milliseconds(100))
      let earlyAnswers = cluster.answers(to: 2) + cluster.answers(to: 9)
      if servers == 1 {
        try require(
          earlyAnswers.count == 2, .progress(.callsComplete),
          """
          Expected \(leader), the only server, to answer each of the two requests once, but got \
          \(describe(earlyAnswers)).
          """)
      } else {
        try require(
          earlyAnswers.isEmpty,
          earlyAnswers.contains(where: \.isConclusive) ? .safety(.linearizability) : .convention(.callsComplete),
          """
          Expected \(leader) not to answer before the entries were replicated, but it answered \
          \(describe(earlyAnswers)).
          """)
      }

      cluster.reconnect()
      _ = try cluster.run(until: { !$0.answers(to: 2).isEmpty }, within: .seconds(2))
      let answers = cluster.answers(to: 2)
      try require(
        answers == [.result(.done)], .progress(.callsComplete),
        "Expected the answer \(describe(.result(.done))) once the leader was reconnected, but got \(describe(answers))."
      )
      try cluster.expect(.result(.value([1])), to: .get("a"), number: 3, in: session, of: leader, .linearizability)
    }
  }

  @Test("A read sees every command that precedes it in the log", .graded("§8, thesis §6.4"))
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
      // The three requests are concurrent, so an earlier value is still linearizable.
      let isLinearizable = [nil, [1], [1, 2]].contains { answers.first == .result(.value($0)) }
      try require(
        answers == [.result(.value([1, 2]))],
        isLinearizable
          ? .convention(.linearizability)
          : .answer(answers.first, insteadOf: .result(.value([1, 2])), .linearizability),
        """
        Expected a get that follows a put of [1] and an append of [2] in the log to return \
        \(describe(.result(.value([1, 2])))), but got \(describe(answers)).
        """)
    }
  }

  @Test("A non-leader redirects the client and appends nothing to its log", .graded("thesis §6.2"))
  func redirection() {
    lab.examine(servers: 3) { cluster in
      try cluster.send(.open, number: 1, to: 2)
      let leader = try cluster.awaitLeader()
      let follower = ServerID(leader.number % 3 + 1)
      let logLength = cluster.log(follower).count
      try cluster.send(.open, number: 2, to: follower)
      try cluster.run(for: .milliseconds(20))
      try expect(cluster.answers(to: 1), .redirected(to: nil), because: "S2 knew no leader")
      try expect(cluster.answers(to: 2), .redirected(to: leader), because: "\(follower) was following \(leader)")
      try require(
        cluster.log(follower).count == logLength, .convention(.proposals),
        """
        Expected the follower's log to still have \(logLength) entries after a request, but it has \
        \(cluster.log(follower).count).
        """)

      cluster.isolate(follower)
      try cluster.run(for: .milliseconds(400))
      try cluster.send(.open, number: 6, to: follower)
      try cluster.run(for: .milliseconds(20))
      try expect(
        cluster.answers(to: 6), .redirected(to: nil), because: "\(follower) was a candidate and knew no leader")
    }
  }

  /// Checks a redirect under the rule `.routes`, which requires that clients can find the leader.
  private func expect(_ answers: [Response.Answer], _ expected: Response.Answer, because reason: String) throws {
    try require(
      answers == [expected], .convention(.routes),
      "Expected the answer \(describe(expected)) because \(reason), but got \(describe(answers)).")
  }

  @Test("Responses from both leaders and followers list the members", .graded("thesis §6.1"))
  func members() {
    lab.examine(servers: 3) { cluster in
      let leader = try cluster.awaitLeader()
      for number in 1...3 as ClosedRange<UInt64> { _ = try cluster.openSession(at: leader, number: number) }
      try cluster.send(.open, number: 4, to: ServerID(leader.number % 3 + 1))
      try cluster.run(for: .milliseconds(20))

      for number in [3, 4] as [UInt64] {
        let response = cluster.responses(to: 1).last { $0.response.number == number }?.response
        // Without a list, a client is stranded once the servers that it knows have been replaced.
        try require(
          response?.members == [1, 2, 3],
          .convention(.routes),
          "Expected response \(number) to list the members {S1, S2, S3}, but it lists \(response?.members ?? []).")
        try require(
          response?.membersIndex == 1, .convention(.routes),
          """
          Expected response \(number) to have the configuration index 1, but it has \
          \(response?.membersIndex ?? .zero).
          """)
      }
    }
  }

  @Test(
    "An oversized or malformed command is refused and never enters the log", .graded("lesson 6"))
  func limits() {
    lab.examine(servers: 3) { cluster in
      let leader = try cluster.awaitLeader()
      let session = try cluster.openSession(at: leader)
      let logLength = cluster.log(leader).count
      let longestKey = String(repeating: "k", count: StoreCommand.maxKeyLength)
      let longestValue = [UInt8](repeating: 1, count: StoreCommand.maxValueLength)
      let invalidCommands = [
        StoreCommand.get(longestKey + "k").bytes, StoreCommand.put("a", longestValue + [1]).bytes, [], [99, 1, 2],
        StoreCommand.get(String(repeating: "ü", count: longestKey.count / 2 + 1)).bytes,
      ]

      for (offset, command) in invalidCommands.enumerated() {
        let number = UInt64(offset + 2)
        try cluster.send(.command(command, in: session), number: number, to: leader)
        try cluster.run(for: .milliseconds(20))
        guard case .refused? = cluster.answers(to: number).first else {
          throw Violation(
            .convention(.limits),
            """
            Expected an oversized or malformed command of \(command.count) bytes to be refused, but got \
            \(describe(cluster.answers(to: number))).
            """)
        }
      }
      try require(
        cluster.log(leader).count == logLength, .convention(.limits),
        """
        Expected the log to still have \(logLength) entries after every request was refused, but it has \
        \(cluster.log(leader).count).
        """)

      try cluster.expect(.result(.done), to: .put(longestKey, [1]), number: 20, in: session, of: leader, .limits)
    }
  }

  @Test("The leader answers \"busy\" when too many requests are pending", .graded("lesson 6"))
  func busy() {
    let settings = Settings(service: ServiceSettings(pendingRequests: 3))
    lab.examine(servers: 3, settings: settings) { cluster in
      let leader = try cluster.awaitLeader()
      cluster.isolate(leader)
      let logLength = cluster.log(leader).count
      let clients = (1...5).map { ClientID($0) }
      for client in clients { try cluster.send(.open, number: 1, to: leader, by: client) }
      try cluster.run(for: .milliseconds(20))

      // Another copy of the request may be in the log, so a refusal could be false.
      let conclusiveAnswers = clients.flatMap { cluster.answers(to: 1, of: $0) }.filter(\.isConclusive)
      try require(
        conclusiveAnswers.isEmpty, .safety(.limits),
        "Expected the isolated leader to answer \"busy\" or nothing, but got \(describe(conclusiveAnswers)).")
      let busyClients = clients.filter { cluster.answers(to: 1, of: $0) == [.busy] }
      try require(
        busyClients == [4, 5], .convention(.limits),
        """
        Expected \"busy\" for C4 and C5, because only three requests may be pending, but the server sent it to \
        \(busyClients).
        """)
      try require(
        cluster.log(leader).count == logLength + 3, .convention(.limits),
        """
        Expected 3 new log entries for three pending requests and two \"busy\" responses, but found \
        \(cluster.log(leader).count - logLength).
        """)

      cluster.reconnect()
      _ = try cluster.run(
        until: { cluster in clients.prefix(3).allSatisfy { !cluster.answers(to: 1, of: $0).isEmpty } },
        within: .seconds(2))
      try cluster.send(.open, number: 2, to: leader, by: 4)
      try cluster.run(for: .milliseconds(100))
      let answers = cluster.answers(to: 2, of: 4)
      try require(
        answers.count == 1 && answers != [.busy], .convention(.limits),
        "Expected one answer other than \"busy\" once no requests were pending, but got \(describe(answers)).")
      try expectRetrySucceeds(at: leader, in: &cluster)
    }
  }

  /// Checks that a command that got "busy" or a redirect changes no state, so that its retry is executed as a new
  /// command.
  private func expectRetrySucceeds(at leader: ServerID, in cluster: inout CheckedCluster<Submitted<StoreServer>>) throws
  {
    let session = try cluster.openSession(at: leader, by: 6)
    let put = StoreCommand.put("a", bytes("x"))
    // Three pending requests reach the limit.
    for client: ClientID in [1, 2, 3] { try cluster.send(.open, number: 3, to: leader, by: client) }
    // The leader is busy, and a follower redirects the client.
    for server in [leader, ServerID(leader.number % 3 + 1)] {
      try cluster.send(put, number: 2, in: session, to: server, by: 6)
    }
    try cluster.run(for: .milliseconds(100))

    let retry = try cluster.answer(to: put, number: 2, in: session, of: leader, by: 6)
    let answer = try cluster.answer(to: .get("a"), number: 3, in: session, of: leader, by: 6)
    let expected = Response.Answer.result(.value(bytes("x")))
    try require(
      answer == expected,
      retry == .result(.done) ? .answer(answer, insteadOf: expected, .exactlyOnce) : .progress(.exactlyOnce),
      """
      C6 sent \(describe(put)) while the leader had no room for it, and then retried with the same number. Expected \
      the retry to store "x", but its answer was \(describe(retry)), and a get then returned \(describe(answer)).
      """, advice: "Only applying a committed entry may change the sessions.")
  }

  @Test("Duplicates of a pending request produce one entry and one response", .graded("§8"))
  func twice() {
    lab.examine(servers: 3, link: .fifo) { cluster in
      let leader = try cluster.awaitLeader()
      let session = try cluster.openSession(at: leader)
      let logLength = cluster.log(leader).count
      for _ in 1...3 { try cluster.send(.append("a", [1]), number: 2, in: session, to: leader) }
      try cluster.run(for: .milliseconds(200))
      try require(
        cluster.log(leader).count == logLength + 1, .convention(.exactlyOnce),
        """
        Expected 1 log entry for a request that arrived three times while pending, but found \
        \(cluster.log(leader).count - logLength).
        """, advice: "Before proposing a request, check whether it is already pending.")
      let answers = cluster.answers(to: 2)
      try require(
        answers == [.result(.done)], .convention(.exactlyOnce),
        "Expected exactly one answer, \(describe(.result(.done))), but got \(describe(answers)).")

      // The next two requests arrive a millisecond apart, so the first is answered while the second is pending.
      try cluster.send(.append("a", [2]), number: 3, in: session, to: leader)
      for pause in [1000, 3500] {
        try cluster.run(for: .microseconds(pause))
        try cluster.send(.get("a"), number: 4, in: session, to: leader)
      }
      try require(
        cluster.log(leader).count == logLength + 3, .convention(.exactlyOnce),
        """
        Expected 3 new log entries in total, but found \(cluster.log(leader).count - logLength). A duplicate of \
        request 4 arrived while request 4 was pending and after request 3 was answered.
        """,
        advice: "Check that answering a client's earlier request leaves its later request pending.")
      try cluster.expect(.result(.value([1, 2])), to: .get("a"), number: 5, in: session, of: leader, .exactlyOnce)
    }
  }

  @Test("A command in an unknown session gets an \"expired\" response and is not executed", .graded("thesis §6.3"))
  func noSession() {
    let limits = SessionLimits(lifetime: .milliseconds(300), count: 2)
    lab.examine(servers: 1, settings: Settings(service: ServiceSettings(sessions: limits))) { cluster in
      let leader = try cluster.awaitLeader()
      let session = try cluster.openSession(at: leader)
      try cluster.expect(.result(.done), to: .append("a", [1]), number: 2, in: session, of: leader, .exactlyOnce)

      // The session either expires or is evicted by newer ones. Each case runs on a copy of the cluster.
      // A design that never expires or evicts sessions still has this one, and recognizes the retry.
      for (idleTime, newSessions) in [(limits.lifetime * 2, 0), (.zero, limits.count)] {
        try cluster.runOnCopy { cluster in
          try cluster.run(for: idleTime)
          for number in 0..<newSessions { _ = try cluster.openSession(at: leader, number: UInt64(number + 1), by: 2) }
          try expectRetryHasNoEffect(in: session, at: leader, &cluster)
        }
      }
    }

    lab.examine(servers: 3) { cluster in
      let leader = try cluster.awaitLeader()
      for _ in 1...8 { try cluster.commit(command("x")) }
      let answer = try cluster.answer(to: .put("a", [1]), number: 2, in: 77, of: leader)
      try require(
        answer == .expired, .convention(.sessions),
        "Expected the answer \(describe(.expired)) to a command in an unknown session, but got \(describe(answer))."
      )
      let session = try cluster.openSession(at: leader, number: 3)
      try cluster.expect(.result(.value(nil)), to: .get("a"), number: 4, in: session, of: leader, .sessions)
    }
  }

  /// Retries C1's append of [1] to the key "a", which the server has executed in a session that it may have dropped.
  private func expectRetryHasNoEffect(
    in session: Request.Session, at leader: ServerID, _ cluster: inout CheckedCluster<Submitted<StoreServer>>
  ) throws {
    let retry = try cluster.answer(to: .append("a", [1]), number: 2, in: session, of: leader)
    let observer = try cluster.openSession(at: leader, by: 3)
    let found = try cluster.answer(to: .get("a"), number: 2, in: observer, of: leader, by: 3)
    try require(
      found == .result(.value([1])), .answer(found, insteadOf: .result(.value([1])), .sessions),
      """
      C1 appended [1] to "a", and retried that request after its session had expired or been evicted. Expected a get \
      to return \(describe(.result(.value([1])))), but it returned \(describe(found)).
      """, advice: "A session that no longer exists may have executed this very command.")
    try require(
      retry == .result(.done) || !retry.isConclusive, .safety(.sessions),
      """
      C1's append was executed. Expected its retry to get that result or \(describe(.expired)), but got \
      \(describe(retry)).
      """)
  }

  @Test("All servers use the session limits recorded in the log by the leader", .graded("thesis §6.3"))
  func limitsOfTheLeader() {
    // The test drives servers of its own, so none of the cluster's servers is started.
    lab.examineAlone {
      var pair = try ServerPair(
        Settings(service: ServiceSettings(sessions: SessionLimits(count: 2, resultSize: 0))),
        Settings(service: ServiceSettings(sessions: SessionLimits(count: 7))))
      let steps: [(leader: ServerID, newSessions: Int, usableSessions: Int)] = [
        (1, 8, 2), (2, 0, 2), (2, 8, 7), (1, 0, 7), (1, 1, 2),
      ]
      for (leader, count, expected) in steps {
        try pair.elect(leader)
        try pair.openSessions(count, at: leader)
        let found = pair.usableSessions(at: leader)
        try pair.expectEqualStates()
        try require(
          found == expected, .convention(.sessions),
          """
          Expected \(expected) usable sessions under the limits in the log, but found \(found). S1's settings allow \
          two sessions and S2's allow seven. \(leader) is the leader and has just opened \(count) new sessions.
          """)
      }
    }
  }
}
