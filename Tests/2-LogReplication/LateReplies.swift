import Checkers
import LabSuite
import LogReplication
import Simulator
import Testing
import Vocabulary

/// Requests and replies that are late, duplicate, reordered, or of another leadership.
@Suite("Late replies")
struct LateReplies {
  @Test("A reply acknowledges the entries of its request, not those that the leader appended since", .graded("§5.3"))
  func appendedSince() {
    lab.examine(servers: 3, link: inOrder) { cluster in
      try cluster.elect(1, with: [2])
      try cluster.exchange(.appendEntries, from: 1, to: 2)
      try cluster.accept(command("a"), by: 1)
      try cluster.deliver(.appendEntries, from: 1, to: 2)
      try cluster.accept(command("b"), by: 1)
      try cluster.deliver(.appendEntriesReply, from: 2, to: 1)
      try require(
        cluster.progress(of: 2, at: 1)?.matchIndex == 2, .progress,
        """
        S2 acknowledged index 2, and S1 has appended a third entry since: expected matchIndex 2, got \
        \(cluster.progress(of: 2, at: 1)?.matchIndex ?? 0).
        """
      )
      try require(
        cluster.commitIndex(1) == 2, cluster.commitIndex(1) > 2 ? .leaderCompleteness : .replication,
        "S2 acknowledged index 2: expected commit index 2, got \(cluster.commitIndex(1)).")
    }
  }

