import Checkers
import LabSuite
import LogReplication
import SafetyScenarios
import Simulator
import Testing
import Vocabulary

/// Tests how a follower, S2, handles requests, including stale ones. The test itself acts as the leader, S1. `at(2, 5)`
/// is the log position with term 2 and index 5, written 2.5. The `scenarios` are in Tests/SafetyScenarios, because
/// later labs run them too.
///
/// LogReplicationLab.swift explains the test harness and the categories of failures.
@Suite("Receiving entries")
struct Receiver {
  @Test(
    "A follower reports a conflict and stores nothing if it lacks the previous position",
    .graded("§5.3, Figure 2"))
  func gap() { scenarios.missingPrevious() }

  @Test("A conflict hint skips a whole term", .graded("§5.3, end"))
  func hint() {
    // The list gives the terms of the entries in S2's log.
    scenarios.examineFollower([1, 1, 2, 2, 3, 3]) { cluster in
      let cases: [(previous: LogPosition, hint: LogPosition)] = [
        (at(4, 9), at(3, 6)), (at(2, 9), at(2, 4)), (at(2, 6), at(2, 4)), (at(1, 5), at(1, 2)),
      ]
      for (previous, expected) in cases {
        // Send a heartbeat from term 4.
        let step = try cluster.inject(cluster.appendRequest([], after: previous, term: 4), from: 1, to: 2)
        guard case .conflict(_, let hint)? = step.appendEntriesReply?.outcome else {
          throw Violation(
            .convention(.logMatching),
            """
            Expected S2 to report a conflict because its log does not contain \(previous), but got \
            "\(step.appendEntriesReply?.outcome.description ?? "no reply")".
            """, advice: "Check how a follower replies if its log lacks the request's previous position.")
        }
        try require(
          hint == expected, .convention(.cost),
          """
          S2's log has terms [1, 1, 2, 2, 3, 3]. Expected the hint \(expected) for a conflict at \(previous), but got \
          \(hint).
          """,
          advice: "The hint must be the last entry whose index and term do not exceed those of the rejected position.")
      }
    }
  }

  @Test("A conflicting entry is removed along with all later entries", .graded("§5.3, Figure 2"))
  func conflict() { scenarios.conflictingEntry() }

  @Test("A delayed request does not truncate the log", .graded("§5.3, Figure 2"))
  func old() { scenarios.delayedRequest() }

  @Test("A follower refuses a stale leader and does not store its entries", .graded("§5.1, Figure 2"))
  func deposed() { scenarios.staleLeader() }

  @Test(
    "A follower commits no further than the last entry of the request", .graded("§5.3, Figure 2"))
  func commitIndex() {
    lab.enforcing(.replication, .commitIndex, .logMatching).examine(servers: 3, seeds: 8) {
      try $0.proposeUnderFaults()
    }
    scenarios.followerCommitIndex()
  }

  @Test("Every reply echoes the number of its request", .graded("Figure 2, AppendEntries RPC"))
  func echoesNumber() {
    scenarios.examineFollower([1, 1], term: 2) { cluster in
      let requests: [(previous: LogPosition, term: Term)] = [(at(1, 2), 2), (at(1, 9), 2), (at(1, 2), 1)]
      for (number, (previous, term)) in zip(RequestNumber(5).number..., requests) {
        let request = AppendEntries(
          term: term, number: RequestNumber(number), previous: previous, entries: [], commitIndex: 0)
        let reply = try cluster.inject(.appendEntries(request), from: 1, to: 2).appendEntriesReply
        // A follower may drop the stale request from term 1 without a reply.
        guard reply != nil || term == 2 else { continue }
        try require(
          reply != nil, .progress(.roles), "Expected S2 to reply to an AppendEntries request, but it sent no reply.",
          advice: "Check that every path through the handler sends a reply.")
        try require(
          reply?.number == request.number, .convention(.requestNumbers),
          """
          Expected S2's reply "\(reply.map { "\($0.outcome)" } ?? "")" to echo request number \(number), but got \
          \(reply.map { "\($0.number)" } ?? "none").
          """)
      }
    }
  }

  @Test(
    "A follower ignores invalid messages and unrelated timers",
    .graded("§5.3"))
  func impossible() {
    scenarios.examineFollower([1, 1]) { cluster in
      let farPosition = LogPosition(term: 1, index: Index(.max))
      let metadata = SnapshotMetadata(last: farPosition, configuration: cluster.simulation.configuration)
      let invalidMessages: [Message] = [
        cluster.appendRequest([], after: farPosition, term: 1),
        cluster.appendRequest(entries([1]), after: farPosition, term: 1),
        cluster.appendReply(.matched(through: Index(.max)), term: 1),
        cluster.appendReply(.conflict(at: farPosition, hint: farPosition), term: 1),
        cluster.appendReply(.refused, term: 1),
        .installSnapshot(InstallSnapshot(term: 1, snapshot: metadata, offset: 0, data: [], isLast: false)),
      ]
      for message in invalidMessages {
        try cluster.inject(message, from: 1, to: 2)
        try scenarios.expectTerms([1, 1], cluster, "S2 received \"\(message)\"")
      }

      // A follower never arms these timers.
      var server = try #require(cluster.simulation.server(2))
      let original = server
      for timer in [Timer("of a later lesson"), .heartbeat] {
        let effects = server.timerFired(timer)
        let context = "The \"\(timer)\" timer expired on follower S2"
        try require(effects.isEmpty, .convention(.roles), "\(context). Expected no effects, but got \(effects.count).")
        try require(
          server.status == original.status && server.persistent == original.persistent, .convention(.roles),
          "\(context). Expected its state to stay the same, but it changed.")
      }
    }
  }
}
