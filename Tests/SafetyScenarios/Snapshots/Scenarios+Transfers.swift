import Checkers
import LabSuite
import Simulator
import Testing
import Vocabulary

/// Generated cases in which a follower, S2, gets chunks of two different snapshots from the servers under test.
extension Scenarios where Server: CompactedLog {
  /// Something that ends S1's snapshot transfer to S2. It returns the leader that sends the next snapshot.
  package typealias Interruption = (inout CheckedCluster<Server>) throws -> ServerID

  /// Delivers a leader's requests to a follower late or early, with logs that may be compacted.
  package func everyLateRequestAfterCompaction() { everyLateRequest(compacting: { try $0.compact($1) }) }

  /// Delivers a follower's acknowledgments of entries and snapshots late.
  package func everyLateAcknowledgmentAfterCompaction() { everyLateAcknowledgment(compacting: { try $0.compact(1) }) }

  /// S1's transfer stops before any chunk, in one of several ways. Its chunks can arrive during the next transfer.
  package func everyInterruptedTransfer(also extraInterruptions: [Interruption] = []) {
    // A leader stops postponing compaction for a follower once its log has 160 bytes, which is four times the
    // snapshot's size.
    let settings = Settings(snapshots: SnapshotSettings(interval: nil, chunkSize: 16, maxLogSize: 0))
    lab.examine(servers: 3, settings: settings, link: .fifo) { cluster in
      try cluster.startTerm(of: 1, with: [3])
      try cluster.accept(command("a"), by: 1)
      try cluster.fire(.heartbeat, of: 1)
      let delayed = cluster.interceptAll(.appendEntries, from: 1, to: 2)
      try cluster.takeNewerSnapshots()

      var chunks: [Envelope] = []
      for _ in 1...3 where cluster.base(2) == .origin {
        try cluster.beginSnapshotTransfer(from: 1, to: 2)
        chunks.append(try cluster.intercept(.installSnapshot, from: 1, to: 2))
        for interrupt in interruptions(delaying: delayed) + extraInterruptions {
          try cluster.checkSafetyOnCopy { cluster in
            cluster.dropAll()
            try cluster.finishTransfer(from: interrupt(&cluster), despite: chunks)
          }
        }
        try cluster.deliver(chunks[chunks.count - 1])
      }
    }
  }

  /// Returns the ways in which S1's transfer can end.
  ///
  /// - Parameter delayed: S1's requests with the entries that its snapshot covers.
  private func interruptions(delaying delayed: [Envelope]) -> [Interruption] {
    func electingS3(with voter: ServerID, after setup: @escaping (inout CheckedCluster<Server>) throws -> Void)
      -> Interruption
    {
      { cluster in
        try setup(&cluster)
        try cluster.restart(1)
        try cluster.winTerm(for: 3, with: [voter])
        return 3
      }
    }
    return [
      electingS3(with: 1) { _ in },
      electingS3(with: 2) { _ in },
      electingS3(with: 2) { try $0.campaign(2) },
      // S1 has a newer snapshot, and gets no reply for 40 heartbeats.
      { cluster in
        try cluster.accept(command("b", size: 160), by: 1)
        try cluster.takeNewerSnapshots()
        try cluster.loseHeartbeats(40)
        return 1
      },
      // S2 receives the delayed entries after all, and S1 then takes a newer snapshot.
      { cluster in
        for request in delayed { try cluster.deliver(request) }
        try cluster.deliverAll(.appendEntriesReply)
        try cluster.accept(command("b", size: 160), by: 1)
        try cluster.takeNewerSnapshots()
        return 1
      },
    ]
  }
}

extension Scenarios where Server: Reconfigurable {
  /// Like `everyInterruptedTransfer`, but S1 may also remove S2 and add it again.
  package func everyInterruptedTransferOrChange() {
    everyInterruptedTransfer(also: [
      { cluster in
        try cluster.beginChange(.remove(2), at: 1)
        try cluster.finishChange(to: [1, 3], at: 1, with: [3])
        try cluster.loseHeartbeats(cluster.simulation.settings.membership.timeoutHeartbeats + 1)
        try cluster.takeNewerSnapshots()
        try cluster.beginChange(.add(2), at: 1)
        return 1
      }
    ])
  }
}

extension CheckedCluster where Server: CompactedLog {
  /// Has S1 and S3 commit and compact S1's whole log. Their snapshots end at the same entry, but have different bytes.
  fileprivate mutating func takeNewerSnapshots() throws {
    try commitLog(of: 1, with: [3])
    try replicate(from: 1, to: [3], expecting: "S3 to commit S1's log") { $0.commitIndex(3) == $0.commitIndex(1) }
    for id: ServerID in [1, 3] { try compact(id) }
    dropAll()
  }

  /// Fires S1's heartbeat timer `count` times, and drops all messages.
  fileprivate mutating func loseHeartbeats(_ count: Int) throws {
    for _ in 0..<count { try fire(.heartbeat, of: 1) }
    dropAll()
  }

  /// Lets a leader send S2 its snapshot. Before each chunk, copies of the cluster deliver each of the `lateChunks`.
  fileprivate mutating func finishTransfer(from leader: ServerID, despite lateChunks: [Envelope]) throws {
    func hasSnapshot(_ cluster: CheckedCluster) -> Bool { cluster.base(2) != .origin }
    for _ in 1...3 where !hasSnapshot(self) {
      try beginSnapshotTransfer(from: leader, to: 2)
      for chunk in lateChunks where chunk.message.term == term(leader) {
        try checkSafetyOnCopy { cluster in
          try cluster.deliver(chunk)
          try cluster.replicate(from: leader, to: [2], expecting: "S2 to install a snapshot", until: hasSnapshot)
        }
      }
      try deliver(.installSnapshot, from: leader, to: 2)
    }
    try replicate(from: leader, to: [2], expecting: "S2 to install a snapshot", until: hasSnapshot)
  }
}
