import Checkers
import LabSuite
import LogReplication
import Simulator
import Testing
import Vocabulary

/// Tests requests and replies that are delayed, duplicated, reordered, or left over from an earlier term.
@Suite("Late replies")
struct LateReplies {
  /// Has the leader S1 replicate each command to S2 in turn. Returns copies of the messages of one kind that the two
  /// exchanged, oldest first. S2's last reply is left in flight.
  private func record(_ kind: Message.Kind, _ commands: [String], in cluster: inout Cluster) throws -> [Envelope] {
    var seen: [Envelope] = []
    for text in commands {
      try cluster.accept(command(text), by: 1)
      try cluster.replicate(from: 1, to: [2], expecting: "S2 to store S1's whole log") { cluster in
        seen += cluster.inFlight(kind).filter { ($0.sender == 2 || $0.receiver == 2) && !seen.contains($0) }
        return cluster.log(2) == cluster.log(1)
      }
    }
    return seen
  }

  @Test("A reply acknowledges only the entries in its request", .graded("§5.3"))
  func appendedSince() {
    lab.examine(servers: 3, link: inOrder) { cluster in
      try cluster.startTerm(of: 1, with: [2])
      try cluster.replicate(from: 1, to: [2])
      try cluster.accept(command("a"), by: 1)
      try cluster.store(2, from: 1, at: 2)
      try cluster.accept(command("b"), by: 1)
      try cluster.deliverAll(.appendEntriesReply)
      let match = cluster.progress(of: 2, at: 1)?.matchIndex ?? .zero
      try require(
        match == 2, match > 2 ? .safety(.followerProgress) : .convention(.followerProgress),
        """
        S2 stored two entries, and S1 appended a third before S2's replies arrived. Expected matchIndex 2, but got \
        \(match).
        """)
      try cluster.commitLog(of: 1, with: [2])
    }
  }

  @Test("The leader tolerates reordered and duplicated replies", .graded("§5.3"))
  func reversed() {
    lab.enforcing(.followerProgress).examine(servers: 3, seeds: 8) { try $0.proposeUnderFaults() }
    lab.enforcing(.followerProgress).examine(servers: 3, link: inOrder, covering: .duplicateMessage) { cluster in
      try cluster.startTerm(of: 1, with: [2])
      let replies = try record(.appendEntriesReply, ["a", "b", "c"], in: &cluster)
      cluster.dropAll()
      for reply in replies.reversed() + replies { try cluster.deliver(reply) }
      try cluster.commitLog(of: 1, with: [2])
    }
  }

  @Test("A follower tolerates reordered and duplicated requests", .graded("§5.3"))
  func reversedRequests() {
    lab.examine(servers: 3, link: inOrder, covering: .duplicateMessage) { cluster in
      try cluster.startTerm(of: 1, with: [2])
      let requests = try record(.appendEntries, ["a", "b", "c"], in: &cluster)
      for request in requests.reversed() + requests { try cluster.deliver(request) }
      // A leader that pipelines also has several requests in flight that S2 has not seen yet.
      for letter in ["d", "e", "f"] { try cluster.accept(command(letter), by: 1) }
      let unseen = cluster.interceptAll(.appendEntries, from: 1, to: 2)
      for request in unseen.reversed() + unseen { try cluster.deliver(request) }
      try cluster.commitLog(of: 1, with: [2])
    }
  }

  @Test("A delayed conflict at an acknowledged index is ignored", .graded("§5.3"))
  func lateConflict() {
    lab.examine(servers: 3, absent: [1], link: inOrder) { cluster in
      try cluster.start(1, holding: [1, 1, 1])
      try cluster.startTerm(of: 1, with: [2])
      let conflicts = try record(.appendEntriesReply, ["a"], in: &cluster).filter {
        if case .appendEntriesReply(let reply) = $0.message, case .conflict = reply.outcome { true } else { false }
      }
      guard try cluster.reached(!conflicts.isEmpty, "S2 to report a conflict") else { return }
      try cluster.replicate(from: 1, to: [2])
      let before = cluster.progress(of: 2, at: 1)
      for conflict in conflicts { try cluster.deliver(conflict) }
      try require(
        cluster.progress(of: 2, at: 1) == before, .convention(.followerProgress),
        """
        Expected a stale conflict from S2 to leave matchIndex at \(before?.matchIndex ?? 0) and nextIndex at \
        \(before?.nextIndex ?? 0), but got \(cluster.progress(of: 2, at: 1)?.matchIndex ?? 0) and \
        \(cluster.progress(of: 2, at: 1)?.nextIndex ?? 0).
        """)
    }
  }

