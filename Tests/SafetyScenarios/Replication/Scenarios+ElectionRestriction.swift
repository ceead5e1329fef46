import Checkers
import LabSuite
import Simulator
import Testing
import Vocabulary

/// Each case lists the terms in the voter's and the candidate's logs, and whether the vote is granted.
private let cases: [(voter: [Term], candidate: [Term], grants: Bool, reason: String)] = [
  ([], [], true, "both logs are empty"),
  ([1], [], false, "only the candidate's log is empty"),
  ([1, 1], [1, 1], true, "the logs are identical"),
  ([1, 1], [1, 1, 1], true, "the candidate's log is longer"),
  ([1, 1, 1], [1, 1], false, "the candidate's log is shorter"),
  ([1, 1, 1], [2], true, "the candidate's log is shorter but ends in a higher term"),
  ([2], [1, 1, 1], false, "the candidate's log is longer but ends in a lower term"),
  ([1, 2], [1, 1, 3], true, "the candidate's log is longer and ends in a higher term"),
]

/// Lesson 2's scenarios for the election restriction (§5.4.1).
extension Scenarios where Server: ReplicatedLog {
  /// A server votes only for an up-to-date candidate, and then adopts the winner's log.
  ///
  /// - Parameter row: the index into `cases`.
  package func upToDateCandidate(row: Int) {
    let (voter, candidate, grants, reason) = cases[row]
    lab.examine(servers: 3, absent: [1, 2, 3], link: .fifo) { cluster in
      try cluster.start(1, holding: candidate, term: 5)
      try cluster.start(2, holding: voter, term: 5)

      try cluster.campaign(1)
      let step = try cluster.deliver(.requestVote, from: 1, to: 2)
      try cluster.expectVote(
        grants, in: step,
        """
        \(reason.prefix(1).uppercased() + reason.dropFirst()) (voter's terms: \(voter), candidate's terms: \
        \(candidate)). Expected the voter to \(grants ? "grant" : "refuse") the vote, but it \(step.voteOutcome).
        """
      )

      guard grants else { return }
      try cluster.deliver(.requestVoteReply, from: 2, to: 1)
      try cluster.ensureEntryInTerm()
      try cluster.replicate(from: 1, to: [2])
      try require(
        cluster.terms(2) == candidate + [6], .progress(.replication),
        """
        S1 won term 6 with log terms \(candidate). Expected S2's log to have terms \(candidate + [6]) after \
        replication, but got \(cluster.terms(2)).
        """)
    }
  }

  /// A vote depends on the last log position, not the commit index.
  package func voteIgnoresCommitIndex() {
    lab.examine(servers: 3, link: .fifo, covering: .crash) { cluster in
      try cluster.startTerm(of: 1, with: [2])
      try cluster.replicate(from: 1, to: [2])
      try cluster.replicate(from: 1, to: [3])
      try cluster.append("kept", at: 1)
      try cluster.replicate(from: 1, to: [2], expecting: "S1 to commit index 2") { $0.commitIndex(1) == 2 }

      // S2 does not yet know that the command is committed. S3 is missing the command and must not be elected.
      cluster.dropAll()
      try cluster.crash(1)
      try cluster.campaign(3)
      let step = try cluster.deliver(.requestVote, from: 3, to: 2)
      try cluster.expectVote(
        false, in: step, by: .leaderCompleteness,
        "Expected S2 to refuse S3, which is missing a committed entry, but it \(step.voteOutcome).")

      try cluster.startTerm(of: 2, with: [3])
      try cluster.awaitSameLogs(of: [2, 3])
    }
  }
}
