/// The durations and limits that all servers of a cluster are started with: a section for each lesson, which only that
/// lesson and the later ones read.
public struct Settings: Hashable, Sendable {
  /// Election and heartbeat timing (from lesson 1 on).
  public var election: ElectionSettings
  /// How entries are sent (from lesson 2 on).
  public var replication: ReplicationSettings
  /// Log compaction, and how snapshots are sent (from lesson 4 on).
  public var snapshots: SnapshotSettings
  /// Membership changes (from lesson 5 on).
  public var membership: MembershipSettings
  /// The service and its clients (from lesson 6 on).
  public var service: ServiceSettings
  /// Limits of a leader (from lesson 7 on).
  public var availability: AvailabilitySettings
  /// How commands that only read are answered (from lesson 8 on).
  public var reads: ReadSettings

  /// Settings with these sections.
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
