import Checkers
import LabSuite
import LeaderElection
import Vocabulary

/// Checks every short sequence of calls to this lesson's components against the reference solution's results.
///
/// A `query` reads the state, a `step` changes it, and a `call` changes it and returns a result. Their labels are the
/// keys of the expected results in `Tables`, and `depth` is the length of the longest sequence. `at(1, 2)` is the log
/// position with term 1 and index 2, written 1.2.
enum ExhaustiveChecks {
  /// The state that the `Election` check explores.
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
    // `followed` is the leader that a follower knows of.
    check.query("role.followed") { $0.election.role.followed }

    check.step("start", if: { !$0.election.isLeader && $0.election.term < 3 }) { voter, _ in
      voter.election.start(in: voter.configuration)
    }
    for term: Term in [1, 2, 3] {
      // A server must pass a message's term to `observe`, which adopts a higher term, before it handles the message.
      let hasObservedTerm = { (voter: Voter) in term <= voter.election.term }
      let isResultSpecified = { (voter: Voter) in hasObservedTerm(voter) && !voter.election.isCandidate(in: term) }
      check.step("observe(\(term))") { voter, _ in voter.election.observe(term) }
      check.call("follow(S2, in: \(term))", if: hasObservedTerm) { voter, _ in voter.election.follow(2, in: term) }
      for (id, last) in [(2, at(1, 1)), (2, at(1, 2)), (3, at(1, 2)), (3, at(1, 3))] as [(ServerID, LogPosition)] {
        let request = RequestVote(term: term, last: last)
        check.call(
          "receiveRequestVote(term \(term), log ends at \(last), from: \(id), last: 1.2)", if: isResultSpecified
        ) {
          voter, _ in voter.election.receiveRequestVote(request, from: id, last: at(1, 2))
        }
      }
      for (id, granted) in [(2, true), (3, true), (3, false)] as [(ServerID, Bool)] {
        let reply = RequestVote.Reply(term: term, granted: granted)
        check.step("receiveRequestVoteReply(term \(term), granted: \(granted), from: \(id))", if: hasObservedTerm) {
          voter, _ in voter.election.receiveRequestVoteReply(reply, from: id, in: voter.configuration)
        }
      }
    }
    try check.run(on: "Election", against: .election, for: .voteRule)
  }

  /// The state that the `Elector` check explores.
  private struct Server: Hashable {
    var elector = Elector(1, recovering: PersistentState(term: 1), settings: ElectionSettings())
    var runningTimers: Set<Timer> = []
    var hasStarted = false
    let configuration: Configuration

    /// Handles an event. Canceling a timer that is not running is harmless, so cancellations are left out of `effects`,
    /// and show only in `runningTimers`.
    mutating func handle(into effects: inout Effects, _ event: (inout Elector, Configuration, inout Effects) -> Void) {
      var emitted = Effects()
      event(&elector, configuration, &emitted)
      var armEffects: [Timer: Effect] = [:]
      for effect in emitted.list {
        switch effect {
        case .arm(let timer, _):
          armEffects[timer] = effect
          runningTimers.insert(timer)
        case .disarm(let timer):
          armEffects[timer] = nil
          runningTimers.remove(timer)
        default: effects.append(effect)
        }
      }
      for effect in armEffects.values { effects.append(effect) }
      hasStarted = true
    }
  }

  static func elector() throws {
    let configurations = Configuration.samples + [Configuration(voters: [2]), .none]
    var check = ExhaustiveCheck(
      depth: 4, from: configurations.map { ("S1 is in term 1, in the configuration \($0)", Server(configuration: $0)) })
    check.query("isLeader") { $0.elector.isLeader }
    check.query("the running timers") { $0.runningTimers.map(\.description).sorted() }

    // "start" is the first event of every sequence, and occurs only there.
    func addEvent(
      _ label: String, if isAllowed: @escaping (Server) -> Bool,
      _ run: @escaping (inout Elector, Configuration, inout Effects) -> Void
    ) {
      check.step(label, if: { isAllowed($0) && $0.hasStarted == (label != "start") }) { $0.handle(into: &$1, run) }
    }

    // In each event's closure, $0 is the elector, $1 its configuration, and $2 the effects.
    addEvent("start", if: { _ in true }) { $0.start(in: $1, last: at(1, 2), into: &$2) }
    addEvent("startElection", if: { $0.elector.term < 3 }) { $0.startElection(in: $1, last: at(1, 2), into: &$2) }
    addEvent("stepDown", if: { $0.elector.isLeader }) { $0.stepDown(into: &$2) }
    for term: Term in [1, 2, 3] {
      let hasObservedTerm = { (server: Server) in term <= server.elector.term }
      let isResultSpecified = { (server: Server) in
        hasObservedTerm(server) && !server.elector.election.isCandidate(in: term)
      }
      addEvent("observe(\(term))", if: { _ in true }) { $0.observe(term, into: &$2) }
      addEvent("follow(S2, in: \(term))", if: hasObservedTerm) { _ = $0.follow(2, in: term, into: &$2) }
      for id: ServerID in [2, 3] {
        addEvent("receiveRequestVote(term \(term), from: \(id)), with equal logs", if: isResultSpecified) {
          $0.receiveRequestVote(RequestVote(term: term, last: at(1, 2)), from: id, last: at(1, 2), into: &$2)
        }
        addEvent("receiveRequestVoteReply(term \(term), granted, from: \(id))", if: hasObservedTerm) {
          $0.receiveRequestVoteReply(RequestVote.Reply(term: term, granted: true), from: id, in: $1, into: &$2)
        }
      }
    }
    try check.run(on: "Elector", against: .elector, for: .electionTimer)
  }
}

extension Election {
  /// A candidate may step down on a vote request from its own term, so the checks leave that request out.
  fileprivate func isCandidate(in term: Term) -> Bool {
    guard case .candidate = role else { return false }
    return self.term == term
  }
}
