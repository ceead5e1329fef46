import Checkers
import KeyValue
import LabSuite
import Membership
import Simulator
import Testing
import Vocabulary

/// Tests of leaders that are deposed while requests are pending. To *fail* a request is to answer it with a redirect.
///
/// The rule `.ownEntry` allows a client only the result of the entry that was appended for its request, and `.routes`
/// requires that clients can find the leader.
@Suite("Deposed leaders")
struct DeposedLeaders {
  @Test(
    "An isolated leader does not respond, and never returns another entry's result", .graded("§8"))
  func overwritten() {
    lab.examine(servers: 3, seeds: 3) { cluster in
      let oldLeader = try cluster.awaitLeader()
      let session = try cluster.openSession(at: oldLeader)
      cluster.isolate(oldLeader)
      try cluster.send(.put("a", [1]), number: 2, in: session, to: oldLeader)

      let newLeader = try cluster.awaitLeader(of: cluster.servers.subtracting([oldLeader]))
      let secondSession = try cluster.openSession(at: newLeader, by: 2)
      for number in 2...4 as ClosedRange<UInt64> {
        _ = try cluster.answer(to: .put("a", [UInt8(number)]), number: number, in: secondSession, of: newLeader, by: 2)
      }
      try require(
        !cluster.answers(to: 2).contains(where: \.isConclusive), .safety(.linearizability),
        "Expected the isolated leader \(oldLeader) not to answer, but it answered \(describe(cluster.answers(to: 2))).")

      cluster.reconnect()
      try cluster.awaitLeader()
      try cluster.run(for: .milliseconds(300))
      let answers = cluster.answers(to: 2)
      try cluster.conventions.require(
        !answers.isEmpty, .convention(.callsComplete),
        "Expected \(oldLeader) to fail C1's pending request after being deposed, but it sent no response.")
      try cluster.conventions.require(
        answers.allSatisfy { if case .redirected = $0 { true } else { false } },
        answers.contains(where: \.isConclusive) ? .safety(.ownEntry) : .convention(.ownEntry),
        "Expected \"not leader\", because C1's entry was overwritten, but the answer was \(describe(answers)).")
    }
  }

  /// Returns S1 as the leader of term 2, with uncommitted session requests from eight clients. The configuration is at
  /// index 1, so the requests are at indexes 2 to 9.
  private func leaderWithRequests() throws -> Submitted<StoreServer> {
    var server = try lab.start(1, in: Configuration(voters: [1, 2, 3])).server
    for _ in 1...2 { _ = server.timerFired(.election) }
    _ = server.receive(.requestVoteReply(RequestVote.Reply(term: 2, granted: true)), from: 2)
    try require(
      server.status.isLeader, .progress(.coverage),
      "Expected S1 to become leader with a majority of the votes, but it did not.",
      advice: "Check that the service passes every timer and message on to the wrapped server.")
    for client in 1...8 { _ = server.receive(Request(number: UInt64(client) + 4, .open), from: ClientID(client)) }
    return server
  }

