import Checkers
import LabSuite
import Simulator
import Testing
import Vocabulary

/// Generated cases in which S1 gets every kind of reply from S2 late, after its own log has changed.
extension Scenarios where Server: ReplicatedLog {
  private typealias Cluster = CheckedCluster<Server>

  /// S2 answers each of S1's requests twice: when it arrives, and again when S2's log has grown. Each kind of reply
  /// then reaches S1 in the same term, and after S1 has lost those entries and been elected again.
  ///
  /// - Parameter compact: compacts S1's log, so that S2 acknowledges snapshots too.
  package func everyLateAcknowledgment(compacting compact: ((inout CheckedCluster<Server>) throws -> Void)? = nil) {
    let settings = Settings(snapshots: SnapshotSettings(interval: nil, chunkSize: 32, maxLogSize: 0))
    lab.examine(servers: 5, settings: settings, link: .fifo) { cluster in
      let replies = try collectReplies(in: &cluster, compacting: compact)
      try deliverEach(of: replies, in: &cluster)

      // S3 replaces the entries that only S1 and S2 have.
      try cluster.winTerm(for: 3, with: [4, 5])
      try cluster.commitLog(of: 3, with: [1, 4])
      try cluster.restart(3)
      try cluster.winTerm(for: 1, with: [3, 4])
      try deliverEach(of: replies, in: &cluster)
    }
  }

  /// Has S2 catch up twice, and store entries that nobody else gets. Returns all of its replies.
  private func collectReplies(in cluster: inout Cluster, compacting compact: ((inout Cluster) throws -> Void)?) throws
    -> [Envelope]
  {
    var messages: [Envelope] = []
    func catchUp(_ cluster: inout Cluster) throws {
      try cluster.replicate(from: 1, to: [2], expecting: "S2 to store S1's whole log") { cluster in
        let exchanged = cluster.simulation.world.inFlight.filter { $0.sender == 2 || $0.receiver == 2 }
        messages += exchanged.filter { !messages.contains($0) }
        return cluster.log(2) == cluster.log(1) && exchanged.isEmpty
      }
    }
    try cluster.startTerm(of: 1, with: [3, 4])
    for _ in 1...2 {
      // The command is large enough to end the leader's wait for S2 before it compacts.
      try cluster.append(String(repeating: "x", count: 160), at: 1)
      try cluster.commitLog(of: 1, with: [3, 4])
      cluster.dropAll()
      try compact?(&cluster)
      try catchUp(&cluster)
    }
    for letter in ["a", "b", "c", "d"] { try cluster.append(letter, at: 1) }
    try catchUp(&cluster)
    for request in messages.reversed() where request.receiver == 2 { try cluster.deliver(request) }
    defer { cluster.dropAll() }
    return (messages + cluster.simulation.world.inFlight).filter { $0.sender == 2 }
  }

  /// On a copy for each kind of reply, S1 appends entries that S3 stores. The replies then must not commit them.
  private func deliverEach(of replies: [Envelope], in cluster: inout Cluster) throws {
    for kind in [Message.Kind.appendEntriesReply, .installSnapshotReply] {
      try cluster.checkSafetyOnCopy { cluster in
        // A leader may ignore an acknowledgment beyond the end of its log.
        for _ in 0..<max(1, cluster.log(2).count - cluster.log(1).count) { try cluster.append("new", at: 1) }
        try cluster.replicate(from: 1, to: [3])
        for reply in replies where reply.message.kind == kind { try cluster.deliver(reply) }
        try cluster.fire(.heartbeat, of: 1)
      }
    }
  }
}
