import Availability
import Checkers
import LabSuite
import LeaderElection
import Testing
import Vocabulary

/// Component tests for `PreCandidacy` (thesis §9.6), whose `ask` starts a PreVote round. A pre-candidate is a server in
/// such a round, and its supporters are itself and the servers that have granted its PreVote.
@Suite("Pre-candidacy")
struct PreCandidacies {
  private let threeVoters = Configuration(voters: [1, 2, 3])

  /// S1 as a follower in term 3 with no known leader.
  private var follower: Election { Election(1, recovering: PersistentState(term: 3)) }

  /// Returns S1's state right after it has started a PreVote round.
  private func preCandidate(_ election: Election, in configuration: Configuration) -> PreCandidacy {
    var candidacy = PreCandidacy()
    var effects = Effects()
    candidacy.ask(election, last: at(3, 7), in: configuration, into: &effects)
    checkSetup(
      candidacy.supporters == [1],
      "Expected S1's supporters to be {S1} after `ask`, but they are \(candidacy.supporters).")
    return candidacy
  }

  /// Returns the number that the code under test gives to a server's first or later PreVote round.
  private func number(ofRound round: Int) -> RequestNumber {
    var candidacy = PreCandidacy()
    var effects = Effects()
    for _ in 1...round { candidacy.ask(follower, last: at(3, 7), in: threeVoters, into: &effects) }
    for case .send(.preVote(let request), _) in effects.list.reversed() { return request.number }
    return .zero
  }

  private func reply(granted: Bool = true, round: Int = 1) -> PreVote.Reply {
    PreVote.Reply(term: 3, number: number(ofRound: round), granted: granted)
  }

  /// Checks the result of `hasSucceeded`. `context` begins the failure message.
  private func expect(
    _ candidacy: PreCandidacy, _ election: Election, in configuration: Configuration, succeeds expected: Bool,
    _ context: String
  ) throws {
    let hasSucceeded = candidacy.hasSucceeded(election, in: configuration)
    try require(
      hasSucceeded == expected, .convention(.preVote),
      "\(context). Expected hasSucceeded to be \(expected), but it is \(hasSucceeded).")
  }

  @Test("A PreVote is granted for a newer term and an up-to-date log", .graded("Thesis §9.6, §5.4.1"))
  func voter() {
    lab.inspect {
      let cases: [(term: Term, last: LogPosition, isGranted: Bool)] = [
        (4, at(2, 5), true), (4, at(2, 6), true), (4, at(3, 1), true), (9, at(2, 5), true), (4, at(2, 4), false),
        (4, at(1, 9), false), (3, at(2, 5), false), (3, at(3, 9), false), (2, at(2, 5), false),
      ]
      for (term, last, expected) in tracked(cases) {
        let request = PreVote(term: term, number: 1, last: last)
        try require(
          PreCandidacy.grants(request, in: 3, last: at(2, 5)) == expected, .convention(.preVote),
          """
          A server in term 3, whose log ends at 2.5, received a PreVote for term \(term) from a server whose log ends \
          at \(last). Expected the request to be \(expected ? "granted" : "refused"), but it was \
          \(expected ? "refused" : "granted").
          """)
      }
    }
  }

  @Test("A PreVote for the next term is sent to every other voter", .graded("Thesis §9.6"))
  func question() {
    lab.inspect {
      var candidacy = PreCandidacy()
      var effects = Effects()
      let joint = Configuration(groups: [[1, 2, 3], [3, 4]], learners: [5])
      candidacy.ask(follower, last: at(3, 7), in: joint, into: &effects)
      candidacy.ask(follower, last: at(3, 8), in: joint, into: &effects)

      let expected = [(1, at(3, 7)), (2, at(3, 8))].flatMap { round, last in
        ([2, 3, 4] as ServerSet).map {
          Effect.send(.preVote(PreVote(term: 4, number: number(ofRound: round), last: last)), to: $0)
        }
      }
      try require(
        Set(effects.list) == Set(expected) && effects.list.count == expected.count
          && number(ofRound: 1) != number(ofRound: 2), .convention(.preVote),
        """
        S1 started two PreVote rounds in term 3 with the configuration \(joint). Expected PreVotes for term 4 to S2, \
        S3 and S4, with a new number in each round, but got the effects \(effects.list).
        """)
    }
  }

