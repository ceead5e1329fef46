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
  private let settings: SnapshotSettings

  /// How long compaction is postponed after an InstallSnapshot reply, in heartbeats.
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
    for place in outgoing.indices where outgoing[place].heartbeatPassed() { sendChunk(at: place, into: &effects) }
  }

  /// Starts a transfer to each follower that needs a snapshot, and cancels the transfers to all other followers. A
  /// follower needs a snapshot if its `nextIndex` is at or before `base`. If `snapshot` is nil, no transfer starts.
  ///
  /// For a new transfer, the leader allocates a request number and immediately sends the first chunk with that number.
  /// A transfer in progress continues with its original snapshot, even if `snapshot` is newer.
  public mutating func sendSnapshots(_ snapshot: Snapshot?, after base: LogPosition, into effects: inout Effects) {
    guard base > .origin || !outgoing.isEmpty else { return }
    hole("4.11")
  }

  /// Sends the current chunk of the transfer `outgoing[place]` with a new request number.
  private mutating func sendChunk(at place: Int, into effects: inout Effects) {
    let number = replication.takeNumber()
    outgoing[place].sent(number)
    let chunk = outgoing[place].chunk(in: replication.term, number: number, size: settings.chunkSize)
    effects.send(.installSnapshot(chunk), to: outgoing[place].follower)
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
    sendSnapshots(snapshot, after: log.base, into: &effects)
  }

  /// Handles an InstallSnapshot reply.
  ///
  /// A reply from another term is ignored. After any other reply, the leader postpones compaction for the next
  /// `maxDelay` heartbeats (see `delaysCompaction`), and then acts on the outcome:
  ///
  /// - `.received`: Sends another chunk if `OutgoingSnapshot.acknowledged` returns true. The reply is ignored as stale
  ///   unless it names the snapshot that this follower is receiving and the transfer `covers` the reply's request
  ///   number.
  /// - `.installed`: Ends the transfer to this follower, provided that the transfer `covers` the request number and its
  ///   snapshot ends at or before the reported index. Whether or not the transfer ends, the reply is then handled like
  ///   a successful AppendEntries reply with the same term and number, and a match through the reported index.
  /// - `.refused`: Requires no further action.
  public mutating func receive(
    _ reply: InstallSnapshot.Reply, from follower: ServerID, _ log: inout Log, in configuration: Configuration,
    _ snapshot: Snapshot?, into effects: inout Effects
  ) {
    hole("4.12")
  }

  // MARK: Compaction

  /// Returns whether compaction must be postponed because a follower is receiving a snapshot.
  ///
  /// After the snapshot, the follower needs the entries that follow it. If the leader had discarded them in the
  /// meantime, the follower would immediately need another snapshot, and the cycle would repeat for as long as clients
  /// send commands. Compaction therefore waits until `maxDelay` heartbeats have passed without an InstallSnapshot
  /// reply. `compactionDelay` is the number of heartbeats that remain.
  ///
  /// The delay is bounded in two ways. It expires if the follower stops replying, and a log whose entries total at
  /// least `settings.maxLogSize` bytes is always compacted.
  public func delaysCompaction(of log: Log) -> Bool {
    return hole("4.13", false)
  }
}
