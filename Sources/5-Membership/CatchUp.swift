import LogReplication
import Vocabulary

/// Tracks new servers while they receive the log, before they become voters (thesis §4.2.1).
///
/// A voter with an empty log cannot help to commit entries until it has received the whole log, so adding one reduces
/// availability. The leader therefore replicates to new servers first, in *rounds* that all of them share. This type
/// decides when they are close enough to vote, and when the leader should give up. Its only clock is the heartbeat: a
/// round lasts one heartbeat interval for each heartbeat that passes during it.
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
    /// Whether the server has made progress, as `note` defines it, in the current window.
    var isActive = false
  }

  /// The result so far. It is `.ready` from the start if there are no new servers, and never changes once it is
  /// decided.
  public private(set) var verdict: Verdict
  /// The set of voters after the change.
  public let target: ServerSet
  /// The servers being added. Unlike lesson 7's learners, they need not be in any configuration.
  public let learners: ServerSet
  /// The progress of each server in `learners`.
  private var all: [Learner]
  private let minimumTimeout: Duration
  private let heartbeatInterval: Duration
  private let settings: MembershipSettings
  /// The leader's last log index at the start of the current round.
  private var goal: Index
  /// The number of the current round, counting from 1.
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

  /// Records a new server's progress after a reply, and ends the current round if it is complete (thesis §4.2.1).
  /// `last` is the leader's last log index. Only a reply ends a round, and it ends at most one.
  ///
  /// Unlike in the thesis, catch-up succeeds with the first round that is strictly shorter than the minimum election
  /// timeout. It fails, for all new servers, as soon as `settings.rounds` rounds have ended without success.
  public mutating func receivedReply(from server: ServerID, matchIndex: Index, snapshotBytes: Int, last: Index) {
    note(server, matchIndex, snapshotBytes)
    // hole 5.6
    // The goal stays fixed during a round. Under load, the end of the leader's log is a moving target.
    guard verdict == .undecided, all.allSatisfy({ $0.matchIndex >= goal }) else { return }
    if heartbeatInterval * age < minimumTimeout {
      // The servers lack only what the leader appended during this short round. Waiting for them to receive that should
      // delay commits no more than an election would.
      verdict = .ready
    } else if rounds >= settings.rounds {
      // The gap is not shrinking fast enough, and a change that never ends would block all later ones.
      verdict = .failed(learners)
    } else {
      // The next round covers the entries that were appended during this one, and is timed separately.
      rounds += 1
      goal = last
      age = 0
    }
    // end of hole 5.6
  }

  /// Records a server's progress, and marks the server active if it has advanced or has reached the goal.
  private mutating func note(_ server: ServerID, _ matchIndex: Index, _ snapshotBytes: Int) {
    guard let i = all.firstIndex(where: { $0.id == server }) else { return }
    let isFurther = matchIndex > all[i].matchIndex || snapshotBytes > all[i].snapshotBytes
    if isFurther || matchIndex >= goal { all[i].isActive = true }
    all[i].matchIndex = matchIndex
    all[i].snapshotBytes = snapshotBytes
  }

  /// Accounts for the passing of one heartbeat, and detects new servers that have stalled.
  ///
  /// From the start of catch-up, and regardless of the rounds, heartbeats form consecutive *windows* of
  /// `settings.timeoutHeartbeats` each. Every new server must make progress in every window. Otherwise catch-up fails
  /// with the last heartbeat of that window, for exactly the servers that made none.
  public mutating func heartbeatPassed() {
    // hole 5.7
    age += 1
    stretch += 1
    guard verdict == .undecided, stretch >= settings.timeoutHeartbeats else { return }
    // The limit on rounds cannot catch a server that is down, because its round never ends.
    var failed = ServerSet()
    for learner in all where !learner.isActive { failed.insert(learner.id) }
    if !failed.isEmpty { verdict = .failed(failed) }
    // Progress counts for one window only, or a server that advanced once and then crashed would never fail.
    stretch = 0
    for i in all.indices { all[i].isActive = false }
    // end of hole 5.7
  }
}
