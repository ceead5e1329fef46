import Checkers
import LabSuite
import Simulator
import Testing
import Vocabulary

extension Property {
  /// The rules of lab 1 that a later lab's handlers must still follow.
  package static let ofElections: [Property] = [
    .termRule, .staleTerm, .currentTerm, .oneVote, .roles, .electionTimer, .stability,
  ]

  /// The same for lab 2's followers and proposals.
  package static let ofReplication: [Property] = [.replication, .commitIndex, .logMatching, .proposals]
}

/// A later lab has students write the earlier labs' handlers again, and add new ones. One of its tests therefore
/// enforces the earlier conventions on every handler.
extension Scenarios where Server: ReplicatedLog {
  /// Enforces conventions under random faults, and while every kind of message arrives late.
  ///
  /// - Parameter work: makes the servers send the messages of later lessons, as in `oldMessages`.
  package func earlierConventions(
    _ rules: [Property], settings: Settings = Settings(),
    work: @escaping (inout MessageReplay<Server>, inout CheckedCluster<Server>) throws -> Void = { _, _ in }
  ) {
    let strict = rules.reduce(lab) { $0.enforcing($1) }.titled("The conventions of the earlier labs still hold")
    strict.examine(servers: 3, seeds: 8, settings: settings) { try $0.proposeUnderFaults() }
    strict.examine(servers: 3, settings: manualSnapshots, link: inOrder) { cluster in
      var replay = MessageReplay<Server>()
      try replay.elect(1, in: &cluster)
      try work(&replay, &cluster)
      try replay.restart(1, in: &cluster)
      try replay.elect(2, in: &cluster)
      for id in cluster.servers { try replay.replay(at: id, in: &cluster) }
    }
  }
}
