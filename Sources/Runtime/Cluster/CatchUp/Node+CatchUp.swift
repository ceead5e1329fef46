import Vocabulary

// What the event loop does for a follower that is far behind, or on a slow link.

extension Node {
  /// Updates a leader's view of its followers, and logs when it starts or stops slowing down writes.
  func monitorFollowers(of hosted: HostedServer<Server>, at now: MonotonicInstant) {
    let before = hosted.catchUp.throttling
    hosted.catchUp.update(hosted.server.status, log: hosted.server.persistent, connected: network.connected, at: now)
    let after = hosted.catchUp.throttling
    for id in after.subtracting(before) { log("\(name(of: hosted)) is limiting writes until \(id) has caught up") }
    for id in before.subtracting(after) { log("\(name(of: hosted)) is no longer limiting writes for \(id)") }
  }

  /// Handles a group's client requests, apart from the writes that must wait for a follower.
  func admitRequests(of hosted: HostedServer<Server>, at now: MonotonicInstant) {
    if hosted.catchUp.needsUpdate(at: now) { monitorFollowers(of: hosted, at: now) }
    hosted.releaseWrites()
    hosted.handleRequests()
    guard !hosted.heldWrites.isEmpty else { return }
    hosted.releaseWrites()
    for client in hosted.heldWrites.takeClientsToNotify(at: now) { reportHold(to: client, in: hosted.group) }
  }

  /// Tells a client that its request is waiting, so that it neither resends it nor gives up.
  func reportHold(to client: ClientID, in group: GroupID) {
    let (home, frame) = (ClientNames.server(of: client), ClientNotice.held.frame(in: group, for: client))
    if home != plan.id {
      network.send(frame, to: home)
    } else if !network.reply(frame, to: client) {
      clients.receive(.held, in: group, for: client)
    }
  }

  /// Extends an expired election timer while a frame from the leader is arriving, because the heartbeats are behind it.
  /// The extension is limited, since the frame may be for another group.
  func extendElectionTimer(of hosted: HostedServer<Server>, at now: MonotonicInstant) {
    let election = plan.settings.election
    guard let expiry = hosted.timers[.election], expiry <= now, hosted.electionDelay < Peer.maxSilence,
      let leader = hosted.durable?.role.followed, let input = network.partialFrames[leader],
      now - input < election.minimumTimeout / 2
    else { return }
    hosted.timers[.election] = now + election.heartbeatInterval
    hosted.electionDelay += election.heartbeatInterval
  }
}
