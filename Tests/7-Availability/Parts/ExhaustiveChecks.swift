import Availability
import Checkers
import LabSuite
import LeaderElection
import LogReplication
import Membership
import Vocabulary

/// Checks every short sequence of calls to this lesson's components against the expected results in `Tables`. A `step`
/// changes the state, a `call` also returns a result, and a `query` reads the state after each sequence. `depth` is the
/// maximum length of a sequence.
enum ExhaustiveChecks {
  /// The state of a server that may start PreVote rounds.
  private struct Server: Hashable {
    var candidacy = PreCandidacy()
    var election = Election(1, recovering: PersistentState(term: 3))
    /// The number of each round, which is up to the code under test.
    var rounds: [RequestNumber] = []
  }

  static func preCandidacy() throws {
    let last = at(2, 2)
    var check = ExhaustiveCheck(depth: 4, from: [("S1 is in term 3, and its log ends at \(last)", Server())])
    check.query("supporters") { $0.candidacy.supporters }
    check.query("hasSucceeded(in: {S1, S2, S3})") { $0.candidacy.hasSucceeded($0.election, in: voters([1, 2, 3])) }
    // A term is contested if this server has refused a candidate in it because of the candidate's log.
    check.query("isContested") { $0.candidacy.isContested($0.election) }
    check.step("election.observe(4)") { server, _ in server.election.observe(4) }
    check.step("election.follow(S2)") { server, _ in _ = server.election.follow(2, in: server.election.term) }
    // `ask` starts a PreVote round. These configurations have a learner, lack S1, and are joint.
    for configuration in Configuration.samples.dropFirst(2).prefix(3) {
      check.call("ask(in: \(configuration))", if: { $0.rounds.count < 2 }) { server, _ in
        var effects = Effects()
        var requests: [String] = []
        let earlierRounds = server.rounds
        server.candidacy.ask(server.election, last: last, in: configuration, into: &effects)
        for case .send(.preVote(let request), let voter) in effects.list {
          server.rounds = earlierRounds + [request.number]
          requests.append("a PreVote to \(voter) for term \(request.term) with the last position \(request.last)")
        }
        return requests.sorted()
      }
    }
    for (id, round, granted) in [(2, 1, true), (2, 1, false), (2, 2, true), (3, 2, true)] as [(ServerID, Int, Bool)] {
      let text = "receive(a reply to round \(round), granted: \(granted), from: \(id))"
      check.step(text, if: { round <= $0.rounds.count }) { server, _ in
        let reply = PreVote.Reply(term: server.election.term, number: server.rounds[round - 1], granted: granted)
        server.candidacy.receive(reply, from: id, server.election)
      }
    }
    for term: Term in [3, 4] {
      for position in [at(1, 3), at(2, 1), last, at(3, 1)] {
        check.step("observe(a RequestVote for term \(term) from a log that ends at \(position))") { server, _ in
          server.candidacy.observe(RequestVote(term: term, last: position), server.election, last: last)
        }
      }
    }
    try check.run(on: "PreCandidacy", against: .preCandidacy, for: .preVote)
  }

  static func quorumCheck() throws {
    var check = ExhaustiveCheck(depth: 6, from: [("The first period begins", QuorumCheck())])
    // The followers that have replied in this CheckQuorum period, and in this or the previous one.
    check.query("active") { $0.active }
    check.query("recentlyActive") { $0.recentlyActive }
    for id: ServerID in [2, 3] {
      check.step("receivedReply(from: \(id))") { periods, _ in periods.receivedReply(from: id) }
    }
    for configuration in Configuration.samples {
      check.call("endPeriod(of: S1, in: \(configuration))") { periods, _ in
        periods.endPeriod(of: 1, in: configuration)
      }
    }
    try check.run(on: "QuorumCheck", against: .quorumCheck, for: .quorumCheck)
  }

  /// A log, and the size of its uncommitted entries.
  private struct Backlog: Hashable {
    var log = Log([Entry(term: 1, .noop), Entry(term: 1, .command([1]))], after: at(1, 1), commitIndex: 2)
    var size: UncommittedSize

