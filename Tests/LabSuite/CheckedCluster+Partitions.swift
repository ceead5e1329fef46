import Checkers
import Simulator
import Vocabulary

/// The side of a partition that contains the leader.
package struct LeaderSide: CustomStringConvertible {
  package let leader: ServerID
  package let servers: ServerSet
  /// The configuration when the partition began.
  package let configuration: Configuration

  package var isQuorum: Bool { configuration.isQuorum(servers) }

  package var description: String { "In the configuration \(configuration), \(leader) can reach only \(servers)" }
}

/// Runs one scenario in configurations with learners, joint ones included, and under every partition of each.
extension CheckedCluster where Server: Reconfigurable {
  /// Runs `scenario` in the leader's configuration, and in the joint configuration of each change.
  package mutating func inEveryPartition(
    around leader: ServerID, alsoDuring changes: [MembershipChange],
    _ scenario: (inout CheckedCluster, LeaderSide) throws -> Void
  ) throws {
    try run(for: .milliseconds(100))
    try inEveryPartition(around: leader, scenario)
    for change in changes {
      try runOnCopy { cluster in
        if try cluster.stallInJointConfiguration(change, at: leader) {
          try cluster.inEveryPartition(around: leader, scenario)
        }
      }
    }
  }

  /// Runs `scenario` on a copy of the cluster for each set of servers that the leader can be left with.
  private mutating func inEveryPartition(
    around leader: ServerID, _ scenario: (inout CheckedCluster, LeaderSide) throws -> Void
  ) throws {
    let configuration = status(leader)?.configuration ?? .none
    for side in (0...servers.bits).map(ServerSet.init(bits:)) where side.contains(leader) {
      try runOnCopy { cluster in
        cluster.partition(side, from: cluster.servers.subtracting(side))
        cluster.dropAll()
        try scenario(&cluster, LeaderSide(leader: leader, servers: side, configuration: configuration))
      }
    }
  }

  /// Starts a change, and drops the replies that would commit its joint configuration. Returns whether all servers
  /// have that configuration.
  private mutating func stallInJointConfiguration(_ change: MembershipChange, at leader: ServerID) throws -> Bool {
    func isJoint(_ id: ServerID) -> Bool { status(id)?.configuration?.isJoint == true }
    try self.change(change, at: leader)
    let end = now + .milliseconds(250)
    while !servers.allSatisfy(isJoint), try step(until: end) != nil {
      if isJoint(leader) { drop(.appendEntriesReply) }
    }
    return try reached(leads(leader) && servers.allSatisfy(isJoint), "all servers to have the joint configuration")
  }
}
