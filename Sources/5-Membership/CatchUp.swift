import LogReplication
import Vocabulary

/// New servers that receive the log before they vote (thesis §4.2.1).
///
/// A voter with an empty log is a missing vote: nothing is committed with it until it has received everything. So the
/// leader sends it the log first, in rounds. A round ends when the new servers hold what the leader held as the round
/// began. When a round took less than an election timeout, the remaining gap is as small: then they may vote. When too
/// many rounds took longer, or a new server makes no progress, the change is given up.
public struct CatchUp: Hashable, Sendable {
  /// The state of the catch-up.
  public enum Verdict: Hashable, Sendable {
    /// It goes on.
    case undecided
    /// All new servers may vote.
    case ready
    /// These servers did not catch up.
    case failed(ServerSet)
  }

  /// How far a new server has come.
  private struct Learner: Hashable, Sendable {
    let id: ServerID
    var matchIndex = Index.zero
    var snapshotBytes = 0
    /// Whether it made progress in this stretch of heartbeats.
    var isActive = false
  }

  /// The state of the catch-up. Without new servers it is complete at once.
  public private(set) var verdict: Verdict
  /// The voters after the change.
  public let target: ServerSet
  /// The new servers.
  public let learners: ServerSet
  private var all: [Learner]
  private let minimumTimeout: Duration
  private let heartbeatInterval: Duration
  private let settings: MembershipSettings
  /// What the leader held when the round began.
  private var goal: Index
  private var rounds = 1
  /// Heartbeats since the round began.
  private var age = 0
  /// Heartbeats since the stretch began in which every new server must make progress.
  private var stretch = 0

  /// A catch-up that begins, with a leader's log that ends at `last`.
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

  /// Handles a reply of a new server, which may end a round. `matchIndex` and `snapshotBytes` say how far the server
  /// is, and the leader's log ends at `last`.
  ///
  /// The round ends when every new server holds what the leader held as it began. If the heartbeats of the round, at
  /// their interval, took less than the minimum election timeout, all are ready. Otherwise another round begins, up
  /// to `last`, as often as the settings allow. If the last round was too long as well, all new servers have failed.
  public mutating func receivedReply(from server: ServerID, matchIndex: Index, snapshotBytes: Int, last: Index) {
    note(server, matchIndex, snapshotBytes)
    // hole 5.6
    guard verdict == .undecided, all.allSatisfy({ $0.matchIndex >= goal }) else { return }
    if heartbeatInterval * age < minimumTimeout {
      verdict = .ready
    } else if rounds >= settings.rounds {
      verdict = .failed(learners)
    } else {
      rounds += 1
      goal = last
      age = 0
    }
    // end of hole 5.6
  }

  /// Notes how far a server is. It makes progress if it is further than before, or has reached the goal.
  private mutating func note(_ server: ServerID, _ matchIndex: Index, _ snapshotBytes: Int) {
    guard let place = all.firstIndex(where: { $0.id == server }) else { return }
    let isFurther = matchIndex > all[place].matchIndex || snapshotBytes > all[place].snapshotBytes
    if isFurther || matchIndex >= goal { all[place].isActive = true }
    all[place].matchIndex = matchIndex
    all[place].snapshotBytes = snapshotBytes
  }

  /// Notes that a heartbeat has passed. A new server that makes no progress within `patience` heartbeats has failed.
  ///
  /// Heartbeats are counted in stretches of that length. At the end of each, exactly those servers have failed that
  /// made no progress in it: a server that does not reply, or replies and stays where it is.
  public mutating func heartbeatPassed() {
    // hole 5.7
    age += 1
    stretch += 1
    guard verdict == .undecided, stretch >= settings.patience else { return }
    var failed = ServerSet()
    for learner in all where !learner.isActive { failed.insert(learner.id) }
    if !failed.isEmpty { verdict = .failed(failed) }
    stretch = 0
    for place in all.indices { all[place].isActive = false }
    // end of hole 5.7
  }
}
