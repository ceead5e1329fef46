import Vocabulary

/// How far a responsive follower is behind its leader, and how much the clients may write until it has caught up.
///
/// A follower that lacks more than `maxLag` bytes gets *credit* for an eighth of them, and then for a third of all that
/// it acknowledges. Clients spend that credit. The follower thus catches up after receiving about 1.7 times what it
/// lacked, whatever its speed.
struct FollowerLag {
  private(set) var lastReply: MonotonicInstant
  private(set) var lastProgress: MonotonicInstant
  /// The end of the follower's log.
  private(set) var position: Index
  /// The bytes of the snapshot that it has acknowledged, or nil if it needs none.
  private var snapshotBytes: Int?
  /// The bytes that clients may still write, or nil if they need not wait.
  private(set) var credit: Int?
  /// The index at which it has caught up. This is fixed near the end, because it may always trail the commit index.
  private var goal: Index?
  /// The current measurement of its speed, and whether the previous one was below the minimum.
  private var period: (start: MonotonicInstant, bytes: Int)
  private var isTooSlow = false

  static let maxLag = 16 << 20
  private static let finalLag = 1 << 20
  /// A slower follower is left behind, so that a stuck disk cannot hold up the cluster for long.
  static let minProgress = (bytes: 8 << 20, time: Duration.seconds(30))
  /// A follower acknowledges almost nothing while it installs a snapshot, at this many bytes per second or more.
  static let minInstallationRate = 2 << 20

  init(_ follower: Status.Follower, at now: MonotonicInstant) {
    (lastReply, lastProgress, position, period) = (now, now, follower.position, (now, 0))
  }

  /// Whether it needs a snapshot, or has exceeded `maxLag` and not yet caught up.
  var isBehind: Bool { snapshotBytes != nil || credit != nil }
  /// Whether the leader should keep its log for this follower.
  var isCatchingUp: Bool { isBehind && !isTooSlow }

  /// Accounts for the follower's latest replies. `received` is the offset in a snapshot that they reported, if any.
  mutating func update(
    _ follower: Status.Follower, received: Int?, log: PersistentState, commitIndex: Index, at now: MonotonicInstant
  ) {
    let snapshotSize = follower.nextIndex <= log.base.index ? log.snapshot?.data.count : nil
    let hasInstalled = snapshotSize == nil && snapshotBytes != nil
    if !isBehind || hasInstalled { (period, isTooSlow) = ((now, 0), false) }
    // The leader may discover only after a few probes that the follower needs the snapshot too.
    if snapshotSize != nil, snapshotBytes == nil { (credit, goal) = (nil, nil) }
    let offset = snapshotSize.map { min($0, received ?? snapshotBytes ?? 0) }
    let progress = max(0, (offset ?? 0) - (snapshotBytes ?? 0)) + log.size(after: position, through: follower.position)
    (lastReply, position, snapshotBytes) = (now, follower.position, offset)
    if progress > 0 || position >= commitIndex { lastProgress = now }
    record(progress, at: now)

    func lag(limit: Int = .max) -> Int {
      (snapshotSize ?? 0) - (offset ?? 0) + log.size(after: position, through: commitIndex, limit: limit)
    }
    if credit == nil {
      if lag(limit: Self.maxLag) > Self.maxLag { credit = lag() / 8 }
    } else if snapshotSize == nil {
      if goal == nil, lag(limit: Self.finalLag) <= Self.finalLag { goal = commitIndex }
      if let goal, position >= goal { (credit, self.goal) = (nil, nil) }
    }
  }

  /// Deducts bytes that the clients may write.
  mutating func spend(_ bytes: Int) { credit = credit.map { max(0, $0 - bytes) } }

  private mutating func record(_ progress: Int, at now: MonotonicInstant) {
    if !isTooSlow { credit? += progress / 3 }
    period.bytes += progress
    let mayBeInstalling = progress < ChunkSizer.minSize
    let installation = Duration.seconds(mayBeInstalling ? (snapshotBytes ?? 0) / Self.minInstallationRate : 0)
    if period.bytes >= Self.minProgress.bytes {
      (period, isTooSlow) = ((now, 0), false)
    } else if now - period.start > Self.minProgress.time + installation {
      (period, isTooSlow) = ((now, 0), true)
    }
  }
}

extension Status.Follower {
  /// The end of the follower's log. Until it has reported a match, the leader's guess is the better estimate.
  fileprivate var position: Index { matchIndex > .zero || nextIndex == .zero ? matchIndex : nextIndex.advanced(by: -1) }
}
