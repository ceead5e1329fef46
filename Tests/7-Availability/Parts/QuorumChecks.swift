import Availability
import Checkers
import LabSuite
import Testing
import Vocabulary

/// Component tests for `QuorumCheck` (thesis §6.2).
@Suite("CheckQuorum periods")
struct QuorumChecks {
  /// Returns a period in which `active` have replied to the leader, S1.
  private func period(_ active: ServerSet) -> QuorumCheck {
    active.reduce(into: QuorumCheck()) { $0.receivedReply(from: $1) }
  }

  private func expect(_ check: QuorumCheck, _ configuration: Configuration, _ expected: Bool, _ story: String) throws {
    var check = check
    try require(
      check.endPeriod(of: 1, in: configuration) == expected, .convention(.quorumCheck),
      """
      S1 is the leader of \(configuration). \(story). Expected endPeriod to return \(expected), but it returned \
      \(!expected).
      """)
  }

  @Test("The leader and its active followers must form a quorum", .graded("Thesis §6.2"))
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
        try expect(period(active), configuration, expected, "It received replies from \(active)")
      }
    }
  }

  @Test("Every CheckQuorum period starts with no active followers", .graded("Thesis §6.2"))
  func periods() {
    lab.inspect {
      let three = Configuration(voters: [1, 2, 3])
      var check = period([2])
      _ = check.endPeriod(of: 1, in: three)
      try require(
        check.active.isEmpty && check.recentlyActive == [2], .convention(.quorumCheck),
        """
        S2 replied in the previous period. Expected recentlyActive to be {S2} and active to be empty, but they are \
        \(check.recentlyActive) and \(check.active).
        """)
      try expect(check, three, false, "S2 replied in the previous period, but no server replied in the current one")
      check.receivedReply(from: 3)
      try require(
        check.recentlyActive == [2, 3], .convention(.quorumCheck),
        """
        S2 replied in the previous period and S3 in the current one. Expected recentlyActive to be {S2, S3}, but it is \
        \(check.recentlyActive).
        """)
      _ = check.endPeriod(of: 1, in: three)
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
