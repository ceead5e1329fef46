import TestTraits
import Testing
import Vocabulary

@testable import Cluster

/// A *spare* follower is one that the leader does not need for its quorum, and to which it may delay entries.
@Suite("Choosing spare followers", .deadline, .blocking)
struct SpareChoiceTests {
  /// The spare followers that the leader S1 chooses, given the match indexes of S2, S3 and so on.
  private func choose(_ spares: inout SpareFollowers, _ matchIndexes: [UInt64], in configuration: Configuration)
    -> ServerSet
  {
    let followers = matchIndexes.enumerated().map { offset, match in
      Status.Follower(id: ServerID(offset + 2), matchIndex: Index(match), nextIndex: Index(match).next)
    }
    let last = LogPosition(term: 1, index: Index(matchIndexes.max() ?? 0))
    let status = Status(term: 1, vote: 1, role: .leader, last: last, commitIndex: last.index, followers: followers)
    spares.choose(of: 1, status, in: configuration)
    let request = AppendEntries(term: 1, previous: last, entries: [Entry(term: 1, .noop)], commitIndex: last.index)
    return ServerSet(followers.map(\.id).filter { spares.canDelay(.appendEntries(request), to: $0) })
  }

  @Test(
    "the voters with the most entries form the quorum",
    arguments: [
      (Configuration(voters: [1, 2, 3]), [4, 5], [2]),
      (Configuration(voters: [1, 2]), [5], []),
      (Configuration(voters: [1, 2, 3, 4, 5]), [5, 1, 2, 5], [3, 4]),
      (Configuration(voters: [1, 2], learners: [3]), [4, 5], [3]),
      (Configuration(voters: [2, 3, 4]), [5, 4, 5], [3]),
      (Configuration(groups: [[1, 2, 3], [1, 4, 5]]), [5, 1, 2, 4], [3, 4]),
    ] as [(Configuration, [UInt64], ServerSet)])
  func quorums(configuration: Configuration, matchIndexes: [UInt64], expected: ServerSet) {
    var spares = SpareFollowers()
    #expect(choose(&spares, matchIndexes, in: configuration) == expected)
  }

  @Test("a spare follower remains spare until it overtakes a follower in the quorum")
  func ties() {
    var spares = SpareFollowers()
    let chosen = [[4, 5], [6, 6], [7, 6]].map { choose(&spares, $0, in: Configuration(voters: [1, 2, 3])) }
    #expect(chosen == [[2], [2], [3]])
  }
}
