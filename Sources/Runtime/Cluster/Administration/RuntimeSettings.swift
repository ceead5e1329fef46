import Vocabulary

/// The settings that can be changed at runtime, like braft's flags. They are local: no other server depends on them.
struct RuntimeSettings {
  /// The maximum rate at which a leader sends snapshots, in bytes per second.
  private(set) var snapshotRate = 1 << 30
  /// The maximum number of connected Redis clients. Further clients wait until a connection closes.
  private(set) var maxClients = Self.maxSockets
  /// How long entries for a spare follower are held for batching. Zero sends them to all followers immediately.
  private(set) var spareDelay = Duration.zero
  /// An artificial delay added to each sync, to simulate a slow disk.
  private(set) var syncDelay = Duration.zero
  private let hasTestHooks: Bool

  /// The number of file descriptors available for Redis clients.
  private static let maxSockets = DescriptorBudget.current.redisClients

  /// The initial settings of a process.
  init(_ configuration: NodeConfiguration) throws(ClusterFailure) {
    hasTestHooks = configuration.hasTestHooks
    try set("spare_delay", to: Int(configuration.spareDelay.nanoseconds / 1_000_000))
  }

  /// Changes a setting. Throws if the name is unknown or the value is out of range.
  mutating func set(_ name: String, to value: Int) throws(ClusterFailure) {
    func check(_ values: ClosedRange<Int>) throws(ClusterFailure) {
      guard !values.contains(value) else { return }
      throw ClusterFailure("\(name) must be between \(values.lowerBound) and \(values.upperBound), not \(value)")
    }
    switch name {
    case "snapshot_rate":
      try check(1...1_000_000_000_000)
      snapshotRate = value
    case "most_clients":
      try check(1...Self.maxSockets)
      maxClients = value
    case "spare_delay":
      // Keep this far below the election timeout, because a heartbeat that carries entries is delayed too.
      try check(0...10)
      spareDelay = .milliseconds(value)
    case "sync_delay" where hasTestHooks:
      // The delay blocks the server's thread, including the command that would reset it, so it must be bounded.
      try check(0...10_000)
      syncDelay = .milliseconds(value)
    default:
      throw ClusterFailure(
        "cannot set \(name): only snapshot_rate, most_clients and spare_delay can be changed at runtime")
    }
  }

  /// All settings of a server, both changeable and fixed.
  func fields(with fixed: Settings) -> [NodeStatus.Field] {
    func milliseconds(_ duration: Duration) -> Int { Int(duration / .milliseconds(1)) }
    let election = fixed.election
    let replication = fixed.replication
    let snapshots = fixed.snapshots
    return [
      .number("snapshot_rate", "Maximum snapshot transfer rate, in bytes per second (changeable)", snapshotRate),
      .number("most_clients", "Maximum number of Redis connections (changeable)", maxClients),
      .number(
        "spare_delay", "Replication delay for followers not needed for a quorum, in ms (changeable)",
        milliseconds(spareDelay)),
      .number("election_timeout", "Minimum election timeout, in ms", milliseconds(election.timeout.lowerBound)),
      .number("longest_election_timeout", "Maximum election timeout, in ms", milliseconds(election.timeout.upperBound)),
      .number("heartbeat_interval", "Heartbeat interval, in ms", milliseconds(election.heartbeatInterval)),
      .number("replication_window", "Maximum AppendEntries requests in flight per follower", replication.window),
      .number("replication_batch", "Maximum bytes of entries per AppendEntries request", replication.batch.bytes),
      .number("snapshot_interval", "Log growth that triggers a snapshot, in bytes", snapshots.interval ?? 0),
      .number("snapshot_chunk", "Maximum bytes per InstallSnapshot request", snapshots.chunkSize),
      .number("pending_requests", "Maximum pending client requests on the leader", fixed.service.pendingRequests),
    ]
  }
}
