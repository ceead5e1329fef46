import Vocabulary

/// The settings that can be changed while a server runs, because no other server relies on them. braft's flags are the
/// same for its servers.
struct RunningSettings {
  /// How many bytes of snapshots a leader sends in a second at most.
  private(set) var snapshotRate = 1 << 26
  /// How many Redis clients can be connected. Further ones wait until others go.
  private(set) var maxClients = Self.maxSockets
  /// How long entries for a spare follower wait for further ones. With zero all followers receive them at once.
  private(set) var spareDelay = Duration.zero
  /// How much longer each sync takes: to see what a slow disk does to a cluster.
  private(set) var syncDelay = Duration.zero

  /// How many sockets there are for Redis clients.
  private static let maxSockets = DescriptorBudget.current.redisClients

  /// The settings with which a process starts.
  init(_ plan: NodePlan) throws(ClusterFailure) {
    try set("spare_delay", to: Int(plan.spareDelay.nanoseconds / 1_000_000))
  }

  /// Changes a setting, or throws why it cannot be changed.
  mutating func set(_ name: String, to value: Int) throws(ClusterFailure) {
    func check(_ values: ClosedRange<Int>) throws(ClusterFailure) {
      guard !values.contains(value) else { return }
      throw ClusterFailure("\(name) is from \(values.lowerBound) to \(values.upperBound), not \(value)")
    }
    switch name {
    case "snapshot_rate":
      try check(1...1_000_000_000_000)
      snapshotRate = value
    case "most_clients":
      try check(1...Self.maxSockets)
      maxClients = value
    case "spare_delay":
      // Far below any election timeout: what a heartbeat carries may be such entries.
      try check(0...10)
      spareDelay = .milliseconds(value)
    case "sync_delay":
      // A server that waits for longer does nothing else, not even take the order that ends the wait.
      try check(0...10_000)
      syncDelay = .milliseconds(value)
    default:
      throw ClusterFailure(
        "only snapshot_rate, most_clients, spare_delay and sync_delay can be changed while a server runs, not \(name)")
    }
  }

  /// All settings of a server: these, and those with which it was started.
  func fields(with fixed: Settings) -> [NodeStatus.Field] {
    func milliseconds(_ duration: Duration) -> Int { Int(duration / .milliseconds(1)) }
    let (election, replication, snapshots) = (fixed.election, fixed.replication, fixed.snapshots)
    return [
      .number("snapshot_rate", "Bytes of snapshots that leave in a second at most; can be changed", snapshotRate),
      .number("most_clients", "Redis clients that can be connected; can be changed", maxClients),
      .number(
        "spare_delay", "Milliseconds that entries wait for a follower that the quorum does not need; can be changed",
        milliseconds(spareDelay)),
      .number(
        "sync_delay", "Milliseconds that each sync takes longer, to try a slow disk; can be changed",
        milliseconds(syncDelay)),
      .number("election_timeout", "Milliseconds, at least", milliseconds(election.timeout.lowerBound)),
      .number("longest_election_timeout", "Milliseconds, at most", milliseconds(election.timeout.upperBound)),
      .number("heartbeat_interval", "Milliseconds", milliseconds(election.heartbeatInterval)),
      .number("replication_window", "AppendEntries that are on their way to a follower at most", replication.window),
      .number("replication_batch", "Bytes of entries in an AppendEntries at most", replication.batch.bytes),
      .number("snapshot_interval", "Bytes of entries after which a snapshot is taken", snapshots.interval ?? 0),
      .number("snapshot_chunk", "Bytes of a snapshot in an InstallSnapshot at most", snapshots.chunkSize),
      .number("pending_requests", "Requests that are pending at a leader at most", fixed.service.pendingRequests),
    ]
  }
}
