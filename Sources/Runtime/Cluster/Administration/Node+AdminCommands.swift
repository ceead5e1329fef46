import Vocabulary

// Admin commands (braft's CliService). Any server accepts them and forwards them to the leader when necessary.

extension Node {
  /// Starts an admin command in a group. The result may be reported later.
  func execute(_ command: AdminCommand, in group: GroupID, from client: ClientID) {
    guard command.feature.isSupported(byLesson: configuration.lesson) else {
      let reason =
        "this command requires lesson \(command.feature.lesson), but the server runs lesson \(configuration.lesson)"
      return report(.failed(reason), to: client)
    }
    if command.isForLeader, !servers[group].server.status.isLeader {
      return forwardToLeader(command, in: group, from: client)
    }
    switch command {
    case .status where ClientIDAllocator.server(of: client) != configuration.id:
      // A peer's survey needs only the fields of the group, which are cheap to compute.
      report(.done(NodeStatus(servers[group], of: configuration, process: [], settings: []).text), to: client)
    case .status: report(.done(status(of: group).text), to: client)
    case .settings: report(.done(status(of: group).settingsText), to: client)
    case .set(let name, let value): report(set(name, to: value), to: client)
    case .snapshot:
      servers[group].pendingCommands.snapshot.append(client)
      servers[group].snapshots.request()
    case .change(let change): begin(change, in: group, for: client)
    case .transfer(let target): beginTransfer(to: target, in: group, for: client)
    case .reset(let voters): beginReset(of: group, to: voters, for: client)
    }
  }

  private func set(_ name: String, to value: Int) -> AdminResult {
    do throws(ClusterFailure) {
      try runtimeSettings.set(name, to: value)
      log("\(configuration.id) set \(name) to \(value)")
      return .done()
    } catch {
      return .failed(error.description)
    }
  }

  /// Reports the result of a snapshot to the administrators who requested it.
  func snapshotEnded(_ compaction: Compaction, in group: GroupID) {
    let outcome: AdminResult =
      switch compaction {
      case .done, .outdated: .done()
      case .postponed: .tooEarly("postponed, a follower is receiving a snapshot or catching up")
      case .beyondCommitted, .tooLarge: .failed("\(compaction)")
      }
    for client in servers[group].pendingCommands.snapshot { report(outcome, to: client) }
    servers[group].pendingCommands.snapshot = []
  }

  private func forwardToLeader(_ command: AdminCommand, in group: GroupID, from client: ClientID) {
    // The command may have waited here during a pause, while its client completed it elsewhere and moved on.
    guard ClientIDAllocator.server(of: client) == configuration.id else {
      return report(.tooEarly("\(configuration.id) is no longer the leader"), to: client)
    }
    // Followers keep following a crashed leader until their election timers expire, so check the connection too.
    guard let leader = servers[group].server.status.role.followed, network.connected.contains(leader) else {
      return report(.tooEarly("no leader is known; retry, or try another server"), to: client)
    }
    network.send(.adminCommand(command.arguments, in: group, from: client), to: leader)
  }

  private func begin(_ change: MembershipChange, in group: GroupID, for client: ClientID) {
    let newMembers = change.servers.subtracting(servers[group].members)
    if let reason = newMembers.compactMap({ registry.refusals[$0] }).first {
      return report(.failed(reason), to: client)
    }
    let unknown = change.servers.filter { !network.knows($0) }
    guard unknown.isEmpty else {
      // A program may add a server as soon as it has started it, so `RaftClient` retries.
      let reason =
        "\(ServerSet(unknown)) has not connected to this server: start it with "
        + "\(configuration.optionNames.join) first, or check its log"
      return report(configuration.acceptsClientAdministration ? .tooEarly(reason) : .failed(reason), to: client)
    }
    // A sole voter completes a change at once, but announces it only with the round's other effects.
    guard servers[group].pendingCommands.change == nil else {
      return report(.tooEarly("\(ChangeAnswer.Refusal.anotherChange)"), to: client)
    }
    // Lesson 7 has the same guard, but counts a failed voter as active for up to two election timeouts.
    let voters = servers[group].server.configuration.voters
    let target = change.voters(after: voters)
    let missing = target.intersection(voters).subtracting(network.reachable)
    if target != voters, !target.isEmpty, !Configuration(voters: target).canDecide(with: target.subtracting(missing)) {
      return report(.tooEarly("\(ChangeAnswer.Refusal.noVoterLeft): the leader cannot reach \(missing)"), to: client)
    }
    let (answer, effects) = servers[group].server.change(change)
    servers[group].effects.add(effects)
    switch answer {
    case .accepted: servers[group].pendingCommands.change = client
    case .refused(let reason):
      let isTemporary = reason.isTemporary(leaving: target)
      report(isTemporary ? .tooEarly("\(reason)") : .failed("\(reason)"), to: client)
    }
  }

