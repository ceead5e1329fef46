import Checkers
import LabSuite
import LeaderElection
import Testing
import Vocabulary

/// `Configuration.hasQuorum` alone.
@Suite("Quorums")
struct Quorums {
  @Test(
    "§5.2: a majority is more than half, also of an even number", .graded("§5.2"))
  func majority() {
    lab.inspect {
      let cases: [(Int, Int)] = [(1, 1), (2, 2), (3, 2), (4, 3), (5, 3), (6, 4), (7, 4), (8, 5)]
      for (servers, needed) in noted(cases) {
        let configuration = Configuration(voters: ServerSet(first: servers))
        for count in noted(0...servers) {
          let decides = configuration.hasQuorum(ServerSet(first: count))
          try require(
            decides == (count >= needed), .majority,
            "hasQuorum for \(count) of a group of \(servers): expected \(!decides), got \(decides).")
        }
      }
    }
  }

  @Test("§5.2: only voters count", .graded("§5.2"))
  func votersOnly() {
    lab.inspect {
      let configuration = Configuration(voters: [1, 2, 3])
      try require(
        !configuration.hasQuorum([1, 4, 5]), .majority,
        "S4 and S5 are no voters of {S1, S2, S3}, and S1 alone is no majority: expected false, got true.")
      try require(
        configuration.hasQuorum([1, 2, 4, 5]), .majority,
        "S1 and S2 are a majority of {S1, S2, S3}, whatever other servers there are: expected true, got false.")
    }
  }

  /// A configuration, servers, and whether these are a quorum.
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

  @Test("§6: every voter group must agree, and without a group there is no quorum", .graded("§6"))
  func groups() {
    lab.inspect {
      for (groups, servers, isQuorum) in noted(Self.groupCases) {
        let configuration = Configuration(groups: groups)
        try require(
          configuration.hasQuorum(servers) == isQuorum, .majority,
          "\(servers) in the configuration \(configuration): expected \(isQuorum), got \(!isQuorum).")
      }
    }
  }
}
