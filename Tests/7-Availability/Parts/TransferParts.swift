import Availability
import Checkers
import LabSuite
import LogReplication
import Testing
import Vocabulary

/// Tests of a part: when the target is asked, and which server is the best one (thesis §3.10).
@Suite("The parts of a leadership transfer")
struct TransferParts {
  private let log = Log(entries([1, 1, 2, 2, 2]), commitIndex: 3)

  /// What S1, which leads, knows of its followers: S2 holds 3 entries, S3 holds 5, S4 holds 5, and S5 none.
  private var followers: [Progress] {
    [(2, 3), (3, 5), (4, 5), (5, 0)].map { id, match in
      var progress = Progress(of: ServerID(id), after: log.last, next: .zero)
      let reply = AppendEntries.Reply(term: 2, outcome: .matched(through: Index(UInt64(match))))
      progress.receive(reply, log, next: 1)
      return progress
    }
  }

  @Test("The target is asked when it holds the leader's whole log", .graded("Thesis §3.10"))
  func readiness() {
    lab.inspect {
      for (target, expected) in noted([(2, false), (3, true), (4, true), (5, false), (6, false)]) {
        try require(
          LeadershipTransfer(to: ServerID(target)).isReady(followers, log) == expected, .leadershipTransfer,
          """
          The leader's log ends at 5. S2 holds 3 entries, S3 and S4 hold 5, S5 holds none, and S6 is unknown. \
          Expected: S\(target) may \(expected ? "" : "not ")be asked to start an election. `isReady` says the \
          opposite.
          """)
      }
    }
  }

  @Test("The best successor holds the most, and of several it is the first", .graded("Thesis §3.10"))
  func successor() {
    lab.inspect {
      let cases: [(ServerSet, ServerID?)] = [
        ([2, 3, 4, 5], 3), ([2, 4, 5], 4), ([2, 5], 2), ([5], 5), ([6], nil), ([], nil),
      ]
      for (candidates, expected) in noted(cases) {
        let found = LeadershipTransfer.successor(among: candidates, followers)
        try require(
          found == expected, .leadershipTransfer,
          """
          S2 holds 3 entries, S3 and S4 hold 5, S5 holds none, and S6 is unknown. Expected of \(candidates): \
          \(expected.map { "\($0)" } ?? "none"). It is \(found.map { "\($0)" } ?? "none").
          """,
          advice: "Which servers can be the successor, and which of them holds the most of the log?")
      }
    }
  }

  @Test("The requests for votes say that the leader has asked for the election", .graded("Thesis §4.2.3"))
  func consent() {
    lab.inspect {
      let request = RequestVote(term: 3, last: at(2, 5))
      var (election, effects) = (Effects(), Effects())
      election.arm(.election, .seconds(1))
      for voter: ServerID in [2, 3] { election.send(.requestVote(request), to: voter) }
      effects.append(transferElection: election)
      let expected: [Effect] = [
        .arm(.election, .seconds(1) ... .seconds(1)), .send(.requestVoteInTransfer(request), to: 2),
        .send(.requestVoteInTransfer(request), to: 3),
      ]
      try require(
        effects.list == expected, .leadershipTransfer,
        "An election starts because the leader asks for it. Expected effects: \(expected). They are \(effects.list).",
        advice: "Which effects of the election change in a transfer, and which stay as they are?")
    }
  }
}
