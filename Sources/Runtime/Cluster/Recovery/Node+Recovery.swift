import Vocabulary

// Quarantines and resets. Both depend on the state of the peers, which they obtain with a `PeerSurvey`.

extension Node {
  /// Advances every quarantine and reset, and polls the peers for those that are still waiting.
  func advanceRecovery() {
    let now = configuration.now()
    for hosted in servers where hosted.survey != nil || hosted.quarantine != nil {
      hosted.advanceQuarantine(of: configuration.id)
      advanceReset(of: hosted, at: now)
      if hosted.reset == nil, hosted.quarantine.map({ $0.floor != nil }) ?? true { hosted.survey = nil }
      guard let clientID = hosted.survey?.clientID else { continue }
      for peer in hosted.survey?.takeDue(among: network.connected, at: now) ?? [] {
        network.send(.adminCommand(AdminCommand.status.arguments, in: hosted.group, from: clientID), to: peer)
      }
    }
    if quarantineAwaits != nil { logQuarantine() }
  }

  /// Records a peer's reply to a survey. Returns false if the reply is for another client.
  func receiveReport(_ result: AdminResult, from peer: ServerID, to client: ClientID) -> Bool {
    guard let hosted = servers.first(where: { $0.survey?.clientID == client }) else { return false }
    hosted.survey?.reports[peer] = PeerReport(status: result.text)
    return true
  }

  // MARK: Quarantine

  func beginQuarantine() {
    log(
      "\(configuration.id)'s data folder is a copy and may be out of date, so \(configuration.id) is in quarantine: it "
        + "will not take part in elections until it has compared its log with the other voters "
        + "(\(configuration.optionNames.trust) skips this check)")
    quarantineAwaits = []
    for hosted in servers {
      hosted.quarantine = Quarantine(configuration.settings)
      hosted.survey = PeerSurvey(clientIDs.allocate(), at: configuration.now())
    }
    advanceRecovery()
  }

  /// Logs which servers the quarantine is waiting for whenever that changes, and ends it once no group is waiting.
  private func logQuarantine() {
    let quarantines = servers.compactMap(\.quarantine)
    guard !quarantines.isEmpty else {
      quarantineAwaits = nil
      registry.endQuarantine()
      return log("\(configuration.id) has left quarantine and can take part in elections")
    }
    let comparing = quarantines.filter { $0.floor == nil }
    let awaited = (comparing.isEmpty ? quarantines : comparing).reduce(into: ServerSet()) { $0.formUnion($1.awaited) }
    guard awaited != quarantineAwaits else { return }
    quarantineAwaits = awaited
    log(
      "\(configuration.id) is in quarantine, waiting to \(comparing.isEmpty ? "catch up with" : "hear from") \(awaited)"
    )
  }

  // MARK: Reset

  /// Starts a reset. The result is reported once the peers' logs have been compared.
  func beginReset(of group: GroupID, to voters: ServerSet, for client: ClientID) {
    let hosted = servers[group]
    guard hosted.reset == nil else { return report(.failed("another reset is in progress"), to: client) }
    if let reason = hosted.refusal(ofResetTo: voters) { return report(.failed(reason), to: client) }
    let now = configuration.now()
    hosted.survey = PeerSurvey(clientIDs.allocate(), at: now)
    hosted.reset = PendingReset(
      reset: Reset(server: configuration.id, voters: voters), client: client, deadline: now + Reset.timeout)
    advanceRecovery()
  }

  private func advanceReset(of hosted: HostedServer<Server>, at now: MonotonicInstant) {
    guard let pending = hosted.reset, let reports = hosted.survey?.reports else { return }
    let reset = pending.reset
    let log = hosted.committedLog
    let silent = reset.voters.union(network.connected).subtracting([configuration.id]).subtracting(
      ServerSet(reports.keys))
    guard silent.isEmpty || pending.deadline <= now else { return }
    hosted.reset = nil
    let rejected = silent.intersection(reset.voters).compactMap { registry.refusals[$0] }.first
    if let reason = hosted.refusal(ofResetTo: reset.voters) ?? rejected ?? reset.refusal(log, reports) {
      return report(.failed(reason), to: pending.client)
    }
    let retainedServers = retainedServers(of: hosted, log, reports)
    // The new leader also sends its log to the servers that it removed, which would stop one that has other entries.
    let conflicting = retainedServers.subtracting(reset.voters).filter { id in
      reports[id].map { !log.hasCommittedEntries(ofLogEndingAt: $0.last) } ?? false
    }
    guard conflicting.isEmpty else {
      let reason =
        "\(ServerSet(conflicting)) may have committed entries that \(configuration.id) lacks, and belongs to "
        + "other groups: list it as a survivor, or stop it to exclude it from all groups"
      return report(.failed(reason), to: pending.client)
    }
    hosted.effects.add(hosted.server.resetPeers(to: reset.voters, after: reports).1)
    // A reset makes this log authoritative, even if it is out of date.
    hosted.quarantine = nil
    registry.reset(to: reset.voters.union(retainedServers))
    self.log(
      "\(name(of: hosted)) reset the voters to \(reset.voters), and kept its log through \(log.last.longDescription)")
    report(.done(), to: pending.client)
  }

  /// The servers that a reset of one group does not exclude from the cluster, although it does not name them: those
  /// that are waiting to be added, and those that other groups still need.
  private func retainedServers(
    of hosted: HostedServer<Server>, _ log: CommittedLog, _ reports: [ServerID: PeerReport]
  ) -> ServerSet {
    let compatible = ServerSet(reports.filter { log.hasCommittedEntries(ofLogEndingAt: $0.value.last) }.keys)
    let elsewhere = servers.filter { $0 !== hosted }.reduce(into: ServerSet()) { $0.formUnion($1.members) }
    let lost = hosted.members.subtracting(ServerSet(reports.keys))
    return compatible.subtracting(hosted.members).union(elsewhere.subtracting(lost))
  }
}

extension HostedServer {
  /// Why the server itself would refuse a reset, or nil if it would accept. The server does not change.
  fileprivate func refusal(ofResetTo voters: ServerSet) -> String? {
    var copy = server
    let (answer, _) = copy.resetPeers(to: voters)
    return switch answer {
    case .accepted: nil
    case .refused(.notMember(let id)): "refused: \(id) is not listed; send the reset to one of \(voters)"
    case .refused(.leaderIsAlive): "\(answer); if the majority has only just failed, retry in a few seconds"
    case .refused: "\(answer)"
    }
  }

  /// Updates the quarantine with the peers' reports, and ends it once the server has caught up.
  fileprivate func advanceQuarantine(of id: ServerID) {
    guard quarantine != nil else { return }
    let reports = survey?.reports ?? [:]
    let last = server.status.last
    if let term = quarantine?.setFloor(from: reports, for: id, last: last, configuration: server.configuration),
      let peer = reports.keys.min(), term.number < .max
    {
      // The server may have voted in any term up to this one, so it moves past all of them.
      effects.add(server.advance(to: term.next, learnedFrom: peer))
    }
    if let floor = quarantine?.floor, last >= floor { quarantine = nil }
  }
}
