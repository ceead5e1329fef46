import Checkers
import LabSuite
import Simulator
import Testing
import Vocabulary

extension Property {
  /// The rules of lab 1 that a later lab's handlers must still follow.
  package static let electionRules: [Property] = [
    .termRule, .staleTerm, .currentTerm, .oneVote, .roles, .electionTimer, .stability,
  ]

  /// The rules of lab 2, for followers and proposals, that a later lab's handlers must still follow.
  package static let replicationRules: [Property] = [.replication, .commitIndex, .logMatching, .proposals]
}

/// A later lab has students write the earlier labs' handlers again, and add new ones. One of its tests therefore
/// enforces the earlier conventions on every handler.
extension Scenarios where Server: ReplicatedLog {
  /// Enforces conventions under random faults, and while every kind of message arrives late.
  ///
  /// - Parameter work: makes the servers send the messages of later lessons. Its `MessageReplay` runs the cluster, and
  /// keeps delivering old messages again.
  package func earlierConventions(
    _ rules: [Property], settings: Settings = Settings(),
    work: @escaping (inout MessageReplay<Server>, inout CheckedCluster<Server>) throws -> Void = { _, _ in }
  ) {
    let strictLab = rules.reduce(lab) { $0.enforcing($1) }.titled("The conventions of the earlier labs still hold")
    strictLab.examine(servers: 3, seeds: 8, settings: settings) { try $0.proposeUnderFaults() }
    strictLab.examine(servers: 3, settings: manualSnapshots, link: .fifo) { cluster in
      var replay = MessageReplay<Server>()
      try replay.elect(1, in: &cluster)
      try work(&replay, &cluster)
      try replay.restart(cluster.leader ?? 1, in: &cluster)
      try replay.elect(2, in: &cluster)
      for id in cluster.servers { try replay.replay(at: id, in: &cluster) }
      try expectReplies(to: replay.requests, in: &cluster)
    }
  }

  /// Delivers requests again. Each must get a reply, unless stickiness lets its receiver ignore it.
  private func expectReplies(to requests: [Envelope], in cluster: inout CheckedCluster<Server>) throws {
    // A server from a later lab may apply leader stickiness without reporting it.
    try cluster.endStickiness()
    for request in requests where !cluster.leads(request.receiver) && cluster.isResponsive(request.receiver) {
      let step = try cluster.deliver(request)
      try require(
        step.isIgnoredVoteRequest || step.sent.contains { $0.receiver == request.sender },
        .convention(request.message.term < cluster.term(step.server) ? .staleTerm : .roles),
        """
        \(step.server) is in term \(cluster.term(step.server)). Expected it to answer \(request.sender)'s \
        \(request.message.kind) from term \(request.message.term), but it sent no reply.
        """)
    }
  }
}

extension Scenarios where Server: CompactedLog {
  /// S3 loses an election to S1, and the first message that it gets from S1 is a snapshot chunk.
  package func candidateReceivesSnapshot() {
    let strictLab = lab.enforcing(.roles, .electionTimer)
      .titled("A candidate follows the leader that sends it a snapshot")
    strictLab.examine(servers: 3, settings: manualSnapshots, link: .fifo) { cluster in
      try cluster.campaign(3)
      cluster.dropAll()
      try cluster.startTerm(of: 1, with: [2])
      try cluster.accept(command("a"), by: 1)
      try cluster.commitLog(of: 1, with: [2])
      try cluster.compact(1)
      cluster.dropAll()

      // Take the chunk from a copy of the cluster, so that S3 receives nothing before it.
      var copy = cluster
      _ = try copy.run(until: { !$0.inFlight(.installSnapshot).isEmpty }, within: .milliseconds(140))
      guard let chunk = copy.inFlight(.installSnapshot).first else { return }
      try cluster.inject(chunk.message, from: 1, to: 3)
    }
  }
}
