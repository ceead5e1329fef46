import Checkers
import LabSuite
import LeaderElection
import Simulator
import Testing
import Vocabulary

@Suite("Split votes")
struct SplitVotes {
  @Test(
    "After a split vote one candidate times out first and wins", .graded("§5.2"), arguments: [2, 3, 4, 5, 7])
  func ends(servers: Int) {
    lab.examine(servers: servers, seeds: 20, covering: .splitVote, .electedLeader) { cluster in
      for id in cluster.servers { try cluster.campaign(id) }
      try cluster.deliverAll(.requestVote)
      try cluster.deliverAll(.requestVoteReply)
      try require(
        cluster.leader == nil, .electionSafety,
        "Every server voted for itself, and one leads: \(cluster.summary(of: cluster.servers)).")
      try cluster.awaitLeader(within: .seconds(4))
    }
  }

  @Test("The next election is in the next term, in which every server has a vote again", .graded("§5.2"))
  func nextTerm() {
    lab.examine(servers: 3, covering: .splitVote) { cluster in
      for id in cluster.servers { try cluster.campaign(id) }
      cluster.dropAll()
      try cluster.campaign(2)
      try require(
        cluster.role(2) == .candidate(votes: [2]), .roles,
        """
        S2 starts its second election. Expected: a candidate with its own vote only. Got: \(cluster.summary(of: [2])).
        """)
      for voter: ServerID in [1, 3] {
        let reply = try cluster.deliver(.requestVote, from: 2, to: voter).vote
        try require(
          reply?.granted == true, .voteRule,
          "\(voter) voted for itself in term 1. It has not voted in term 2, and does not grant S2 its vote.",
          advice: "What becomes of the vote when the term changes?")
      }
    }
  }

  @Test("A narrow range of election timeouts still elects a leader", .graded("§5.2, §9.3"))
  func narrow() {
    let narrow = Settings(election: ElectionSettings(timeout: .milliseconds(150) ... .milliseconds(170)))
    lab.examine(servers: 5, seeds: 10, settings: narrow, covering: .electedLeader) { cluster in
      try cluster.awaitLeader(within: .seconds(20))
    }
  }
}
