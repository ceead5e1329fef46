import Checkers
import Simulator
import Vocabulary

extension CheckedCluster {
  /// Runs one of several alternative continuations on a copy of the cluster. If it fails, it is repeated on the cluster
  /// itself, so that the failure report shows only that continuation.
  package mutating func branch(_ continuation: (inout CheckedCluster) throws -> Void) throws {
    var copy = tracing(nil)
    copy.end = nil
    let result = withIsolatedInput { Result { try withoutCoverage { try continuation(&copy) } } }
    guard case .failure(let error) = result else { return }
    try continuation(&self)
    throw error
  }

  /// Runs code on copies of the cluster. A report does not show that code, so it must not yield suspects either.
  package func withoutCoverage<Result>(_ body: () throws -> Result) rethrows -> Result {
    let counts = trace == nil ? nil : ExecutionCounts()
    defer { counts?.restore() }
    return try body()
  }
}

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
  /// Runs `story` in the leader's configuration, and in the joint configuration of each change.
  package mutating func inEveryPartition(
    around leader: ServerID, alsoDuring changes: [MembershipChange],
    _ story: (inout CheckedCluster, LeaderSide) throws -> Void
  ) throws {
    try run(for: .milliseconds(100))
    try inEveryPartition(around: leader, story)
    for change in changes {
      try branch { cluster in
        if try cluster.stall(change, at: leader) { try cluster.inEveryPartition(around: leader, story) }
      }
    }
  }

  private mutating func inEveryPartition(
    around leader: ServerID, _ story: (inout CheckedCluster, LeaderSide) throws -> Void
  ) throws {
    let configuration = status(leader)?.configuration ?? .none
    for side in (0...servers.bits).map(ServerSet.init(bits:)) where side.contains(leader) {
      try branch { cluster in
        cluster.partition(side, from: cluster.servers.subtracting(side))
        cluster.dropAll()
        try story(&cluster, LeaderSide(leader: leader, servers: side, configuration: configuration))
      }
    }
  }

  /// Starts a change, and drops the replies that would commit its joint configuration. Returns whether all servers
  /// have that configuration.
  private mutating func stall(_ change: MembershipChange, at leader: ServerID) throws -> Bool {
    func isJoint(_ id: ServerID) -> Bool { status(id)?.configuration?.isJoint == true }
    try self.change(change, at: leader)
    let end = now + .milliseconds(250)
    while !servers.allSatisfy(isJoint), try step(until: end) != nil {
      if isJoint(leader) { drop(.appendEntriesReply) }
    }
    return try reached(leads(leader) && servers.allSatisfy(isJoint), "all servers to have the joint configuration")
  }
}

extension CheckedCluster {
  /// Loses every message of one kind for long enough that a server with a limit on its retries gives up.
  package mutating func loseEvery(_ kind: Message.Kind) throws {
    let end = now + .seconds(10)
    repeat { drop(kind) } while try step(until: end) != nil
  }
}
