import Checkers
import LabSuite
import Simulator
import Vocabulary

/// Settings that add or remove one server at a time, without joint consensus (thesis §4.1).
package let singleServerChanges = Settings(membership: MembershipSettings(method: .singleServer))

/// Settings that make servers compact their logs every few entries.
package let compacting = Settings(snapshots: SnapshotSettings(interval: 150, chunkSize: 64))

/// Settings that make the leader send one entry at a time.
package let oneEntryInFlight = Settings(
  replication: ReplicationSettings(batch: ReplicationSettings.Batch(entries: 1), window: 1))

/// Returns a configuration with these voters, which is not joint.
package func voters(_ voters: ServerSet) -> Configuration { Configuration(voters: voters) }

/// Returns the joint configuration C_old,new.
package func joint(_ old: ServerSet, _ new: ServerSet) -> Configuration { Configuration(groups: [old, new]) }

/// Checks the answer to a membership change request. `context` is the first sentence of the failure message.
package func expectAnswer(_ actual: ChangeAnswer?, _ expected: ChangeAnswer, _ context: String) throws {
  // `.tooEarly` means that the leader has not committed an entry from its own term.
  let mustWait = expected == .refused(.tooEarly) || expected == .refused(.anotherChange)
  let rule: Property = mustWait && actual == .accepted ? .oneChange : .changesComplete
  try require(
    actual == expected, .convention(rule),
    "\(context). Expected the answer \"\(expected)\", but got \"\(actual?.description ?? "nothing")\".",
    advice: "Check which reasons for refusing a change apply in this state, and which one takes precedence.")
}

extension CheckedCluster where Server: Reconfigurable {
  /// Returns a server's current configuration.
  package func configuration(_ id: ServerID) -> Configuration { status(id)?.configuration ?? .none }

  /// The latest committed configuration.
  package var committedConfiguration: Configuration {
    for entry in committed.reversed() {
      if case .configuration(let configuration) = entry.content { return configuration }
    }
    return simulation.configuration
  }

  /// The log index of the latest committed configuration.
  package var committedConfigurationIndex: Index {
    let offset = committed.lastIndex { if case .configuration = $0.content { true } else { false } }
    return Index(UInt64((offset ?? -1) + 1))
  }

  /// Like `run(until:within:)`, but proposes a command to each new leader that appends no no-op.
  private mutating func runWithClient(until condition: (CheckedCluster) -> Bool, within limit: Duration) throws -> Bool
  {
    let end = now + limit
    while !condition(self) {
      try ensureEntryInTerm()
      guard try step(until: end) != nil else { return false }
    }
    return true
  }

  /// The committed configurations, except an entry that repeats the initial one.
  package var committedChanges: [Configuration] {
    let configurations = committed.compactMap {
      if case .configuration(let configuration) = $0.content { configuration } else { nil }
    }
    return configurations.first == simulation.configuration ? Array(configurations.dropFirst()) : configurations
  }

  /// Runs until the committed configuration is not joint.
  package mutating func awaitEndOfChange() throws {
    try awaitReadyLeader()
    _ = try runWithClient(until: { !$0.committedConfiguration.isJoint }, within: .seconds(5))
  }

  /// Replicates the leader's log to some followers until the given voters are the committed configuration.
  package mutating func finishChange(to target: ServerSet, at leader: ServerID, with followers: ServerSet) throws {
    try replicate(from: leader, to: followers, expecting: "\(leader) to commit the configuration \(target)") {
      $0.committedConfiguration == voters(target)
    }
  }

  /// Waits for a leader that has committed an entry from its own term, and returns it.
  @discardableResult
  package mutating func awaitReadyLeader(within limit: Duration = .seconds(5)) throws -> ServerID {
    let isReady = try runWithClient(
      until: { cluster in
        guard let leader = cluster.leader, let status = cluster.status(leader) else { return false }
        return cluster.log(leader).prefix(status.commitIndex.intValue).last?.term == status.term
      }, within: limit)
    guard isReady, let leader else {
      throw Violation(
        .progress(.liveness),
        """
        Expected a leader to commit an entry from its own term within \(limit), but none did. Current state: \
        \(summary(of: running)).
        """
      )
    }
    return leader
  }

  /// Requests a change from the current leader, and retries until the change is committed.
  package mutating func commitChange(
    _ change: MembershipChange, expectingVoters target: ServerSet, within limit: Duration = .seconds(10)
  ) throws {
    let end = now + limit
    while now < end {
      let leader = try awaitReadyLeader(within: end.duration(since: now))
      let earlierOutcomes = simulation.world.outcomes.count
      try self.change(change, at: leader)
      _ = try run(
        until: {
          $0.committedConfiguration == Configuration(voters: target)
            || $0.simulation.world.outcomes.count > earlierOutcomes
        },
        within: .seconds(2))
      if committedConfiguration == Configuration(voters: target) { return }
    }
    throw Violation(
      .progress(.changesComplete),
      """
      Expected the voters to be \(target) after retrying the change for \(limit), but they are \
      \(committedConfiguration). Current state: \(summary(of: running)).
      """)
  }

  /// Requests a change and checks that the leader accepts it.
  package mutating func beginChange(_ change: MembershipChange, at leader: ServerID) throws {
    var answer = try self.change(change, at: leader)
    // Lab 7's leader refuses until enough of the remaining voters have replied, so the administrator tries again.
    if answer == .refused(.noVoterLeft) {
      try run(for: .milliseconds(20))
      answer = try self.change(change, at: leader)
    }
    try expectAnswer(answer, .accepted, "The leader, \(leader), was asked to \(change)")
  }

  /// Waits for `voters` to become the committed configuration, elect a leader and commit a command.
  package mutating func expectWorkingCluster(voters: ServerSet, within limit: Duration = .seconds(5)) throws {
    _ = try runWithClient(until: { $0.committedConfiguration == Configuration(voters: voters) }, within: limit)
    try require(
      committedConfiguration == Configuration(voters: voters), .progress(.changesComplete),
      "Expected the committed configuration to be \(voters), but it is \(committedConfiguration).")
    let group = voters.intersection(running)
    _ = try runWithClient(until: { $0.agree(group) }, within: limit)
    try commit(command("ok"), by: group, within: limit)
  }

  /// Returns whether a leader that was asked to add servers still has the initial configuration, because they have to
  /// catch up first. The test `NewServers/begins` requires that phase.
  package func reachedCatchUp(at leader: ServerID) throws -> Bool {
    try reached(configuration(leader) == simulation.configuration, "the new servers to be catching up")
  }

  /// Checks the last outcome announced to the administrator.
  package func expectOutcome(_ outcome: ChangeOutcome) throws {
    let last = simulation.world.outcomes.last
    try require(
      last == outcome, .convention(.changesComplete),
      "Expected the last announced outcome to be \"\(outcome)\", but it is \"\(last?.description ?? "none")\".")
  }

  /// Checks a server's current configuration. The checkers have already verified that it is the latest in its log.
  package func expect(
    _ id: ServerID, hasConfiguration expected: Configuration, _ context: String,
    else check: Check = .progress(.latestConfiguration), advice: String? = nil
  ) throws {
    let actual = configuration(id)
    try require(
      actual == expected, check,
      "\(context). Expected \(id)'s current configuration to be \(expected), but it is \(actual).", advice: advice)
  }
}
