import KeyValue
import Vocabulary

/// A blocking Swift client for a cluster's key-value store.
///
/// It sends the store's commands through a `ClusterClient`, so the cluster executes each command at most once. Each
/// method returns when the cluster has replied, and throws `StoreFailure` if the call is refused or times out.
///
/// A client makes one call at a time and is not thread-safe. Use one client per thread.
public final class StoreClient {
  private let client: ClusterClient

  /// Creates a client for the servers at the given addresses. It connects on the first call. With a password, the
  /// client and each server authenticate each other without sending it. Keys and values are not encrypted.
  ///
  /// - Throws: `ClusterFailure` if `addresses` is empty.
  public init(
    of addresses: [ServerID: Address], in cluster: String = "raft", group: Int = 0, password: Password? = nil,
    settings: ServiceSettings = NodeConfiguration.settings.service
  ) throws(ClusterFailure) {
    let known = KnownCluster(cluster, running: .keyValue, at: addresses, password: password)
    client = try ClusterClient(of: known, group: group, settings: settings)
  }

  // MARK: Calls

  /// Returns the value of a key, or nil if the key does not exist.
  public func get(_ key: String) throws(StoreFailure) -> [UInt8]? {
    if case .value(let value) = try execute(.get(key)) { value } else { nil }
  }

  /// Sets the value of a key.
  public func put(_ key: String, _ value: [UInt8]) throws(StoreFailure) { _ = try execute(.put(key, value)) }

  /// Removes a key and its value.
  public func delete(_ key: String) throws(StoreFailure) { _ = try execute(.delete(key)) }

  /// Sets a key to `value` if its current value equals `expected`, where nil means that the key does not exist. Returns
  /// whether the key was set.
  public func compareAndSwap(
    _ key: String, _ expected: [UInt8]?, _ value: [UInt8]
  ) throws(StoreFailure) -> Bool {
    try execute(.compareAndSwap(key, expected, value)) == .swapped(true)
  }

  /// Executes a command on the cluster and returns its result.
  public func execute(_ command: StoreCommand) throws(StoreFailure) -> StoreResult {
    // Validate locally: the server would drop the connection on an oversized frame, leaving the outcome unknown.
    if let error = RedisStore.validationError(for: command) { throw .refused(error) }
    let result = try client.execute(command.bytes, isBatched: true)
    return (try? StoreResult(result)) ?? .notUnderstood
  }
}

/// The reason a `StoreClient` or `ClusterClient` call failed.
public enum StoreFailure: Error, Hashable, CustomStringConvertible {
  /// The command was not executed and never will be. The associated value is the reason.
  case refused(String)
  /// The call timed out or its result was lost. The command may have been executed or may still be executed later, but
  /// at most once.
  case unknown

  /// The error message for a call that timed out before it could open a session.
  package static let noLeader = "no leader was found, so the command was not executed; try again"

  /// A human-readable error message.
  public var description: String {
    switch self {
    case .refused(let reason): reason
    case .unknown: "the outcome is unknown: the command may have been executed, or may still be executed later"
    }
  }
}
