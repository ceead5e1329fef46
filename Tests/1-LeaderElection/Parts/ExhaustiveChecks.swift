import Checkers
import LabSuite
import LeaderElection
import Vocabulary

/// Checks every short sequence of calls to this lesson's components.
enum ExhaustiveChecks {
  private struct Voter: Hashable {
    var election = Election(1, recovering: PersistentState(term: 1))
    let configuration: Configuration
  }

  static func election() throws {
    let configurations = Configuration.samples.filter { $0.voters.contains(1) } + [Configuration(voters: [1, 2, 3, 4])]
    var check = ExhaustiveCheck(
      depth: 4,
      from: configurations.map { ("S1 starts in term 1, in the configuration \($0)", Voter(configuration: $0)) })
    check.query("term") { $0.election.term }
    check.query("vote") { $0.election.vote }
    check.query("isLeader") { $0.election.isLeader }
    check.query("role.followed") { $0.election.role.followed }
    check.step("start", if: { !$0.election.isLeader && $0.election.term < 3 }) { voter, _ in
      voter.election.start(in: voter.configuration)
    }
    for term: Term in [1, 2, 3] {
      let isObserved = { (voter: Voter) in term <= voter.election.term }
      let isSpecified = { (voter: Voter) in isObserved(voter) && !voter.election.isCandidate(in: term) }
      check.step("observe(\(term))") { voter, _ in voter.election.observe(term) }
      check.call("follow(S2, in: \(term))", if: isObserved) { voter, _ in voter.election.follow(2, in: term) }
      for (id, last) in [(2, at(1, 1)), (2, at(1, 2)), (3, at(1, 2)), (3, at(1, 3))] as [(ServerID, LogPosition)] {
        let request = RequestVote(term: term, last: last)
        check.call("receiveRequestVote(term \(term), log ends at \(last), from: \(id), last: 1.2)", if: isSpecified) {
          voter, _ in voter.election.receiveRequestVote(request, from: id, last: at(1, 2))
        }
      }
      for (id, granted) in [(2, true), (3, true), (3, false)] as [(ServerID, Bool)] {
        let reply = RequestVote.Reply(term: term, granted: granted)
        check.step("receiveRequestVoteReply(term \(term), granted: \(granted), from: \(id))", if: isObserved) {
          voter, _ in voter.election.receiveRequestVoteReply(reply, from: id, in: voter.configuration)
        }
      }
    }
    try check.run(on: "Election", against: .election, for: .voteRule)
  }

  private struct Server: Hashable {
    var elector = Elector(1, recovering: PersistentState(term: 1), settings: ElectionSettings())
    var running: Set<Timer> = []
    var hasStarted = false
    let configuration: Configuration

    /// Handles an event. Canceling a timer that is not running is harmless, so cancellations show only in `running`.
    mutating func handle(into effects: inout Effects, _ event: (inout Elector, Configuration, inout Effects) -> Void) {
      var all = Effects()
      event(&elector, configuration, &all)
      var armed: [Timer: Effect] = [:]
      for effect in all.list {
        switch effect {
        case .arm(let timer, _): (armed[timer], running) = (effect, running.union([timer]))
        case .disarm(let timer): (armed[timer], running) = (nil, running.subtracting([timer]))
        default: effects.append(effect)
        }
      }
      for effect in armed.values { effects.append(effect) }
      hasStarted = true
    }
  }

  static func elector() throws {
    let configurations = Configuration.samples + [Configuration(voters: [2]), .none]
    var check = ExhaustiveCheck(
      depth: 4, from: configurations.map { ("S1 is in term 1, in the configuration \($0)", Server(configuration: $0)) })
    check.query("isLeader") { $0.elector.isLeader }
    check.query("the running timers") { $0.running.map(\.description).sorted() }
    func event(
      _ text: String, if isAllowed: @escaping (Server) -> Bool,
      _ run: @escaping (inout Elector, Configuration, inout Effects) -> Void
    ) {
      check.step(text, if: { isAllowed($0) && $0.hasStarted == (text != "start") }) { $0.handle(into: &$1, run) }
    }
    event("start", if: { _ in true }) { $0.start(in: $1, last: at(1, 2), into: &$2) }
    event("startElection", if: { $0.elector.term < 3 }) { $0.startElection(in: $1, last: at(1, 2), into: &$2) }
    event("stepDown", if: { $0.elector.isLeader }) { $0.stepDown(into: &$2) }
    for term: Term in [1, 2, 3] {
      let isObserved = { (server: Server) in term <= server.elector.term }
      let isSpecified = { (server: Server) in isObserved(server) && !server.elector.election.isCandidate(in: term) }
      event("observe(\(term))", if: { _ in true }) { $0.observe(term, into: &$2) }
      event("follow(S2, in: \(term))", if: isObserved) { _ = $0.follow(2, in: term, into: &$2) }
      for id: ServerID in [2, 3] {
        event("receiveRequestVote(term \(term), from: \(id)), with equal logs", if: isSpecified) {
          $0.receiveRequestVote(RequestVote(term: term, last: at(1, 2)), from: id, last: at(1, 2), into: &$2)
        }
        event("receiveRequestVoteReply(term \(term), granted, from: \(id))", if: isObserved) {
          $0.receiveRequestVoteReply(RequestVote.Reply(term: term, granted: true), from: id, in: $1, into: &$2)
        }
      }
    }
    try check.run(on: "Elector", against: .elector, for: .electionTimer)
  }
}

extension Election {
  /// A candidate may give up when it hears of a rival in its term, so the checks leave that request out.
  fileprivate func isCandidate(in term: Term) -> Bool { if case .candidate = role { self.term == term } else { false } }
}
