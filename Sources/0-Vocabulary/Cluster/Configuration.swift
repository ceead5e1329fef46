/// The members of a cluster, divided into voters and learners (§6).
///
/// A quorum is a majority of the voters. A joint configuration (C_old,new) requires majorities of both C_old and C_new.
/// A configuration with no voters has no quorum.
public struct Configuration: Hashable, Sendable {
  /// The sets of voters that must each supply a majority: normally one set, or C_old followed by C_new in a joint
  /// configuration. No set is empty.
  public let groups: [ServerSet]
  /// The servers that receive the log but do not count toward a majority (thesis §4.2.1).
  ///
  /// The last element of `groups` never contains a learner. In a joint configuration, a learner that belongs to C_old
  /// keeps voting until the cluster moves to C_new.
  public let learners: ServerSet
  /// All voters: the union of the sets in `groups`.
  public let voters: ServerSet

  /// Creates a configuration that requires a majority of each set in `groups`. Empty sets are dropped, and members of
  /// the last set are removed from `learners`.
  public init(groups: [ServerSet], learners: ServerSet = []) {
    self.groups = groups.filter { !$0.isEmpty }
    self.learners = learners.subtracting(self.groups.last ?? [])
    voters = groups.reduce(into: []) { $0.formUnion($1) }
  }

  /// Creates a non-joint configuration with the given voters.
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
  /// The voters and the learners, as in `{S1, S2, S3} and {S3, S4, S5}, learners {S6}`.
  public var description: String {
    let groups = groups.isEmpty ? "no voters" : groups.map { $0.description }.joined(separator: " and ")
    return learners.isEmpty ? groups : "\(groups), learners \(learners)"
  }
}
