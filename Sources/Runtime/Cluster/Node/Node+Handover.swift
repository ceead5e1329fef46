import Vocabulary

extension Node {
  /// Transfers leadership in every group that this process leads, and runs the event loop until each has a new leader,
  /// but for at most two seconds. Call it before a planned stop, so that clients need not wait for an election timeout.
  package func handOverLeadership() throws(ClusterFailure) {
    let deadline = MonotonicInstant.now + .seconds(2)
    var pending = servers.filter { $0.server.status.isLeader }.map(\.group)
    while MonotonicInstant.now < deadline {
      pending = pending.filter { continueHandover(of: servers[$0]) }
      guard !pending.isEmpty else { return }
      try turn(waitingAtMost: .milliseconds(10))
    }
    log("warning: \(configuration.id) could not hand over its leadership in time")
  }

  /// Starts a transfer unless one is in progress. Returns false if there is nothing to wait for.
  func continueHandover(of hosted: HostedServer<Server>) -> Bool {
    let status = hosted.server.status
    // The successor may need this server's vote, unless the other servers are stopping too.
    guard status.isLeader else { return status.role.followed == nil && network.reachable.count > 1 }
    // Even a voter that is behind or busy is better than an election timeout.
    let voters = hosted.server.configuration.voters.intersection(network.reachable)
    let fallback = status.followers.filter { voters.contains($0.id) }.max { $0.matchIndex < $1.matchIndex }
    guard let successor = readySuccessor(of: hosted, at: configuration.now()) ?? fallback else { return false }
    let answer = transferLeadership(of: hosted, to: successor.id)
    // If the transfer fails, the next one prefers another voter.
    if case .accepted = answer { hosted.backlog.markBusy(successor.id, at: configuration.now() + .seconds(1)) }
    // A server without lesson 7 never has a candidate.
    return answer != .refused(.noCandidate)
  }
}
