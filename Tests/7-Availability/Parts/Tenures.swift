import Availability
import Checkers
import LabSuite
import LogReplication
import Membership
import Testing
import Vocabulary

/// Tests of a part: what a leader accepts, and what it does not.
@Suite("What a leader accepts")
struct Tenures {
  private let three = Configuration(voters: [1, 2, 3], learners: [7])
  private let both = Configuration(groups: [[1, 2, 3], [3, 4]], learners: [7])

  /// A log with this configuration at 1, and a no-op of term 2, which S1 leads, at 2.
  private func log(_ configuration: Configuration, committed: Index = 2) -> Log {
    Log([Entry(term: 1, .configuration(configuration)), Entry(term: 2, .noop)], commitIndex: committed)
  }

  private func tenure(_ log: Log, transferTo target: ServerID? = nil) -> Tenure {
    let history = ConfigurationHistory(.none, log)
    var tenure = Tenure(Leadership(by: 1, in: 2, history, log, settings: Settings()), log)
    tenure.transfer = target.map { LeadershipTransfer(to: $0) }
    return tenure
  }

  @Test("A reply of the leader's own term shows that the follower is there", .graded("hashicorp/raft #666"))
  func replies() {
    lab.inspect {
      let log = log(three)
      for term in noted([1, 2, 3] as [Term]) {
        var (tenure, effects) = (tenure(log), Effects())
        tenure.receivedReply(of: term, from: 2, log, into: &effects)
        let expected: ServerSet = term == 2 ? [2] : []
        try require(
          tenure.quorumCheck.active == expected, .quorumCheck,
          """
          S1 leads term 2, and S2 replies in term \(term). Expected: \(expected) have replied to this leader. It \
          counts \(tenure.quorumCheck.active).
          """)
      }
    }
  }

  @Test("The target is asked to start its election when its reply completes its log", .graded("Thesis §3.10"))
  func target() {
    lab.inspect {
      var log = log(three)
      let history = ConfigurationHistory(.none, log)
      let cases: [(Term, ServerID, Index, Bool)] = [
        (2, 3, 2, true), (2, 3, 1, false), (2, 2, 2, false), (3, 3, 2, false),
      ]
      for (term, follower, end, expected) in noted(cases) {
        var (tenure, effects, requests) = (tenure(log, transferTo: 3), Effects(), Effects())
        for id in noted([2, 3] as [ServerID]) {
          let reply = AppendEntries.Reply(term: 2, outcome: .matched(through: end))
          tenure.leadership.sendHeartbeats(history, log, into: &effects)
          tenure.leadership.receive(reply, from: id, &log, history, nil, into: &effects)
        }
        tenure.receivedReply(of: term, from: follower, log, into: &requests)
        let request = Effect.send(.timeoutNow(TimeoutNow(term: 2)), to: 3)
        try require(
          requests.list == (expected ? [request] : []), .leadershipTransfer,
          """
          S1 leads term 2 and hands over to S3. S2 and S3 hold its log, which ends at 2, up to \(end). \(follower) \
          replies in term \(term). Expected: S3 is \(expected ? "" : "not ")asked to start its election. Sent: \
          \(requests.list).
          """)
      }
    }
  }

  @Test("Commands wait for a transfer, and for what is not committed", .graded("Thesis §3.10, §10.2"))
  func commands() {
    lab.inspect {
      let entry = Entry(term: 2, .command(command("12345678901234567890")))
      let cases: [(ServerID?, Index, Postponement?)] = [
        (nil, 2, nil), (nil, 1, .tooMuchUncommitted), (3, 2, .leadershipTransfer(to: 3)),
        (3, 1, .leadershipTransfer(to: 3)),
      ]
      for (target, committed, expected) in noted(cases) {
        let found = tenure(log(three, committed: committed), transferTo: target)
          .postponement(of: entry, AvailabilitySettings(uncommittedBytes: 40))
        try require(
          found == expected, target == nil ? .flowControl : .leadershipTransfer,
          """
          The log has two entries, and is committed up to \(committed). Of the limit of 40 bytes a command takes 37. \
          \(target.map { "A transfer to \($0) is under way" } ?? "There is no transfer"). Expected: \
          \(expected.map { "postponed, \($0)" } ?? "accepted"). It is \(found.map { "postponed, \($0)" } ?? "accepted").
          """)
      }
    }
  }

