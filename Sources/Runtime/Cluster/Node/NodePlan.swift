import FileDisk
import Vocabulary

/// What a process of a cluster is started with.
public struct NodePlan: Sendable {
  /// The server that it runs.
  public let id: ServerID
  /// The name of the cluster. Processes of other clusters are not listened to.
  public let cluster: String
  /// Where each server of the cluster listens for the others.
  public let addresses: [ServerID: Address]
  /// Where this one listens for Redis clients, or nil if it does not.
  public let redis: Address?
  /// Where this one shows how it is, by HTTP, or nil if it does not.
  public var status: Address?
  /// Whether the server belongs to no cluster yet. It waits until an administrator adds it.
  public var isJoining = false
  /// How many groups there are. The process runs a server of each. All processes of a cluster have the same number.
  public var groups = 1
  /// The folder of its files.
  public let folder: String
  /// The lesson whose rules the server knows. What comes later is refused.
  public var lesson = 8
  /// The password that other servers and all clients must know, or nil if anyone may connect. There is no TLS.
  public var password: Password?
  /// How long entries may wait for a follower that the quorum does not need: 0 to 10 ms. This pays off only where the
  /// servers share a disk.
  public var spareDelay = Duration.zero
  /// Whether to accept a folder that is a copy, has lost its file `owner`, or has a shortened journal. If another
  /// server has newer data, this can lose acknowledged writes.
  public var trustsFolder = false
  /// The system calls of its disk. A test can make them fail.
  package var calls = SystemCalls.posix
  /// The clock. A test can have one of its own.
  package var now: @Sendable () -> MonotonicInstant = { MonotonicInstant.now }
  /// The settings of the server, and of its clients.
  public var settings: Settings

  /// A server of a cluster.
  ///
  /// - Throws: `ClusterFailure` if the server is none of those in `addresses`.
  public init(
    _ id: ServerID, of cluster: String, at addresses: [ServerID: Address], redis: Address?, folder: String,
    settings: Settings = NodePlan.settings
  ) throws(ClusterFailure) {
    guard addresses[id] != nil else { throw ClusterFailure("\(id) has no address: name one for each server") }
    self.id = id
    self.cluster = cluster
    self.addresses = addresses
    self.redis = redis
    self.folder = folder
    self.settings = settings
  }

  /// The servers that have an address.
  var servers: ServerSet { ServerSet(addresses.keys.sorted()) }

  /// Settings for real disks and networks: a sync may take a hundred milliseconds now and then, and a busy log grows by
  /// ten megabytes a second.
  ///
  /// A client gives up after some seconds: `attempts` is how often it waits for a response (`StoreCaller`). A session
  /// keeps the results of a call of which many clients have a part, as long as no one reads large values between
  /// changes.
  public static let settings = Settings(
    election: ElectionSettings(
      timeout: .milliseconds(500) ... .milliseconds(1000), heartbeatInterval: .milliseconds(100)),
    snapshots: SnapshotSettings(interval: 1 << 26),
    service: ServiceSettings(
      sessions: SessionLimits(resultSize: 1 << 18), retry: .milliseconds(100) ... .milliseconds(200),
      longestRetry: .seconds(1), attempts: 8))
}