  @Test("Repeated conflicts never move nextIndex below 1", .graded("§5.3"))
  func emptyLog() {
    lab.examine(servers: 3, absent: [1, 2, 3], link: inOrder) { cluster in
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
    lab.examine(servers: 3, link: inOrder) { cluster in
      try cluster.startTerm(of: 1, with: [2])
      try cluster.replicate(from: 1, to: [2])
      let step = try cluster.inject(cluster.reply(.refused, of: 9), from: 3, to: 1)
      try require(
        cluster.role(1) == .follower(of: nil) && cluster.term(1) == 9, .progress(.termRule),
        "Expected S1 to become a follower in term 9 after a refusal from that term, but \(cluster.summary(of: [1])).")
      try require(
        step.receivers(of: .appendEntries).isEmpty, .convention(.roles),
        "Expected S1 to stop replicating after it stepped down, but it sent an AppendEntries request.")
    }
  }

  @Test("A refusal from the leader's own term is ignored", .graded("§5.3"))
  func refused() {
    lab.examine(servers: 3, link: inOrder) { cluster in
      try cluster.startTerm(of: 1, with: [2])
      let before = cluster.progress(of: 2, at: 1)
      let step = try cluster.inject(cluster.reply(.refused, of: 1), from: 2, to: 1)
      try require(
        cluster.progress(of: 2, at: 1) == before, .convention(.followerProgress),
        """
        Expected a refusal from S1's own term to leave S2's matchIndex at \(before?.matchIndex ?? 0) and nextIndex at \
        \(before?.nextIndex ?? 0), but got \(cluster.progress(of: 2, at: 1)?.matchIndex ?? 0) and \
        \(cluster.progress(of: 2, at: 1)?.nextIndex ?? 0).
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
  func newLeadership() {
    lab.enforcing(.followerProgress).examine(servers: 3, link: inOrder) { cluster in
      try cluster.startTerm(of: 1, with: [2])
      try cluster.replicate(from: 1, to: [2])
      for letter in ["a", "b"] { try cluster.accept(command(letter), by: 1) }
      try cluster.replicate(from: 1, to: [2])
      cluster.dropAll()
      // A higher term deposes S1, which then wins another election.
      try cluster.inject(cluster.reply(.refused, of: 5), from: 3, to: 1)
      try cluster.startTerm(of: 1, with: [2])
      let known = cluster.progress(of: 2, at: 1)
      try require(
        known?.matchIndex ?? 0 == 0, .safety(.followerProgress),
        """
        S1 was reelected, and no follower has replied yet. Expected matchIndex 0 for S2, but got \
        \(known?.matchIndex ?? 0).
        """
      )
      let followers = try #require(cluster.status(1)?.followers)
      try cluster.conventions.require(
        followers.map(\.id) == [2, 3], .convention(.followerProgress),
        "Expected S1's status to list the followers [S2, S3], but got \(followers.map(\.id)).")
    }
  }

  @Test("A reelected leader ignores replies from its earlier term", .graded("§5.3"))
  func earlierLeadership() {
    lab.examine(servers: 5, link: inOrder) { cluster in
      try cluster.startTerm(of: 1, with: [2, 3])
      // S2 acknowledges three entries from term 1, and copies of its replies are delayed.
      let late = try record(.appendEntriesReply, ["a", "b"], in: &cluster)
      cluster.dropAll()
      try cluster.inject(cluster.reply(.refused, of: 4), from: 5, to: 1)
      try cluster.startTerm(of: 1, with: [2, 3])
      for reply in late { try cluster.deliver(reply) }
      try require(
        cluster.progress(of: 2, at: 1)?.matchIndex ?? 0 == 0, .safety(.followerProgress),
        """
        S1 is the leader of term \(cluster.term(1)) and received delayed replies from term 1. Expected S2's matchIndex \
        to stay at 0, but got \(cluster.progress(of: 2, at: 1)?.matchIndex ?? 0).
        """
      )
    }
  }

  @Test("Delayed requests from a deposed leader do not corrupt a follower's log", .graded("§5.3"))
  func messagesStay() {
    lab.examine(servers: 3, link: inOrder) { cluster in
      try cluster.startTerm(of: 1, with: [3])
      try cluster.accept(command("old"), by: 1)
      try cluster.fire(.heartbeat, of: 1)
      let old = cluster.interceptAll(.appendEntries, from: 1, to: 2)
      cluster.dropAll()
      // S3 wins the next term, and its entries replace S1's.
      try cluster.startTerm(of: 3, with: [2])
      try cluster.replicate(from: 3, to: [1])
      for message in old { try cluster.deliver(message) }
      try cluster.replicate(from: 3, to: [2])
      try require(
        cluster.log(2) == cluster.log(3), .progress(.logMatching),
        """
        Expected S2's log to match the log of its leader S3 after stale requests from S1 arrived, but the logs differ.
        """)
    }
  }
}
