import Checkers
import LabSuite
import LogReplication
import Membership
import Persistence
import Simulator
import Snapshots
import Vocabulary

/// The lab of this lesson.
let lab = Lab<Submitted<ReconfigurableServer>>(lesson: 5)

/// The same for servers that write their persistent state to their disks.
let durableLab = Lab<Submitted<Durable<ReconfigurableServer>>>(lesson: 5)

/// A cluster of this lesson's servers.
typealias Cluster = CheckedCluster<Submitted<ReconfigurableServer>>

/// Servers of which one at a time is added or removed.
let oneAtATime = Settings(membership: MembershipSettings(method: .singleServer))

/// Servers that compact their logs every few entries.
let compacting = Settings(snapshots: SnapshotSettings(interval: 150, chunkSize: 64))

/// Servers that send one entry at a time.
let oneEntry = Settings(replication: ReplicationSettings(batch: ReplicationSettings.Batch(entries: 1), window: 1))

/// The configuration of these voters.
func voters(_ voters: ServerSet) -> Configuration { Configuration(voters: voters) }

/// C_old,new of these groups.
func joint(_ old: ServerSet, _ new: ServerSet) -> Configuration { Configuration(groups: [old, new]) }

/// Fails unless a membership change request has the expected answer.
func expectAnswer(_ found: ChangeAnswer?, _ expected: ChangeAnswer, _ story: String) throws {
  let mustWait = expected == .refused(.tooEarly) || expected == .refused(.anotherChange)
  try require(
    found == expected, mustWait && found == .accepted ? .oneChange : .changesComplete,
    "\(story). Expected: \(expected). It answers: \(found?.description ?? "nothing").",
    advice: "Which reasons to refuse a change apply at this moment, and which of them comes first?")
}

/// "1 entry", "2 entries".
func count(_ number: Int, _ noun: String, _ plural: String? = nil) -> String {
  "\(number) \(number == 1 ? noun : plural ?? noun + "s")"
}

extension CheckedCluster where Server: Reconfigurable {
  /// The configuration that is in force at a server.
  func configuration(_ id: ServerID) -> Configuration { status(id)?.configuration ?? .none }

  /// The latest configuration that is committed.
  var committedConfiguration: Configuration {
    for entry in committed.reversed() {
      if case .configuration(let configuration) = entry.content { return configuration }
    }
    return simulation.configuration
  }

  /// The index of the latest configuration that is committed.
  var committedConfigurationIndex: Index {
    let place = committed.lastIndex { if case .configuration = $0.content { true } else { false } }
    return Index(UInt64((place ?? -1) + 1))
  }

  /// Waits for a leader that has committed an entry of its term, and returns it.
  @discardableResult
  mutating func awaitReadiness(within limit: Duration = .seconds(5)) throws -> ServerID {
    let isReady = try run(
      until: { cluster in
        guard let leader = cluster.leader, let status = cluster.status(leader) else { return false }
        return cluster.log(leader).prefix(status.commitIndex.place).last?.term == status.term
      }, within: limit)
    guard isReady, let leader else {
      throw Violation(
        .liveness,
        """
        Expected: a leader that has committed an entry of its term within \(limit). There is none: \
        \(summary(of: running)).
        """
      )
    }
    return leader
  }

  /// Requests a change of the present leader, as often as necessary, and waits until it is committed.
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
      .changesComplete,
      """
      A change is requested for \(limit). Expected: the voters are \(target). They are \(committedConfiguration): \
      \(summary(of: running)).
      """)
  }

  /// Requests a change that a leader has to accept.
  mutating func begin(_ change: MembershipChange, at leader: ServerID) throws {
    let answer = try self.change(change, at: leader)
    try expectAnswer(answer, .accepted, "\(leader) leads and is asked to \(change)")
  }

  /// Waits until these servers follow one of them and have committed a command.
  mutating func expectCluster(_ voters: ServerSet, within limit: Duration = .seconds(5)) throws {
    try require(
      committedConfiguration == Configuration(voters: voters), .changesComplete,
      "Expected voters: \(voters). They are \(committedConfiguration).")
    let group = voters.intersection(running)
    try awaitLeader(of: group, within: limit)
    try commit(command("ok"), by: group, within: limit)
  }

  /// Fails unless this is the last outcome that was announced to an administrator.
  func expectOutcome(_ outcome: ChangeOutcome) throws {
    let last = simulation.world.outcomes.last
    try require(
      last == outcome, .changesComplete,
      "Expected announcement: \"\(outcome)\". The last one is \"\(last?.description ?? "none")\".")
  }

  /// Fails unless this configuration is in force at a server.
  func expect(_ id: ServerID, inForce expected: Configuration, _ story: String) throws {
    let found = configuration(id)
    try require(
      found == expected, .latestConfiguration,
      "\(story). Expected in force at \(id): \(expected). It is \(found).")
  }
}
