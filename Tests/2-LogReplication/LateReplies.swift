import Checkers
import LabSuite
import LogReplication
import Simulator
import Testing
import Vocabulary

/// Tests requests and replies that are delayed, duplicated, reordered, or left over from an earlier term.
@Suite("Late replies")
struct LateReplies {
  @Test("A reply acknowledges only the entries in its request", .graded("§5.3"))
  func appendedSince() {
    lab.examine(servers: 3, link: inOrder) { cluster in
      try cluster.elect(1, with: [2])
      try cluster.exchange(.appendEntries, from: 1, to: 2)
      try cluster.accept(command("a"), by: 1)
      try cluster.deliver(.appendEntries, from: 1, to: 2)
      try cluster.accept(command("b"), by: 1)
      try cluster.deliver(.appendEntriesReply, from: 2, to: 1)
      try require(
        cluster.progress(of: 2, at: 1)?.matchIndex == 2, .safety(.followerProgress),
        """
        S2 acknowledged index 2, and S1 has since appended a third entry. Expected matchIndex 2, but got \
        \(cluster.progress(of: 2, at: 1)?.matchIndex ?? 0).
        """
      )
      try require(
        cluster.commitIndex(1) == 2,
        cluster.commitIndex(1) > 2 ? .safety(.leaderCompleteness) : .progress(.replication),
        "Expected commit index 2 after S2 acknowledged index 2, but got \(cluster.commitIndex(1)).")
    }
  }

  @Test("The leader tolerates reordered and duplicated replies", .graded("§5.3"))
  func reversed() {
    lab.examine(servers: 3, link: inOrder, covering: .reorderedMessage) { cluster in
      try cluster.elect(1, with: [2])
      for letter in ["a", "b", "c"] { try cluster.accept(command(letter), by: 1) }
      var replies: [Envelope] = []
      while !cluster.inFlight(.appendEntries).filter({ $0.receiver == 2 }).isEmpty {
        try cluster.deliver(.appendEntries, from: 1, to: 2)
        replies.append(try cluster.intercept(.appendEntriesReply, from: 2, to: 1))
      }
      for reply in replies.reversed() + replies { try cluster.deliver(reply) }
      try require(
        cluster.progress(of: 2, at: 1)?.matchIndex == 4, .safety(.followerProgress),
        """
        Expected matchIndex 4 after S2 acknowledged 4 entries, but got \
        \(cluster.progress(of: 2, at: 1)?.matchIndex ?? 0).
        """)
      try require(
        cluster.commitIndex(1) == 4, .progress(.replication),
        "Expected commit index 4 after S2 acknowledged 4 entries, but got \(cluster.commitIndex(1)).")
    }
  }

  @Test("A follower tolerates reordered and duplicated requests", .graded("§5.3"))
  func reversedRequests() {
    lab.examine(servers: 3, link: inOrder, covering: .reorderedMessage, .duplicateMessage) { cluster in
      try cluster.elect(1, with: [2])
      for letter in ["a", "b", "c"] { try cluster.accept(command(letter), by: 1) }
      var requests: [Envelope] = []
      while !cluster.inFlight(.appendEntries).filter({ $0.receiver == 2 }).isEmpty {
        requests.append(try cluster.intercept(.appendEntries, from: 1, to: 2))
      }
      for request in requests.reversed() + requests { try cluster.deliver(request) }
      try cluster.deliverAll(.appendEntriesReply)
      for _ in 1...3 { _ = try cluster.converse(1, with: 2) }
      try cluster.run(for: .milliseconds(120))
      try require(
        cluster.log(2) == cluster.log(1), .progress(.replication),
        """
        S2 received every request twice and out of order. Expected its log to match S1's, with terms \
        \(cluster.terms(1)), but got \(cluster.terms(2)).
        """
      )
    }
  }

