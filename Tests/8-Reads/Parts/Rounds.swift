import Checkers
import LabSuite
import Reads
import Testing
import Vocabulary

/// Component tests for `ReadRounds`, which runs a leader's confirmation rounds, and for `LeaderReads` (thesis §6.4).
/// `ReadRounds.ask` sends ConfirmLeadership to the voters that have not confirmed the current round.
@Suite("Rounds")
struct Rounds {
  private let threeVoters = Configuration(voters: [1, 2, 3])

  private func read(_ number: UInt64) -> PendingRead { PendingRead(ReadID(client: 1, number: number), at: 1) }

  private func reply(_ round: RequestNumber, of term: Term = 2) -> ConfirmLeadership.Reply {
    ConfirmLeadership.Reply(term: term, round: round)
  }

  /// Returns the state of S1, the leader of term 2, with a round in progress for one read.
  private func roundInProgress() throws -> ReadRounds {
    var rounds = ReadRounds(by: 1, in: 2)
    rounds.add(read(1))
    try require(
      rounds.begin(), .progress(.readIndex),
      "Expected `begin` to start a round when a read is waiting and no round is in progress, but it did not.")
    checkSetup(
      rounds.reads == [read(1)],
      "Expected the reads [1] after `begin` started a round for read 1, but found \(rounds.reads.map(\.id.number)).")
    return rounds
  }

  /// Returns the round number in the ConfirmLeadership that `rounds` sends to S2.
  private func round(of rounds: ReadRounds) throws -> RequestNumber {
    var effects = Effects()
    rounds.ask(threeVoters, into: &effects)
    for case .send(.confirmLeadership(let request), to: 2) in effects.list { return request.round }
    throw Violation(
      .progress(.readIndex),
      "Expected S1 to send ConfirmLeadership to S2 during a round in \(threeVoters), but it did not.")
  }

  @Test(
    "Only one confirmation round runs at a time, and it covers the reads queued before it began", .graded("Thesis §6.4")
  )
  func sharing() {
    lab.inspect {
      var rounds = ReadRounds(by: 1, in: 2)
      try require(
        !rounds.begin(), .convention(.readIndex),
        "Expected `begin` to return false when no read is waiting, but it returned true.")

      for number in tracked([1, 2, 1] as [UInt64]) { rounds.add(read(number)) }
      try require(
        rounds.count == 2, .convention(.readIndex),
        "Expected 2 reads after adding two distinct reads and one duplicate, but found \(rounds.count).")
      try require(
        rounds.begin(), .progress(.readIndex),
        "Expected `begin` to start a round for two waiting reads, but it did not.")

      rounds.add(read(3))
      try require(
        !rounds.begin(), .convention(.readIndex),
        "Expected `begin` to return false while a round is in progress, but it returned true.")
      try require(
        rounds.reads == [read(1), read(2), read(3)], .convention(.readIndex),
        """
        Expected the reads [1, 2, 3], with two in the current round and one waiting, but found \
        \(rounds.reads.map(\.id.number)).
        """)
    }
  }

  private let joint = Configuration(groups: [[1, 2, 3], [3, 4]], learners: [7])

  /// Checks which voters `ask` sends ConfirmLeadership to in the current round.
  private func expectRequests(to voters: [ServerID], from rounds: ReadRounds, _ context: String) throws {
    var effects = Effects()
    rounds.ask(joint, into: &effects)
    let request = Message.confirmLeadership(ConfirmLeadership(term: 2, round: try round(of: rounds)))
    try require(
      effects.list.count == voters.count && voters.allSatisfy { effects.list.contains(.send(request, to: $0)) },
      .convention(.readIndex),
      """
      Expected S1 to send ConfirmLeadership with term 2 and the current round number to \(voters) \(context), but its \
      effects were \(effects.list). The configuration is \(joint).
      """)
  }

  @Test("ConfirmLeadership goes to all other voters", .graded("Thesis §6.4"))
  func asked() {
    lab.inspect {
      try expectRequests(to: [2, 3, 4], from: try roundInProgress(), "before any voter has replied")

      var effects = Effects()
      ReadRounds(by: 1, in: 2).ask(joint, into: &effects)
      try require(
        effects.list.isEmpty, .convention(.cost),
        "Expected `ask` to send nothing when no round is in progress, but it sent messages.")
    }
  }

  @Test("ConfirmLeadership is not resent to voters that have replied", .graded("Thesis §6.4"))
  func questions() {
    lab.inspect {
      var rounds = try roundInProgress()
      rounds.receive(reply(try round(of: rounds)), from: 3)
      try expectRequests(to: [2, 4], from: rounds, "after S3 replied")
    }
  }

