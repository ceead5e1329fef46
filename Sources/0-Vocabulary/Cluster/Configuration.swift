/// The members of a cluster, divided into voters and learners (§6).
///
/// A quorum is a majority of every voter group. A stable cluster has one group, and a joint configuration (C_old,new)
/// has two. A configuration with no groups has no quorum.
public struct Configuration: Hashable, Sendable {
  /// The voter groups. No group is empty.
  public let groups: [ServerSet]
  /// The servers that receive the log but do not count toward a majority (thesis §4.2.1).
  ///
  /// The last group never contains a learner. A learner in the first group of a joint configuration keeps voting until
  /// the cluster leaves that configuration.
  public let learners: ServerSet
  /// The union of all voter groups.
  public let voters: ServerSet

  /// Creates a configuration that requires a majority of each group. Empty groups are dropped, and members of the last
  /// group are removed from `learners`.
  public init(groups: [ServerSet], learners: ServerSet = []) {
    self.groups = groups.filter { !$0.isEmpty }
    self.learners = learners.subtracting(self.groups.last ?? [])
    voters = groups.reduce(into: []) { $0.formUnion($1) }
  }

  /// Creates a configuration with a single voter group.
  public init(voters: ServerSet, learners: ServerSet = []) {
    self.init(groups: [voters], learners: learners)
  }
}

extension Configuration {
  /// The configuration of a server that has not joined a cluster yet. It has no quorum.
  public static let none = Configuration(groups: [])

  /// Whether this is a joint configuration, C_old,new (§6).
  public var isJoint: Bool { groups.count > 1 }

  /// All servers that receive the log: voters and learners.
  public var members: ServerSet { voters.union(learners) }
}

extension Configuration: CustomStringConvertible {
  /// The groups and the learners, as in `{S1, S2, S3} and {S3, S4, S5}, learners {S6}`.
  public var description: String {
    let groups = groups.isEmpty ? "no voters" : groups.map { $0.description }.joined(separator: " and ")
    return learners.isEmpty ? groups : "\(groups), learners \(learners)"
  }
}
