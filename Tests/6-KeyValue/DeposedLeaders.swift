import Checkers
import KeyValue
import LabSuite
import Membership
import Simulator
import Testing
import Vocabulary

/// Leaders that are deposed while requests are pending.
@Suite("Deposed leaders")
struct DeposedLeaders {
  @Test(
    "A leader that is cut off answers nothing, and does not answer with another leader's entry", .graded("§8"))
  func overwritten() {
    lab.examine(servers: 3, seeds: 3) { cluster in
      let old = try cluster.awaitLeader()
      let session = try cluster.openSession(at: old)
      cluster.isolate(old)
      try cluster.send(.put("a", [1]), number: 2, in: session, to: old)
      let new = try cluster.awaitLeader(of: cluster.servers.subtracting([old]))
      let second = try cluster.openSession(at: new, by: 2)
      for number in 2...4 as ClosedRange<UInt64> {
        _ = try cluster.answer(to: .put("a", [UInt8(number)]), number: number, in: second, of: new, by: 2)
      }
      try require(
        cluster.answers(to: 2).isEmpty, .linearizability,
        "\(old) is cut off, and should not answer. It answers \(words(cluster.answers(to: 2))).")
      cluster.reconnect()
      try cluster.awaitLeader()
      try cluster.run(for: .milliseconds(300))
      let answers = cluster.answers(to: 2)
      try require(
        !answers.isEmpty, .callsComplete, "\(old) was deposed, so C1's request should fail; there is no response.")
      try require(
        answers.allSatisfy { if case .redirected = $0 { true } else { false } }, .ownEntry,
        "C1's entry was overwritten, so the answer should be \"not leader\". It is \(words(answers)).")
    }
  }

  /// S1, which leads in term 2. Eight clients have requested sessions, and nothing is committed. The configuration is
  /// at index 1, so the requests are at 2 to 9.
  private func leaderWithRequests() throws -> Submitted<StoreServer> {
    var server = try lab.start(1, in: Configuration(voters: [1, 2, 3])).server
    for _ in 1...2 { _ = server.timerFired(.election) }
    _ = server.receive(.requestVoteReply(RequestVote.Reply(term: 2, granted: true)), from: 2)
    try require(
      server.status.isLeader, .coverage,
      "S1 has a majority of the votes, and should lead; it does not.",
      advice: "Does the service pass every timeout and message on to the server inside?")
    for client in 1...8 { _ = server.receive(Request(number: UInt64(client) + 4, .open), from: ClientID(client)) }
    return server
  }

  /// S1 receives entries of S2, which leads term 3, and should give these answers to C1 to C8, in this order.
  private func expect(
    _ expected: [Response.Answer], afterReceiving entries: [Entry], after previous: LogPosition,
    committedThrough commitIndex: Index, _ property: Property
  ) throws {
    var server = try leaderWithRequests()
    let message = AppendEntries(term: 3, previous: previous, entries: entries, commitIndex: commitIndex)
    let responses = server.receive(.appendEntries(message), from: 2).responses
    let clients = responses.map { $0.client }
    try require(
      clients == (1...8).map { ClientID($0) }, Set(clients).count < 8 ? .callsComplete : .ownEntry,
      """
      S1 is deposed with eight pending requests, and should answer C1 to C8, in this order. It answers \(clients).
      """)
    let answers = responses.map { $0.response.answer }
    try require(
      answers == expected, property,
      """
      S1 has its own entries up to \(previous.index), and then those of others; those up to \(commitIndex) are \
      committed. Its answers should be \(words(expected)). They are \(words(answers)).
      """)
  }

  @Test(
    "A deposed leader answers the requests that the next leader has committed, and fails the others", .graded("§8"))
  func committedByTheNext() {
    lab.examine(servers: 3, absent: [1, 2, 3]) { _ in
      // S2 has the entries 2 and 3. One message says that they are committed, and that S2 leads.
      let others = [Response.Answer](repeating: .redirected(to: 2), count: 6)
      try expect(
        [.opened(2), .opened(3)] + others, afterReceiving: [Entry(term: 3, .noop)],
        after: LogPosition(term: 2, index: 3), committedThrough: 3, .callsComplete)
    }
  }