  private func beginTransfer(to target: ServerID?, in group: GroupID, for client: ClientID) {
    let candidates = servers[group].server.configuration.voters.subtracting([configuration.id])
    // The attempt would block all writes for an election timeout, and leave its outcome unknown.
    if let target, candidates.contains(target), !network.connected.contains(target) {
      return report(.tooEarly("\(target) is not connected to the leader"), to: client)
    }
    let busy = servers[group].backlog.busyServers(at: configuration.now())
    let busyCandidates = busy.intersection(candidates)
    let successor =
      target ?? (busyCandidates.isEmpty ? nil : readySuccessor(of: servers[group], at: configuration.now())?.id)
    // A leader that is busy itself loses nothing, and must be able to hand over before a restart.
    if successor.map(busyCandidates.contains) ?? !busyCandidates.isEmpty, !busy.contains(configuration.id) {
      return report(
        .tooEarly("\(successor.map { [$0] } ?? busyCandidates) must first apply a backlog of entries"), to: client)
    }
    switch transferLeadership(of: servers[group], to: successor) {
    case .accepted: servers[group].pendingCommands.transfer = client
    case .refused(let reason):
      report(reason.isTemporary(candidates: candidates) ? .tooEarly("\(reason)") : .failed("\(reason)"), to: client)
    }
  }

  @discardableResult
  func transferLeadership(of hosted: HostedServer<Server>, to target: ServerID?) -> TransferAnswer {
    let (answer, effects) = hosted.server.transferLeadership(to: target)
    hosted.effects.add(effects)
    if case .accepted(let id) = answer { log("\(name(of: hosted)) is transferring leadership to \(id)") }
    return answer
  }

  /// Reports the outcome of a membership change.
  func changeEnded(_ outcome: ChangeOutcome, in group: GroupID) {
    log("\(name(of: servers[group])): membership change: \(outcome)")
    guard let client = servers[group].pendingCommands.change else { return }
    servers[group].pendingCommands.change = nil
    switch outcome {
    case .done: report(.done("\(outcome)"), to: client)
    case .notCaughtUp(let late):
      report(.tooEarly((["\(outcome)"] + late.compactMap(connectionFailure)).joined(separator: "; ")), to: client)
    case .undecided: report(.unknown("\(outcome)"), to: client)
    }
  }

  /// Reports the outcome of a leadership transfer.
  func transferEnded(_ outcome: TransferOutcome, in group: GroupID) {
    log("\(name(of: servers[group])): \(outcome)")
    guard let client = servers[group].pendingCommands.transfer else { return }
    servers[group].pendingCommands.transfer = nil
    let status = servers[group].server.status
    switch outcome {
    case .steppedDown(let target) where target == status.role.followed ?? status.vote:
      report(.done("\(outcome)"), to: client)
    // The server reports `steppedDown` for any reason, including a lost quorum.
    case .steppedDown(let target): report(.unknown("the leader was deposed; \(target) may still take over"), to: client)
    // TimeoutNow may be on its way, and stays valid until the term ends.
    case .givenUp(let target): report(.unknown("\(target) did not take over in time, but may still do so"), to: client)
    }
  }

  /// Sends the result of an admin command to the administrator.
  func report(_ outcome: AdminResult, to client: ClientID) {
    let origin = ClientIDAllocator.server(of: client)
    if origin == configuration.id {
      deliver(outcome, to: client)
    } else {
      network.send(.adminResult(outcome, to: client), to: origin)
    }
  }

  /// Passes a result to an administrator who is connected to either port of this process.
  func deliver(_ outcome: AdminResult, to client: ClientID) {
    if !network.reply(.adminResult(outcome, to: client), to: client) { clients.complete(outcome, for: client) }
  }
}

/// The clients waiting for an admin command. At most one membership change and one transfer can be in progress.
struct PendingAdminCommands {
  var snapshot: [ClientID] = []
  var change: ClientID?
  var transfer: ClientID?
}

extension MembershipChange {
  /// The servers that must be reachable for the change.
  fileprivate var servers: ServerSet {
    switch self {
    case .add(let id): [id]
    case .remove: []
    case .replace(let servers), .setLearners(let servers): servers
    }
  }

  /// The voters that the change would leave.
  fileprivate func voters(after voters: ServerSet) -> ServerSet {
    switch self {
    case .add(let id): voters.union([id])
    case .remove(let id): voters.subtracting([id])
    case .replace(let servers): servers
    case .setLearners(let learners): voters.subtracting(learners)
    }
  }
}

extension ChangeAnswer.Refusal {
  /// Whether the same change may be accepted later, so that the administrator should retry.
  fileprivate func isTemporary(leaving voters: ServerSet) -> Bool {
    switch self {
    case .notLeader, .tooEarly, .anotherChange, .leadershipTransfer: true
    // If voters would remain, too few of them have replied recently.
    case .noVoterLeft: !voters.isEmpty
    case .alreadyMember, .notMember, .unchanged, .moreThanOne, .leaderIsAlive: false
    }
  }
}

extension TransferAnswer.Refusal {
  /// Whether the same transfer may be accepted later. `candidates` are the voters other than the leader.
  fileprivate func isTemporary(candidates: ServerSet) -> Bool {
    switch self {
    case .notLeader, .anotherTransfer, .membershipChange: true
    case .noCandidate: !candidates.isEmpty
    case .leadsAlready, .notVoter: false
    }
  }
}
