import Checkers
import LabSuite
import Reads
import Testing
import Vocabulary

/// Tests of parts: the rounds in which a leadership is confirmed (thesis §6.4).
@Suite("Rounds")
struct Rounds {
  private let three = Configuration(voters: [1, 2, 3])

  private func read(_ number: UInt64) -> PendingRead { PendingRead(ReadID(client: 1, number: number), at: 1) }

  private func reply(_ round: RequestNumber, of term: Term = 2) -> ConfirmLeadership.Reply {
    ConfirmLeadership.Reply(term: term, round: round)
  }

  /// The rounds of S1, which leads term 2, with one under way for a read.
  private func underWay() throws -> ReadRounds {
    var rounds = ReadRounds(by: 1, in: 2)
    rounds.add(read(1))
    try require(
      rounds.begin(), .readIndex, "A read waits, and no round is under way. Expected: a round begins. None does.")
    return rounds
  }

  /// The round whose question is sent to S2.
  private func round(of rounds: ReadRounds) throws -> RequestNumber {
    var effects = Effects()
    rounds.ask(three, into: &effects)
    for case .send(.confirmLeadership(let question), to: 2) in effects.list { return question.round }
    throw Violation(.readIndex, "S1 begins a round in \(three). Expected: it asks S2. It does not.")
  }

  @Test("A round is for the reads that wait as it begins, and there is one at a time", .graded("Thesis §6.4"))
  func sharing() {
    lab.inspect {
      var rounds = ReadRounds(by: 1, in: 2)
      try require(!rounds.begin(), .readIndex, "No read waits. Expected: no round begins. One does.")
      for number in noted([1, 2, 1] as [UInt64]) { rounds.add(read(number)) }
      try require(
        rounds.count == 2, .readIndex,
        "Two reads arrived, one of them twice. Expected: 2 are kept. Kept: \(rounds.count).")
      try require(rounds.begin(), .readIndex, "Two reads wait. Expected: a round begins. None does.")
      rounds.add(read(3))
      try require(!rounds.begin(), .readIndex, "A round is under way. Expected: the next one waits. It begins.")
      try require(
        rounds.reads == [read(1), read(2), read(3)], .readIndex,
        """
        Two reads are in a round, and one waits. Expected: the reads [1, 2, 3] are kept. Kept: \
        \(rounds.reads.map(\.id.number)).
        """)
    }
  }

  private let joint = Configuration(groups: [[1, 2, 3], [3, 4]], learners: [7])

  /// Fails unless these voters are asked in the round under way.
  private func expect(_ voters: [ServerID], askedBy rounds: ReadRounds, _ story: String) throws {
    var effects = Effects()
    rounds.ask(joint, into: &effects)
    let question = Message.confirmLeadership(ConfirmLeadership(term: 2, round: try round(of: rounds)))
    try require(
      effects.list == voters.map { .send(question, to: $0) }, .readIndex,
      """
      S1 leads term 2 with \(joint). \(story). Expected: it asks \(voters), with its term and the round. Its effects: \
      \(effects.list).
      """)
  }

  @Test("All other voters are asked", .graded("Thesis §6.4"))
  func asked() {
    lab.inspect {
      try expect([2, 3, 4], askedBy: try underWay(), "No voter has replied")
      var effects = Effects()
      ReadRounds(by: 1, in: 2).ask(joint, into: &effects)
      try require(effects.list.isEmpty, .cost, "No round is under way. Expected: no question. There are some.")
    }
  }

  @Test("Voters that have replied are not asked again", .graded("Thesis §6.4"))
  func questions() {
    lab.inspect {
      var rounds = try underWay()
      rounds.receive(reply(try round(of: rounds)), from: 3)
      try expect([2, 4], askedBy: rounds, "S3 has replied")
    }
  }

  @Test("A round ends when a quorum has replied in it", .graded("Thesis §6.4"))
  func ends() {
    lab.inspect {
      let joint = Configuration(groups: [[1, 2, 3], [3, 4, 5]])
      let cases: [(Configuration, [ServerID], Bool)] = [
        (three, [], false), (three, [2], true), (three, [2, 2], true), (joint, [2, 3], false), (joint, [3, 4], true),
        (Configuration(voters: [1]), [], true), (Configuration(voters: [1, 2, 3, 4]), [2], false),
        (Configuration(voters: [2, 3, 4]), [2], false), (Configuration(voters: [1, 2, 3], learners: [7]), [7], false),
      ]
      for (configuration, voters, expected) in noted(cases) {
        var rounds = try underWay()
        rounds.add(read(2))
        let round = try round(of: rounds)
        for voter in noted(voters) { rounds.receive(reply(round), from: voter) }
        let found = rounds.end(in: configuration)
        try require(
          found == (expected ? [read(1)] : []), .readIndex,
          """
          S1 leads \(configuration). Read 1 is in the round, and read 2 waits. Replies came from \(voters). Expected: \
          the round \(expected ? "ends, with the reads [1]" : "goes on, and returns no read"). It returns \
          \(found.map(\.id.number)).
          """)
        try require(
          rounds.begin() == expected, .readIndex,
          "The round \(expected ? "has ended" : "goes on"), and a read waits. The next round should "
            + "\(expected ? "" : "not ")begin.")
      }
    }
  }

  @Test("Replies in earlier rounds and of other terms do not count", .graded("etcd-io/raft 63903dd"))
  func lateReplies() {
    lab.inspect {
      var rounds = try underWay()
      let first = try round(of: rounds)
      rounds.receive(reply(first), from: 2)
      _ = rounds.end(in: three)
      rounds.add(read(2))
      _ = rounds.begin()
      try require(
        rounds.end(in: three).isEmpty, .readIndex,
        "S2 replied in the first round, and the second begins. Expected: it begins without replies. It ends at once.")
      let second = try round(of: rounds)
      let cases: [(ConfirmLeadership.Reply, String)] = [
        (reply(first), "in the first round"), (reply(second, of: 3), "in term 3"), (reply(second, of: 1), "in term 1"),
      ]
      for (late, story) in noted(cases) {
        rounds.receive(late, from: 3)
        try require(
          rounds.end(in: three).isEmpty, .readIndex,
          "S1 leads term 2, and the second round is under way. S3 replied \(story). Expected: that does not count. "
            + "It does.")
      }
    }
  }

  @Test("A leader knows what is committed when an entry of its own is", .graded("etcd #7331"))
  func ownEntry() {
    lab.inspect {
      let reads = LeaderReads(by: 1, in: 3, first: 8, Settings())
      for (commitIndex, expected) in noted([(0, false), (7, false), (8, true), (9, true)] as [(Index, Bool)]) {
        try require(
          reads.knowsCommitted(commitIndex) == expected, .readIndex,
          """
          The leader's first entry is at 8, and the log is committed up to \(commitIndex). Expected: it \
          \(expected ? "knows" : "does not know") everything that is committed. It says the opposite.
          """)
      }
    }
  }
}
