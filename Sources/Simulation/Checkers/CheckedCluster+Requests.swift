import Simulator
import Vocabulary

/// Log compaction.
extension CheckedCluster where Server: CompactedLog {
  /// Takes a snapshot of a server's state machine and asks the server to compact its log.
  @discardableResult
  public mutating func compact(_ id: ServerID) throws(Violation) -> Step {
    guard let step = simulation.compact(id) else {
      throw Violation(.progress(.coverage), "\(id) cannot compact its log, because it is down or paused.")
    }
    return try check(step)
  }

  /// Compacts the logs of all running servers.
  public mutating func compactAll() throws(Violation) {
    for id in running { try compact(id) }
  }
}

/// Membership changes.
extension CheckedCluster where Server: Reconfigurable {
  /// Requests a membership change and returns the server's reply, or nil if the server is down or paused.
  @discardableResult
  public mutating func change(_ change: MembershipChange, at id: ServerID) throws(Violation) -> ChangeAnswer? {
    guard let (answer, step) = simulation.change(change, at: id) else { return nil }
    try check(step, .change(answer))
    return answer
  }

  /// Calls `resetPeers` on a server and returns its reply, or nil if the server is down or paused.
  @discardableResult
  public mutating func resetPeers(to voters: ServerSet, at id: ServerID) throws(Violation) -> ChangeAnswer? {
    guard let (answer, step) = simulation.resetPeers(to: voters, at: id) else { return nil }
    try check(step)
    return answer
  }

  /// Crashes a server and erases its disk. The checkers forget its earlier promises, and it will restart without a
  /// configuration.
  public mutating func wipe(_ id: ServerID) throws(Violation) {
    try crash(id)
    world { $0.setDisk(DiskImage(), of: id) }
    simulation.wipedServers.insert(id)
    for index in raft.indices where raft[index].group.servers.contains(id) {
      raft[index].rules.elections.forget(id)
      raft[index].rules.logs.forget(id)
    }
  }

  /// Starts a server without a configuration, as a new server that has not joined the cluster yet.
  public mutating func startBlank(_ id: ServerID) throws(Violation) {
    simulation.wipedServers.insert(id)
    try start(id)
  }
}

/// Leadership transfer.
extension CheckedCluster where Server: LeadershipTransferring {
  /// Requests a leadership transfer and returns the server's reply, or nil if the server is down or paused.
  @discardableResult
  public mutating func transferLeadership(to target: ServerID?, at id: ServerID) throws(Violation) -> TransferAnswer? {
    guard let (answer, step) = simulation.transferLeadership(to: target, at: id) else { return nil }
    try check(step, .transfer(answer))
    return answer
  }
}

/// Proposals without client sessions.
extension CheckedCluster where Server: ReplicatedLog {
  /// Proposes a command and returns the server's reply, or nil if the server is down or paused.
  @discardableResult
  public mutating func propose(_ command: [UInt8], to id: ServerID) throws(Violation) -> Proposal? {
    guard let (answer, step) = simulation.propose(command, to: id) else { return nil }
    try check(step, .proposal(answer))
    return answer
  }

  /// Proposes a command if the server is the leader of `term`. Returns nil if the server is down or paused.
  @discardableResult
  public mutating func propose(_ command: [UInt8], expecting term: Term, to id: ServerID) throws(Violation) -> Proposal?
  {
    guard isResponsive(id), var copy = simulation.server(id) else { return nil }
    // A refusal changes nothing, so it is not an event of the run.
    let (answer, _) = copy.propose(command, expecting: term)
    if case .refused = answer { return answer }
    return try propose(command, to: id)
  }

  /// Proposes a command and returns its position. Throws unless the server accepts it.
  @discardableResult
  public mutating func accept(_ command: [UInt8], by leader: ServerID) throws(Violation) -> LogPosition {
    let answer = try propose(command, to: leader)
    guard case .accepted(let position)? = answer else {
      throw Violation(
        .progress(.proposals),
        """
        Expected \(leader) to be the leader and accept a proposed command, but \
        \(answer.map { "it replied: \($0)." } ?? "it is down or paused.")
        """)
    }
    return position
  }

