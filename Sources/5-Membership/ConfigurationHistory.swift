// The Membership module is lesson 5: servers join and leave a running cluster (§6; thesis chapter 4).
//
// A configuration is a log entry, so servers switch to it at different times. The old and the new voters must never be
// able to decide independently. A change therefore passes through a *joint* configuration, which needs a majority of
// both, or else affects only one voter.
//
// Start with `ConfigurationHistory` below, which decides what configuration a server uses. `ChangeStep.swift` and
// `Leadership.swift` take a change through its phases, and `ReconfigurableServer.swift` executes their steps.
//
// On a first reading, skip `CatchUp.swift` and `LeaderStickiness.swift`, which keep the cluster available during a
// change, and `Durable+Changes.swift`.
//
// Known limits:
// - A change cannot be canceled once it is in the log. If a majority of the new voters fails then, the cluster waits.
// - Catch-up fails after a fixed number of rounds, even if the gap is shrinking. The change can be retried.
// - The commit index is not saved, so a removed server that restarts may start elections again, and can lead briefly.
// - Stickiness can keep a connected majority from electing a leader (see `LeaderStickiness`). Lesson 7's CheckQuorum
//   ends that stall.
// - A new leader contacts every former member in its log. One that missed its removal replies with a higher term, which
//   costs one election. Lesson 7's PreVote keeps that term from rising.
// - Reusing a server's ID after it has lost its disk is unsafe, even if it is removed first. While it catches up, it
//   passes through old configurations in which it is a voter, and can elect a second leader there. Use a new ID.

import LogReplication
import Vocabulary

/// Tracks the configuration entries in a server's log (§6).
///
/// A server always uses the latest configuration in its log, whether or not it is committed. A configuration therefore
/// takes effect when its entry is appended, and is rolled back if that entry is truncated. A server that has no
/// configuration at all does not belong to a cluster yet.
public struct ConfigurationHistory: Hashable, Sendable {
  private struct Item: Hashable, Sendable {
    let index: Index
    let configuration: Configuration
  }

  /// The configuration in effect before the log's first entry.
  private var first: Configuration
  /// Exactly the configuration entries that are in the log, in log order.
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

  /// Brings the history up to date with `log`, which may have changed in any way after `index`, or not at all (§6).
  ///
  /// `index` is neither before the log's base nor after its last entry. The history is already correct through `index`.
  public mutating func update(from log: Log, after index: Index) {
    // hole 5.1
    // One truncation can remove several configurations, such as C_old,new and C_new. Forgetting all of them also keeps
    // a duplicate request from recording the same entry twice.
    items.removeAll { $0.index > index }
    // One request can carry several configurations. `log.entries` starts after the base, not at index 1.
    for (entryIndex, entry) in zip(index.next..., log.entries.dropFirst(log.base.index.distance(to: index))) {
      if case .configuration(let configuration) = entry.content {
        items.append(Item(index: entryIndex, configuration: configuration))
      }
    }
    // end of hole 5.1
  }

  /// Returns the configuration that a server would use if its log ended with the entry at `index` (§6, §7).
  public func configuration(at index: Index) -> Configuration {
    // hole 5.2: return first
    // A configuration takes effect when it is appended, so it already applies at its own index.
    items.last { $0.index <= index }?.configuration ?? first
    // end of hole 5.2
  }

  /// Updates the history after the server has taken or installed `snapshot`, which left it with `log` (§7, Figure 13).
  ///
  /// Afterward, the history is the same as if the server had restarted from that snapshot and that log.
  public mutating func begin(after snapshot: SnapshotMetadata, _ log: Log) {
    // hole 5.3
    // The snapshot stands in for the configurations that it covers. Later ones survive compaction, but an installed
    // snapshot that conflicts with the log discards the whole log, including entries after its own last index.
    first = snapshot.configuration
    items.removeAll { $0.index <= snapshot.last.index || $0.index > log.last.index }
    // end of hole 5.3
  }

  /// The servers that are members of an earlier configuration in the history, but not of the current one.
  public var removed: ServerSet {
    items.reduce(first.members) { $0.union($1.configuration.members) }.subtracting(current.members)
  }

  /// Returns whether server `id` may start an election, knowing that the log is committed through `commitIndex` (thesis
  /// §4.2.2).
  ///
  /// It may if and only if it is a voter in this server's current configuration, or in one that could come back into
  /// effect.
  public func mayStartElection(_ id: ServerID, committed commitIndex: Index) -> Bool {
    // hole 5.4: return false
    // A truncation can bring back the last committed configuration or any later one, but no earlier one. Checking only
    // `current` would be wrong: a server whose removal is uncommitted may be the only one whose log is up-to-date
    // enough to win. Once the removal is committed, the others can elect a leader without it.
    if configuration(at: commitIndex).voters.contains(id) { return true }
    return items.contains { $0.index > commitIndex && $0.configuration.voters.contains(id) }
    // end of hole 5.4
  }
}
