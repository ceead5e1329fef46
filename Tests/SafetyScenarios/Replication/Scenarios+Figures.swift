import Checkers
import LabSuite
import Simulator
import Testing
import Vocabulary

/// The follower logs from Figure 7, given as the term of each entry.
private let followers: [(name: String, terms: [Term])] = [
  ("a", [1, 1, 1, 4, 4, 5, 5, 6, 6]),
  ("b", [1, 1, 1, 4]),
  ("c", [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6]),
  ("d", [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7]),
  ("e", [1, 1, 1, 4, 4, 4, 4]),
  ("f", [1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3]),
]

/// The leader's log from Figure 7.
private let leaderTerms: [Term] = [1, 1, 1, 4, 4, 5, 5, 6, 6, 6]

/// Settings that limit each AppendEntries request to one entry.
let oneEntryPerRequest = Settings(replication: ReplicationSettings(batch: ReplicationSettings.Batch(entries: 1)))

/// Lesson 2's scenarios from Figures 7 and 8 of the paper.
extension Scenarios where Server: ReplicatedLog {
  /// Figure 7: the leader repairs each follower's log.
  package func figure7(follower: Int) {
    let (name, terms) = followers[follower]
    lab.enforcing(.cost).examine(servers: 3, absent: [1, 2, 3], link: .fifo) { cluster in
      try cluster.start(1, holding: leaderTerms, term: 7)
      try cluster.start(2, holding: terms, term: 7)
      try cluster.start(3, holding: [1, 1, 1], term: 7)

      try cluster.startTerm(of: 1, with: [3])
      cluster.drop(.requestVote)
      // `replicate` returns the number of conflict replies.
      let conflicts = try cluster.replicate(from: 1, to: [2])
      try require(
        cluster.log(2) == cluster.log(1), .progress(.replication),
        """
        Expected the log of follower (\(name)) to have terms \(cluster.terms(1)) after all messages were delivered, \
        but got \(cluster.terms(2)).
        """)
      try cluster.conventions.require(
        conflicts <= 3, .convention(.cost),
        """
        Expected at most 3 conflicts while repairing follower (\(name)), whose log diverges in at most two terms, but \
        got \(conflicts).
        """,
        advice: "Check that a conflict hint skips a whole term, and that the leader uses the hint to lower nextIndex.")
    }
  }

  /// Figure 7: the leader repairs all six followers concurrently.
  package func figure7Together() {
    lab.examine(servers: 7, seeds: 3) { cluster in
      try cluster.runUpToFigure7()
      try cluster.winTerm(for: 1, with: [2, 3, 6])
      try cluster.run(for: .seconds(1))
      try cluster.awaitSameLogs(of: cluster.servers)
    }
  }

  /// Each server of Figure 7 asks all others for their votes. Their logs differ in every way that §5.4.1 compares.
  package func everyCandidate() {
    lab.examine(servers: 7, link: .fifo) { cluster in
      try cluster.runUpToFigure7()
      for id in cluster.servers {
        try cluster.checkSafetyOnCopy { _ = try $0.attemptElections(of: id, with: $0.servers) }
      }
    }
  }

  /// Runs Figure 8 through step (c): S1 is the leader of term 4, and a majority stores an entry from term 2.
  private func runFigure8ThroughC(_ cluster: inout CheckedCluster<Server>) throws {
    try cluster.leadTerm(1, electedBy: [2, 3], replicatingTo: [[2, 3, 4, 5]])
    // (a) S1 wins term 2 and replicates its entry to S2.
    try cluster.startTerm(of: 1, with: [2, 3])
    try cluster.replicateEntry(2, from: 1, to: 2)
    try cluster.crash(1)
    cluster.dropAll()

    // (b) S5 wins term 3 with votes from S3 and S4, and appends a different entry at the same index.
    try cluster.winTerm(for: 5, with: [3, 4])
    try cluster.crash(5)
    cluster.dropAll()

    // (c) S1 restarts, wins term 4, and replicates the entry from term 2 to S3.
    try cluster.start(1)
    try require(
      try cluster.attemptElections(of: 1, with: [2, 3]), .progress(.liveness),
      "Expected S1 to win an election with the votes of S2 and S3, but it did not.")
    try cluster.replicateEntry(2, from: 1, to: 3)
    try cluster.deliverAll(.appendEntriesReply)
  }

