import Checkers
import LabSuite
import LogReplication
import Simulator
import Testing
import Vocabulary

/// The paper's Figures 7 and 8, played.
@Suite("Figures 7 and 8")
struct Figures {
  /// Figure 7: the logs that a new leader may find, by their terms.
  private static let followers: [(name: String, terms: [Term])] = [
    ("a", [1, 1, 1, 4, 4, 5, 5, 6, 6]),
    ("b", [1, 1, 1, 4]),
    ("c", [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6]),
    ("d", [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7]),
    ("e", [1, 1, 1, 4, 4, 4, 4]),
    ("f", [1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3]),
  ]
  private static let leader: [Term] = [1, 1, 1, 4, 4, 5, 5, 6, 6, 6]

  @Test(
    "Figure 7: each follower's log becomes the same as the leader's", .graded("§5.3, Figure 7"), arguments: 0..<6)
  func figure7(follower: Int) {
    let (name, terms) = Self.followers[follower]
    lab.examine(servers: 3, absent: [1, 2, 3], link: inOrder) { cluster in
      try cluster.start(1, holding: Self.leader, term: 7)
      try cluster.start(2, holding: terms, term: 7)
      try cluster.start(3, holding: [1, 1, 1], term: 7)
      try cluster.elect(1, with: [3])
      cluster.drop(.requestVote)
      let conflicts = try cluster.converse(1, with: 2)
      try require(
        cluster.log(2) == cluster.log(1), .replication,
        """
        No message is in flight any more: the log of follower (\(name)) should have the terms \(cluster.terms(1)), and \
        has \(cluster.terms(2)).
        """)
      try require(
        conflicts <= 3, .cost,
        """
        Follower (\(name)) has at most two terms that the leader has not: expected at most 3 conflicts, got \
        \(conflicts).
        """,
        advice: "How far back does the hint of a conflict point, and how far does nextIndex move with it?")
    }
  }

  @Test("Figure 7: all six followers at once, on a network with latencies", .graded("§5.3, Figure 7"))
  func figure7Together() {
    lab.examine(servers: 7, seeds: 10, absent: ServerSet(first: 7)) { cluster in
      try cluster.start(1, holding: Self.leader, term: 7)
      for (number, follower) in zip(2..., Self.followers) {
        try cluster.start(ServerID(number), holding: follower.terms, term: 7)
      }
      try cluster.campaign(1)
      try cluster.awaitLeader()
      try cluster.run(for: .seconds(1))
      try cluster.expectSameLogs(of: cluster.servers)
    }
  }

  /// Figure 8 up to (c): S1 leads term 4, and a majority holds an entry of term 2.
  private func upToC(_ cluster: inout Cluster) throws {
    for id in cluster.servers { try cluster.start(id, holding: [1]) }
    // (a) S1 leads term 2, and its entry reaches S2.
    try cluster.elect(1, with: [2, 3])
    try cluster.exchange(.appendEntries, from: 1, to: 2)
    try cluster.crash(1)
    cluster.dropAll()
    // (b) S5 leads term 3 with the votes of S3 and S4, and appends an entry of its own at the same index.
    try cluster.campaign(5)
    for voter in [3, 4] as [ServerID] { try cluster.exchange(.requestVote, from: 5, to: voter) }
    if !cluster.leads(5) { try retry(5, with: [3, 4], &cluster) }
    try cluster.crash(5)
    cluster.dropAll()
    // (c) S1 restarts, leads term 4, and replicates the entry of term 2 to S3.
    try cluster.start(1)
    try retry(1, with: [2, 3], &cluster)
    try cluster.deliver(.appendEntries, from: 1, to: 3)
    try cluster.deliver(.appendEntriesReply, from: 3, to: 1)
    while cluster.log(3).count < 2 {
      try cluster.deliver(.appendEntries, from: 1, to: 3)
      try cluster.deliver(.appendEntriesReply, from: 3, to: 1)
    }
    try require(
      cluster.terms(3) == [1, 2], .logMatching,
      "S1 sends one entry at a time: S3's log should have the terms [1, 2], and has \(cluster.terms(3)).")
  }

  /// A candidate starts elections until these servers may vote for it, and is elected.
  private func retry(_ candidate: ServerID, with voters: ServerSet, _ cluster: inout Cluster) throws {
    while voters.contains(where: { cluster.term($0) > cluster.term(candidate) }) { try cluster.campaign(candidate) }
    cluster.dropAll()
    try cluster.elect(candidate, with: voters)
  }

  private let oneAtATime = Settings(replication: ReplicationSettings(batch: ReplicationSettings.Batch(entries: 1)))

  @Test(
    "Figure 8 (c), (d): an entry of an earlier term that a majority holds is not committed, and may be overwritten",
    .graded("§5.4.2, Figure 8"))
  func figure8Lost() {
    lab.examine(servers: 5, absent: ServerSet(first: 5), settings: oneAtATime, link: inOrder, covering: .crash) {
      cluster in
      try upToC(&cluster)
      try require(
        cluster.commitIndex(1) < 2, .leaderCompleteness,
        "S1, S2 and S3 hold the entry of term 2, and S1, leader of term \(cluster.term(1)), commits it by counting.")
      try cluster.crash(1)
      cluster.dropAll()
      // (d) S5 restarts, is elected by S2, S3 and S4, and its entry of term 3 replaces that of term 2.
      try cluster.start(5)
      try retry(5, with: [2, 3, 4], &cluster)
      cluster.dropAll()
      try cluster.start(1)
      try cluster.run(for: .seconds(1))
      for id in cluster.servers {
        try require(
          cluster.terms(id).prefix(2) == [1, 3], .logMatching,
          """
          S5 was elected, and its entry replaces S1's: \(id)'s log should begin with the terms [1, 3]; got \
          \(cluster.terms(id)).
          """
        )
      }
    }
  }

  @Test(
    "Figure 8 (e): a majority holds an entry of the leader's own term, so all entries before it are committed and stay",
    .graded("§5.4.2, Figure 8"))
  func figure8Kept() {
    lab.examine(servers: 5, absent: ServerSet(first: 5), settings: oneAtATime, link: inOrder, covering: .crash) {
      cluster in
      try upToC(&cluster)
      _ = try cluster.converse(1, with: 2)
      _ = try cluster.converse(1, with: 3)
      try require(
        cluster.commitIndex(1) == 3, .replication,
        "S1, S2 and S3 hold the entry of S1's own term: expected commit index 3, got \(cluster.commitIndex(1)).")
      try cluster.crash(1)
      cluster.dropAll()
      try cluster.start(5)
      while cluster.term(5) < cluster.term(2).next { try cluster.campaign(5) }
      cluster.dropAll()
      try cluster.campaign(5)
      for voter in [2, 3, 4] as [ServerID] { try cluster.exchange(.requestVote, from: 5, to: voter) }
      try require(!cluster.leads(5), .leaderCompleteness, "S5 was elected without a committed entry.")
    }
  }
}