  @Test("A PreVote round succeeds when a quorum of distinct voters grants it", .graded("Thesis §9.6"))
  func quorum() {
    lab.inspect {
      let fiveVoters = Configuration(voters: [1, 2, 3, 4, 5], learners: [6])
      var candidacy = preCandidate(follower, in: fiveVoters)
      let answers: [(ServerID, PreVote.Reply)] = [(2, reply()), (2, reply()), (6, reply()), (3, reply(granted: false))]
      for (voter, answer) in tracked(answers) {
        candidacy.receive(answer, from: voter, follower)
      }
      try expect(
        candidacy, follower, in: fiveVoters, succeeds: false,
        "The voters are {S1, …, S5}. S2 granted S1's PreVote twice, the learner S6 granted it, and S3 refused")

      candidacy.receive(reply(), from: 5, follower)
      try expect(
        candidacy, follower, in: fiveVoters, succeeds: true,
        "The voters are {S1, …, S5}. S2 and S5 granted S1's PreVote")

      let joint = Configuration(groups: [[1, 2, 3], [3, 4, 5]])
      var jointCandidacy = preCandidate(follower, in: joint)
      for voter in tracked([2, 3] as [ServerID]) { jointCandidacy.receive(reply(), from: voter, follower) }
      try expect(
        jointCandidacy, follower, in: joint, succeeds: false,
        "C_old is {S1, S2, S3} and C_new is {S3, S4, S5}. S2 and S3 granted S1's PreVote")

      try expect(
        preCandidate(follower, in: Configuration(voters: [1])), follower, in: Configuration(voters: [1]),
        succeeds: true, "S1, the only voter, started a PreVote round")
    }
  }

  @Test("A reply from an earlier PreVote round does not count", .graded("Thesis §9.6"))
  func number() {
    lab.inspect {
      var candidacy = preCandidate(follower, in: threeVoters)
      var effects = Effects()
      candidacy.receive(reply(), from: 2, follower)
      candidacy.ask(follower, last: at(3, 7), in: threeVoters, into: &effects)
      try expect(
        candidacy, follower, in: threeVoters, succeeds: false,
        "S2 granted S1's PreVote, and then S1 started a new round")

      candidacy.receive(reply(), from: 2, follower)
      try expect(
        candidacy, follower, in: threeVoters, succeeds: false,
        "In its second PreVote round, S1 received a grant for the first round"
      )

      candidacy.receive(reply(round: 2), from: 2, follower)
      try expect(
        candidacy, follower, in: threeVoters, succeeds: true,
        "In its second PreVote round, S1 received a grant for that round"
      )
    }
  }

  @Test("A pre-candidate gives up when it adopts a newer term, votes or follows a leader", .graded("Thesis §9.6"))
  func end() {
    lab.inspect {
      var inNewerTerm = follower
      inNewerTerm.observe(4)
      var afterVoting = follower
      _ = afterVoting.receiveRequestVote(RequestVote(term: 3, last: at(9, 9)), from: 3, last: at(3, 7))
      var withLeader = follower
      _ = withLeader.follow(3, in: 3)
      let cases = [(inNewerTerm, "adopted term 4"), (afterVoting, "voted for S3"), (withLeader, "followed S3")]

      for (election, event) in tracked(cases) {
        var grantedBefore = preCandidate(follower, in: threeVoters)
        var grantedAfter = preCandidate(follower, in: threeVoters)

        grantedBefore.receive(reply(), from: 2, follower)
        try expect(
          grantedBefore, election, in: threeVoters, succeeds: false, "S2 granted S1's PreVote, and then S1 \(event)")

        grantedAfter.receive(reply(), from: 2, election)
        try expect(
          grantedAfter, follower, in: threeVoters, succeeds: false,
          "S1 started a PreVote round and \(event) before S2's grant arrived")
      }

    }
  }

  @Test("A server skips PreVote once after refusing a candidate with an outdated log", .graded("Mixed clusters"))
  func contested() {
    lab.inspect {
      // A term is contested if this server has refused a candidate in it because of the candidate's log.
      let cases: [(term: Term, last: LogPosition, isContested: Bool)] = [
        (3, at(3, 6), true), (3, at(2, 9), true), (3, at(3, 7), false), (3, at(3, 8), false), (2, at(1, 1), false),
      ]
      for (term, last, expected) in tracked(cases) {
        var candidacy = PreCandidacy()
        candidacy.observe(RequestVote(term: term, last: last), follower, last: at(3, 7))
        try require(
          candidacy.isContested(follower) == expected, .convention(.preVote),
          """
          S1 is in term 3 with a log that ends at 3.7. It received a RequestVote for term \(term) from a candidate \
          whose log ends at \(last). Expected isContested to be \(expected), but it is \(!expected).
          """,
          advice: "Mark the term as contested only if the RequestVote is for the current term and its log is outdated.")

        var nextElection = follower
        nextElection.start(in: threeVoters)
        try require(
          !candidacy.isContested(nextElection), .convention(.preVote),
          "Expected isContested to be false after S1 started an election in the next term, but it is true.",
          advice: "Refusing a candidate marks only that candidate's term as contested.")

        var effects = Effects()
        candidacy.ask(follower, last: at(3, 7), in: threeVoters, into: &effects)
        try require(
          !candidacy.isContested(follower), .convention(.preVote),
          "Expected isContested to be false after S1 started a PreVote round, but it is true.",
          advice: "Starting a PreVote round must clear `contested`, because the refused candidate may have won since.")
      }

      try ExhaustiveChecks.preCandidacy()
    } whileOpen: {
      try ExhaustiveChecks.preCandidacy()
    }
  }
}
