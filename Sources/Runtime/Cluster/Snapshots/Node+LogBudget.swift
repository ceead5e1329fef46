import FileDisk
import Vocabulary

// Limits the logs of all groups together, in memory and on disk. Lesson 4's trigger knows only its own group's log.

extension Node {
  /// Requests snapshots from the groups with the most to free, until the others fit the budget. If the disk is nearly
  /// full even so, the process refuses its Redis clients' new data. Swift clients and a leader can still fill the disk.
  func enforceLogBudget() {
    let space = disk.space
    if let space, (space.free < space.reserve) != clients.isDiskFull {
      clients.isDiskFull.toggle()
      let state = clients.isDiskFull ? "warning: \(configuration.id) is" : "\(configuration.id) is no longer"
      log("\(state) low on disk space: \(space.free) bytes are free in \(configuration.folder)", topic: .diskSpace)
    }
    for hosted in servers where hosted.snapshots.unmeasuredBytes > 0 { hosted.measureSavings() }
    // The replicas of a typed service take their snapshots at the same entry, in order to compare them.
    guard let interval = configuration.settings.snapshots.interval, configuration.service != .typed else { return }
    // A single group keeps the lesson's trigger, which comes first unless data is deleted. Several groups get half an
    // interval, because a restart briefly holds both the journals and the entries.
    let budget = min(servers.count > 1 ? interval / 2 : min(interval, .max / 2) * 2, (space?.free ?? .max) / 2)
    let groups = servers.filter { $0.snapshots.isAutomatic && !$0.snapshots.isDue && $0.snapshots.job == nil }
    var total = groups.reduce(0) { $0 + $1.snapshots.savings }
    guard total > budget else { return }
    for hosted in groups.sorted(by: { $0.snapshots.savings > $1.snapshots.savings }) where total > budget {
      total -= hosted.snapshots.savings
      hosted.snapshots.request()
    }
  }
}

extension HostedServer {
  /// The size of the key-value store, if the host can inspect it.
  var storeSize: Int? { (server as? any StoreServer)?.storeSize }

  /// Measures what a snapshot would free: the applied entries, and the deleted data in the latest snapshot. It counts
  /// only if it is at least as much as the snapshot would write, which keeps the cost per entry constant (lesson 4).
  fileprivate func measureSavings() {
    let snapshotSize = server.persistent.snapshot?.data.count ?? 0
    let deleted = storeSize.map { max(0, (snapshots.storeSize ?? snapshotSize) - $0) } ?? 0
    let bytes = snapshots.logBytes + deleted
    snapshots.savings = bytes >= snapshotSize - deleted ? bytes : 0
    snapshots.unmeasuredBytes = 0
  }
}

extension NodeConfiguration {
  /// The settings of one group's server. If there are several, the host decides when they take snapshots, and they
  /// share the limit on the entries that are kept for slow followers.
  var groupSettings: Settings {
    var own = settings
    if groups > 1 { own.snapshots.interval = nil }
    own.snapshots.maxLogSize /= groups
    return own
  }
}

extension DiskSpace {
  /// The space that is kept free for the log, so that servers can still vote and clients can still delete keys.
  var reserve: Int { min(1 << 26, capacity / 8) }
}
