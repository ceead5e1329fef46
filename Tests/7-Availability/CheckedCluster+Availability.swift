import Availability
import Checkers
import LabSuite
import Persistence
import Simulator
import Vocabulary

/// The lab of this lesson.
let lab = Lab<Submitted<AvailableServer>>(lesson: 7)

/// The same for servers that write their persistent state to their disks.
let durableLab = Lab<Submitted<Durable<AvailableServer>>>(lesson: 7)

/// A cluster of this lesson's servers.
typealias Cluster = CheckedCluster<Submitted<AvailableServer>>

/// The configuration of these voters and learners.
func voters(_ voters: ServerSet, learners: ServerSet = []) -> Configuration {
  Configuration(voters: voters, learners: learners)
}

/// The maximum election timeout of the settings that no test changes.
let electionTimeout = ElectionSettings().timeout.upperBound

/// Steps of stories in which servers ask before they start an election.
extension CheckedCluster where Server: LeadershipTransferring {
  /// The candidate's timer runs out, and it requests all votes, because these voters would vote for it.
  mutating func campaign(_ candidate: ServerID, with voters: ServerSet) throws {
    let term = self.term(candidate)
    try fire(.election, of: candidate)
    for voter in voters where self.term(candidate) == term { try ask(voter, by: candidate) }
    try require(
      self.term(candidate) == term.next, .preVote,
      """
      \(candidate) asked in term \(term), and \(voters) would vote for it. Expected: it starts an election in term \
      \(term.next). It is in term \(self.term(candidate)).
      """)
  }

  /// A PreVote arrives, and then the reply.
  mutating func ask(_ voter: ServerID, by candidate: ServerID) throws {
    try deliver(.preVote, from: candidate, to: voter)
    try deliver(.preVoteReply, from: voter, to: candidate)
  }

  /// The candidate asks these voters first, then it has their votes, and leads.
  mutating func elect(_ candidate: ServerID, with voters: ServerSet) throws {
    try campaign(candidate, with: voters)
    for voter in voters { try exchange(.requestVote, from: candidate, to: voter) }
    try require(
      leads(candidate), .liveness,
      "\(candidate) has the votes of \(voters) and its own. Expected: it leads. It does not.")
  }
}

extension CheckedCluster where Server: Reconfigurable {
  /// The latest configuration that is committed.
  var committedConfiguration: Configuration {
    for entry in committed.reversed() {
      if case .configuration(let configuration) = entry.content { return configuration }
    }
    return simulation.configuration
  }

  /// Waits for a leader that all running voters follow, and that has committed all of its log.
  @discardableResult
  mutating func awaitReadiness(within limit: Duration = .seconds(5)) throws -> ServerID {
    let isReady = try run(
      until: { cluster in
        guard let leader = cluster.leader, let status = cluster.status(leader), status.last.index > .zero else {
          return false
        }
        return status.last.term == status.term && status.commitIndex == status.last.index
      }, within: limit)
    guard isReady, let leader else {
      throw Violation(
        .liveness,
        """
        Expected: within \(limit) a leader that has committed all of its log. There is none: \(summary(of: running)).
        """)
    }
    return leader
  }

  /// Requests a change that the leader has to accept, and waits until this configuration is committed.
  mutating func make(
    _ change: MembershipChange, at leader: ServerID, _ expected: Configuration, within limit: Duration = .seconds(3)
  ) throws {
    let answer = try self.change(change, at: leader)
    try require(
      answer == .accepted, .changesComplete,
      """
      \(leader) leads and is asked to \(change). Expected: accepted. It answers: \(answer?.description ?? "nothing").
      """,
      advice: "Which reasons to refuse a change apply at this moment?")
    let isMade = try run(until: { $0.committedConfiguration == expected }, within: limit)
    try require(
      isMade, .changesComplete,
      """
      \(leader) was asked to \(change). Expected within \(limit): \(expected) is committed. It is \
      \(committedConfiguration).
      """)
  }

  /// Fails unless a leader has stayed, in its term.
  func expectStays(_ leader: ServerID, in term: Term, _ property: Property, _ story: String) throws {
    try require(
      self.leader == leader && self.term(leader) == term, property,
      "\(story). Expected: \(leader) leads term \(term). Now \(summary(of: running)).")
  }
}
