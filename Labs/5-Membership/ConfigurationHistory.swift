import Holes
import LogReplication
import Vocabulary

/// Tracks the configuration entries in a server's log (§6).
///
/// A server always uses the latest configuration in its log, whether or not it is committed. A configuration therefore
/// takes effect when its entry is appended, and is rolled back if that entry is truncated. If the log contains no
/// configuration, the server uses the one in its snapshot or, without a snapshot, the one it was started with. A server
/// that has no configuration at all does not belong to a cluster yet.
public struct ConfigurationHistory: Hashable, Sendable {
  private struct Item: Hashable, Sendable {
    let index: Index
    let configuration: Configuration
  }

  private var first: Configuration
  private var items: [Item] = []

  /// Reads the configurations in `log`. `first` is the configuration in effect before the log's first entry.
  public init(_ first: Configuration, _ log: Log) {
    self.first = first
    update(from: log, after: log.base.index)
  }

  /// The current configuration: the latest one in the log, or `first` if the log contains none.
  public var current: Configuration { items.last?.configuration ?? first }

  /// The log index of the current configuration, or zero if the log contains no configuration.
  public var index: Index { items.last?.index ?? .zero }

  /// Updates the history after the entries following `index` have changed. It discards the configurations recorded
  /// after `index`, and then rereads that part of the log.
  public mutating func update(from log: Log, after index: Index) {
    hole("5.1")
  }

  /// Returns the configuration in effect at `index`. A configuration is already in effect at its own index.
  public func configuration(at index: Index) -> Configuration {
    return hole("5.2", first)
  }

  /// Updates the history after the server has taken or installed a snapshot. The snapshot's configuration becomes
  /// `first`, and only the configurations that are still in `log` are kept.
  public mutating func begin(after snapshot: SnapshotMetadata, _ log: Log) {
    hole("5.3")
  }

  /// The servers that are members of an earlier configuration in the history, but not of the current one.
  public var removed: ServerSet {
    items.reduce(first.members) { $0.union($1.configuration.members) }.subtracting(current.members)
  }

  /// Returns whether server `id` may start an election when the log is committed through `commitIndex` (thesis §4.2.2).
  ///
  /// A server may start an election if it is a voter in the last committed configuration or in any later one. This
  /// includes a server whose removal is not committed yet, because it may be the only one whose log is up-to-date
  /// enough to win. It excludes a server whose removal is committed and a server that was never added.
  public func mayStartElection(_ id: ServerID, committed commitIndex: Index) -> Bool {
    return hole("5.4", false)
  }
}
