import LogReplication
import Vocabulary

/// A leadership whose log may be compacted: a follower whose next entry the log no longer holds is sent the snapshot
/// (§7).
///
/// Each snapshot is sent at its follower's pace. It delays no other follower, and no heartbeat.
public struct CompactedReplication: Hashable, Sendable {
  /// What is sent from the log.
  private var replication: Replication
  /// The snapshots that are being sent, at most one for a follower.
  public private(set) var outgoing: [OutgoingSnapshot] = []
  /// For how many more heartbeats compaction waits.
  private var compactionDelay = 0
  private let settings: SnapshotSettings

  /// For how many heartbeats compaction waits after a reply about a snapshot.
  private static let longestDelay = 10

  /// A leadership that sends snapshots as the settings say.
  public init(_ replication: Replication, settings: SnapshotSettings) {
    self.replication = replication
    self.settings = settings
  }

  /// The servers to which a snapshot is being sent.
  public var snapshotReceivers: ServerSet { outgoing.reduce(into: []) { $0.insert($1.follower) } }

  /// What the leader knows of every follower's log.
  public var followers: [Progress] { replication.followers }

  /// The servers that the leader replicates to.
  public var servers: ServerSet { replication.servers }

  /// What the server shows of its followers.
  public var status: [Status.Follower] { replication.status }

  /// Replicates to exactly these servers from now on.
  public mutating func setFollowers(_ others: ServerSet, after last: LogPosition) {
    replication.setFollowers(others, after: last)
    outgoing.removeAll { !others.contains($0.follower) }
  }

  // MARK: Sending

  /// Sends every follower the entries that can be sent now, and commits those that can be committed.
  public mutating func replicate(_ log: inout Log, in configuration: Configuration, into effects: inout Effects) {
    replication.replicate(&log, in: configuration, into: &effects)
  }

  /// Sends every follower a heartbeat, and repeats the chunks that seem to be lost.
  public mutating func sendHeartbeats(from log: Log, into effects: inout Effects) {
    replication.sendHeartbeats(from: log, into: &effects)
    compactionDelay = max(0, compactionDelay - 1)
    for place in outgoing.indices where outgoing[place].heartbeatPassed() { sendChunk(at: place, into: &effects) }
  }

  /// Sends the snapshot to every follower whose next entry the log no longer holds, and ends the transfers that are not
  /// needed any more. A transfer that has begun goes on with its snapshot.
  public mutating func sendSnapshots(_ snapshot: Snapshot?, after base: LogPosition, into effects: inout Effects) {
    guard base > .origin || !outgoing.isEmpty else { return }
    // hole 4.11
    var lagging = ServerSet()
    for progress in followers where progress.nextIndex <= base.index { lagging.insert(progress.follower) }
    outgoing.removeAll { !lagging.contains($0.follower) }
    guard let snapshot else { return }
    for follower in lagging.subtracting(snapshotReceivers) {
      let number = replication.takeNumber()
      let transfer = OutgoingSnapshot(of: snapshot, to: follower, next: number)
      outgoing.append(transfer)
      let chunk = transfer.chunk(in: replication.term, number: number, size: settings.chunkSize)
      effects.send(.installSnapshot(chunk), to: follower)
    }
    // end of hole 4.11
  }

  private mutating func sendChunk(at place: Int, into effects: inout Effects) {
    let number = replication.takeNumber()
    outgoing[place].sent(number)
    let chunk = outgoing[place].chunk(in: replication.term, number: number, size: settings.chunkSize)
    effects.send(.installSnapshot(chunk), to: outgoing[place].follower)
  }

  // MARK: Replies

  /// Handles a follower's reply to an AppendEntries. A follower whose next entry the log no longer holds is sent the
  /// snapshot. A reply of another term is ignored: if the term is newer, this leadership is over.
  public mutating func receive(
    _ reply: AppendEntries.Reply, from follower: ServerID, _ log: inout Log, in configuration: Configuration,
    _ snapshot: Snapshot?, into effects: inout Effects
  ) {
    guard reply.term == replication.term else { return }
    replication.receive(reply, from: follower, &log, in: configuration, into: &effects)
    sendSnapshots(snapshot, after: log.base, into: &effects)
  }

  /// Handles a follower's reply to an InstallSnapshot: the next chunk is sent, or the follower continues with the log
  /// after the snapshot.
  ///
  /// A reply of another term, or about another snapshot than the one that is being sent, is an old one. A snapshot
  /// that is installed says about the follower's log what a matching AppendEntries says.
  ///
  /// Every reply of this term delays compaction for `longestDelay` heartbeats from now (`delaysCompaction`).
  public mutating func receive(
    _ reply: InstallSnapshot.Reply, from follower: ServerID, _ log: inout Log, in configuration: Configuration,
    _ snapshot: Snapshot?, into effects: inout Effects
  ) {
    // hole 4.12
    guard reply.term == replication.term else { return }
    compactionDelay = Self.longestDelay
    switch reply.outcome {
    case .received(let last, let bytes):
      let place = outgoing.firstIndex { $0.follower == follower && $0.snapshot.last == last && $0.covers(reply.number) }
      guard let place, outgoing[place].acknowledged(bytes, by: reply.number) else { return }
      sendChunk(at: place, into: &effects)
    case .installed(let index):
      outgoing.removeAll { $0.follower == follower && $0.snapshot.last.index <= index && $0.covers(reply.number) }
      let matched = AppendEntries.Reply(term: reply.term, number: reply.number, outcome: .matched(through: index))
      receive(matched, from: follower, &log, in: configuration, snapshot, into: &effects)
    case .refused: break
    }
    // end of hole 4.12
  }

  // MARK: Compaction

  /// Whether the log must stay as it is for now, because a follower is receiving a snapshot.
  ///
  /// The follower needs the entries after that snapshot next. If the leader discarded them meanwhile, the follower
  /// would need another snapshot as soon as it has this one, and so on for as long as clients send commands. So
  /// compaction waits while replies about a snapshot arrive, and for `longestDelay` heartbeats after the last one.
  ///
  /// The wait is bounded: a follower that does not reply delays nothing, and a log with `largestLog` bytes of entries
  /// is compacted anyway.
  public func delaysCompaction(of log: Log) -> Bool {
    // hole 4.13: return false
    compactionDelay > 0 && log.entries.reduce(0) { $0 + $1.size } < settings.largestLog
    // end of hole 4.13
  }
}
