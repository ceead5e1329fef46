import Checkers
import Simulator
import Vocabulary

/// Checks when lesson 7's servers start elections.
///
/// 1. A server that is not sticky replies to every PreVote.
/// 2. When a voter's election timer expires, it sends all other voters a PreVote. It starts an election instead only
///    if it is a quorum by itself, or if it refused a candidate with an outdated log in this term.
/// 3. A pre-candidate starts its election only when a quorum has granted its latest round.
/// 4. A voter starts an election on its leader's TimeoutNow, and marks the vote requests as part of a transfer.
struct CandidacyRules: Sendable {
  var conventions = Conventions.all

  /// A PreVote round. It lasts while the server's term, vote and role are those in `initialView`.
  private struct Round {
    let number: RequestNumber
    let initialView: ServerView
    var supporters: ServerSet
  }

  /// Each server's round, and the last term in which it refused an outdated log, indexed by server number minus one.
  private var rounds: [Round?]
  private var contestedTerms: [Term?]

  init(servers: Int) {
    rounds = Array(repeating: nil, count: servers)
    contestedTerms = Array(repeating: nil, count: servers)
  }

  mutating func check(_ step: Step) throws(Violation) {
    let serverIndex = step.server.number - 1
    guard let before = step.before, let after = step.after, let configuration = before.configuration else {
      rounds[serverIndex] = nil
      contestedTerms[serverIndex] = nil
      return
    }
    let startsElection = after.term > before.term && after.vote == step.server
    switch step.event {
    case .message(.preVote, let sender) where !step.isIgnoredVoteRequest:
      try conventions.require(
        !step.effects.isEmpty, .convention(.preVote),
        "\(step.server) is not sticky. Expected it to reply to the PreVote from \(sender), but it sent nothing.")
    case .message(.requestVote(let request), _), .message(.requestVoteInTransfer(let request), _):
      guard after.last > request.last else { break }
      if request.term == after.term { contestedTerms[serverIndex] = after.term }
    case .timer(.election) where !before.isLeader:
      try checkTimeout(step, startsElection: startsElection, before, after, configuration)
    case .message(.preVoteReply(let reply), let sender):
      try check(reply, from: sender, to: step.server, startsElection: startsElection, before, configuration)
    case .message(.timeoutNow(let request), let sender)
    where request.term == before.term && before.role == .follower(of: sender)
      && configuration.voters.contains(step.server):
      try conventions.require(
        startsElection && !step.sent.contains { $0.message.kind == .requestVote }, .convention(.leadershipTransfer),
        """
        Expected \(step.server) to react to the TimeoutNow from its leader, \(sender), by starting an election with \
        `requestVoteInTransfer`, but it \(startsElection ? "sent an ordinary RequestVote" : "started no election").
        """)
    default: break
    }
    if step.isChange, let initialView = rounds[serverIndex]?.initialView,
      (initialView.term, initialView.vote, initialView.role) != (after.term, after.vote, after.role)
    {
      rounds[serverIndex] = nil
    }
  }

  private mutating func checkTimeout(
    _ step: Step, startsElection: Bool, _ before: ServerView, _ after: ServerView, _ configuration: Configuration
  ) throws(Violation) {
    let id = step.server
    let serverIndex = step.server.number - 1
    guard !startsElection else {
      return try conventions.require(
        configuration.isQuorum([id]) || contestedTerms[serverIndex] == before.term, .convention(.preVote),
        "Expected \(id) to send PreVote requests when its election timer expired, but it started an election.")
    }
    var asked = ServerSet()
    for case (.preVote(let request), let voter) in step.sent where request.term == after.term.next {
      if request.last == after.last { asked.insert(voter) }
      rounds[serverIndex] = Round(number: request.number, initialView: after, supporters: [id])
    }
    let others = configuration.voters.subtracting([id])
    try conventions.require(
      !configuration.voters.contains(id) || !others.isEmpty && others.isSubset(of: asked), .convention(.preVote),
      """
      \(id) is a voter in \(configuration), and its election timer expired. Expected it to \
      \(others.isEmpty ? "start an election" : "ask \(others) for a PreVote in term \(after.term.next)"), with a log \
      that ends at \(after.last), but it asked \(asked).
      """)
  }

  private mutating func check(
    _ reply: PreVote.Reply, from voter: ServerID, to id: ServerID, startsElection: Bool, _ before: ServerView,
    _ configuration: Configuration
  ) throws(Violation) {
    let serverIndex = id.number - 1
    if reply.granted, reply.number == rounds[serverIndex]?.number { rounds[serverIndex]?.supporters.insert(voter) }
    let supporters = reply.term > before.term ? [] : rounds[serverIndex]?.supporters ?? []
    try conventions.require(
      !startsElection || configuration.isQuorum(supporters), .convention(.preVote),
      """
      \(id) has the configuration \(configuration), and only \(supporters) support its current PreVote round. \
      Expected it not to start an election, but it did.
      """)
  }
}
