import Availability
import Checkers
import LabSuite
import LeaderElection
import Testing
import Vocabulary

/// Tests of a part: the question before an election (thesis §9.6).
@Suite("The question before an election")
struct PreCandidacies {
  private let three = Configuration(voters: [1, 2, 3])

  /// S1 as a follower that knows no leader, in term 3.
  private var follower: Election { Election(1, recovering: PersistentState(term: 3)) }

  /// S1, which has just asked the other voters.
  private func preCandidate(_ election: Election, in configuration: Configuration) -> PreCandidacy {
    var (candidacy, effects) = (PreCandidacy(), Effects())
    candidacy.ask(election, last: at(3, 7), in: configuration, into: &effects)
    return candidacy
  }

  private func reply(_ granted: Bool = true, number: RequestNumber = 1) -> PreVote.Reply {
    PreVote.Reply(term: 3, number: number, granted: granted)
  }

  private func expect(
    _ candidacy: PreCandidacy, _ election: Election, in configuration: Configuration, succeeds expected: Bool,
    _ story: String
  ) throws {
    let found = candidacy.hasSucceeded(election, in: configuration)
    try require(
      found == expected, .preVote,
      "\(story). Expected: it is \(expected ? "" : "not ")time for an election. It is \(found ? "" : "not ")so.")
  }

  @Test("A server would vote in a newer term, for a log that is up-to-date", .graded("Thesis §9.6, §5.4.1"))
  func voter() {
    lab.inspect {
      let cases: [(Term, LogPosition, Bool)] = [
        (4, at(2, 5), true), (4, at(2, 6), true), (4, at(3, 1), true), (9, at(2, 5), true), (4, at(2, 4), false),
        (4, at(1, 9), false), (3, at(2, 5), false), (3, at(3, 9), false), (2, at(2, 5), false),
      ]
      for (term, last, expected) in noted(cases) {
        let question = PreVote(term: term, number: 1, last: last)
        try require(
          PreCandidacy.grants(question, in: 3, last: at(2, 5)) == expected, .preVote,
          """
          A server is in term 3, and its log ends at 2.5. It receives a PreVote for term \(term), of a server whose \
          log ends at \(last). Expected: \(expected ? "granted" : "refused"). It is \(expected ? "refused" : "granted").
          """)
      }
    }
  }

  @Test("Every other voter is asked about the next term", .graded("Thesis §9.6"))
  func question() {
    lab.inspect {
      var (candidacy, effects) = (PreCandidacy(), Effects())
      let both = Configuration(groups: [[1, 2, 3], [3, 4]], learners: [5])
      candidacy.ask(follower, last: at(3, 7), in: both, into: &effects)
      candidacy.ask(follower, last: at(3, 8), in: both, into: &effects)
      let expected = [(1, at(3, 7)), (2, at(3, 8))].flatMap { number, last in
        ([2, 3, 4] as ServerSet).map {
          Effect.send(.preVote(PreVote(term: 4, number: RequestNumber(number), last: last)), to: $0)
        }
      }
      try require(
        effects.list == expected, .preVote,
        """
        S1 is in term 3, and asks twice. The voters are \(both). Expected: each time a PreVote for term 4 to S2, S3 \
        and S4, with the numbers 1 and 2. The effects are \(effects.list).
        """)
    }
  }

  @Test("The answers of a quorum decide, each once", .graded("Thesis §9.6"))
  func quorum() {
    lab.inspect {
      let five = Configuration(voters: [1, 2, 3, 4, 5], learners: [6])
      var candidacy = preCandidate(follower, in: five)
      let answers: [(ServerID, PreVote.Reply)] = [(2, reply()), (2, reply()), (6, reply()), (3, reply(false))]
      for (voter, answer) in noted(answers) {
        candidacy.receive(answer, from: voter, follower)
      }
      try expect(
        candidacy, follower, in: five, succeeds: false,
        "Of {S1, …, S5}, S2 would vote for S1 and has said so twice, S3 would not, and S6 is a learner")
      candidacy.receive(reply(), from: 5, follower)
      try expect(candidacy, follower, in: five, succeeds: true, "Of {S1, …, S5}, S2 and S5 would vote for S1")
      let both = Configuration(groups: [[1, 2, 3], [3, 4, 5]])
      var changing = preCandidate(follower, in: both)
      for voter in noted([2, 3] as [ServerID]) { changing.receive(reply(), from: voter, follower) }
      try expect(
        changing, follower, in: both, succeeds: false, "Of {S1, S2, S3} and {S3, S4, S5}, S2 and S3 would vote for S1")
      try expect(
        preCandidate(follower, in: Configuration(voters: [1])), follower, in: Configuration(voters: [1]),
        succeeds: true, "S1 is the only voter")
    }
  }

