import FileDisk
import Foundation
import Vocabulary

/// The startup configuration of a `Node`.
public struct NodeConfiguration: Sendable {
  /// The ID of this server.
  public let id: ServerID
  /// The name of the cluster. Connections from servers and `StoreClient`s with another name are rejected.
  public let cluster: String
  /// The address at which peers and `StoreClient`s reach each server. A server advertises its own to its peers.
  public let addresses: [ServerID: Address]
  /// The address on which to listen for peers and `StoreClient`s, or nil to listen on the advertised address. Set it if
  /// that address is not local, as behind NAT or a container's port mapping.
  public var listen: Address?
  /// The address on which to listen for Redis clients, or nil to disable the Redis port.
  public let redis: Address?
  /// The address on which to serve the status over HTTP, or nil to disable it. It requires no password.
  public var status: Address?
  /// Whether the server starts without a configuration and waits for an administrator to add it to a cluster.
  public var isJoining = false
  /// The number of Raft groups. The process runs one server per group. All processes must use the same number.
  public var groups = 1
  /// The path of the data folder.
  public let folder: String
  /// The lesson that the server type implements. Admin commands that require a later lesson are refused.
  public var lesson = 8
  /// The password required of peers and clients, or nil if anyone may connect. There is no TLS.
  public var password: Password?
  /// Whether a server without a password may listen on an address other than loopback.
  public var allowsUnauthenticated = false
  /// How long a leader may delay entries for followers that it does not need for a quorum: 0 to 10 ms. This helps only
  /// if the servers share a disk.
  public var spareDelay = Duration.zero
  /// Whether to accept a data folder that is a copy, has lost its `owner` file, or has a truncated journal. If another
  /// server has newer data, this can lose acknowledged writes.
  public var trustsFolder = false
  /// Whether clients of the server port may request the status, membership changes and transfers, as `RaftClient` does.
  package var acceptsClientAdministration = false
  /// The kind of service. `RaftNode` declares its own, and `Node` derives the others from its server type.
  package var service = ServiceKind.keyValue
  /// The storage format of a student's journal or service in open form; nil for the course's format.
  package var ownFormat: OwnFormat?
  /// Whether an administrator can slow down the disk with the setting `sync_delay`, as a trial does.
  package var hasTestHooks = false
  /// The system calls for disk access. Tests replace them to inject failures.
  package var calls = SystemCalls.posix
  /// The size at which a group is full: 3.5 GiB. The rest of `Compaction.maxSnapshotSize` is for the sessions, and for
  /// commands that are not yet applied. Tests lower it.
  package var maxStoreSize = 7 << 29
  /// The memory that the process may use, or nil to ask the system. Tests set it.
  package var memoryLimit: Int?
  /// The clock. Tests replace it.
  package var now: @Sendable () -> MonotonicInstant = { MonotonicInstant.now }
  /// The settings of the server and its clients.
  public var settings: Settings

  /// Creates the configuration for server `id` of a cluster.
  ///
  /// - Throws: `ClusterFailure` if `addresses` does not contain `id`.
  public init(
    _ id: ServerID, of cluster: String, at addresses: [ServerID: Address], redis: Address? = nil, folder: String,
    settings: Settings = NodeConfiguration.settings
  ) throws(ClusterFailure) {
    guard addresses[id] != nil else { throw ClusterFailure("the server list has no address for \(id): add one") }
    self.id = id
    self.cluster = cluster
    self.addresses = addresses
    self.redis = redis
    self.folder = folder
    self.settings = settings
  }

  /// This configuration with the kind of service that a server type runs.
  func running(_ server: Any.Type) -> NodeConfiguration {
    var configuration = self
    if service != .typed { configuration.service = server is any HasKeySpace.Type ? .keyValue : .byteLevel }
    return configuration
  }

  /// Throws if other machines could reach the process without a password, unless that is allowed.
  func checkExposure() throws(ClusterFailure) {
    guard password == nil, !allowsUnauthenticated else { return }
    for case let address? in [listeningAddress, redis, status]
    where (try? address.allResolved())?.allSatisfy(\.isLoopback) == false {
      throw ClusterFailure(
        "\(id) cannot listen on \(address) without a password, because anyone on that network could connect. Give "
          + "every server the same \(optionNames.password), or use \(optionNames.unauthenticated) on a trusted network")
    }
  }

  /// The address on which the server listens for peers.
  var listeningAddress: Address? { listen ?? addresses[id] }

  /// The memory that the process may use. Servers with the same host share the machine's.
  var usableMemory: Int {
    let neighbors = addresses.values.count { $0.host == addresses[id]?.host }
    return memoryLimit
      ?? ResourceUsage.memoryLimits().reduce(Int(ProcessInfo.processInfo.physicalMemory) / neighbors, min)
  }

  /// The servers that have an address.
  var servers: ServerSet { ServerSet(addresses.keys.sorted()) }

  /// The default settings. They are chosen for real disks and networks, where a sync occasionally takes 100 ms and a
  /// busy log grows by 10 MB per second. On a slow link, the host sends smaller chunks of a snapshot than these allow.
  /// A follower receives at most one window per round of the leader's event loop, so to catch up it needs a window that
  /// is several times what clients can write in a round.
  ///
  /// A client gives up after `attempts` timeouts, which takes a few seconds (`StoreCaller`). The result size limit lets
  /// a session store the results of a batch from many clients, unless the batch mixes writes with large reads.
  public static let settings = Settings(
    election: ElectionSettings(
      timeout: .milliseconds(500) ... .milliseconds(1000), heartbeatInterval: .milliseconds(100)),
    replication: ReplicationSettings(window: 16),
    snapshots: SnapshotSettings(interval: 1 << 26, chunkSize: 1 << 21),
    service: ServiceSettings(
      sessions: SessionLimits(resultSize: 1 << 18), retry: .milliseconds(100) ... .milliseconds(200),
      maxRetryTimeout: .seconds(1), attempts: 8))
}
