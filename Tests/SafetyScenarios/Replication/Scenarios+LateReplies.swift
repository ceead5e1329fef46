import Checkers
import LabSuite
import Simulator
import Testing
import Vocabulary

/// Lesson 2's scenarios for delayed, duplicated and reordered messages.
extension Scenarios where Server: ReplicatedLog {
  /// Has the leader S1 replicate each command to S2 in turn. Returns copies of the messages of one kind that the two
  /// exchanged, oldest first. S2's last reply is left in flight.
  package func recordMessages(_ kind: Message.Kind, _ commands: [String], in cluster: inout CheckedCluster<Server>)
    throws
    -> [Envelope]
  {
    var recorded: [Envelope] = []
    for text in commands {
      try cluster.append(text, at: 1)
      try cluster.replicate(from: 1, to: [2], expecting: "S2 to store S1's whole log") { cluster in
        recorded += cluster.inFlight(kind).filter { ($0.sender == 2 || $0.receiver == 2) && !recorded.contains($0) }
        return cluster.log(2) == cluster.log(1)
      }
    }
    return recorded
  }

  /// A reply acknowledges only the entries in its request.
  package func replyAfterAppend() {
    lab.examine(servers: 3, link: .fifo) { cluster in
      try cluster.startTerm(of: 1, with: [2])
      try cluster.replicate(from: 1, to: [2])
      try cluster.append("a", at: 1)
      try cluster.replicateEntry(2, from: 1, to: 2)
      try cluster.append("b", at: 1)
      try cluster.deliverAll(.appendEntriesReply)

      let matchIndex = cluster.progress(of: 2, at: 1)?.matchIndex ?? .zero
      try require(
        matchIndex == 2, .convention(.followerProgress),
        """
        S2 stored two entries, and S1 appended a third before S2's replies arrived. Expected matchIndex 2, but got \
        \(matchIndex).
        """)
      try cluster.commitLog(of: 1, with: [2])
    }
  }

  /// The leader tolerates reordered and duplicated replies.
  package func reversedReplies() {
    lab.enforcing(.followerProgress).examine(servers: 3, link: .fifo, covering: .duplicateMessage) { cluster in
      try cluster.startTerm(of: 1, with: [2])
      let replies = try recordMessages(.appendEntriesReply, ["a", "b", "c"], in: &cluster)
      cluster.dropAll()
      for reply in replies.reversed() + replies { try cluster.deliver(reply) }
      try cluster.commitLog(of: 1, with: [2])
    }
  }

  /// A follower tolerates reordered and duplicated requests.
  package func reversedRequests() {
    lab.examine(servers: 3, link: .fifo, covering: .duplicateMessage) { cluster in
      try cluster.startTerm(of: 1, with: [2])
      let requests = try recordMessages(.appendEntries, ["a", "b", "c"], in: &cluster)
      for request in requests.reversed() + requests { try cluster.deliver(request) }

      // A leader that pipelines also has several requests in flight that S2 has not seen yet.
      for letter in ["d", "e", "f"] { try cluster.append(letter, at: 1) }
      let undelivered = cluster.interceptAll(.appendEntries, from: 1, to: 2)
      for request in undelivered.reversed() + undelivered { try cluster.deliver(request) }
      try cluster.commitLog(of: 1, with: [2])
    }
  }

  /// A reelected leader resets matchIndex to 0 for every follower.
  package func reelectedLeader() {
    lab.enforcing(.followerProgress).examine(servers: 3, link: .fifo) { cluster in
      try cluster.startTerm(of: 1, with: [2])
      try cluster.replicate(from: 1, to: [2])
      for letter in ["a", "b"] { try cluster.append(letter, at: 1) }
      try cluster.replicate(from: 1, to: [2])
      cluster.dropAll()

      // A higher term deposes S1, which then wins another election.
      try cluster.depose(1)
      try cluster.winTerm(for: 1, with: [2, 3])

      let progress = cluster.progress(of: 2, at: 1)
      try require(
        progress?.matchIndex ?? 0 == 0, .convention(.followerProgress),
        """
        S1 was reelected, and no follower has replied yet. Expected matchIndex 0 for S2, but got \
        \(progress?.matchIndex ?? 0).
        """
      )
      let followers = try #require(cluster.status(1)?.followers)
      try cluster.conventions.require(
        followers.map(\.id) == [2, 3], .convention(.followerProgress),
        "Expected S1's status to list the followers [S2, S3], but got \(followers.map(\.id)).")
    }
  }

  /// A reelected leader ignores replies from its earlier term.
  package func repliesFromEarlierTerm() {
    lab.examine(servers: 5, link: .fifo) { cluster in
      try cluster.startTerm(of: 1, with: [2, 3])
      // S2 acknowledges three entries from term 1, and copies of its replies are delayed.
      let lateReplies = try recordMessages(.appendEntriesReply, ["a", "b"], in: &cluster)
      cluster.dropAll()

      // S3 replaces those entries in S1's log. S1 is then elected again, and only S3 stores its new entries.
      try cluster.startTerm(of: 3, with: [4, 5])
      try cluster.replicate(from: 3, to: [1])
      cluster.dropAll()
      try cluster.startTerm(of: 1, with: [4, 5])

      try cluster.runOnCopy { cluster in
        try cluster.append("c", at: 1)
        try cluster.replicate(from: 1, to: [3])
        for reply in lateReplies { try cluster.deliver(reply) }
        try require(
          cluster.progress(of: 2, at: 1)?.matchIndex ?? 0 == 0, .convention(.followerProgress),
          """
          S1 is the leader of term \(cluster.term(1)) and received delayed replies from term 1. Expected S2's \
          matchIndex to stay at 0, but got \(cluster.progress(of: 2, at: 1)?.matchIndex ?? 0).
          """)
      }

      // Without those new entries, the replies may describe a longer log than S1 has.
      for reply in lateReplies { try cluster.deliver(reply) }
      try cluster.fire(.heartbeat, of: 1)
    }
  }

  /// Delayed requests from a deposed leader do not corrupt a follower's log.
  package func requestsFromEarlierTerm() {
    lab.examine(servers: 3, link: .fifo) { cluster in
      try cluster.startTerm(of: 1, with: [3])
      try cluster.append("old", at: 1)
      try cluster.fire(.heartbeat, of: 1)
      let oldRequests = cluster.interceptAll(.appendEntries, from: 1, to: 2)
      cluster.dropAll()

      // S3 wins the next term, and its entries replace S1's.
      try cluster.startTerm(of: 3, with: [2])
      try cluster.replicate(from: 3, to: [1])
      for message in oldRequests { try cluster.deliver(message) }
      try cluster.replicate(from: 3, to: [2])
      try require(
        cluster.log(2) == cluster.log(3), .progress(.logMatching),
        """
        Expected S2's log to match the log of its leader S3 after stale requests from S1 arrived, but the logs differ.
        """)
    }
  }
}
