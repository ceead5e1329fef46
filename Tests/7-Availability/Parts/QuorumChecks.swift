import Availability
import Checkers
import LabSuite
import Testing
import Vocabulary

/// Tests of a part: does a quorum reply? (thesis §6.2)
@Suite("The leader's look at its followers")
struct QuorumChecks {
  /// A period in which these servers have replied to S1, which leads term 2.
  private func period(_ active: ServerSet) -> QuorumCheck {
    active.reduce(into: QuorumCheck()) { $0.receivedReply(from: $1) }
  }

  private func expect(_ check: QuorumCheck, _ configuration: Configuration, _ expected: Bool, _ story: String) throws {
    var check = check
    try require(
      check.endPeriod(of: 1, in: configuration) == expected, .quorumCheck,
      """
      S1 leads \(configuration). \(story). Expected: it \(expected ? "leads on" : "steps down"). It \
      \(expected ? "steps down" : "leads on").
      """)
  }

  @Test("A majority of every voter group has to reply, with the leader", .graded("Thesis §6.2"))
  func groups() {
    lab.inspect {
      let three = Configuration(voters: [1, 2, 3], learners: [4, 5])
      let four = Configuration(voters: [1, 2, 3, 4])
      let both = Configuration(groups: [[1, 2, 3], [3, 4, 5]])
      let outside = Configuration(voters: [2, 3])
      let cases: [(Configuration, ServerSet, Bool)] = [
        (three, [], false), (three, [2], true), (three, [4, 5], false), (four, [2], false), (four, [2, 4], true),
        (both, [2, 3], false), (both, [4, 5], false), (both, [3, 5], true), (both, [2, 4, 5], true),
        (outside, [2], false), (outside, [2, 3], true), (Configuration(voters: [1]), [], true),
      ]
      for (configuration, active, expected) in noted(cases) {
        try expect(period(active), configuration, expected, "It has replies of \(active)")
      }
    }
  }

  @Test("Every period begins anew", .graded("Thesis §6.2"))
  func periods() {
    lab.inspect {
      let three = Configuration(voters: [1, 2, 3])
      var check = period([2])
      _ = check.endPeriod(of: 1, in: three)
      try require(
        check.active.isEmpty && check.recentlyActive == [2], .quorumCheck,
        """
        S2 replied in the last period. Expected: it is active recently, and not in this period. Active recently: \
        \(check.recentlyActive); in this period: \(check.active).
        """)
      try expect(check, three, false, "S2 replied in the last period, and no server in this one")
      check.receivedReply(from: 3)
      try require(
        check.recentlyActive == [2, 3], .quorumCheck,
        """
        S2 replied in the last period, and S3 in this one. Expected as recently active: {S2, S3}. Got: \
        \(check.recentlyActive).
        """)
      _ = check.endPeriod(of: 1, in: three)
      try require(
        check.recentlyActive == [3], .quorumCheck,
        """
        S2 replied two periods ago, and S3 in the last one. Expected as recently active: {S3}. Got: \
        \(check.recentlyActive).
        """)
    }
  }
}
