import Availability
import Checkers
import LabSuite
import Simulator
import Testing
import Vocabulary

/// Behaviour tests: the last resort, and what keeps it from doing harm (braft's reset_peers).
@Suite("Forced resets")
struct ForcedResets {
  private let declaring = "When may a server declare the cluster, in which term, and what does it do next?"

  @Test("As long as there is a leader, no server declares another cluster", .graded("braft, reset_peers"))
  func refused() {
    lab.examine(servers: 3, seeds: 2) { cluster in
      let leader = try cluster.awaitReadiness()
      try cluster.run(for: .milliseconds(100))
      let term = cluster.term(leader)
      for id in cluster.servers {
        let answer = try cluster.resetPeers(to: [id], at: id)
        try require(
          answer == .refused(.leaderIsAlive), .latestConfiguration,
          """
          \(leader) leads. \(id) is asked to be a cluster by itself. Expected: \
          \(ChangeAnswer.refused(.leaderIsAlive)). It answers: \(answer?.description ?? "nothing").
          """,
          advice: declaring)
        let other = ServerID(id.number % 3 + 1)
        let second = try cluster.resetPeers(to: [other], at: id)
        try require(
          second == .refused(.notMember(id)), .latestConfiguration,
          """
          \(id) is asked to declare \(other) to be the cluster. Expected: refused, because \(id) would not belong to \
          it. It answers: \(second?.description ?? "nothing").
          """, advice: declaring)
      }
      try cluster.expectStays(leader, in: term, .stability, "Three requests for a reset were refused")
    }
  }

  @Test("What is left of a cluster goes on, in a newer term, and after a restart", .graded("braft, reset_peers"))
  func fenced() {
    durableLab.examine(servers: 5, seeds: 3, covering: .crash, .committedConfiguration) { cluster in
      let leader = try cluster.awaitReadiness()
      try cluster.run(for: .milliseconds(100))
      let (survivor, second) = (leader, ServerID(leader.number % 5 + 1))
      let lost = cluster.servers.subtracting([survivor, second])
      for id in lost { try cluster.crash(id) }
      try cluster.run(for: electionTimeout * 2)
      let term = cluster.term(survivor)
      let answer = try cluster.resetPeers(to: [survivor, second], at: survivor)
      try require(
        answer == .accepted && cluster.term(survivor) > term.next, .latestConfiguration,
        """
        \(lost) are lost, and \(survivor) was in term \(term). It declares itself and \(second) to be the cluster. \
        Expected: accepted, with a term for the configuration and one for the election. It answers \
        "\(answer?.description ?? "nothing")", and is in term \(cluster.term(survivor)).
        """, advice: declaring)
      for id: ServerID in [survivor, second] { try cluster.restart(id) }
      try cluster.run(for: .seconds(1))
      try cluster.commit(command("goes on"), by: [survivor, second])
    }
  }

  @Test("A server that is left alone leads at once", .graded("braft, reset_peers"))
  func alone() {
    lab.examine(servers: 3, covering: .crash) { cluster in
      let leader = try cluster.awaitReadiness()
      for id in cluster.servers where id != leader { try cluster.crash(id) }
      try cluster.run(for: electionTimeout * 2)
      try cluster.resetPeers(to: [leader], at: leader)
      try require(
        cluster.leads(leader) && cluster.commitIndex(leader) == cluster.status(leader)?.last.index,
        .latestConfiguration,
        """
        \(leader) declares itself to be the cluster. Expected: it leads at once, and has committed all of its log. Now \
        \(cluster.summary(of: [leader])), and has committed up to \(cluster.commitIndex(leader)) of \
        \(cluster.status(leader)?.last.index ?? .zero).
        """,
        advice: declaring)
    }
  }
}
