import Checkers
import LabSuite
import LogReplication
import SafetyScenarios
import Simulator
import Testing
import Vocabulary

/// Tests requests and replies that are delayed, duplicated, reordered, or left over from an earlier term. The
/// `scenarios` are in Tests/SafetyScenarios, because later labs run them too.
///
/// LogReplicationLab.swift explains the test harness and the categories of failures.
@Suite("Late replies")
struct LateReplies {
  @Test("A reply acknowledges only the entries in its request", .graded("§5.3"))
  func appendedSince() { scenarios.replyAfterAppend() }

  @Test("The leader tolerates reordered and duplicated replies", .graded("§5.3"))
  func reversed() {
    lab.enforcing(.followerProgress).examine(servers: 3, seeds: 8) { try $0.proposeUnderFaults() }
    scenarios.reversedReplies()
  }

  @Test("A follower tolerates reordered and duplicated requests", .graded("§5.3"))
  func reversedRequests() { scenarios.reversedRequests() }

  @Test("A delayed conflict at an acknowledged index is ignored", .graded("§5.3"))
  func lateConflict() {
    lab.examine(servers: 3, absent: [1], link: .fifo) { cluster in
      // S1 starts with three entries from term 1. S2's log is empty, so it rejects S1's first request.
      try cluster.start(1, holding: [1, 1, 1])
      try cluster.startTerm(of: 1, with: [2])
      // Replicate one command, and keep copies of S2's replies.
      let replies = try scenarios.recordMessages(.appendEntriesReply, ["a"], in: &cluster)
      let conflicts = replies.filter { envelope in
        guard case .appendEntriesReply(let reply) = envelope.message, case .conflict = reply.outcome else {
          return false
        }
        return true
      }
      // A student's design that causes no conflict here skips the rest of the test.
      guard try cluster.reached(!conflicts.isEmpty, "S2 to report a conflict") else { return }
      try cluster.replicate(from: 1, to: [2])

      // A follower's progress is the leader's matchIndex and nextIndex for it.
      let oldProgress = cluster.progress(of: 2, at: 1)
      for conflict in conflicts { try cluster.deliver(conflict) }
      let newProgress = cluster.progress(of: 2, at: 1)
      try require(
        newProgress == oldProgress, .convention(.followerProgress),
        """
        Expected a stale conflict from S2 to leave matchIndex at \(oldProgress?.matchIndex ?? 0) and nextIndex at \
        \(oldProgress?.nextIndex ?? 0), but got \(newProgress?.matchIndex ?? 0) and \
        \(newProgress?.nextIndex ?? 0).
        """)
    }
  }

  @Test("Repeated conflicts never move nextIndex below 1", .graded("§5.3"))
  func emptyLog() {
    lab.examine(servers: 3, absent: [1, 2, 3], link: .fifo) { cluster in
      try cluster.start(1, holding: [1, 1, 1])
      try cluster.start(2, holding: [])
      try cluster.start(3, holding: [])
      try cluster.startTerm(of: 1, with: [3])

      // Each of S2's replies arrives five times.
      for _ in 1...5 where cluster.log(2).isEmpty {
        for request in cluster.interceptAll(.appendEntries, from: 1, to: 2) { try cluster.deliver(request) }
        for reply in cluster.interceptAll(.appendEntriesReply, from: 2, to: 1) {
          for _ in 1...5 { try cluster.deliver(reply) }
        }
        try require(
          cluster.progress(of: 2, at: 1)?.nextIndex != .zero, .convention(.followerProgress),
          "Expected S1's nextIndex for S2 to be at least 1, but it is 0.")
      }
      try cluster.commitLog(of: 1, with: [2])
    }
  }

  @Test("A refusal with a higher term deposes the leader and stops replication", .graded("§5.1, §5.3"))
  func newerTerm() {
    lab.examine(servers: 3, link: .fifo) { cluster in
      try cluster.startTerm(of: 1, with: [2])
      try cluster.replicate(from: 1, to: [2])

      // S3 sends an AppendEntries refusal from term 9.
      let step = try cluster.inject(cluster.appendReply(.refused, term: 9), from: 3, to: 1)
      try require(
        cluster.term(1) == 9, .progress(.termRule),
        "Expected S1 to become a follower in term 9 after a refusal from that term, but \(cluster.summary(of: [1])).")
      try require(
        cluster.role(1) == .follower(of: nil), .progress(.termRule),
        """
        S1 adopted term 9 from a refusal. Expected it to be a follower with no known leader, but \
        \(cluster.summary(of: [1])).
        """, advice: "A higher term makes a server a follower. A reply does not show who leads that term.")
      try require(
        step.receivers(of: .appendEntries).isEmpty, .convention(.roles),
        "Expected S1 to stop replicating after it stepped down, but it sent an AppendEntries request.")
    }
  }

  @Test("A refusal from the leader's own term is ignored", .graded("§5.3"))
  func refused() {
    lab.examine(servers: 3, link: .fifo) { cluster in
      try cluster.startTerm(of: 1, with: [2])
      let oldProgress = cluster.progress(of: 2, at: 1)

      let step = try cluster.inject(cluster.appendReply(.refused, term: 1), from: 2, to: 1)
      let newProgress = cluster.progress(of: 2, at: 1)
      try require(
        newProgress == oldProgress, .convention(.followerProgress),
        """
        Expected a refusal from S1's own term to leave S2's matchIndex at \(oldProgress?.matchIndex ?? 0) and \
        nextIndex at \(oldProgress?.nextIndex ?? 0), but got \(newProgress?.matchIndex ?? 0) and \
        \(newProgress?.nextIndex ?? 0).
        """)
      try require(
        step.receivers(of: .appendEntries).isEmpty, .convention(.followerProgress),
        """
        Expected S1 to send nothing in response to a refusal from its own term, but it sent requests to \
        \(step.receivers(of: .appendEntries)).
        """,
        advice: "A refusal carries no information about the follower's log. Check that it does not move nextIndex.")
    }
  }

  @Test("A reelected leader resets matchIndex to 0 for every follower", .graded("§5.3, Figure 2"))
  func newLeadership() { scenarios.reelectedLeader() }

  @Test("A reelected leader ignores replies from its earlier term", .graded("§5.3"))
  func earlierLeadership() { scenarios.repliesFromEarlierTerm() }

  @Test("Delayed requests from a deposed leader do not corrupt a follower's log", .graded("§5.3"))
  func messagesStay() { scenarios.requestsFromEarlierTerm() }
}