  /// Runs until the given servers (by default, all running servers) have applied the entry at this position.
  /// They must belong to one Raft group.
  ///
  /// - Throws: `Property.replication` if that takes longer than `limit`.
  public mutating func awaitApplied(
    _ position: LogPosition, by group: ServerSet? = nil, within limit: Duration = .seconds(5)
  ) throws(Violation) {
    let group = group ?? running
    try requireOneGroup(group, for: "awaitApplied")
    let isDone = try run(
      until: { cluster in group.allSatisfy { cluster.simulation.world.applied(by: $0) >= position.index } },
      within: limit)
    let late = group.filter { simulation.world.applied(by: $0) < position.index }
    try require(
      isDone, .progress(.replication),
      """
      Expected \(group) to apply entry \(position) within \(limit) of simulated time, but \(ServerSet(late)) did not. \
      \(summary(of: group)).
      """)
    guard let other = entry(replacing: position, in: group) else { return }
    throw Violation(
      .progress(.replication),
      """
      Expected the entry accepted at \(position) to be committed, but the entry committed at that index is \
      \(other.content) from term \(other.term).
      """)
  }

  /// Commits a command and waits until the given servers (by default, all running servers) have applied it.
  ///
  /// The command is proposed to the leader, and proposed again if a new leader overwrites it or appends no no-op. The
  /// servers must belong to one Raft group.
  @discardableResult
  public mutating func commit(
    _ command: [UInt8], by group: ServerSet? = nil, within limit: Duration = .seconds(5)
  ) throws(Violation) -> LogPosition {
    try requireOneGroup(group ?? running, for: "commit")
    let end = now + limit
    while now < end {
      let leader = try awaitLeader(of: group, within: end.duration(since: now))
      let position = try accept(command, by: leader)
      let group = group ?? running
      let elections = coverage[.electedLeader]
      func isApplied(_ cluster: borrowing CheckedCluster) -> Bool {
        group.allSatisfy { cluster.simulation.world.applied(by: $0) >= position.index }
      }
      func isLost(_ cluster: borrowing CheckedCluster) -> Bool { cluster.entry(replacing: position, in: group) != nil }
      _ = try run(
        until: { isApplied($0) || isLost($0) || $0.coverage[.electedLeader] > elections && $0.needsCommand(group) },
        within: end.duration(since: now))
      if isApplied(self), !isLost(self) { return position }
    }
    throw Violation(
      .progress(.replication),
      """
      Expected \(group ?? running) to commit and apply a command within \(limit) of simulated time, but they did not. \
      \(summary(of: group ?? running)).
      """)
  }

  /// Returns whether a group's leader has no entry from its term, and therefore cannot commit until it gets a command.
  private func needsCommand(_ group: ServerSet) -> Bool {
    leader(in: group).flatMap { status($0) }.map { $0.last.term != $0.term } ?? false
  }

  /// Returns the entry that a group committed at this position's index, if it is from another term.
  private func entry(replacing position: LogPosition, in group: ServerSet) -> Entry? {
    let committed = committed(in: group)
    let offset = position.index.intValue - 1
    return committed.indices.contains(offset) && committed[offset].term != position.term ? committed[offset] : nil
  }
}

extension CheckedCluster {
  /// Checks a server's reply to a proposal.
  func checkAnswer(_ answer: Proposal, to command: [UInt8], in step: Step) throws(Violation) {
    guard let before = step.before, let after = step.after else { return }
    switch answer {
    case .accepted(let position):
      try require(
        before.isLeader && position == after.last, .safety(.proposals),
        """
        \(step.server) accepted a command at \(position). Expected it to be the leader and its log to end with that \
        command at that position, but it is \(before.role) and its log ends at \(after.last).
        """)
      try require(
        log(step.server).last?.content == .command(command), .safety(.proposals),
        """
        \(step.server) accepted a command at \(position). Expected its log to end with that command, but it has a \
        different entry at that position, or none.
        """, advice: "Does the leader append the command, unchanged, before it computes the position?")
    case .refused(let leader):
      try conventions.require(
        !before.isLeader, .convention(.proposals),
        "Expected leader \(step.server) to accept the command, but it refused.")
      try conventions.require(
        leader == before.role.followed, .convention(.proposals),
        """
        \(step.server) is \(before.role) and refused a command. Expected its reply to name \
        \(before.role.followed.map { "\($0)" } ?? "no server") as the leader, but it names \
        \(leader.map { "\($0)" } ?? "no server").
        """)
    case .postponed(let reason):
      try conventions.require(
        before.isLeader, .convention(.proposals),
        "Expected \(step.server), \(before.role), to refuse the command, but it postponed it: \(reason).")
      try require(
        before.last == after.last, .safety(.proposals),
        """
        \(step.server) postponed a command. Expected its log to still end at \(before.last), but it ends at \
        \(after.last).
        """)
    }
  }
}