  @Test("A reply to an earlier question does not count", .graded("Thesis §9.6"))
  func number() {
    lab.inspect {
      var (candidacy, effects) = (preCandidate(follower, in: three), Effects())
      candidacy.receive(reply(), from: 2, follower)
      candidacy.ask(follower, last: at(3, 7), in: three, into: &effects)
      try expect(candidacy, follower, in: three, succeeds: false, "S2 would vote for S1, and then S1 asks again")
      candidacy.receive(reply(), from: 2, follower)
      try expect(
        candidacy, follower, in: three, succeeds: false, "S1 has asked twice, and a reply to the first question arrives"
      )
      candidacy.receive(reply(number: 2), from: 2, follower)
      try expect(
        candidacy, follower, in: three, succeeds: true, "S1 has asked twice, and a reply to the second question arrives"
      )
    }
  }

  @Test("A new term, a vote, or a leader ends a pre-candidacy", .graded("Thesis §9.6"))
  func end() {
    lab.inspect {
      var (newer, voted, led) = (follower, follower, follower)
      newer.observe(4)
      _ = voted.receiveRequestVote(RequestVote(term: 3, last: at(9, 9)), from: 3, last: at(3, 7))
      _ = led.follow(3, in: 3)
      for (election, story) in noted([(newer, "adopted term 4"), (voted, "voted for S3"), (led, "followed S3")]) {
        var (early, late) = (preCandidate(follower, in: three), preCandidate(follower, in: three))
        early.receive(reply(), from: 2, follower)
        try expect(early, election, in: three, succeeds: false, "S2 would vote for S1, which has \(story) since")
        late.receive(reply(), from: 2, election)
        try expect(
          late, follower, in: three, succeeds: false, "S1 has \(story) since it asked, and then S2's reply arrives")
      }
    }
  }

  @Test("A candidate that is behind makes the question needless, once", .graded("Mixed clusters"))
  func contested() {
    lab.inspect {
      let cases: [(Term, LogPosition, Bool)] = [
        (3, at(3, 6), true), (3, at(2, 9), true), (3, at(3, 7), false), (3, at(3, 8), false), (2, at(1, 1), false),
      ]
      for (term, last, expected) in noted(cases) {
        var candidacy = PreCandidacy()
        candidacy.observe(RequestVote(term: term, last: last), follower, last: at(3, 7))
        try require(
          candidacy.isContested(follower) == expected, .preVote,
          """
          S1 is in term 3, and its log ends at 3.7. A candidate of term \(term) whose log ends at \(last) requests its \
          vote. Expected: S1 \(expected ? "need not" : "has to") ask before its next election. `isContested` says the \
          opposite.
          """,
          advice: "Which RequestVote makes the question needless: of which term, and with which log?")
        var next = follower
        next.start(in: three)
        try require(
          !candidacy.isContested(next), .preVote,
          """
          S1 has started an election since it received the RequestVote. Expected: it asks before the next one. \
          `isContested` is true.
          """,
          advice: "For which term does a refused candidate make the question needless?")
        var effects = Effects()
        candidacy.ask(follower, last: at(3, 7), in: three, into: &effects)
        try require(
          !candidacy.isContested(follower), .preVote,
          "S1 has asked since it received the RequestVote. Expected: it asks next time, too. `isContested` is true.",
          advice: "The candidate may have won meanwhile. What does a question do with what was noted of it?")
      }
    }
  }
}
