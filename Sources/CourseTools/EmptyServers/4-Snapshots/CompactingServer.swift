import Vocabulary

// The suite `Safety` earns no points, but harm caps your mark, and a broken rule limits it. It repeats the safety
// scenarios of labs 1 and 2 on your server. Later labs also rely on these promises, so each is such a rule:
//
// - As in lab 2, `persistent`, `propose` and `.apply` are accurate. `persistent` includes the snapshot.
// - `.restore` reports every snapshot that replaces the state, at startup too, and even if its data is empty.
// - As in lab 2, a leader restarts as a follower.

// A safe, working solution needs the following, besides the paper. Each item names its tests and their points. Optional
// refinements are at the end of this file.
//
// - Request snapshots on every server, through the last applied entry, and never if the interval is nil.
//   [Compacting/policy, Compacting/request, Compacting/never: 6 points]
// - Accept an AppendEntries request that starts before the base, and store its entries after the base.
//   [Compacting/late, Compacting/over, CatchingUp/lostReplies: 9 points]
// - As in lab 2, keep committing while commands arrive without a pause.
//   [CatchingUp/steadyLoad: 3 points]
// - When you install a snapshot, discard the log unless it contains the snapshot's last entry.
//   [Installing/conflict: 2 points]
// - Reply to each chunk with the number of contiguous bytes received, or with `.installed`.
//   [Installing/whole, Installing/two: 3 points]
// - Discard a partial snapshot as soon as the term changes.
//   [Installing/leaderIsGone: 1 point]
// - Support a cluster of one, which gets no replies: count the server's own vote and entries at once.
//   [Compacting/basic, Restarts/start: 3 points]
// - Ignore a `compact` call at or below the base. A leader's snapshot can overtake the one that the host is taking.
//   [Installing/whole: 2 points]
// - Never change a vote within a term, even after losing the election. Lab 3's journal treats that as damage.
//   [Restarts/anywhere, LongRuns/faults: 6 points]

/// Lesson 4's server, which bounds the size of its log by replacing old entries with a snapshot of the state machine
/// (§7). The design is up to you.
///
/// Election and replication work as in lesson 2. Lesson 3's `Durable` saves the state that `persistent` returns,
/// including the snapshot.
public struct CompactingServer: CompactedLog {
  /// Starts or restarts a server. `disk.savedState` is the value that `persistent` had before the crash.
  ///
  /// If there is a snapshot, load it into the state machine with `.restore` before you apply any entry.
  public static func boot(
    _ id: ServerID, in configuration: Configuration, settings: Settings, from disk: DiskImage
  ) -> (CompactingServer, [Effect]) {
    (CompactingServer(), [])
  }

  /// The state that must survive a crash: the term, the vote, the latest snapshot, and the entries after the snapshot.
  public var persistent: PersistentState { PersistentState() }

  /// The server's state, as defined in Figure 2. While a follower needs the snapshot, its `nextIndex` must refer to an
  /// entry that has been compacted.
  public var status: Status {
    Status(term: .zero, vote: nil, role: .follower(of: nil), last: .origin, commitIndex: .zero)
  }

  /// The position just before the first entry in the log: the snapshot's last entry, or `.origin` without a snapshot.
  public var base: LogPosition { .origin }

  /// Handles the messages of lesson 2, plus InstallSnapshot and its reply (Figure 13).
  ///
  /// If the next entry for a follower has been compacted, the leader sends its snapshot in chunks of
  /// `settings.snapshots.chunkSize` bytes (at least one). It sends each chunk when the previous one is acknowledged. It
  /// retransmits an unacknowledged chunk after a few heartbeats, then at increasing intervals. A transfer continues
  /// with its original snapshot, even if the leader takes a newer one.
  ///
  /// A follower never combines chunks of different snapshots or leaders. If its log contains the snapshot's last entry,
  /// it keeps the entries that follow. It may then reply `.installed` at once, and commit through that entry.
  public mutating func receive(_ message: Message, from sender: ServerID) -> [Effect] { [] }

  /// Handles the expiry of a timer that the server armed: `.election` or `.heartbeat`.
  public mutating func timerFired(_ timer: Timer) -> [Effect] { [] }

  /// Appends a command to the log and starts replicating it immediately, if this server is the leader.
  public mutating func propose(_ command: [UInt8]) -> (Proposal, [Effect]) { (.refused(leader: nil), []) }

  /// Replaces the log through `index` with a snapshot of the state machine.
  ///
  /// The server requests a snapshot with `.takeSnapshot` when the total size of the entries committed since its last
  /// request reaches a threshold. The threshold is `settings.snapshots.interval` bytes or the size of the latest
  /// snapshot, whichever is larger. The host may also call this method without a request.
  ///
  /// A leader postpones compaction for ten heartbeats after every InstallSnapshot reply, including the last reply of a
  /// transfer, unless its log has reached `settings.snapshots.maxLogSize` bytes. Like the reference solution, it may
  /// also wait after it starts a transfer, and until the log has reached `settings.snapshots.logLimit`.
  public mutating func compact(through index: Index, _ data: [UInt8]) -> (Compaction, [Effect]) {
    (.outdated(by: base), [])
  }
}

// Optional refinements. The comments above describe a solution that has them all, but it is safe and works without
// them. Omitting one fails only the tests that it names.
//
// - Request snapshots with the threshold that is described at `compact`.
//   [Compacting/interval, Compacting/restart, Compacting/again: 6 points]
// - Return the answer that `Compaction` specifies, and refuse an uncommitted snapshot, which no correct host takes.
//   [Compacting/refusals: 2 points]
// - Postpone compaction during a transfer, as described at `compact`. Otherwise a follower may need one snapshot after
//   another, and never catch up under load.
//   [Sending/compactionWaits, CatchingUp/underLoad, CatchingUp/goesDown: 6 points]
// - Send chunks of the configured size, and back off when resending one, so that heartbeats get through a slow link.
//   [Sending/chunkSize, Sending/slowLink: 4 points]
// - Send a snapshot only to a follower that needs it, to several followers at once, and not across terms.
//   [Sending/ahead, Sending/several, Sending/forgets: 3 points]
// - Send the next entries as soon as the snapshot is acknowledged. Number all requests as in lesson 2.
//   [Sending/takesOver: 1 point]
// - Every handler follows the conventions of lessons 1 and 2, such as those for timers, terms and commit indexes.
//   [Installing/patience, Installing/oldTerm: 4 points]
