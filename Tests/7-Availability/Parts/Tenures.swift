import Availability
import Checkers
import LabSuite
import LogReplication
import Membership
import Testing
import Vocabulary

/// Component tests for `LeaderState`, the state that a server has only while it is the leader.
@Suite("The leader's state")
struct Tenures {
  private let threeVoters = Configuration(voters: [1, 2, 3], learners: [7])
  private let joint = Configuration(groups: [[1, 2, 3], [3, 4]], learners: [7])

  /// Returns a log with `configuration` at index 1 and a no-op at index 2, from S1's term 2.
  private func log(_ configuration: Configuration, committed: Index = 2) -> Log {
    Log([Entry(term: 1, .configuration(configuration)), Entry(term: 2, .noop)], commitIndex: committed)
  }

  /// Returns the state of S1 as the leader of term 2 with this log.
  private func tenure(_ log: Log, transferTo target: ServerID? = nil) -> LeaderState {
    let history = ConfigurationHistory(.none, log)
    var tenure = LeaderState(Leadership(by: 1, in: 2, history, log, settings: Settings()), log)
    tenure.transfer = target.map { LeadershipTransfer(to: $0) }
    return tenure
  }

  /// CheckQuorum counts the active followers, which have replied in the current period.
  @Test("Only a reply from the leader's own term marks a follower as active", .graded("Thesis §6.2"))
  func replies() {
    lab.inspect {
      let log = log(threeVoters)
      for term in tracked([1, 2, 3] as [Term]) {
        var tenure = tenure(log)
        var effects = Effects()
        tenure.receivedReply(of: term, from: 2, log, into: &effects)
        let expected: ServerSet = term == 2 ? [2] : []
        try require(
          tenure.quorumCheck.active == expected, .convention(.quorumCheck),
          """
          S1, the leader of term 2, received a reply from S2 in term \(term). Expected the active followers to be \
          \(expected), but got \(tenure.quorumCheck.active).
          """)
      }
    }
  }

  @Test("The leader sends TimeoutNow when the transfer target replies and has the whole log", .graded("Thesis §3.10"))
  func target() {
    lab.inspect {
      var log = log(threeVoters)
      let history = ConfigurationHistory(.none, log)
      let cases: [(term: Term, follower: ServerID, matchIndex: Index, sendsTimeoutNow: Bool)] = [
        (2, 3, 2, true), (2, 3, 1, false), (2, 2, 2, false), (3, 3, 2, false),
      ]
      for (term, follower, matchIndex, expected) in tracked(cases) {
        var tenure = tenure(log, transferTo: 3)
        var setupEffects = Effects()
        for id in tracked([2, 3] as [ServerID]) {
          let reply = AppendEntries.Reply(term: 2, outcome: .matched(through: matchIndex))
          tenure.leadership.sendHeartbeats(history, log, into: &setupEffects)
          tenure.leadership.receive(reply, from: id, &log, history, nil, into: &setupEffects)
        }

        var replyEffects = Effects()
        tenure.receivedReply(of: term, from: follower, log, into: &replyEffects)
        let request = Effect.send(.timeoutNow(TimeoutNow(term: 2)), to: 3)
        try require(
          replyEffects.list == (expected ? [request] : []), .convention(.leadershipTransfer),
          """
          S1, the leader of term 2, is transferring leadership to S3. Its log ends at index 2, and S2 and S3 have \
          acknowledged index \(matchIndex). After a reply from \(follower) in term \(term), expected S1 \
          \(expected ? "" : "not ")to send TimeoutNow to S3, but got the effects \(replyEffects.list).
          """)
      }
    }
  }

  @Test(
    "Commands are postponed during a transfer or if they exceed the limit on uncommitted bytes",
    .graded("Thesis §3.10, §10.2"), .ungraded)
  func commands() {
    lab.inspect {
      let entry = Entry(term: 2, .command(command("12345678901234567890")))
      let cases: [(target: ServerID?, committed: Index, expected: Postponement?)] = [
        (nil, 2, nil), (nil, 1, .tooMuchUncommitted), (3, 2, .leadershipTransfer(to: 3)),
        (3, 1, .leadershipTransfer(to: 3)),
      ]
      for (target, committed, expected) in tracked(cases) {
        let actual = tenure(log(threeVoters, committed: committed), transferTo: target)
          .postponement(of: entry, AvailabilitySettings(uncommittedBytes: 40))
        try require(
          actual == expected, target == nil ? .convention(.flowControl) : .convention(.leadershipTransfer),
          """
          The log has two entries and is committed through index \(committed). A command of 37 bytes is proposed with \
          a limit of 40 uncommitted bytes. \
          \(target.map { "A transfer to \($0) is in progress" } ?? "There is no transfer"). Expected \
          "\(expected.map { "postponed, \($0)" } ?? "accepted")", but got \
          "\(actual.map { "postponed, \($0)" } ?? "accepted")".
          """)
      }
    }
  }

