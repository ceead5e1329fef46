import FileDisk
import Vocabulary

// Keeps all groups of a process within its `SpaceBudget`. Lesson 4's trigger knows only its own group's log.

extension Node {
  /// Estimates the memory of a state that the host cannot measure, at startup and after a snapshot.
  func updateExpansion() {
    let snapshot = servers[0].server.persistent.snapshot?.data ?? []
    let estimate = configuration.service == .typed ? SpaceBudget.expansion(ofJSON: snapshot) : 2
    space.expansion = servers[0].server.storeServer == nil ? estimate : nil
    enforceBudget()
  }

  /// Measures the groups that have changed, and acts on the result.
  func enforceBudget(renewingReports: Bool = false) {
    var total = SpaceUse()
    for hosted in servers {
      if hosted.space.hasChanged { hosted.measureSpace(expansion: space.expansion) }
      for part in [\SpaceUse.data, \.snapshot, \.journal, \.garbage, \.unapplied] {
        total[keyPath: part] += hosted.space.use[keyPath: part]
      }
    }
    let former = space.shortage
    let isSaving = servers.contains { $0.snapshots.unreleasedJob != nil }
    space.update(total, on: disk.space, owed: sharedJournal.length, duringSnapshot: isSaving)
    let shortage = space.shortage
    if (shortage.level == .none) != (former.level == .none) {
      let state = shortage.level == .none ? "is no longer low on \(former.of)" : "is low on \(shortage.of)"
      let sizes = "\(total.data) bytes of data; \(space.disk.free) bytes are free in \(configuration.folder)"
      log("\(shortage.level == .none ? "" : "warning: ")\(configuration.id) \(state): \(sizes)", topic: .space)
    }
    for hosted in servers { updateAdmission(of: hosted, shortage, renewingReport: renewingReports) }
    requestSnapshots()
  }

  /// Decides what a group refuses. A leader goes on while it and a quorum have space, and the others fall behind.
  private func updateAdmission(
    of hosted: HostedServer<Server>, _ own: (level: Shortage, of: String), renewingReport: Bool
  ) {
    let isLeader = hosted.durable?.isLeader == true
    var shortage = (level: own.level, reason: own.level == .none ? "" : "\(configuration.id) is low on \(own.of)")
    if own.level == .none, isLeader, hosted.space.use.snapshot >= configuration.maxStoreSize {
      shortage = (.full, "a group holds at most \(configuration.maxStoreSize) bytes")
    }
    if hosted.snapshots.installationRetry != nil { shortage.level = max(shortage.level, .overfull) }
    if renewingReport {
      hosted.space.reports = hosted.space.reports.filter { configuration.now() < $1.expiry }
      // Equal servers fill up together, so a full leader first gives its followers time to say so.
      let roomy = network.reachable.subtracting(hosted.space.peers(atLeast: .full)).subtracting([configuration.id])
      let isAlone = isLeader && own.level > .none && hosted.currentConfiguration.canDecide(with: roomy)
      hosted.space.ticksAlone = isAlone ? hosted.space.ticksAlone + 1 : 0
      if hosted.space.ticksAlone % 10 == 9 { transferLeadership(of: hosted, to: nil) }
    }
    for (peer, report) in hosted.space.reports where report.level > shortage.level && isLeader {
      let others = network.reachable.subtracting(hosted.space.peers(atLeast: report.level))
      guard hosted.currentConfiguration.voters.contains(peer), !hosted.currentConfiguration.canDecide(with: others)
      else { continue }
      shortage = (report.level, "\(peer) is low on memory or disk space")
    }
    let isNews = shortage.level != hosted.admission.shortage.level || (renewingReport && shortage.level > .none)
    hosted.admission.shortage = shortage
    if isNews { for peer in network.connected { reportSpace(of: hosted, to: peer) } }
  }

  func reportSpace(of hosted: HostedServer<Server>, to peer: ServerID) {
    let notice = Notice.space(hosted.admission.shortage.level, data: hosted.space.use.data)
    network.send(notice.frame(in: hosted.group), to: peer)
  }

  private func requestSnapshots() {
    let groups = servers.filter { $0.snapshots.isAutomatic && !$0.snapshots.isDue && $0.snapshots.job == nil }
    guard let interval = configuration.settings.snapshots.interval else { return }
    for hosted in groups where hosted.needsSnapshotToRecover(within: space) { hosted.snapshots.request() }
    guard space.canCompact else { return }
    limit(groups, to: space.maxGarbage, by: \.space.use.garbage)
    // The replicas of a typed service take their other snapshots at the same entry, in order to compare them.
    guard configuration.service != .typed else { return }
    // A single group keeps the lesson's trigger, which comes first unless data is deleted. Several groups get half an
    // interval, because a restart briefly holds both the journals and the entries.
    limit(groups, to: servers.count > 1 ? interval / 2 : min(interval, .max / 2) * 2, by: \.space.savings)
  }

  /// Requests snapshots from the groups with the most to free, until the others fit a budget.
  private func limit(_ groups: [HostedServer<Server>], to budget: Int, by savings: (HostedServer<Server>) -> Int) {
    var total = groups.reduce(0) { $0 + savings($1) }
    guard total > budget else { return }
    for hosted in groups.sorted(by: { savings($0) > savings($1) }) where total > budget {
      total -= savings(hosted)
      hosted.snapshots.request()
    }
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
