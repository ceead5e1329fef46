import Holes
import LogReplication
import Vocabulary

/// The leader's replication state for a log that can be compacted. If the next entry for a follower has been discarded,
/// the leader sends its snapshot instead (§7).
///
/// Each transfer runs at the pace of its follower, and never delays heartbeats or other followers.
public struct CompactedReplication: Hashable, Sendable {
  /// Lesson 2's replication, which sends the entries that are still in the log.
  private var replication: Replication
  /// The snapshot transfers in progress, at most one per follower.
  public private(set) var outgoing: [OutgoingSnapshot] = []
  /// The number of heartbeats that must still pass before the log may be compacted.
  private var compactionDelay = 0
  /// The size in bytes of the leader's latest snapshot.
  private var snapshotSize = 0
  private let settings: SnapshotSettings

  /// How long compaction is postponed for the next InstallSnapshot reply, in heartbeats.
  private static let maxDelay = 10

  /// Adds snapshot transfers to `replication`.
  public init(_ replication: Replication, settings: SnapshotSettings) {
    self.replication = replication
    self.settings = settings
  }

  /// The followers that are receiving a snapshot.
  public var snapshotReceivers: ServerSet { outgoing.reduce(into: []) { $0.insert($1.follower) } }

  /// The replication progress of each follower.
  public var followers: [Progress] { replication.followers }

  /// The servers that the leader replicates to.
  public var servers: ServerSet { replication.servers }

  /// The state of each follower, as reported in `Status`.
  public var status: [Status.Follower] { replication.status }

  /// Replaces the set of followers, and cancels the transfers to any that were removed.
  public mutating func setFollowers(_ others: ServerSet, after last: LogPosition) {
    replication.setFollowers(others, after: last)
    outgoing.removeAll { !others.contains($0.follower) }
  }

  // MARK: Sending

  /// Sends each follower as many new entries as its window allows, and advances the commit index if possible.
  public mutating func replicate(_ log: inout Log, in configuration: Configuration, into effects: inout Effects) {
    replication.replicate(&log, in: configuration, into: &effects)
  }

  /// Sends each follower a heartbeat, and retransmits the chunks that have timed out.
  public mutating func sendHeartbeats(from log: Log, into effects: inout Effects) {
    replication.sendHeartbeats(from: log, into: &effects)
    compactionDelay = max(0, compactionDelay - 1)
    for i in outgoing.indices { outgoing[i].silence += 1 }
    // A follower that fails during its transfer must not keep a replaced snapshot in memory, or get it on its return.
    outgoing.removeAll { $0.isSilent && $0.snapshot.last < log.base }
    for i in outgoing.indices where outgoing[i].heartbeatPassed() { sendChunk(at: i, into: &effects) }
  }

  /// Sends the current chunk of the transfer `outgoing[i]` with a new request number.
  private mutating func sendChunk(at i: Int, into effects: inout Effects) {
    let number = replication.takeNumber()
    outgoing[i].sent(number)
    let chunk = outgoing[i].chunk(in: replication.term, number: number, size: settings.chunkSize)
    effects.send(.installSnapshot(chunk), to: outgoing[i].follower)
  }

  // MARK: Replies

  /// Handles an AppendEntries reply, and starts a transfer if the follower's next entry has been compacted.
  ///
  /// A reply from another term is ignored. If its term is higher, the server has already stepped down.
  public mutating func receive(
    _ reply: AppendEntries.Reply, from follower: ServerID, _ log: inout Log, in configuration: Configuration,
    _ snapshot: Snapshot?, into effects: inout Effects
  ) {
    guard reply.term == replication.term else { return }
    replication.receive(reply, from: follower, &log, in: configuration, into: &effects)
    guard let snapshot else { return }
    snapshotSize = snapshot.data.count
    // Start over for a follower that has returned, instead of waiting for a retransmission. If the snapshot is still the
    // same, the reply to the first chunk tells the leader where to resume.
    outgoing.removeAll { $0.follower == follower && $0.isSilent }
    for i in outgoing.indices where outgoing[i].follower == follower { outgoing[i].silence = 0 }
    updateTransfer(to: follower, snapshot, after: log.base, into: &effects)
  }

  /// Starts or cancels the transfer to a server that has just replied, given the `base` of the leader's log (§7).
  ///
  /// Afterward that server has a transfer exactly if it is a follower that cannot be served from the log, judging by
  /// its `nextIndex`. No other follower is affected: it may be down, and a snapshot would be outdated when it returns.
  ///
  /// A new transfer sends its first chunk at once, `covers` that request but no earlier one, and restarts the
  /// compaction delay. Transfers must finish even if the leader takes snapshots faster than it can send them.
  private mutating func updateTransfer(
    to follower: ServerID, _ snapshot: Snapshot, after base: LogPosition, into effects: inout Effects
  ) {
    hole("4.11")
  }

  /// Handles an InstallSnapshot reply. A reply from another term has no effect. Every other reply, even a stale one or
  /// a refusal, restarts the compaction delay.
  ///
  /// Replies can be delayed or duplicated, so this one may be left over from an earlier transfer, of the same snapshot
  /// or of another. A byte count matters only if it is about the snapshot that this follower is being sent, and answers
  /// a request of that transfer. The transfer then decides whether a chunk is due.
  ///
  /// An `.installed` reply completes a transfer only if it answers a request of that transfer, and its index covers
  /// that transfer's whole snapshot. Even if it completes none, it proves a match through its index, as an
  /// AppendEntries reply does, and the leader immediately sends the follower whatever it needs next.
  public mutating func receive(
    _ reply: InstallSnapshot.Reply, from follower: ServerID, _ log: inout Log, in configuration: Configuration,
    _ snapshot: Snapshot?, into effects: inout Effects
  ) {
    hole("4.12")
  }

  // MARK: Compaction

  /// Returns whether the leader must postpone compaction for the sake of a follower that is catching up from a
  /// snapshot. The paper has no such rule.
  ///
  /// Compaction waits until `maxDelay` heartbeats have passed since the latest InstallSnapshot reply or the start of
  /// the latest transfer, and at no other time. It never waits if the log's entries together have reached the size that
  /// `settings.logLimit` allows beside the leader's snapshot.
  public func delaysCompaction(of log: Log) -> Bool {
    return hole("4.13", false)
  }
}
