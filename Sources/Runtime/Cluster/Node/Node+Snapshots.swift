import Vocabulary

// What the server's own snapshots reveal: that one is unusable, or that a replica has diverged.

extension Node {
  /// Why the first group's latest snapshot was discarded, or nil if it was usable.
  package var snapshotFailure: String? { servers[0].snapshotFailure }

  /// The members of the first group whose states differed from this server's in the latest comparison.
  package var divergentPeers: ServerSet { servers[0].divergentPeers }

  /// Applies and reports the result of a group's background work, if it has finished.
  func finishSnapshot(of hosted: HostedServer<Server>) throws(DiskFailure) {
    guard let compaction = try hosted.finishLongEvent() else { return }
    if let failure = hosted.snapshotFailure {
      let reason = "\(name(of: hosted)) keeps its log, because its snapshot is unusable: \(failure.printable)"
      log("warning: \(reason)")
      for client in hosted.waiting.snapshot { report(.failed(reason), to: client) }
      hosted.waiting.snapshot = []
    }
    if let digest = hosted.newDigest.take() {
      logDivergence(of: hosted, from: hosted.digests.add(digest), at: digest.position)
      for peer in network.connected { send(digest, of: hosted, to: peer) }
    }
    snapshotEnded(compaction, in: hosted.group)
  }

  /// Compares a peer's digest with this server's.
  func receive(_ digest: StateDigest, for hosted: HostedServer<Server>, from peer: ServerID) {
    let divergent = hosted.digests.add(digest, of: peer)
    logDivergence(of: hosted, from: divergent, at: digest.position)
    // The peer may have been down when this server sent its own digest.
    if !divergent.isEmpty, let own = hosted.digests.own.last(where: { $0.position == digest.position }) {
      send(own, of: hosted, to: peer)
    }
  }

  private func send(_ digest: StateDigest, of hosted: HostedServer<Server>, to peer: ServerID) {
    network.send(.order(digest.words, in: hosted.group, from: 1), to: peer)
  }

  private func logDivergence(of hosted: HostedServer<Server>, from peers: ServerSet, at position: Int) {
    for peer in peers {
      log(
        "warning: the states of \(name(of: hosted)) and \(peer) differ at position \(position). Unless their versions "
          + "encode the state differently, the replicas have diverged (see Notes/guides/service-failures.md)")
    }
  }
}
