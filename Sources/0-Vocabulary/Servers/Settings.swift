/// The timeouts and limits for the servers of a cluster. Each section is used by the lesson that introduces it and by
/// later lessons.
public struct Settings: Hashable, Sendable {
  /// Election and heartbeat timing (lesson 1 and later).
  public var election: ElectionSettings
  /// Batching and pipelining of entries (lesson 2 and later).
  public var replication: ReplicationSettings
  /// Log compaction and snapshot transfer (lesson 4 and later).
  public var snapshots: SnapshotSettings
  /// Membership changes (lesson 5 and later).
  public var membership: MembershipSettings
  /// The service and its clients (lesson 6 and later).
  public var service: ServiceSettings
  /// Backpressure on the leader (lesson 7 and later).
  public var availability: AvailabilitySettings
  /// Handling of read-only commands (lesson 8).
  public var reads: ReadSettings

  /// Creates settings from the given sections.
  public init(
    election: ElectionSettings = ElectionSettings(), replication: ReplicationSettings = ReplicationSettings(),
    snapshots: SnapshotSettings = SnapshotSettings(), membership: MembershipSettings = MembershipSettings(),
    service: ServiceSettings = ServiceSettings(), availability: AvailabilitySettings = AvailabilitySettings(),
    reads: ReadSettings = ReadSettings()
  ) {
    self.election = election
    self.replication = replication
    self.snapshots = snapshots
    self.membership = membership
    self.service = service
    self.availability = availability
    self.reads = reads
  }
}