  @Test("A transfer is refused with the first reason that applies", .graded("Thesis §3.10"))
  func transfers() {
    lab.inspect {
      let cases: [(Configuration, Index, ServerID?, ServerID, TransferAnswer.Refusal?)] = [
        (three, 2, nil, 2, nil), (three, 2, nil, 1, .leadsAlready), (three, 2, nil, 7, .notVoter(7)),
        (three, 2, nil, 9, .notVoter(9)), (three, 2, 3, 2, .anotherTransfer(to: 3)),
        (three, 2, 3, 3, .anotherTransfer(to: 3)), (both, 2, nil, 2, .membershipChange),
        (three, 0, nil, 2, .membershipChange), (both, 2, nil, 1, .membershipChange),
      ]
      for (configuration, committed, current, target, expected) in noted(cases) {
        let log = log(configuration, committed: committed)
        try expect(
          tenure(log, transferTo: current).refusal(ofTransferTo: target, ConfigurationHistory(.none, log), log),
          expected,
          """
          S1 leads \(configuration), committed up to \(committed), and is asked to hand over to \(target)\
          \(current.map { " during a transfer to \($0)" } ?? "")
          """)
      }
      let log = log(three)
      let history = ConfigurationHistory(.none, log)
      var adding = tenure(log)
      adding.leadership.begin(.add(4), history, log)
      try expect(
        adding.refusal(ofTransferTo: 2, history, log), .membershipChange,
        "S1 leads \(three), S4 catches up, and S1 is asked to hand over to S2")
    }
  }

  private func expect(
    _ found: TransferAnswer.Refusal?, _ expected: TransferAnswer.Refusal?, _ story: String
  ) throws {
    try require(
      found == expected, .leadershipTransfer,
      "\(story). Expected: \(expected?.description ?? "accepted"). The answer: \(found?.description ?? "accepted").",
      advice: "Which reasons to refuse a transfer apply at this moment, and which of them comes first?")
  }

  @Test("A change is refused during a transfer, and if its learners make no sense", .graded("Thesis §3.10, §4.2.1"))
  func changes() {
    lab.inspect {
      let cases: [(Index, ServerID?, MembershipChange, ChangeAnswer.Refusal?)] = [
        (2, 3, .add(4), .leadershipTransfer), (2, 3, .setLearners([8]), .leadershipTransfer), (2, nil, .add(4), nil),
        (2, nil, .add(2), .alreadyMember(2)), (2, nil, .add(7), nil), (1, nil, .setLearners([8]), .tooEarly),
        (2, nil, .setLearners([8]), nil), (2, nil, .setLearners([]), nil), (2, nil, .setLearners([7]), .unchanged),
        (2, nil, .setLearners([3, 7]), nil), (2, nil, .setLearners([1, 2, 3]), .noVoterLeft),
        (2, nil, .replace(with: [1, 2, 3]), .unchanged),
      ]
      for (committed, target, change, expected) in noted(cases) {
        let log = log(three, committed: committed)
        let found = tenure(log, transferTo: target).refusal(of: change, ConfigurationHistory(.none, log), log)
        try require(
          found == expected, target == nil ? .learners : .leadershipTransfer,
          """
          S1 leads \(three), committed up to \(committed)\(target.map { ", and hands over to \($0)" } ?? ""). It is \
          asked to \(change). Expected: \(expected?.description ?? "accepted"). The answer: \
          \(found?.description ?? "accepted").
          """,
          advice: "Which reasons to refuse a change apply at this moment, and which of them comes first?")
      }
    }
  }

  @Test("Learners come and go in one step, and a voter becomes one in two", .graded("§6, thesis §4.2.1"))
  func learners() {
    lab.inspect {
      let cases: [(ServerSet, Configuration)] = [
        ([], voters([1, 2, 3])), ([7, 8], voters([1, 2, 3], learners: [7, 8])),
        ([3, 7], Configuration(groups: [[1, 2, 3], [1, 2]], learners: [3, 7])),
      ]
      for (learners, expected) in noted(cases) {
        let found = three.changingLearners(to: learners)
        try require(
          found == expected, .learners,
          "\(three) is in force, and \(learners) are to be the learners. Expected next: \(expected). It is \(found).")
      }
    }
  }
}