  @Test("Replies arrive in reverse order, and twice", .graded("§5.3"))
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
        cluster.progress(of: 2, at: 1)?.matchIndex == 4, .progress,
        "S2 acknowledged 4 entries: expected matchIndex 4, got \(cluster.progress(of: 2, at: 1)?.matchIndex ?? 0).")
      try require(
        cluster.commitIndex(1) == 4, .replication,
        "S2 acknowledged 4 entries: expected commit index 4, got \(cluster.commitIndex(1)).")
    }
  }

  @Test("Requests arrive in reverse order, and twice", .graded("§5.3"))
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
        cluster.log(2) == cluster.log(1), .replication,
        """
        S2 received all requests twice, and its log differs from S1's: expected the terms \(cluster.terms(1)), got \
        \(cluster.terms(2)).
        """
      )
    }
  }

  @Test("A late conflict about an acknowledged entry changes nothing", .graded("§5.3"))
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
        before?.matchIndex == 4, .replication,
        "S2 holds 4 entries: expected matchIndex 4, got \(before?.matchIndex ?? 0).")
      try cluster.deliver(conflict)
      try require(
        cluster.progress(of: 2, at: 1) == before, .progress,
        """
        An old conflict of S2 arrives: expected matchIndex \(before?.matchIndex ?? 0) and nextIndex \
        \(before?.nextIndex ?? 0) as before, got \(cluster.progress(of: 2, at: 1)?.matchIndex ?? 0) and \
        \(cluster.progress(of: 2, at: 1)?.nextIndex ?? 0).
        """)
    }
  }

  @Test("After repeated conflicts with an empty log nextIndex is 1, and not less", .graded("§5.3"))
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
      try require(next == 1, .progress, "S2's log is empty: expected nextIndex 1, got \(next ?? 0).")
    }
  }

  @Test("A refusal of a newer term ends the leadership, and nothing more is sent", .graded("§5.1, §5.3"))
  func newerTerm() {
    lab.examine(servers: 3, link: inOrder) { cluster in
      try cluster.elect(1, with: [2])
      try cluster.exchange(.appendEntries, from: 1, to: 2)
      let step = try cluster.hand(cluster.reply(.refused, of: 9), from: 3, to: 1)
      try require(
        cluster.role(1) == .follower(of: nil) && cluster.term(1) == 9, .termRule,
        "S1 receives a refusal of term 9: \(cluster.summary(of: [1])).")
      try require(
        step.receivers(of: .appendEntries).isEmpty, .roles,
        "S1 does not lead any more, and sends an AppendEntries.")
    }
  }

  @Test("A refusal of the leader's own term changes nothing", .graded("§5.3"))
  func refused() {
    lab.examine(servers: 3, link: inOrder) { cluster in
      try cluster.elect(1, with: [2])
      let before = cluster.progress(of: 2, at: 1)
      let step = try cluster.hand(cluster.reply(.refused, of: 1), from: 2, to: 1)
      try require(
        cluster.progress(of: 2, at: 1) == before, .progress,
        """
        S2 refuses a request in S1's own term: expected matchIndex \(before?.matchIndex ?? 0) and nextIndex \
        \(before?.nextIndex ?? 0) as before, got \(cluster.progress(of: 2, at: 1)?.matchIndex ?? 0) and \
        \(cluster.progress(of: 2, at: 1)?.nextIndex ?? 0).
        """)
      try require(
        step.receivers(of: .appendEntries).isEmpty, .progress,
        "S2 refuses a request in S1's own term: expected no request, got one to \(step.receivers(of: .appendEntries)).",
        advice: "A refusal says nothing about the follower's log. Does it move nextIndex back all the same?")
    }
  }

  @Test("A new leadership starts with matchIndex 0 for every follower", .graded("§5.3, Figure 2"))
  func newLeadership() {
    lab.examine(servers: 3, link: inOrder) { cluster in
      try cluster.elect(1, with: [2])
      _ = try cluster.converse(1, with: 2)
      for letter in ["a", "b"] { try cluster.accept(command(letter), by: 1) }
      _ = try cluster.converse(1, with: 2)
      cluster.dropAll()
      // A newer term ends S1's leadership, and S1 is elected again.
      try cluster.hand(cluster.reply(.refused, of: 5), from: 3, to: 1)
      try cluster.elect(1, with: [2])
      let known = cluster.progress(of: 2, at: 1)
      try require(
        known?.matchIndex == 0, .progress,
        """
        S1 was elected a second time, and no follower has replied yet: expected matchIndex 0 for S2, got \
        \(known?.matchIndex ?? 0).
        """
      )
      let followers = try #require(cluster.status(1)?.followers)
      try require(
        followers.map(\.id) == [2, 3], .progress, "S1 replicates to S2 and S3, not to \(followers.map(\.id)).")
    }
  }

  @Test("Replies to an earlier leadership of the same server do not count", .graded("§5.3"))
  func earlierLeadership() {
    lab.examine(servers: 5, link: inOrder) { cluster in
      try cluster.elect(1, with: [2, 3])
      for letter in ["a", "b"] { try cluster.accept(command(letter), by: 1) }
      // S2 acknowledges three entries of term 1, and the replies are late.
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
        cluster.progress(of: 2, at: 1)?.matchIndex == 0, .progress,
        """
        S1 leads term \(cluster.term(1)) and receives replies to requests of term 1: expected matchIndex 0, got \
        \(cluster.progress(of: 2, at: 1)?.matchIndex ?? 0).
        """
      )
    }
  }

  @Test("A request in flight keeps the entries that it was sent with", .graded("§5.3"))
  func messagesStay() {
    lab.examine(servers: 3, link: inOrder) { cluster in
      try cluster.elect(1, with: [3])
      try cluster.accept(command("old"), by: 1)
      var old: [Envelope] = []
      while !cluster.inFlight(.appendEntries).filter({ $0.receiver == 2 }).isEmpty {
        old.append(try cluster.intercept(.appendEntries, from: 1, to: 2))
      }
      cluster.dropAll()
      // S3 leads the next term, and its entries replace S1's.
      try cluster.elect(3, with: [2])
      _ = try cluster.converse(3, with: 1)
      for message in old { try cluster.deliver(message) }
      _ = try cluster.converse(3, with: 2)
      try require(
        cluster.log(2) == cluster.log(3), .logMatching,
        "Old requests of S1 arrived, and S2's log differs from that of its leader, S3.")
    }
  }
}
