/// The servers of a cluster, and which of them vote (§6).
///
/// A decision needs a majority of every voter group. A cluster that is not changing has one group; a joint
/// configuration, C_old,new, has two. A configuration without a group can decide nothing.
public struct Configuration: Hashable, Sendable {
  /// The groups of voters, each of which must agree by a majority. None of them is empty.
  public let groups: [ServerSet]
  /// The servers that receive the log and never count towards a majority (thesis §4.2.1).
  ///
  /// No learner is in the last group. A learner that is in the first group of a joint configuration votes until the
  /// cluster leaves that configuration.
  public let learners: ServerSet
  /// All servers of all groups.
  public let voters: ServerSet

  /// A configuration in which each of the groups has to agree. Empty groups are left out, and so is a learner that is
  /// in the last group.
  public init(groups: [ServerSet], learners: ServerSet = []) {
    self.groups = groups.filter { !$0.isEmpty }
    self.learners = learners.subtracting(self.groups.last ?? [])
    voters = groups.reduce(into: []) { $0.formUnion($1) }
  }

  /// A configuration in which a majority of these servers decides.
  public init(voters: ServerSet, learners: ServerSet = []) {
    self.init(groups: [voters], learners: learners)
  }
}

extension Configuration {
  /// The configuration of a server that belongs to no cluster yet: no majority exists.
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
