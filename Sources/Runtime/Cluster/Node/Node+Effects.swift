import FileDisk
import Vocabulary

// Performs the servers' effects on the disk, the network and the timers.

extension Node {
  /// Performs the pending effects. The writes of all groups share a sync.
  func performEffects() throws(ClusterFailure) {
    var all: [(schedule: GroupCommit.Schedule, of: GroupID)] = []
    for hosted in servers where !hosted.effects.isEmpty { all.append((hosted.takeEffects(), of: hosted.group)) }
    guard !all.isEmpty else { return }
    let round = all.compactMap { schedule, group in schedule.write.map { (write: $0, of: group) } }
    if !round.isEmpty { try checkFiles(round.map { $0.inFiles(of: $1).file }, inDepth: false) }
    try performDiskIO { () throws(DiskFailure) in
      for (schedule, group) in all { for effect in schedule.early { try perform(effect, of: group) } }
      network.flush()
      try writeTogether(round)
      for (schedule, group) in all { for effect in schedule.rest { try perform(effect, of: group) } }
    }
    network.flush()
    for (_, group) in all {
      registry.observe(durable: servers[group].markSynced(), in: group)
      if runtimeSettings.spareDelay > .zero { servers[group].chooseSpares(of: configuration.id) }
      logUnreachableMembers(of: servers[group])
      announceLeader(of: servers[group])
    }
    // A measurement is cheap, but too slow for every small write.
    for case .bytes(let bytes, _, _) in round.lazy.map(\.write) { space.unmeasured += bytes.count }
    let isShort = all.contains { servers[$0.of].admission.shortage.level > .none }
    let precision = min(space.step, configuration.maxStoreSize, configuration.settings.snapshots.interval ?? .max) / 32
    if isShort || space.needsCompaction || space.unmeasured + space.use.unapplied >= precision { enforceBudget() }
  }

  /// Tells the clients of a new leader, so that they resend their waiting calls without a timeout.
  private func announceLeader(of hosted: HostedServer<Server>) {
    guard let notice = hosted.takeNewLeader(as: configuration.id) else { return }
    clients.receive(notice, in: hosted.group)
    network.broadcast(notice.frame(in: hosted.group))
  }

  /// Performs each group's first write, followed by one sync for all of them.
  private func writeTogether(_ round: [(write: DiskWrite, of: GroupID)]) throws(DiskFailure) {
    guard !round.isEmpty else { return }
    try sharedJournal.write(round, on: &disk)
    try sync()
  }

  private func sync() throws(DiskFailure) {
    try disk.sync()
    if runtimeSettings.syncDelay > .zero { sleep(for: runtimeSettings.syncDelay) }
  }

  private func perform(_ effect: Effect, of group: GroupID) throws(DiskFailure) {
    switch effect {
    case .write(let write):
      try sharedJournal.checkpoint(on: &disk)
      try disk.perform(write.inFiles(of: group))
    case .sync: try sync()
    case .send(.installSnapshot(let chunk), let receiver):
      snapshotThrottle.add(chunk, of: group, to: receiver, at: configuration.now())
    case .send(let message, let receiver): send(message, of: group, to: receiver)
    case .respond(let response, let client): respond(response, to: client)
    case .arm(.work, _): servers[group].hasWork = true
    case .arm(let timer, let range):
      if timer == .election { servers[group].electionDelay = .zero }
      servers[group].timers[timer] = configuration.now() + random.duration(in: range)
    case .disarm(let timer): servers[group].timers[timer] = nil
    case .takeSnapshot: servers[group].snapshots.request()
    case .announce(let outcome): changeEnded(outcome, in: group)
    case .reportTransfer(let outcome): transferEnded(outcome, in: group)
    // The state machine is part of the server.
    case .apply, .restore: break
    }
  }

  private func send(_ message: Message, of group: GroupID, to receiver: ServerID) {
    if runtimeSettings.spareDelay > .zero, servers[group].spares.canDelay(message, to: receiver) {
      network.send(.message(message, in: group), to: receiver, within: runtimeSettings.spareDelay)
    } else {
      network.send(.message(message, in: group), to: receiver)
    }
  }

  private func respond(_ response: Response, to client: ClientID) {
    let origin = ClientIDAllocator.server(of: client)
    if origin != configuration.id {
      network.send(.response(response, to: client), to: origin)
    } else if !network.reply(.response(response, to: client), to: client) {
      clients.receive(response, from: configuration.id, to: client)
    }
  }
}
