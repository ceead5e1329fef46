import Holes
import Vocabulary

/// The server for lesson 1. It elects a leader, which then maintains its authority with heartbeats (§5.2).
///
/// There is no log yet: every log ends at `.origin`, and AppendEntries requests carry no entries. `Elector` implements
/// the election logic, and this type routes events to it. The servers in later lessons handle the same events in the
/// same order, which makes them easy to compare.
public struct ElectingServer: RaftServer {
  private var elector: Elector
  /// The most recent term in which this server became leader. Used to send the initial heartbeats once per term.
  private var ledTerm = Term.zero
  private let configuration: Configuration

  // MARK: Start

  /// Starts or restarts a server with the term and vote recovered from disk.
  public static func boot(
    _ id: ServerID, in configuration: Configuration, settings: Settings, from disk: DiskImage
  ) -> (ElectingServer, [Effect]) {
    var server = ElectingServer(
      elector: Elector(id, recovering: disk.savedState, settings: settings.election), configuration: configuration)
    var effects = Effects()
    server.elector.start(in: configuration, last: .origin, into: &effects)
    server.updateLeadership(into: &effects)
    return (server, effects.list)
  }

  /// The state that the host preserves across crashes: the term and the vote.
  public var persistent: PersistentState {
    PersistentState(term: elector.term, vote: elector.election.vote)
  }

  /// The server's current state, as defined in Figure 2.
  public var status: Status {
    Status(
      term: elector.term, vote: elector.election.vote, role: elector.election.role, last: .origin, commitIndex: .zero)
  }

  // MARK: Events

  /// Handles a message. The server checks every message for a newer term before dispatching it (§5.1).
  public mutating func receive(_ message: Message, from sender: ServerID) -> [Effect] {
    var effects = Effects()
    elector.observe(message.term, into: &effects)
    switch message {
    case .requestVote(let request):
      elector.receiveRequestVote(request, from: sender, last: .origin, into: &effects)
    case .requestVoteReply(let reply):
      elector.receiveRequestVoteReply(reply, from: sender, in: configuration, into: &effects)
    case .appendEntries(let request): receiveAppendEntries(request, from: sender, into: &effects)
    // Heartbeat replies matter only for their term. The remaining messages belong to later lessons.
    default: break
    }
    updateLeadership(into: &effects)
    return effects.list
  }

  /// Handles an expired timer.
  ///
  /// When the election timer expires, the server starts an election with `.origin` as its last log position. When the
  /// heartbeat timer expires on a leader, the server restarts that timer and sends heartbeats. It ignores all other
  /// timers, and it ignores the heartbeat timer if it is not the leader.
  public mutating func timerFired(_ timer: Timer) -> [Effect] {
    var effects = Effects()
    hole("1.14")
    updateLeadership(into: &effects)
    return effects.list
  }

  // MARK: Leading

  /// Sends the initial heartbeats as soon as the server wins an election, before another server times out (§5.2).
  private mutating func updateLeadership(into effects: inout Effects) {
    guard elector.isLeader, ledTerm < elector.term else { return }
    ledTerm = elector.term
    sendHeartbeats(into: &effects)
  }

  /// Sends a heartbeat to every other voter.
  ///
  /// A heartbeat is an `AppendEntries` request with the current term, no entries, `.origin` as its previous position,
  /// and a commit index of `.zero`.
  private func sendHeartbeats(into effects: inout Effects) {
    hole("1.15")
  }

  // MARK: Following

  /// Handles a heartbeat and always replies to it (Figure 2, AppendEntries RPC, step 1).
  ///
  /// If `Elector` accepts the sender as the current leader, the outcome is `.matched(through: .zero)`. Otherwise it is
  /// `.refused`. The reply carries this server's term, so a deposed leader learns of the newer term. Build the reply
  /// with `request.reply(_:in:)`, which copies the request number.
  private mutating func receiveAppendEntries(
    _ request: AppendEntries, from leader: ServerID, into effects: inout Effects
  ) {
    hole("1.16")
  }
}
