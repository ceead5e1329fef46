import Checkers
import LabSuite
import LogReplication
import Membership
import Persistence
import Simulator
import Snapshots
import Vocabulary

/// Runs tests against this lesson's server.
let lab = Lab<Submitted<ReconfigurableServer>>(lesson: 5)

/// Runs tests against this lesson's server wrapped in `Durable`, so that it writes its state to disk.
let durableLab = Lab<Submitted<Durable<ReconfigurableServer>>>(lesson: 5)

/// A cluster of this lesson's servers.
typealias Cluster = CheckedCluster<Submitted<ReconfigurableServer>>

/// Settings that select the single-server method.
let oneAtATime = Settings(membership: MembershipSettings(method: .singleServer))

/// Settings that make servers compact their logs every few entries.
let compacting = Settings(snapshots: SnapshotSettings(interval: 150, chunkSize: 64))

/// Settings that make the leader send one entry at a time.
let oneEntry = Settings(replication: ReplicationSettings(batch: ReplicationSettings.Batch(entries: 1), window: 1))

/// Returns a configuration with a single group of voters.
func voters(_ voters: ServerSet) -> Configuration { Configuration(voters: voters) }

/// Returns the joint configuration C_old,new.
func joint(_ old: ServerSet, _ new: ServerSet) -> Configuration { Configuration(groups: [old, new]) }

/// Checks the answer to a membership change request.
func expectAnswer(_ found: ChangeAnswer?, _ expected: ChangeAnswer, _ story: String) throws {
  let mustWait = expected == .refused(.tooEarly) || expected == .refused(.anotherChange)
  try require(
    found == expected, mustWait && found == .accepted ? .safety(.oneChange) : .progress(.changesComplete),
    "\(story). Expected the answer \"\(expected)\", but got \"\(found?.description ?? "nothing")\".",
    advice: "Check which reasons for refusing a change apply in this state, and which one takes precedence.")
}

/// Formats a number with its noun, as in "1 entry" or "2 entries".
func count(_ number: Int, _ noun: String, _ plural: String? = nil) -> String {
  "\(number) \(number == 1 ? noun : plural ?? noun + "s")"
}

extension CheckedCluster where Server: Reconfigurable {
  /// Returns a server's current configuration.
  func configuration(_ id: ServerID) -> Configuration { status(id)?.configuration ?? .none }

  /// The latest committed configuration.
  var committedConfiguration: Configuration {
    for entry in committed.reversed() {
      if case .configuration(let configuration) = entry.content { return configuration }
    }
    return simulation.configuration
  }

  /// The log index of the latest committed configuration.
  var committedConfigurationIndex: Index {
    let place = committed.lastIndex { if case .configuration = $0.content { true } else { false } }
    return Index(UInt64((place ?? -1) + 1))
  }

  /// Waits for a leader that has committed an entry from its own term, and returns it.
  @discardableResult
  mutating func awaitReadiness(within limit: Duration = .seconds(5)) throws -> ServerID {
    let isReady = try run(
      until: { cluster in
        guard let leader = cluster.leader, let status = cluster.status(leader) else { return false }
        return cluster.log(leader).prefix(status.commitIndex.place).last?.term == status.term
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
  mutating func make(_ change: MembershipChange, of target: ServerSet, within limit: Duration = .seconds(10)) throws {
    let end = now + limit
    while now < end {
      let leader = try awaitReadiness(within: end.duration(since: now))
      let outcomes = simulation.world.outcomes.count
      try self.change(change, at: leader)
      _ = try run(
        until: {
          $0.committedConfiguration == Configuration(voters: target) || $0.simulation.world.outcomes.count > outcomes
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
  mutating func begin(_ change: MembershipChange, at leader: ServerID) throws {
    let answer = try self.change(change, at: leader)
    try expectAnswer(answer, .accepted, "The leader, \(leader), was asked to \(change)")
  }

  /// Checks that `voters` is the committed configuration, then waits for it to elect a leader and commit a command.
  mutating func expectCluster(_ voters: ServerSet, within limit: Duration = .seconds(5)) throws {
    try require(
      committedConfiguration == Configuration(voters: voters), .progress(.changesComplete),
      "Expected the committed configuration to be \(voters), but it is \(committedConfiguration).")
    let group = voters.intersection(running)
    try awaitLeader(of: group, within: limit)
    try commit(command("ok"), by: group, within: limit)
  }

  /// Checks the last outcome announced to the administrator.
  func expectOutcome(_ outcome: ChangeOutcome) throws {
    let last = simulation.world.outcomes.last
    try require(
      last == outcome, .progress(.changesComplete),
      "Expected the last announced outcome to be \"\(outcome)\", but it is \"\(last?.description ?? "none")\".")
  }

  /// Checks a server's current configuration.
  func expect(_ id: ServerID, inForce expected: Configuration, _ story: String) throws {
    let found = configuration(id)
    try require(
      found == expected, .safety(.latestConfiguration),
      "\(story). Expected \(id)'s current configuration to be \(expected), but it is \(found).")
  }
}