  /// Delivers entries from S2, the leader of term 3, and checks that S1 sends the expected answers to C1 to C8 in
  /// order.
  private func expect(
    _ expected: [Response.Answer], afterReceiving entries: [Entry], after previous: LogPosition,
    committedThrough commitIndex: Index, _ property: Property
  ) throws {
    var server = try leaderWithRequests()
    let message = AppendEntries(term: 3, previous: previous, entries: entries, commitIndex: commitIndex)
    let responses = server.receive(.appendEntries(message), from: 2).responses

    for (client, expectedAnswer) in zip((1...8).map { ClientID($0) }, expected) where !expectedAnswer.isConclusive {
      let answers = responses.filter { $0.client == client }.map(\.response.answer)
      try require(
        !answers.contains(where: \.isConclusive), .safety(.ownEntry),
        "Expected S1 to redirect \(client), whose entry was overwritten, but it answered \(describe(answers)).")
    }

    // A server may number its sessions differently, so a result counts as misdirected only if its client got none.
    let clientsWithResults = responses.filter(\.response.answer.isConclusive).map(\.client)
    for (client, expectedAnswer) in zip((1...8).map { ClientID($0) }, expected)
    where expectedAnswer.isConclusive && !clientsWithResults.contains(client) {
      let recipients = responses.filter { $0.response.answer == expectedAnswer }.map(\.client)
      try require(
        recipients.isEmpty, .safety(.ownEntry),
        """
        Expected the answer \(describe(expectedAnswer)) to go to \(client), whose entry it is for, but S1 sent it to \
        \(recipients).
        """)
    }

    let clients = responses.map { $0.client }
    try require(
      clients == (1...8).map { ClientID($0) },
      Set(clients).count < 8 ? .convention(.callsComplete) : .convention(.ownEntry),
      """
      Expected the deposed leader S1 to answer its pending requests from C1 to C8 in order, but it answered \
      \(clients).
      """)
    let answers = responses.map { $0.response.answer }
    try require(
      answers == expected, .convention(property),
      """
      Expected S1 to answer \(describe(expected)), but it answered \(describe(answers)). Its log has its own entries \
      through index \(previous.index), followed by other leaders' entries, and the commit index is \(commitIndex).
      """)
  }

  @Test(
    "A deposed leader answers requests committed by its successor and fails the rest", .graded("§8"))
  func committedByTheNext() {
    // The test drives a server of its own, so none of the cluster's servers is started.
    lab.examineAlone {
      // S2 has entries 2 and 3. A single message both commits them and tells S1 that S2 is the leader.
      let redirects = [Response.Answer](repeating: .redirected(to: 2), count: 6)
      try expect(
        [.opened(2), .opened(3)] + redirects, afterReceiving: [Entry(term: 3, .noop)],
        after: LogPosition(term: 2, index: 3), committedThrough: 3, .callsComplete)
    }
  }

  /// Overwrites S1's pending entries, and checks its answers when it is reelected and commits the new ones itself.
  private func expectNoResults(afterCommitting entries: [Entry]) throws {
    var server = try leaderWithRequests()
    let lastIndex = server.status.last.index
    checkSetup(
      lastIndex >= 9,
      "Expected the leader S1 to append eight requests at indexes 2 to 9, but its log ends at index \(lastIndex).")

    _ = server.receive(
      .appendEntries(AppendEntries(term: 3, previous: .origin, entries: entries, commitIndex: 0)), from: 2)
    _ = server.timerFired(.election)
    let effects = server.receive(.requestVoteReply(RequestVote.Reply(term: 4, granted: true)), from: 2)
    var answers: [Response.Answer] = []
    for case .send(.appendEntries(let request), 2) in effects {
      let last = request.previous.index.advanced(by: request.entries.count)
      let reply = AppendEntries.Reply(term: 4, number: request.number, outcome: .matched(through: last))
      answers += server.receive(.appendEntriesReply(reply), from: 2).responses.map(\.response.answer)
    }

    // Only the reference solution must get this far.
    try lab.conventions.requireIfStrict(
      server.status.commitIndex > 0, .coverage, "Expected the reelected S1 to commit its log, but it did not.")
    try require(
      !answers.contains(where: \.isConclusive), .safety(.ownEntry),
      "Expected the reelected S1 to return no result for its overwritten entries, but it answered \(describe(answers))."
    )
  }

  @Test("A single message can depose a leader, overwrite its pending entries and commit the new ones", .graded("§8"))
  func atOnce() {
    lab.inspect {
      // The replacement entries are from an older term. They have the same request numbers but are other requests.
      let configurationEntry = Entry(term: 1, .configuration(Configuration(voters: [1, 2, 3])))
      let requests = (5...12).map { Request(number: $0, .open) }
      let entries = [configurationEntry] + (try ScriptedService.log(for: requests, in: 1)) + [Entry(term: 3, .noop)]
      try expectNoResults(afterCommitting: entries)
      try expect(
        [Response.Answer](repeating: .redirected(to: 2), count: 8), afterReceiving: entries, after: .origin,
        committedThrough: 10, .ownEntry)
    }
  }