  @Test("One message can depose a leader and commit entries at the indexes of pending requests", .graded("§8"))
  func atOnce() {
    lab.inspect {
      // The entries that overwrite them are older. They have the same numbers, but are other clients'.
      let beginning = Entry(term: 1, .configuration(Configuration(voters: [1, 2, 3])))
      let requests = (5...12).map { Request(number: $0, .open) }
      let entries = [beginning] + (try ScriptedService.log(for: requests, in: 1)) + [Entry(term: 3, .noop)]
      try expect(
        [Response.Answer](repeating: .redirected(to: 2), count: 8), afterReceiving: entries, after: .origin,
        committedThrough: 10, .ownEntry)
    }
  }

  @Test(
    "Pending requests fail when the leadership is lost, even if nothing is committed at their indexes", .graded("§8")
  )
  func failed() {
    lab.examine(servers: 3, seeds: 3) { cluster in
      let old = try cluster.awaitLeader()
      let session = try cluster.openSession(at: old)
      cluster.isolate(old)
      // Enough for the new leader's first entry to be far below the last of them.
      for number in 2...9 as ClosedRange<UInt64> {
        try cluster.send(.put("a", [1]), number: number, in: session, to: old)
      }
      try cluster.awaitLeader(of: cluster.servers.subtracting([old]))
      cluster.reconnect()
      try cluster.run(for: .milliseconds(500))
      let failed = (2...9).filter { !cluster.answers(to: UInt64($0)).isEmpty }
      try require(
        failed == Array(2...9), .callsComplete,
        "\(old) was deposed, so the pending requests 2 to 9 should fail. Answered: \(failed).")
      try require(
        !(2...9).contains { cluster.answers(to: UInt64($0)).contains(.redirected(to: old)) }, .routes,
        "\(old) was deposed, and should not name itself as the leader; it does.")
      // A client may come back with its request when the server leads again.
      let again = try cluster.makeLead(old)
      try cluster.expect(done(.done), to: .put("a", [1]), number: 9, in: session, of: again, .callsComplete)
    }
  }

  @Test("A leader that leads again does not answer with entries of another leader", .graded("§8"))
  func again() {
    lab.examine(servers: 3, seeds: 3) { cluster in
      let leader = try cluster.awaitLeader()
      let others = cluster.servers.subtracting([leader])
      let session = try cluster.openSession(at: leader)
      cluster.isolate(leader)
      try cluster.send(.append("a", [1]), number: 2, in: session, to: leader)
      let new = try cluster.awaitLeader(of: others)
      _ = try cluster.openSession(at: new, by: 2)
      cluster.reconnect()
      try cluster.awaitLeader()
      let again = try cluster.makeLead(leader)
      try cluster.expect(done(.done), to: .append("a", [2]), number: 3, in: session, of: again, .ownEntry)
      let late = cluster.answers(to: 2).filter { if case .done = $0 { true } else { false } }
      try require(
        late.isEmpty, .ownEntry,
        "The entry of number 2 was overwritten, so it should have no result. It is answered with \(words(late)).")
      try cluster.expect(done(.value([2])), to: .get("a"), number: 4, in: session, of: leader, .exactlyOnce)
    }
  }

  @Test("A stale leader answers no reads", .graded("§8, thesis §6.4"))
  func staleReads() {
    lab.examine(servers: 5, seeds: 5) { cluster in
      let old = try cluster.awaitLeader()
      let companion = ServerID(old.number % 5 + 1)
      let session = try cluster.openSession(at: old)
      try cluster.expect(done(.done), to: .put("a", [1]), number: 2, in: session, of: old, .linearizability)
      let majority = cluster.servers.subtracting([old, companion])
      cluster.partition([old, companion], from: majority)
      let new = try cluster.awaitLeader(of: majority)
      let second = try cluster.openSession(at: new, by: 2)
      _ = try cluster.answer(to: .put("a", [2]), number: 2, in: second, of: new, by: 2)
      for server in [old, companion] { try cluster.send(.get("a"), number: 3, in: session, to: server) }
      try cluster.run(for: .milliseconds(400))
      let answered = cluster.answers(to: 3).filter { if case .done = $0 { true } else { false } }
      try require(
        answered.isEmpty, .linearizability,
        """
        The value of a is [2], which \(old) and \(companion) cannot know. They should not answer a read; the answers \
        are \(words(answered)).
        """)
    }
  }
}

extension [Effect] {
  /// The responses among the effects.
  var responses: [(response: Response, client: ClientID)] {
    compactMap { if case .respond(let response, let client) = $0 { (response, client) } else { nil } }
  }
}
