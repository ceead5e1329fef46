import Checkers
import Simulator
import Vocabulary

/// Scenario helpers for logs.
extension CheckedCluster {
  /// Returns the terms of a server's entries.
  public func terms(_ id: ServerID) -> [Term] { log(id).map(\.term) }

  /// Returns a server's commit index.
  public func commitIndex(_ id: ServerID) -> Index { status(id)?.commitIndex ?? .zero }

  /// Returns a leader's replication progress for a follower.
  public func progress(of follower: ServerID, at leader: ServerID) -> Status.Follower? {
    status(leader)?.followers.first { $0.id == follower }
  }

  /// Delivers a leader's AppendEntries and a follower's replies until none are in flight. Fires no timer.
  ///
  /// - Returns: the number of conflicts that the follower reported.
  public mutating func exchangeAppendEntries(between leader: ServerID, and follower: ServerID) throws -> Int {
    var conflicts = 0
    for _ in 1...10_000 {
      let requests = inFlight(.appendEntries).filter { $0.sender == leader && $0.receiver == follower }
      guard !requests.isEmpty else { return conflicts }
      for _ in requests {
        let step = try deliver(.appendEntries, from: leader, to: follower)
        if case .conflict? = step.appendEntriesReply?.outcome { conflicts += 1 }
      }
      for reply in inFlight(.appendEntriesReply).filter({ $0.sender == follower && $0.receiver == leader }) {
        try deliver(reply.message.kind, from: follower, to: leader)
      }
    }
    throw Violation(
      .progress(.cost), "\(leader) and \(follower) exchanged more than 10,000 messages without converging.")
  }

  /// Throws unless all of these servers have identical, fully committed logs.
  public func expectSameLogs(of group: ServerSet) throws {
    guard let first = group.first(where: { _ in true }) else { return }
    for id in group {
      try require(
        log(id) == log(first), .progress(.replication),
        """
        Expected \(first) and \(id) to have identical logs, but they differ. \(first)'s log ends at \
        \(lastPosition(of: first)), and \(id)'s log ends at \(lastPosition(of: id)).
        """)
      try require(
        commitIndex(id) == status(id)?.last.index, .progress(.replication),
        """
        Expected \(id) to have committed its whole log, which ends at \(lastPosition(of: id)), but its commit index is \
        \(commitIndex(id)).
        """)
    }
  }

  /// Runs until all of these servers have identical, fully committed logs.
  public mutating func awaitSameLogs(of group: ServerSet, within limit: Duration = .seconds(5)) throws {
    let end = now + limit
    while now < end, (try? expectSameLogs(of: group)) == nil { try run(for: .milliseconds(50)) }
    try expectSameLogs(of: group)
  }

  private func lastPosition(of id: ServerID) -> LogPosition { status(id)?.last ?? .origin }
}

extension CheckedCluster where Server: ReplicatedLog {
  /// Proposes commands under random faults for a few seconds. The test for a convention uses this to check it in
  /// situations that its scripted steps do not reach. Put it first, because `lab replay` shows a passing test's last
  /// run.
  public mutating func proposeUnderFaults() throws {
    let faults = simulation.world.drawFaults()
    try run(for: .seconds(4), under: faults) { cluster throws(Violation) in
      for id in cluster.running { try cluster.propose(command(cluster.coverage.events), to: id) }
    }
  }

  /// Heals all faults, commits a command, and checks that all logs converge.
  public mutating func healAndExpectConvergence() throws {
    try heal()
    try run(for: .seconds(1))
    try commit(command("end"))
    try run(for: .milliseconds(300))
    try awaitSameLogs(of: servers)
  }
}
