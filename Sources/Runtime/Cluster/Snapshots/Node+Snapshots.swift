import Vocabulary

// Schedules the groups' snapshots, and reports what they reveal: that one is unusable, or that a replica has diverged.

extension Node {
  /// Why the first group's latest snapshot was discarded, or nil if it was usable.
  package var snapshotFailure: String? { servers[0].snapshots.failure }

  /// The members of the first group whose states differed from this server's in the latest comparison.
  package var divergentPeers: ServerSet { servers[0].divergentPeers }

  /// The maximum number of groups with background work, each of which keeps an old journal open.
  private static var maxSnapshotJobs: Int { 4 }

  /// Starts the background work that is ready, and sends the chunks that are due.
  func beginSnapshotWork() {
    let now = configuration.now()
    for hosted in servers {
      if hosted.updateSnapshotWork(at: now), servers.count(where: { $0.snapshots.job != nil }) < Self.maxSnapshotJobs {
        hosted.beginSnapshot(on: disk, by: snapshotQueue)
        hosted.snapshots.jobTime = (now, limit: .seconds(10))
      }
      if !hosted.pendingCommands.snapshot.isEmpty, hosted.retention.postponesCompaction {
        snapshotEnded(.postponed, in: hosted.group)
      }
    }
    for (chunk, group, receiver) in snapshotThrottle.takeDue(at: now, bytesPerSecond: runtimeSettings.snapshotRate) {
      if chunk.offset == 0 { reportSpace(of: servers[group], to: receiver) }
      network.send(.message(.installSnapshot(chunk), in: group), to: receiver)
      logTransfer(of: chunk, by: servers[group], to: receiver)
    }
  }

  /// Applies the result of a group's background work, if it has finished.
  func advanceSnapshot(of hosted: HostedServer<Server>) throws(ClusterFailure) {
    guard let job = hosted.snapshots.job else { return }
    precondition(hosted.messages.isEmpty, "the server may be replaced by a copy, so this must precede new events")
    let base = hosted.server.base
    var compaction: Compaction?
    try performDiskIO { compaction = hosted.advanceSnapshot(at: configuration.now()) }
    guard hosted.snapshots.job == nil else { return }
    // The events of this round could not share a sync if their effects followed the rename.
    try performEffects()
    precondition(hosted.effects.isEmpty, "the old journal is needed until the new one has replaced it")
    job.releaseResources()
    hosted.space.hasChanged = true
    updateExpansion()
    if hosted.server.base != base { logSnapshot(of: hosted, isInstalled: job.isInstalling) }
    if let compaction { report(compaction, job.digest.withLock { $0 }, of: hosted) }
  }

  private func report(_ compaction: Compaction, _ digest: StateDigest?, of hosted: HostedServer<Server>) {
    if let failure = hosted.snapshots.failure {
      let reason = "\(name(of: hosted)) keeps its log, because its snapshot is unusable: \(failure.printable)"
      log("warning: \(reason)", topic: .failedSnapshot)
      for client in hosted.pendingCommands.snapshot { report(.failed(reason), to: client) }
      hosted.pendingCommands.snapshot = []
    }
    if let digest { compare(digest, of: hosted) }
    snapshotEnded(compaction, in: hosted.group)
  }

  /// Compares this server's digest with those of its peers, and sends it to them.
  func compare(_ digest: StateDigest, of hosted: HostedServer<Server>) {
    logDivergence(of: hosted, from: hosted.snapshots.digests.add(digest), at: digest.position)
    for peer in network.connected { send(digest, of: hosted, to: peer) }
  }

  /// Compares a peer's digest with this server's.
  func receive(_ digest: StateDigest, for hosted: HostedServer<Server>, from peer: ServerID) {
    let divergent = hosted.snapshots.digests.add(digest, of: peer)
    logDivergence(of: hosted, from: divergent, at: digest.position)
    // The peer may have been down when this server sent its own digest.
    if !divergent.isEmpty, let own = hosted.snapshots.digests.own.last(where: { $0.position == digest.position }) {
      send(own, of: hosted, to: peer)
    }
  }

  private func send(_ digest: StateDigest, of hosted: HostedServer<Server>, to peer: ServerID) {
    network.send(Notice.digest(digest).frame(in: hosted.group), to: peer)
  }

  private func logDivergence(of hosted: HostedServer<Server>, from peers: ServerSet, at position: Int) {
    for peer in peers {
      log(
        "warning: the states of \(name(of: hosted)) and \(peer) differ at position \(position). Unless their versions "
          + "encode the state differently, the replicas have diverged (see Notes/guides/service-failures.md)")
    }
  }
}
