import Checkers
import LabSuite
import LeaderElection
import Testing
import Vocabulary

/// Component tests for `Configuration.hasQuorum`.
///
/// LeaderElectionLab.swift explains the test harness and the categories of failures.
@Suite("Quorums")
struct Quorums {
  @Test(
    "§5.2: a majority is more than half of the voters", .graded("§5.2"))
  func majority() {
    lab.inspect {
      let cases: [(servers: Int, quorumSize: Int)] = [(1, 1), (2, 2), (3, 2), (4, 3), (5, 3), (6, 4), (7, 4), (8, 5)]
      for (servers, quorumSize) in tracked(cases) {
        let configuration = Configuration(voters: ServerSet(first: servers))
        for count in tracked(0...servers) {
          let isQuorum = configuration.hasQuorum(ServerSet(first: count))
          try require(
            isQuorum == (count >= quorumSize), isQuorum ? .safety(.majority) : .progress(.majority),
            """
            Expected hasQuorum(\(ServerSet(first: count))) with voters \(ServerSet(first: servers)) to return \
            \(!isQuorum), but it returned \(isQuorum).
            """)
        }
      }
    }
  }

  @Test("§5.2: only voters count toward a quorum", .graded("§5.2"))
  func votersOnly() {
    lab.inspect {
      let configuration = Configuration(voters: [1, 2, 3])
      try require(
        !configuration.hasQuorum([1, 4, 5]), .safety(.majority),
        """
        Expected hasQuorum({S1, S4, S5}) with voters {S1, S2, S3} to return false, but it returned true. S4 and S5 are \
        not voters, so they must not count.
        """)
      try require(
        configuration.hasQuorum([1, 2, 4, 5]), .progress(.majority),
        """
        Expected hasQuorum({S1, S2, S4, S5}) with voters {S1, S2, S3} to return true, but it returned false. S1 and S2 \
        are a majority, regardless of any nonvoters.
        """)
    }
  }

  /// Each case lists the voter groups, a set of servers, and whether that set is a quorum. A joint
  /// configuration (§6) has two groups, the old voters and the new ones.
  private static let groupCases: [(groups: [ServerSet], servers: ServerSet, isQuorum: Bool)] = [
    ([[1, 2, 3], [3, 4, 5]], [2, 3, 4], true),
    ([[1, 2, 3], [3, 4, 5]], [1, 2, 3], false),
    ([[1, 2, 3], [3, 4, 5]], [3, 4, 5], false),
    ([[1, 2, 3], [3, 4, 5]], [1, 2, 4], false),
    ([[1, 2, 3], [3, 4, 5, 6, 7]], [1, 3, 4, 5], true),
    ([[1, 2, 3], [3, 4, 5, 6, 7]], [1, 2, 3, 4], false),
    ([], [1, 2, 3], false),
    ([], [], false),
  ]

  @Test("§6: a quorum is a majority of every set in `groups`, which must not be empty", .graded("§6"))
  func groups() {
    lab.inspect {
      for (groups, servers, isQuorum) in tracked(Self.groupCases) {
        let configuration = Configuration(groups: groups)
        try require(
          configuration.hasQuorum(servers) == isQuorum, isQuorum ? .progress(.majority) : .safety(.majority),
          """
          Expected hasQuorum(\(servers)) with `groups` set to \(groups) to return \(isQuorum), but it returned \
          \(!isQuorum).
          """)
      }
    }
  }
}