  @Test("A confirmation round ends when a quorum has replied", .graded("Thesis §6.4"))
  func ends() {
    lab.inspect {
      let joint = Configuration(groups: [[1, 2, 3], [3, 4, 5]])
      let cases: [(configuration: Configuration, replies: [ServerID], endsRound: Bool)] = [
        (threeVoters, [], false), (threeVoters, [2], true), (threeVoters, [2, 2], true), (joint, [2, 3], false),
        (joint, [3, 4], true),
        (Configuration(voters: [1]), [], true), (Configuration(voters: [1, 2, 3, 4]), [2], false),
        (Configuration(voters: [2, 3, 4]), [2], false), (Configuration(voters: [1, 2, 3], learners: [7]), [7], false),
      ]
      for (configuration, voters, expected) in tracked(cases) {
        var rounds = try roundInProgress()
        rounds.add(read(2))
        let round = try round(of: rounds)
        for voter in tracked(voters) { rounds.receive(reply(round), from: voter) }

        let confirmedReads = rounds.end(in: configuration)
        try require(
          confirmedReads == (expected ? [read(1)] : []),
          confirmedReads.contains { !expected || $0 != read(1) } ? .safety(.readIndex) : .progress(.readIndex),
          """
          Expected `end` to return \(expected ? "the reads [1]" : "no reads") after replies from \(voters), but got \
          \(confirmedReads.map(\.id.number)). S1 is the leader of \(configuration), read 1 is in the current round, \
          and read 2 is waiting.
          """)

        try require(
          rounds.begin() == expected, .convention(.readIndex),
          "Expected `begin` to return \(expected) for a waiting read when the previous round "
            + "\(expected ? "has ended" : "is still in progress"), but it returned \(!expected).")
      }
    }
  }

  @Test("Replies from earlier rounds or other terms do not count", .graded("etcd-io/raft 63903dd"))
  func lateReplies() {
    lab.inspect {
      var rounds = try roundInProgress()
      let firstRound = try round(of: rounds)
      rounds.receive(reply(firstRound), from: 2)
      _ = rounds.end(in: threeVoters)
      checkSetup(
        rounds.reads.isEmpty,
        """
        S2 confirmed S1's first round in \(threeVoters). Expected no unconfirmed reads after `receive` and `end`, but \
        found \(rounds.reads.map(\.id.number)).
        """)

      rounds.add(read(2))
      let hasBegun = rounds.begin()
      checkSetup(hasBegun, "Expected `begin` to start a second round for a waiting read, but it returned false.")
      try require(
        !rounds.end(in: threeVoters).contains(read(2)), .safety(.readIndex),
        """
        Expected the second round to start with no acknowledgments, but it ended immediately. S2 replied only to the \
        first round.
        """)

      let secondRound = try round(of: rounds)
      let cases: [(ConfirmLeadership.Reply, String)] = [
        (reply(firstRound), "to round 1"), (reply(secondRound, of: 3), "in term 3"),
        (reply(secondRound, of: 1), "in term 1"),
      ]
      for (lateReply, context) in tracked(cases) {
        rounds.receive(lateReply, from: 3)
        try require(
          !rounds.end(in: threeVoters).contains(read(2)), .safety(.readIndex),
          "Expected S3's reply \(context) not to count toward S1's second round in term 2, but it ended the round.")
      }

      try ExhaustiveChecks.rounds()
    } whileOpen: {
      try ExhaustiveChecks.rounds()
    }
  }

  @Test("A leader's commit index is up-to-date once its own first entry is committed", .graded("etcd #7331"))
  func ownEntry() {
    lab.inspect {
      // `knowsCommitted` returns whether a commit index covers everything that earlier leaders have committed.
      let reads = LeaderReads(by: 1, in: 3, first: 8, Settings())
      let cases: [(Index, Bool)] = [(0, false), (6, false), (7, false), (8, true), (9, true)]
      for (commitIndex, expected) in tracked(cases) {
        // Index 7 already covers every entry that an earlier leader can have committed.
        let checkIfEarly: Check = commitIndex == 7 ? .convention(.readIndex) : .safety(.readIndex)
        try require(
          reads.knowsCommitted(commitIndex) == expected, expected ? .progress(.readIndex) : checkIfEarly,
          """
          Expected `knowsCommitted(\(commitIndex))` to return \(expected) when the leader's first entry is at index 8, \
          but it returned \(!expected).
          """)
      }
    }
  }
}
