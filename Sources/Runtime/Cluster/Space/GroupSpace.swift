import Vocabulary

/// What the host knows about the space that one group takes, here and on its other servers.
struct GroupSpace {
  var use = SpaceUse()
  /// Whether the server has had effects since it was measured.
  var hasChanged = true
  /// What a snapshot would free, or 0 if it would write more. That keeps the cost per entry constant (lesson 4).
  var savings = 0
  /// The least backlog since the server started. The log that it starts with is in memory anyway.
  var oldBacklog = Int.max
  /// The data in a leader's snapshot, while that is being received or installed.
  var incoming = 0
  /// For how many heartbeats the server has been a full leader, although the other voters could go on without it.
  var ticksAlone = 0
  /// The peers' latest `SPACE` notices.
  var reports: [ServerID: (level: Shortage, data: Int, expiry: MonotonicInstant)] = [:]
  fileprivate var sizes = (applied: LogSize(), all: LogSize())

  func peers(atLeast level: Shortage) -> ServerSet { ServerSet(reports.filter { $0.value.level >= level }.keys) }
}

extension HostedServer {
  func measureSpace(expansion: Int?) {
    let log = server.persistent
    let keys = server.storeServer?.store.keys
    let saved = log.snapshot?.data.count ?? 0
    let applied = space.sizes.applied.update(log, through: durable?.commitIndex ?? .zero)
    let all = space.sizes.all.update(log, through: log.last.index)
    // A log that cannot be compacted counts as data.
    let size = snapshots.isAutomatic && snapshots.failure == nil ? keys?.size ?? saved : saved + all
    // A key takes about 120 bytes of memory beyond its size, but in only one of the state's copies.
    space.use = SpaceUse(
      data: size * (expansion ?? 1) + 40 * (keys?.count ?? 0), snapshot: size, journal: saved + all,
      garbage: max(0, saved + applied - size), unapplied: all - applied)
    let deleted = keys == nil ? 0 : max(0, saved - size)
    space.savings = applied + deleted >= saved - deleted ? applied + deleted : 0
    space.oldBacklog = min(space.oldBacklog, all - applied)
    if snapshots.incoming == nil, snapshots.job == nil, messages.isEmpty { space.incoming = 0 }
    space.hasChanged = false
  }

  /// Whether a snapshot could end a shortage. Only a snapshot shows that an opaque state has shrunk, and only a
  /// snapshot lets an overfull follower skip the entries that added the deleted data.
  func needsSnapshotToRecover(within budget: SpaceBudget) -> Bool {
    guard case let use = space.use, use.garbage > 0 else { return false }
    // If the last snapshot was too large for memory, wait for client writes, which can only shrink the state.
    let mayFit = budget.canCompact || termStart.distance(to: durable?.commitIndex ?? .zero) >= 2
    if budget.expansion != nil, admission.shortage.level > .none { return mayFit }
    return (durable?.followers ?? []).contains { follower in
      guard budget.canCompact, let report = space.reports[follower.id], report.level >= .overfull else { return false }
      guard follower.nextIndex <= server.base.index else { return use.data < report.data / 8 * 7 }
      return use.snapshot < (server.persistent.snapshot?.data.count ?? 0) / 8 * 7
    }
  }
}