  @Test("A delayed conflict at an acknowledged index is ignored", .graded("§5.3"))
  func lateConflict() {
    lab.examine(servers: 3, link: inOrder, covering: .duplicateMessage) { cluster in
      try cluster.elect(1, with: [2])
      cluster.drop(.appendEntries)
      for letter in ["a", "b", "c"] { try cluster.accept(command(letter), by: 1) }
      try cluster.deliver(.appendEntries, from: 1, to: 2)
      let conflict = try cluster.intercept(.appendEntriesReply, from: 2, to: 1)
      try cluster.deliver(conflict)
      cluster.drop(.appendEntriesReply)
      _ = try cluster.converse(1, with: 2)
      try cluster.run(for: .milliseconds(120))
      let before = cluster.progress(of: 2, at: 1)
      try require(
        before?.matchIndex == 4, .progress(.replication),
        "Expected matchIndex 4 once S2 had stored 4 entries, but got \(before?.matchIndex ?? 0).")
      try cluster.deliver(conflict)
      try require(
        cluster.progress(of: 2, at: 1) == before, .safety(.followerProgress),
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
      try cluster.elect(1, with: [3])
      let first = try cluster.intercept(.appendEntries, from: 1, to: 2)
      guard case .appendEntries(let request) = first.message else { return }
      for _ in 1...5 {
        for position in [at(1, 3), .origin] {
          let reply = request.reply(.conflict(at: position, hint: .origin), in: request.term)
          try cluster.hand(.appendEntriesReply(reply), from: 2, to: 1)
        }
      }
      let next = cluster.progress(of: 2, at: 1)?.nextIndex
      try require(
        next == 1, .safety(.followerProgress), "Expected nextIndex 1 for S2, whose log is empty, but got \(next ?? 0).")
    }
  }

  @Test("A refusal with a higher term deposes the leader and stops replication", .graded("§5.1, §5.3"))
  func newerTerm() {
    lab.examine(servers: 3, link: inOrder) { cluster in
      try cluster.elect(1, with: [2])
      try cluster.exchange(.appendEntries, from: 1, to: 2)
      let step = try cluster.hand(cluster.reply(.refused, of: 9), from: 3, to: 1)
      try require(
        cluster.role(1) == .follower(of: nil) && cluster.term(1) == 9, .safety(.termRule),
        "Expected S1 to become a follower in term 9 after a refusal from that term, but \(cluster.summary(of: [1])).")
      try require(
        step.receivers(of: .appendEntries).isEmpty, .safety(.roles),
        "Expected S1 to stop replicating after it stepped down, but it sent an AppendEntries request.")
    }
  }

  @Test("A refusal from the leader's own term is ignored", .graded("§5.3"))
  func refused() {
    lab.examine(servers: 3, link: inOrder) { cluster in
      try cluster.elect(1, with: [2])
      let before = cluster.progress(of: 2, at: 1)
      let step = try cluster.hand(cluster.reply(.refused, of: 1), from: 2, to: 1)
      try require(
        cluster.progress(of: 2, at: 1) == before, .safety(.followerProgress),
        """
        Expected a refusal from S1's own term to leave S2's matchIndex at \(before?.matchIndex ?? 0) and nextIndex at \
        \(before?.nextIndex ?? 0), but got \(cluster.progress(of: 2, at: 1)?.matchIndex ?? 0) and \
        \(cluster.progress(of: 2, at: 1)?.nextIndex ?? 0).
        """)
      try require(
        step.receivers(of: .appendEntries).isEmpty, .safety(.followerProgress),
        """
        Expected S1 to send nothing in response to a refusal from its own term, but it sent requests to \
        \(step.receivers(of: .appendEntries)).
        """,
        advice: "A refusal carries no information about the follower's log. Check that it does not move nextIndex.")
    }
  }

  @Test("A reelected leader resets matchIndex to 0 for every follower", .graded("§5.3, Figure 2"))
  func newLeadership() {
    lab.examine(servers: 3, link: inOrder) { cluster in
      try cluster.elect(1, with: [2])
      _ = try cluster.converse(1, with: 2)
      for letter in ["a", "b"] { try cluster.accept(command(letter), by: 1) }
      _ = try cluster.converse(1, with: 2)
      cluster.dropAll()
      // A higher term deposes S1, which then wins another election.
      try cluster.hand(cluster.reply(.refused, of: 5), from: 3, to: 1)
      try cluster.elect(1, with: [2])
      let known = cluster.progress(of: 2, at: 1)
      try require(
        known?.matchIndex == 0, .safety(.followerProgress),
        """
        S1 was reelected, and no follower has replied yet. Expected matchIndex 0 for S2, but got \
        \(known?.matchIndex ?? 0).
        """
      )
      let followers = try #require(cluster.status(1)?.followers)
      try require(
        followers.map(\.id) == [2, 3], .safety(.followerProgress),
        "Expected S1's status to list the followers [S2, S3], but got \(followers.map(\.id)).")
    }
  }

  @Test("A reelected leader ignores replies from its earlier term", .graded("§5.3"))
  func earlierLeadership() {
    lab.examine(servers: 5, link: inOrder) { cluster in
      try cluster.elect(1, with: [2, 3])
      for letter in ["a", "b"] { try cluster.accept(command(letter), by: 1) }
      // S2 acknowledges three entries from term 1, but the replies are delayed.
      var late: [Envelope] = []
      while !cluster.inFlight(.appendEntries).filter({ $0.receiver == 2 }).isEmpty {
        try cluster.deliver(.appendEntries, from: 1, to: 2)
        late.append(try cluster.intercept(.appendEntriesReply, from: 2, to: 1))
      }
      cluster.dropAll()
      try cluster.hand(cluster.reply(.refused, of: 4), from: 5, to: 1)
      try cluster.elect(1, with: [2, 3])
      for reply in late { try cluster.deliver(reply) }
      try require(
        cluster.progress(of: 2, at: 1)?.matchIndex == 0, .safety(.followerProgress),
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
      try cluster.elect(1, with: [3])
      try cluster.accept(command("old"), by: 1)
      var old: [Envelope] = []
      while !cluster.inFlight(.appendEntries).filter({ $0.receiver == 2 }).isEmpty {
        old.append(try cluster.intercept(.appendEntries, from: 1, to: 2))
      }
      cluster.dropAll()
      // S3 wins the next term, and its entries replace S1's.
      try cluster.elect(3, with: [2])
      _ = try cluster.converse(3, with: 1)
      for message in old { try cluster.deliver(message) }
      _ = try cluster.converse(3, with: 2)
      try require(
        cluster.log(2) == cluster.log(3), .safety(.logMatching),
        """
        Expected S2's log to match the log of its leader S3 after stale requests from S1 arrived, but the logs differ.
        """)
    }
  }
}
