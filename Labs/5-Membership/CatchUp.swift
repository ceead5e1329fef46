import Holes
import LogReplication
import Vocabulary

/// Tracks new servers while they receive the log, before they become voters (thesis §4.2.1).
///
/// A voter with an empty log cannot help to commit entries until it has received the whole log, so adding one reduces
/// availability. The leader therefore replicates to new servers first, in rounds. A round ends when they have every
/// entry that the leader had at the start of the round. If a round takes less than an election timeout, the remaining
/// gap is small and the servers can become voters. The leader aborts the change if it reaches the maximum number of
/// rounds or if a new server stops making progress.
public struct CatchUp: Hashable, Sendable {
  /// Whether the new servers have caught up.
  public enum Verdict: Hashable, Sendable {
    /// The new servers are still catching up.
    case undecided
    /// All new servers have caught up and can become voters.
    case ready
    /// These servers failed to catch up.
    case failed(ServerSet)
  }

  /// The replication progress of one new server.
  private struct Learner: Hashable, Sendable {
    let id: ServerID
    var matchIndex = Index.zero
    var snapshotBytes = 0
    /// Whether the server has made progress in the current window of `timeoutHeartbeats` heartbeats.
    var isActive = false
  }

  /// The result so far. It is `.ready` from the start if there are no new servers, and never changes once it is
  /// decided.
  public private(set) var verdict: Verdict
  /// The set of voters after the change.
  public let target: ServerSet
  /// The servers being added.
  public let learners: ServerSet
  private var all: [Learner]
  private let minimumTimeout: Duration
  private let heartbeatInterval: Duration
  private let settings: MembershipSettings
  /// The leader's last log index at the start of the current round.
  private var goal: Index
  private var rounds = 1
  /// The number of heartbeats since the current round started.
  private var age = 0
  /// The number of heartbeats since the current progress window started (see `heartbeatPassed`).
  private var stretch = 0

  /// Starts the first round for a leader whose last log index is `last`.
  public init(of learners: ServerSet, for target: ServerSet, upTo last: Index, settings: Settings) {
    self.target = target
    self.learners = learners
    self.settings = settings.membership
    minimumTimeout = settings.election.minimumTimeout
    heartbeatInterval = settings.election.heartbeatInterval
    goal = last
    all = learners.map { Learner(id: $0) }
    verdict = learners.isEmpty ? .ready : .undecided
  }

  /// Records a new server's progress after a reply, and ends the round if it is complete and the verdict is still
  /// undecided. `last` is the leader's last log index.
  ///
  /// A round is complete when every new server has reached `goal`. Its duration is the number of heartbeats in the
  /// round times the heartbeat interval. If that is less than the minimum election timeout, the verdict is `.ready`.
  /// Otherwise a new round starts with `last` as its goal and an `age` of zero, unless all `settings.rounds` rounds
  /// have been used, in which case the verdict is `.failed` for all new servers.
  public mutating func receivedReply(from server: ServerID, matchIndex: Index, snapshotBytes: Int, last: Index) {
    note(server, matchIndex, snapshotBytes)
    hole("5.6")
  }

  /// Records a server's progress, and marks the server active if it has advanced or has reached the goal.
  private mutating func note(_ server: ServerID, _ matchIndex: Index, _ snapshotBytes: Int) {
    guard let place = all.firstIndex(where: { $0.id == server }) else { return }
    let isFurther = matchIndex > all[place].matchIndex || snapshotBytes > all[place].snapshotBytes
    if isFurther || matchIndex >= goal { all[place].isActive = true }
    all[place].matchIndex = matchIndex
    all[place].snapshotBytes = snapshotBytes
  }

  /// Counts one heartbeat toward the current round and the current progress window.
  ///
  /// Heartbeats are grouped into consecutive windows of `settings.timeoutHeartbeats` heartbeats. If the verdict is
  /// still undecided at the end of a window and some servers are not marked active, it becomes `.failed` for those
  /// servers. `note` marks a server active only if its reply shows that it has advanced or has reached the goal. Each
  /// window starts with no server marked active.
  public mutating func heartbeatPassed() {
    hole("5.7")
  }
}
