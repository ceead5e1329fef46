import Checkers
import LabSuite
import LeaderElection
import Simulator
import Testing
import Vocabulary

/// Tests that a cluster recovers from an election in which no candidate gets a majority.
///
/// LeaderElectionLab.swift explains the test harness and the categories of failures.
@Suite("Split votes")
struct SplitVotes {
  @Test(
    "After a split vote, one candidate times out first and wins", .graded("§5.2"), arguments: [2, 3, 4, 5, 7])
  func ends(servers: Int) {
    lab.examine(servers: servers, seeds: 20, covering: .electedLeader) { cluster in
      // `campaign` fires a server's election timer, so every server votes for itself in term 1.
      for id in cluster.servers { try cluster.campaign(id) }
      try cluster.deliverAll(.requestVote)
      try cluster.deliverAll(.requestVoteReply)
      try require(
        cluster.leader == nil, .safety(.electionSafety),
        "Expected no leader after every server voted for itself, but \(cluster.summary(of: cluster.servers)).")
      try cluster.awaitLeader(within: .seconds(4))
    }
  }

  @Test("The next election uses a new term, in which every server can vote again", .graded("§5.2"))
  func nextTerm() {
    lab.examine(servers: 3, covering: .election) { cluster in
      for id in cluster.servers { try cluster.campaign(id) }
      cluster.dropAll()

      try cluster.campaign(2)
      try require(
        cluster.role(2) == .candidate(votes: [2]), .convention(.roles),
        """
        Expected S2 to start its second election as a candidate with only its own vote, but \
        \(cluster.summary(of: [2])).
        """)

      for voter: ServerID in [1, 3] {
        let reply = try cluster.deliver(.requestVote, from: 2, to: voter).vote
        try require(
          reply?.granted == true, .progress(.voteRule),
          "Expected \(voter) to vote for S2 in term 2, since its only vote so far was in term 1, but it did not.",
          advice: "Check that the vote is cleared when the term changes.")
      }
    }
  }

  @Test("A leader is elected even with a narrow range of election timeouts", .graded("§5.2, §9.3"))
  func narrow() {
    let settings = Settings(election: ElectionSettings(timeout: .milliseconds(150) ... .milliseconds(170)))
    lab.examine(servers: 5, seeds: 10, settings: settings, covering: .electedLeader) { cluster in
      try cluster.awaitLeader(within: .seconds(20))
    }
  }
}
