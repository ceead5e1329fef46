import LogReplication
import Vocabulary

/// The configurations of a log: the latest one is in force, committed or not (§6).
///
/// Nothing is decided here. Configurations are entries of the log; the latest that the log holds now is in force now.
/// So a configuration takes effect when its entry is appended, and is undone when its entry is truncated. Before the
/// first of them the snapshot's configuration is in force, or, without a snapshot, the one that the server was
/// started with. A server without any belongs to no cluster yet.
public struct ConfigurationHistory: Hashable, Sendable {
  private struct Item: Hashable, Sendable {
    let index: Index
    let configuration: Configuration
  }

  private var first: Configuration
  private var items: [Item] = []

  /// The configurations of a log, before whose first entry `first` is in force.
  public init(_ first: Configuration, _ log: Log) {
    self.first = first
    update(from: log, after: log.base.index)
  }

  /// The configuration that is in force.
  public var current: Configuration { items.last?.configuration ?? first }

  /// The index of its entry, or zero if the log does not hold it.
  public var index: Index { items.last?.index ?? .zero }

  /// Reads the configurations of the log after `index` again, where the log has changed.
  public mutating func update(from log: Log, after index: Index) {
    // hole 5.1
    items.removeAll { $0.index > index }
    for (place, entry) in zip(index.next..., log.entries.dropFirst(log.base.index.distance(to: index))) {
      if case .configuration(let configuration) = entry.content {
        items.append(Item(index: place, configuration: configuration))
      }
    }
    // end of hole 5.1
  }

  /// The configuration that was in force when the entry at `index` was the last.
  public func configuration(at index: Index) -> Configuration {
    // hole 5.2: return first
    items.last { $0.index <= index }?.configuration ?? first
    // end of hole 5.2
  }

  /// Notes that the log begins after a snapshot now, this server's own or a leader's.
  public mutating func begin(after snapshot: SnapshotMetadata, _ log: Log) {
    // hole 5.3
    first = snapshot.configuration
    items.removeAll { $0.index <= snapshot.last.index || $0.index > log.last.index }
    // end of hole 5.3
  }

  /// The servers that were members in a configuration of the log, and are not any more.
  public var removed: ServerSet {
    items.reduce(first.members) { $0.union($1.configuration.members) }.subtracting(current.members)
  }

  /// Whether a server may start an election, if everything up to `commitIndex` is committed (thesis §4.2.2).
  ///
  /// It may if it votes in the configuration in force. It also may if that one is not committed yet, and it votes in
  /// an earlier one that may still be the cluster's: it can be the only server whose log is complete enough to be
  /// elected. A server whose removal is committed, and one that was never added, may not.
  public func mayStartElection(_ id: ServerID, committed commitIndex: Index) -> Bool {
    // hole 5.4: return false
    if configuration(at: commitIndex).voters.contains(id) { return true }
    return items.contains { $0.index > commitIndex && $0.configuration.voters.contains(id) }
    // end of hole 5.4
  }
}
