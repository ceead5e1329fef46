import Vocabulary

/// Decides how long a leader keeps its log, and how fast it accepts writes, so that its followers can catch up.
///
/// Without it, a follower that is slower than the clients would need one snapshot after another (lesson 4). It only
/// delays requests and compactions, so it cannot affect safety.
struct CatchUpMonitor {
  /// The followers for which the leader keeps its log, and those for which it also slows down writes.
  private(set) var awaited: ServerSet = [], throttling: ServerSet = []
  /// The bytes of writes that the leader may accept now. A large write leaves a debt.
  var allowance = 0
  private(set) var lastUpdate: MonotonicInstant?
  private var followers: [ServerID: FollowerLag] = [:]
  /// The followers that have replied since the last update, and the snapshot offsets that they reported.
  private var replied: ServerSet = []
  private var received: [ServerID: Int] = [:]
  /// The size of the log through an index, while any follower is catching up.
  private var logSize: (bytes: Int, base: Index, through: Index)?
  private let settings: SnapshotSettings

  /// The time between updates.
  static let interval = Duration.milliseconds(5)
  /// The bytes per second that clients may always write. This is about half of `FollowerLag.minProgress`.
  static let minWriteRate = 1 << 17

  init(_ settings: SnapshotSettings) { self.settings = settings }

  var postponesCompaction: Bool { !awaited.isEmpty }
  var isThrottling: Bool { !throttling.isEmpty }

  /// Whether a follower is about to receive entries through `index`, and would need a snapshot without them.
  func awaitsEntries(through index: Index) -> Bool {
    followers.values.contains { follower in
      !follower.isBehind && follower.position < index && follower.lastReply - follower.lastProgress < Peer.maxSilence
    }
  }

  /// Records a message that the server is about to receive.
  mutating func observe(_ message: Message, from sender: ServerID) {
    if case .appendEntriesReply = message { replied.insert(sender) }
    guard case .installSnapshotReply(let reply) = message else { return }
    replied.insert(sender)
    if case .received(_, let bytes) = reply.outcome { received[sender] = bytes }
  }

  /// Whether `update` has anything to do.
  func needsUpdate(at now: MonotonicInstant) -> Bool {
    (!replied.isEmpty || !followers.isEmpty) && lastUpdate.map { $0 + Self.interval <= now } ?? true
  }

  /// Accounts for the replies and the time since the last update.
  mutating func update(_ status: Status, log: PersistentState, connected: ServerSet, at now: MonotonicInstant) {
    guard status.isLeader else { return self = CatchUpMonitor(settings) }
    for follower in status.followers where replied.contains(follower.id) {
      followers[follower.id, default: FollowerLag(follower, at: now)]
        .update(follower, received: received[follower.id], log: log, commitIndex: status.commitIndex, at: now)
    }
    // A server that is no longer a follower stays until it times out, in case the attempt to add it is repeated.
    followers = followers.filter { connected.contains($0.key) && now - $0.value.lastReply < Peer.maxSilence }
    awaited = ServerSet(followers.filter { $0.value.isCatchingUp }.keys)
    if awaited.isEmpty { logSize = nil } else if isTooLong(log) { awaited = [] }
    throttling = awaited.intersection(ServerSet(status.followers.map(\.id).filter { followers[$0]?.credit != nil }))
    refill(after: now - (lastUpdate ?? now))
    (replied, received, lastUpdate) = ([], [:], now)
  }

  /// Moves credit into the allowance. The credit is spread over two seconds, so that clients slow down gradually.
  private mutating func refill(after elapsed: Duration) {
    guard let credit = throttling.compactMap({ followers[$0]?.credit }).min() else { return allowance = 0 }
    let share = Int(Double(max(credit / 2, Self.minWriteRate)) * min(1, elapsed / .seconds(1)))
    let grant = max(0, share - max(0, allowance))
    allowance += grant
    for id in throttling { followers[id]?.spend(grant) }
  }

  /// Whether the log has outgrown what a catch-up can need, for example because a follower keeps starting over.
  private mutating func isTooLong(_ log: PersistentState) -> Bool {
    let (base, end) = (log.base.index, log.last.index)
    let known = logSize?.base == base ? logSize : nil
    let bytes = (known?.bytes ?? 0) + log.size(after: known?.through ?? base, through: end)
    logSize = (bytes, base, end)
    return bytes >= settings.maxLogSize && bytes / 4 >= max(settings.interval ?? 0, log.snapshot?.data.count ?? 0)
  }
}