  @Test(
    "A deposed leader fails all pending requests, even if nothing is committed at their indexes", .graded("§8")
  )
  func failed() {
    lab.examine(servers: 3, seeds: 3) { cluster in
      let oldLeader = try cluster.awaitLeader()
      let session = try cluster.openSession(at: oldLeader)
      cluster.isolate(oldLeader)
      // Send enough requests that most of them lie beyond the new leader's first entry.
      for number in 2...9 as ClosedRange<UInt64> {
        try cluster.send(.put("a", [1]), number: number, in: session, to: oldLeader)
      }

      try cluster.awaitLeader(of: cluster.servers.subtracting([oldLeader]))
      cluster.reconnect()
      try cluster.run(for: .milliseconds(500))
      let answeredNumbers = (2...9).filter { !cluster.answers(to: UInt64($0)).isEmpty }

      // A client may retry the same request after the server becomes leader again.
      let reelected = try cluster.makeLeader(oldLeader)
      try cluster.expect(.result(.done), to: .put("a", [1]), number: 9, in: session, of: reelected, .callsComplete)
      try require(
        answeredNumbers == Array(2...9), .convention(.callsComplete),
        """
        Expected \(oldLeader) to fail pending requests 2 to 9 after being deposed, but it answered only \
        \(answeredNumbers).
        """)
      try require(
        !(2...9).contains { cluster.answers(to: UInt64($0)).contains(.redirected(to: oldLeader)) },
        .convention(.routes),
        "Expected the deposed leader \(oldLeader) not to redirect clients to itself, but it did.")
    }
  }

  @Test("A reelected leader does not answer old requests with another leader's entries", .graded("§8"))
  func again() {
    lab.examine(servers: 3, seeds: 3) { cluster in
      let leader = try cluster.awaitLeader()
      let others = cluster.servers.subtracting([leader])
      let session = try cluster.openSession(at: leader)
      cluster.isolate(leader)
      try cluster.send(.append("a", [1]), number: 2, in: session, to: leader)

      let newLeader = try cluster.awaitLeader(of: others)
      _ = try cluster.openSession(at: newLeader, by: 2)
      cluster.reconnect()
      try cluster.awaitLeader()

      let reelected = try cluster.makeLeader(leader)
      try cluster.expect(.result(.done), to: .append("a", [2]), number: 3, in: session, of: reelected, .ownEntry)
      let staleResults = cluster.answers(to: 2).filter { if case .done = $0 { true } else { false } }
      try require(
        staleResults.isEmpty, .safety(.ownEntry),
        "Expected no result for request 2, whose entry was overwritten, but the answer was \(describe(staleResults)).")
      try cluster.expect(.result(.value([2])), to: .get("a"), number: 4, in: session, of: leader, .exactlyOnce)
    }
  }

  @Test("A stale leader does not answer reads", .graded("§8, thesis §6.4"))
  func staleReads() {
    lab.examine(servers: 5, seeds: 5) { cluster in
      let oldLeader = try cluster.awaitLeader()
      let minorityFollower = ServerID(oldLeader.number % 5 + 1)
      let session = try cluster.openSession(at: oldLeader)
      try cluster.expect(.result(.done), to: .put("a", [1]), number: 2, in: session, of: oldLeader, .linearizability)

      let majority = cluster.servers.subtracting([oldLeader, minorityFollower])
      cluster.partition([oldLeader, minorityFollower], from: majority)
      let newLeader = try cluster.awaitLeader(of: majority)
      let secondSession = try cluster.openSession(at: newLeader, by: 2)
      _ = try cluster.answer(to: .put("a", [2]), number: 2, in: secondSession, of: newLeader, by: 2)

      for server in [oldLeader, minorityFollower] { try cluster.send(.get("a"), number: 3, in: session, to: server) }
      try cluster.run(for: .milliseconds(400))
      let staleResults = cluster.answers(to: 3).filter { if case .done = $0 { true } else { false } }
      try require(
        staleResults.isEmpty, .safety(.linearizability),
        """
        Expected \(oldLeader) and \(minorityFollower) not to answer a read from the minority partition, but got \
        \(describe(staleResults)). The majority has since set \"a\" to [2].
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