  /// Figure 8 (c), (d): an entry from an earlier term can be overwritten even if a majority stores it.
  package func figure8Lost() {
    lab.examine(servers: 5, settings: oneEntryPerRequest, link: .fifo, covering: .crash) { cluster in
      try runFigure8ThroughC(&cluster)
      guard try cluster.reached(cluster.terms(3) == [1, 2], "S3 to store the entry from term 2 without a later one")
      else { return }

      // S1 counts three replicas once S2 has replied too. S2 may now have a newer entry, so S5 needs S3 and S4.
      // A leader that commits the entry now breaks the rule of §5.4.2, and loses the entry in (d).
      try cluster.fire(.heartbeat, of: 1)
      try cluster.deliverMessages(within: [1, 2])
      try cluster.crash(1)
      cluster.dropAll()

      // (d) S5 restarts and is elected by S3 and S4. Its entry from term 3 replaces the entry from term 2.
      try cluster.start(5)
      try cluster.winTerm(for: 5, with: [3, 4])
      cluster.dropAll()
      try cluster.start(1)
      try cluster.run(for: .seconds(1))
      for id in cluster.servers {
        try require(
          cluster.terms(id).prefix(2) == [1, 3], .progress(.logMatching),
          """
          Expected \(id)'s log to start with terms [1, 3] after the new leader S5 overwrote S1's entry, but got \
          \(cluster.terms(id)).
          """
        )
      }
    }
  }

  /// Figure 8 (e): committing an entry from the leader's term also commits all earlier entries.
  package func figure8Kept() {
    lab.examine(servers: 5, settings: oneEntryPerRequest, link: .fifo, covering: .crash) { cluster in
      try runFigure8ThroughC(&cluster)
      try cluster.ensureEntryInTerm()
      try cluster.commitLog(of: 1, with: [2, 3])
      try cluster.crash(1)
      cluster.dropAll()

      try cluster.start(5)
      try require(
        try !cluster.attemptElections(of: 5, with: [2, 3, 4]), .safety(.leaderCompleteness),
        "Expected S5 to lose the election because it is missing a committed entry, but it became leader.")
    }
  }
}

extension CheckedCluster where Server: ReplicatedLog {
  /// Produces the logs of Figure 7. S1 is about to lead, and S2 to S7 are the followers (a) to (f).
  fileprivate mutating func runUpToFigure7() throws {
    try leadTerm(1, electedBy: [2, 3, 4], replicatingTo: Array(repeating: [2, 3, 4, 5, 6, 7], count: 3))
    try leadTerm(7, electedBy: [1, 2, 3], replicatingTo: Array(repeating: [], count: 3))
    try leadTerm(7, electedBy: [1, 2, 3], replicatingTo: Array(repeating: [], count: 5))
    try leadTerm(6, electedBy: [1, 2, 3], replicatingTo: [[1, 2, 3, 4, 5], [1, 2, 4, 5], [], []])
    try leadTerm(1, electedBy: [2, 4, 5], replicatingTo: [[2, 4, 5], [2, 4, 5]])
    try leadTerm(4, electedBy: [1, 2, 5], replicatingTo: [[1, 2, 5], [1, 2, 5], [1, 5], []])
    try leadTerm(5, electedBy: [2, 3, 6], replicatingTo: [[], []])
  }

  /// Elects a leader, which appends an entry for each set of followers, replicates it to those, and then restarts.
  fileprivate mutating func leadTerm(_ leader: ServerID, electedBy voters: ServerSet, replicatingTo sets: [ServerSet])
    throws
  {
    try winTerm(for: leader, with: voters)
    for (number, followers) in sets.enumerated() {
      if number > 0 { try append("\(term(leader)).\(number)", at: leader) }
      for id in followers { try replicateEntry(status(leader)?.last.index ?? .zero, from: leader, to: id) }
    }
    dropAll()
    try restart(leader)
  }
}
