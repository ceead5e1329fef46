import Availability
import Checkers
import LabSuite
import LogReplication
import Testing
import Vocabulary

/// Component tests for `LeadershipTransfer` (thesis §3.10). A transfer election is the one that the target starts when
/// it receives TimeoutNow.
@Suite("Leadership transfer components")
struct TransferParts {
  private let log = Log(entries([1, 1, 2, 2, 2]), commitIndex: 3)

  /// The progress of S1's followers: S2 has 3 entries, S3 and S4 have 5, and S5 has none.
  private var followers: [Progress] {
    [(2, 3), (3, 5), (4, 5), (5, 0)].map { id, match in
      var progress = Progress(of: ServerID(id), after: log.last, next: .zero)
      let reply = AppendEntries.Reply(term: 2, outcome: .matched(through: Index(UInt64(match))))
      progress.receive(reply, log, next: 1)
      return progress
    }
  }

  @Test("The transfer target is ready when it has the leader's whole log", .graded("Thesis §3.10"))
  func readiness() {
    lab.inspect {
      for (target, expected) in tracked([(2, false), (3, true), (4, true), (5, false), (6, false)]) {
        try require(
          LeadershipTransfer(to: ServerID(target)).isReady(followers, log) == expected,
          .convention(.leadershipTransfer),
          """
          The leader's log ends at index 5. S2 has 3 entries, S3 and S4 have 5, S5 has none, and S6 is not a follower. \
          Expected isReady to be \(expected) for the target S\(target), but it is \(!expected).
          """)
      }
    }
  }

  @Test("The successor is the first candidate with the highest match index", .graded("Thesis §3.10"))
  func successor() {
    lab.inspect {
      // The candidates are the servers that the leader may choose from, and are not in an election.
      let cases: [(ServerSet, ServerID?)] = [
        ([2, 3, 4, 5], 3), ([2, 4, 5], 4), ([2, 5], 2), ([5], 5), ([6], nil), ([], nil),
      ]
      for (candidates, expected) in tracked(cases) {
        let successor = LeadershipTransfer.successor(among: candidates, followers)
        try require(
          successor == expected, .convention(.leadershipTransfer),
          """
          S2 has 3 entries, S3 and S4 have 5, S5 has none, and S6 is not a follower. Expected the successor among \
          \(candidates) to be \(expected.map { "\($0)" } ?? "none"), but got \(successor.map { "\($0)" } ?? "none").
          """,
          advice: "Consider only the given candidates, and pick the first one with the highest match index.")
      }
    }
  }

  @Test("A transfer election sends requestVoteInTransfer instead of RequestVote", .graded("Thesis §4.2.3"))
  func consent() {
    lab.inspect {
      let request = RequestVote(term: 3, last: at(2, 5))
      var electionEffects = Effects()
      electionEffects.arm(.election, .seconds(1))
      for voter: ServerID in [2, 3] { electionEffects.send(.requestVote(request), to: voter) }

      var effects = Effects()
      effects.append(transferElection: electionEffects)

      let expected: [Effect] = [
        .arm(.election, .seconds(1) ... .seconds(1)), .send(.requestVoteInTransfer(request), to: 2),
        .send(.requestVoteInTransfer(request), to: 3),
      ]
      try require(
        effects.list == expected, .convention(.leadershipTransfer),
        "Expected a transfer election to produce the effects \(expected), but got \(effects.list).",
        advice: "Replace each RequestVote with `.requestVoteInTransfer`, and keep all other effects in order.")
    }
  }
}
