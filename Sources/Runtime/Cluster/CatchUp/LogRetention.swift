import Vocabulary

/// Decides how long a leader keeps its log for followers that are catching up.
///
/// Lesson 4 postpones compaction during a transfer, but under load a follower needs longer for the entries after the
/// snapshot. Only compaction waits for it. Clients never do (§5.3), so a slower follower stays behind.
struct LogRetention {
  /// Why the leader no longer keeps its log for a follower.
  enum EndReason { case caughtUp, disconnected, stalled, logTooLong }

  private struct Follower {
    var matchIndex: Index
    /// The most that it has acknowledged of a snapshot. Receiving the same bytes again is no progress.
    var received = (snapshot: LogPosition.origin, bytes: 0)
    var hasAdvanced = false
    /// When it counts as stalled, unless it advances.
    var deadline: MonotonicInstant
    var lastUpdate: MonotonicInstant
    var isBehind = false
  }

  /// The followers for which compaction is postponed.
  private(set) var awaited: ServerSet = []
  private var progressing: ServerSet = []
  private var followers: [ServerID: Follower] = [:]
  private var logSize = LogSize()
  private let settings: SnapshotSettings

  /// A follower that lacks more bytes is behind, until it lacks only a quarter of them.
  private static let maxLag = 16 << 20
  private static let maxStall = Duration.seconds(30)

  init(_ settings: SnapshotSettings) { self.settings = settings }

  var postponesCompaction: Bool { !awaited.isEmpty }

  /// Whether a follower is about to receive entries through `index`, and would need a snapshot without them.
  func awaitsEntries(through index: Index, in status: Status) -> Bool {
    status.followers.contains {
      progressing.contains($0.id) && followers[$0.id]?.isBehind == false && $0.matchIndex < index
    }
  }

  /// Records a message that the server is about to receive.
  mutating func observe(_ message: Message, from sender: ServerID) {
    guard case .installSnapshotReply(let reply) = message, case .received(let last, let bytes) = reply.outcome,
      let follower = followers[sender], (last, bytes) > follower.received
    else { return }
    followers[sender]?.hasAdvanced = true
    followers[sender]?.received = (last, bytes)
  }

  /// Accounts for the followers' progress, and returns those that are no longer awaited.
  mutating func update(
    _ status: Status, log: PersistentState, connected: ServerSet, at now: MonotonicInstant
  ) -> [(ServerID, EndReason)] {
    for follower in status.followers where connected.contains(follower.id) {
      update(follower, log: log, commitIndex: status.commitIndex, at: now)
    }
    // A server that is no longer a follower stays for a moment, in case the attempt to add it is repeated.
    followers = followers.filter { connected.contains($0.key) && now - $0.value.lastUpdate < Peer.maxSilence }
    progressing = ServerSet(followers.filter { now < $0.value.deadline }.keys)
    let before = awaited
    awaited = ServerSet(progressing.filter { followers[$0]?.isBehind == true })
    if !awaited.isEmpty, isTooLong(log) { awaited = [] }
    return before.subtracting(awaited).map { id in
      guard let follower = followers[id] else { return (id, .disconnected) }
      guard follower.isBehind else { return (id, .caughtUp) }
      return (id, progressing.contains(id) ? .logTooLong : .stalled)
    }
  }

  private mutating func update(
    _ latest: Status.Follower, log: PersistentState, commitIndex: Index, at now: MonotonicInstant
  ) {
    var follower = followers[latest.id] ?? Follower(matchIndex: .zero, deadline: now, lastUpdate: now)
    if follower.hasAdvanced || latest.matchIndex > follower.matchIndex || latest.matchIndex >= commitIndex {
      follower.deadline = now + Self.maxStall
    }
    follower.lastUpdate = now
    follower.hasAdvanced = false
    follower.matchIndex = latest.matchIndex
    let limit = follower.isBehind ? Self.maxLag / 4 : Self.maxLag
    follower.isBehind =
      latest.nextIndex <= log.base.index
      || log.size(after: latest.matchIndex, through: commitIndex, limit: limit) > limit
    followers[latest.id] = follower
  }

  private mutating func isTooLong(_ log: PersistentState) -> Bool {
    let bytes = logSize.update(log, through: log.last.index)
    let snapshotSize = log.snapshot?.data.count ?? 0
    // A small state is cheaper to send again than a long log is to keep.
    return bytes >= min(settings.logLimit(snapshotSize: snapshotSize), max(settings.maxLogSize / 4, 16 * snapshotSize))
  }
}
