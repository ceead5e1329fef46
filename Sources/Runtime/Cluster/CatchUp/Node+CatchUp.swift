import Vocabulary

// What the event loop does for a follower that is far behind, or on a slow link.

extension Node {
  /// Updates a leader's view of its followers, and logs when it starts or stops keeping its log for one.
  func monitorFollowers(of hosted: HostedServer<Server>, at now: MonotonicInstant) {
    guard Server.compactsLog, let status = hosted.durable, status.isLeader, !isWaitingForSpace else {
      return hosted.retention = LogRetention(configuration.groupSettings.snapshots)
    }
    let before = hosted.retention.awaited
    let connected = network.connected.subtracting(hosted.space.peers(atLeast: .overfull))
    let endings = hosted.retention.update(status, log: hosted.server.persistent, connected: connected, at: now)
    for id in hosted.retention.awaited.subtracting(before) {
      log("\(name(of: hosted)) is retaining entries for \(id), which is behind", topic: .catchUp(id))
    }
    for (id, ending) in endings {
      let reason =
        switch ending {
        case .caughtUp: "it has caught up"
        case .disconnected: "it has disconnected, is out of space, or is not a member"
        case .stalled: "it is making no progress"
        case .logTooLong: "the log has reached its limit, so \(id) may need a snapshot"
        }
      let line = "\(name(of: hosted)) stopped retaining entries for \(id): \(reason)"
      if ending == .caughtUp { log(line, topic: .catchUp(id)) } else { log("warning: \(line)", topic: .givenUp(id)) }
    }
  }

  /// Extends the expired election timer of a follower, for a limited time, in two cases. While a frame from its leader
  /// is arriving, the heartbeats are behind that frame. While it has a backlog, another server should win the election.
  func extendElectionTimer(of hosted: HostedServer<Server>, at now: MonotonicInstant) {
    guard let expiry = hosted.timers[.election], expiry <= now, let leader = hosted.durable?.role.followed else {
      return
    }
    let election = configuration.settings.election
    let delay = hosted.electionDelay
    let isReceiving = network.partialFrames[leader].map { now - $0 < election.minimumTimeout / 2 } ?? false
    let isBusy = hosted.backlog.busyServers(at: now).contains(configuration.id)
    guard (isReceiving && delay < Peer.maxSilence) || (isBusy && delay < election.timeout.upperBound * 2) else {
      return
    }
    hosted.timers[.election] = now + election.heartbeatInterval
    hosted.electionDelay += election.heartbeatInterval
  }
}