  @Test("A transfer is refused with the first reason that applies", .graded("Thesis §3.10"))
  func transfers() {
    lab.inspect {
      typealias Case = (
        configuration: Configuration, committed: Index, currentTarget: ServerID?, target: ServerID,
        expected: TransferAnswer.Refusal?
      )
      let cases: [Case] = [
        (threeVoters, 2, nil, 2, nil),
        (threeVoters, 2, nil, 1, .leadsAlready),
        (threeVoters, 2, nil, 7, .notVoter(7)),
        (threeVoters, 2, nil, 9, .notVoter(9)),
        (threeVoters, 2, 3, 2, .anotherTransfer(to: 3)),
        (threeVoters, 2, 3, 3, .anotherTransfer(to: 3)),
        (joint, 2, nil, 2, .membershipChange),
        (threeVoters, 0, nil, 2, .membershipChange),
        (joint, 2, nil, 1, .membershipChange),
      ]
      for (configuration, committed, currentTarget, target, expected) in tracked(cases) {
        let log = log(configuration, committed: committed)
        try expectRefusal(
          tenure(log, transferTo: currentTarget).refusal(ofTransferTo: target, ConfigurationHistory(.none, log), log),
          expected,
          """
          S1 is the leader of \(configuration) with commit index \(committed). It was asked to transfer leadership to \
          \(target)\(currentTarget.map { " during a transfer to \($0)" } ?? "")
          """)
      }

      let log = log(threeVoters)
      let history = ConfigurationHistory(.none, log)
      var addingServer = tenure(log)
      addingServer.leadership.begin(.add(4), history, log)
      try expectRefusal(
        addingServer.refusal(ofTransferTo: 2, history, log), .membershipChange,
        "S1, the leader of \(threeVoters), was asked to transfer leadership to S2 while S4 was catching up")
    }
  }

  /// Compares two reasons for refusing a transfer, where nil means that it is accepted.
  private func expectRefusal(
    _ actual: TransferAnswer.Refusal?, _ expected: TransferAnswer.Refusal?, _ context: String
  ) throws {
    try require(
      actual == expected, .convention(.leadershipTransfer),
      """
      \(context). Expected the answer \"\(expected?.description ?? "accepted")\", but got \
      \"\(actual?.description ?? "accepted")\".
      """,
      advice: "Check which reasons for refusing a transfer apply in this state, and which one takes precedence.")
  }

  @Test(
    "A change is refused during a transfer or if its learners are invalid", .graded("Thesis §3.10, §4.2.1"), .ungraded)
  func changes() {
    lab.inspect {
      let cases: [(committed: Index, target: ServerID?, change: MembershipChange, expected: ChangeAnswer.Refusal?)] = [
        (2, 3, .add(4), .leadershipTransfer),
        (2, 3, .setLearners([8]), .leadershipTransfer),
        (2, nil, .add(4), nil),
        (2, nil, .add(2), .alreadyMember(2)),
        (2, nil, .add(7), nil),
        // The leader has not committed an entry from its own term yet.
        (1, nil, .setLearners([8]), .tooEarly),
        (2, nil, .setLearners([8]), nil),
        (2, nil, .setLearners([]), nil),
        (2, nil, .setLearners([7]), .unchanged),
        (2, nil, .setLearners([3, 7]), nil),
        (2, nil, .setLearners([1, 2, 3]), .noVoterLeft),
        (2, nil, .replace(with: [1, 2, 3]), .unchanged),
      ]
      for (committed, target, change, expected) in tracked(cases) {
        let log = log(threeVoters, committed: committed)
        let actual = tenure(log, transferTo: target).refusal(of: change, ConfigurationHistory(.none, log), log)
        try require(
          actual == expected, .convention(target == nil ? .learners : .leadershipTransfer),
          """
          S1 is the leader of \(threeVoters) with commit index \
          \(committed)\(target.map { ", and is transferring leadership to \($0)" } ?? ""). It was asked to \(change). \
          Expected the answer "\(expected?.description ?? "accepted")", but got "\(actual?.description ?? "accepted")".
          """,
          advice: "Check which reasons for refusing a change apply in this state, and which one takes precedence.")
      }
    }
  }

  @Test("Changing learners takes one step, but demoting a voter takes two", .graded("§6, thesis §4.2.1"))
  func learners() {
    lab.inspect {
      let fiveVoters = voters([1, 2, 3, 4, 5])
      let afterDemotion = fiveVoters.changingLearners(to: [4, 5])
      try require(
        afterDemotion.groups != [[1, 2, 3]], .safety(.learners),
        """
        Expected changingLearners(to: {S4, S5}) on \(fiveVoters) to return a joint configuration, but got \
        \(afterDemotion).
        """)

      let cases: [(ServerSet, Configuration)] = [
        ([], voters([1, 2, 3])), ([7, 8], voters([1, 2, 3], learners: [7, 8])),
        ([3, 7], Configuration(groups: [[1, 2, 3], [1, 2]], learners: [3, 7])),
      ]
      for (learners, expected) in tracked(cases) {
        let actual = threeVoters.changingLearners(to: learners)
        try require(
          actual == expected, .convention(.learners),
          "Expected changingLearners(to: \(learners)) on \(threeVoters) to return \(expected), but got \(actual).")
      }

      try ExhaustiveChecks.tenure()
    } whileOpen: {
      try ExhaustiveChecks.tenure()
    }
  }
}
