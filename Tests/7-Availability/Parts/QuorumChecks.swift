import Availability
import Checkers
import LabSuite
import Testing
import Vocabulary

/// Component tests for `QuorumCheck` (thesis §6.2). A follower is active if it has replied in the current period.
@Suite("CheckQuorum periods")
struct QuorumChecks {
  /// Returns a period in which `active` have replied to the leader, S1.
  private func period(_ active: ServerSet) -> QuorumCheck {
    active.reduce(into: QuorumCheck()) { $0.receivedReply(from: $1) }
  }

  /// Ends the period on a copy of `check`, and checks whether `endPeriod` reports a quorum.
  private func expect(
    _ check: QuorumCheck, in configuration: Configuration, hasQuorum expected: Bool, _ context: String
  ) throws {
    var check = check
    try require(
      check.endPeriod(of: 1, in: configuration) == expected, .convention(.quorumCheck),
      """
      S1 is the leader of \(configuration). \(context). Expected endPeriod to return \(expected), but it returned \
      \(!expected).
      """)
  }

  @Test("The leader and its active followers must form a quorum", .graded("Thesis §6.2"))
  func groups() {
    lab.inspect {
      let threeVoters = Configuration(voters: [1, 2, 3], learners: [4, 5])
      let fourVoters = Configuration(voters: [1, 2, 3, 4])
      let joint = Configuration(groups: [[1, 2, 3], [3, 4, 5]])
      let withoutLeader = Configuration(voters: [2, 3])
      let cases: [(configuration: Configuration, active: ServerSet, hasQuorum: Bool)] = [
        (threeVoters, [], false), (threeVoters, [2], true), (threeVoters, [4, 5], false),
        (fourVoters, [2], false), (fourVoters, [2, 4], true),
        (joint, [2, 3], false), (joint, [4, 5], false), (joint, [3, 5], true), (joint, [2, 4, 5], true),
        (withoutLeader, [2], false), (withoutLeader, [2, 3], true),
        (Configuration(voters: [1]), [], true),
      ]
      for (configuration, active, expected) in tracked(cases) {
        try expect(period(active), in: configuration, hasQuorum: expected, "It received replies from \(active)")
      }
    }
  }

  @Test("Every CheckQuorum period starts with no active followers", .graded("Thesis §6.2"))
  func periods() {
    lab.inspect {
      let threeVoters = Configuration(voters: [1, 2, 3])
      var check = period([2])
      _ = check.endPeriod(of: 1, in: threeVoters)
      try require(
        check.active.isEmpty && check.recentlyActive == [2], .convention(.quorumCheck),
        """
        S2 replied in the previous period. Expected recentlyActive to be {S2} and active to be empty, but they are \
        \(check.recentlyActive) and \(check.active).
        """)
      try expect(
        check, in: threeVoters, hasQuorum: false,
        "S2 replied in the previous period, but no server replied in the current one")

      check.receivedReply(from: 3)
      try require(
        check.recentlyActive == [2, 3], .convention(.quorumCheck),
        """
        S2 replied in the previous period and S3 in the current one. Expected recentlyActive to be {S2, S3}, but it is \
        \(check.recentlyActive).
        """)

      _ = check.endPeriod(of: 1, in: threeVoters)
      try require(
        check.recentlyActive == [3], .convention(.quorumCheck),
        """
        S2 replied two periods ago and S3 in the previous period. Expected recentlyActive to be {S3}, but it is \
        \(check.recentlyActive).
        """)

      try ExhaustiveChecks.quorumCheck()
    }
  }
}