    init() { size = UncommittedSize(log) }
  }

  static func uncommittedSize() throws {
    var check = ExhaustiveCheck(depth: 5, from: [("The log has one uncommitted entry, of 18 bytes", Backlog())])
    check.query("bytes") { $0.size.bytes }
    for limit in [8, 26, 27] { check.query("admits(9, limit: \(limit))") { $0.size.admits(9, limit: limit) } }
    check.step("the log gets an entry of 9 bytes") { backlog, _ in backlog.log.append(Entry(term: 2, .noop)) }
    check.step("the log commits another entry, if it has one") { backlog, _ in
      var effects = Effects()
      backlog.log.commit(through: backlog.log.commitIndex.next, into: &effects)
    }
    check.step("update(from: log)") { backlog, _ in backlog.size.update(from: backlog.log) }
    try check.run(on: "UncommittedSize", against: .uncommittedSize, for: .flowControl)
  }

  /// The state of S1 as the leader of term 2.
  private struct Leader: Hashable {
    let log: Log
    let history: ConfigurationHistory
    var tenure: LeaderState

    init(in configuration: Configuration, committed: Index) {
      log = Log([Entry(term: 2, .noop), Entry(term: 2, .configuration(configuration))], commitIndex: committed)
      history = ConfigurationHistory(.none, log)
      tenure = LeaderState(Leadership(by: 1, in: 2, history, log, settings: Settings()), log)
    }
  }

  static func tenure() throws {
    let initialStates = Configuration.samples.flatMap { configuration in
      (Index(0)...2).map { committed in
        (
          "S1 leads term 2. Its log has a no-op and \(configuration), and is committed through index \(committed)",
          Leader(in: configuration, committed: committed)
        )
      }
    }
    var check = ExhaustiveCheck(depth: 2, from: initialStates)
    check.query("quorumCheck.active") { $0.tenure.quorumCheck.active }
    check.query("postponement(of: a no-op), with a limit of 50 bytes") {
      $0.tenure.postponement(of: Entry(term: 2, .noop), AvailabilitySettings(uncommittedBytes: 50))
    }
    for id: ServerID in [1, 2, 3] {
      check.query("refusal(ofTransferTo: \(id))") { $0.tenure.refusal(ofTransferTo: id, $0.history, $0.log) }
    }
    for change: MembershipChange in [.add(3), .remove(3), .replace(with: [1, 2])] {
      check.query("refusal(of: \(change))") { $0.tenure.refusal(of: change, $0.history, $0.log) }
    }
    for learners: ServerSet in [[], [1], [3], [3, 4], [1, 2], [1, 2, 3, 4]] {
      let refusal = { (leader: Leader) in
        leader.tenure.refusal(of: .setLearners(learners), leader.history, leader.log)
      }
      check.query("refusal(of: .setLearners(\(learners)))", refusal)
      check.query("history.current.changingLearners(to: \(learners))", if: { refusal($0) == nil }) {
        $0.history.current.changingLearners(to: learners)
      }
    }
    let isIdle = { (leader: Leader) in leader.tenure.refusal(ofTransferTo: 2, leader.history, leader.log) == nil }
    check.step("a transfer to S2 begins", if: isIdle) { leader, _ in
      leader.tenure.transfer = LeadershipTransfer(to: 2)
    }
    check.step("leadership.begin(.add(S4))", if: isIdle) { leader, _ in
      leader.tenure.leadership.begin(.add(4), leader.history, leader.log)
    }
    for (term, id) in [(1, 2), (2, 2), (3, 2), (2, 3)] as [(Term, ServerID)] {
      check.step("receivedReply(of: \(term), from: \(id))", if: { $0.history.current.members.contains(id) }) {
        leader, effects in
        leader.tenure.receivedReply(of: term, from: id, leader.log, into: &effects)
      }
    }
    try check.run(on: "LeaderState", against: .tenure, for: .leadershipTransfer)
  }
}
