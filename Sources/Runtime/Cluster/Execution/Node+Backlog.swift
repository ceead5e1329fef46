import Vocabulary

// Keeps leadership away from a server with an `ApplyBacklog`. Raft is safe whichever server it elects.

extension Node {
  /// Tells the peers if this server is busy.
  func monitorBacklog(of hosted: HostedServer<Server>, at now: MonotonicInstant) {
    guard hosted.hasWork else { return }
    let status = hosted.server.status
    let entries = status.commitIndex.distance(to: status.last.index)
    guard hosted.backlog.isLong(entries: entries) else { return }
    if !hosted.backlog.busyServers(at: now).contains(configuration.id) {
      log("\(name(of: hosted)) has a backlog of unapplied entries (\(entries))", topic: .backlog)
    }
    hosted.backlog.markBusy(configuration.id, at: now)
    for peer in network.connected { network.send(Notice.busy.frame(in: hosted.group), to: peer) }
    // A busy server can still win: it may have the longest log, or learn of its backlog only once it leads.
    guard status.isLeader, status.commitIndex < hosted.termStart, hosted.backlog.isComparable,
      let successor = readySuccessor(of: hosted, at: now), successor.matchIndex >= hosted.termStart
    else { return }
    transferLeadership(of: hosted, to: successor.id)
  }

  /// The most up-to-date voter that replies to this leader and is not busy. One that lacks many entries is of no use,
  /// because a transfer blocks writes while it waits for them.
  func readySuccessor(of hosted: HostedServer<Server>, at now: MonotonicInstant) -> Status.Follower? {
    let voters = hosted.server.configuration.voters.intersection(network.reachable)
    let ready = voters.subtracting(hosted.backlog.busyServers(at: now))
    let log = hosted.server.persistent
    let maxLag = 4 << 20
    return hosted.server.status.followers
      .filter { ready.contains($0.id) && $0.matchIndex >= log.base.index }
      .filter { log.size(after: $0.matchIndex, through: log.last.index, limit: maxLag) <= maxLag }
      .max { $0.matchIndex < $1.matchIndex }
  }
}
