import Checkers
import LabSuite
import LogReplication
import Snapshots
import Vocabulary

/// Checks every short sequence of calls to this lesson's components against the reference solution's results.
///
/// A `query` reads the state, a `step` changes it, and a `call` changes it and returns a result. Their labels are the
/// keys of the expected results in `Tables`, and `depth` is the length of the longest sequence. `at(1, 2)` is the log
/// position with term 1 and index 2, written 1.2. By default, `snapshot` and `metadata` describe a snapshot through 1.5
/// of a cluster of three servers.
enum ExhaustiveChecks {
  private static func noops(_ count: Int) -> [Entry] { Array(repeating: Entry(term: 1, .noop), count: count) }

  /// A `SnapshotTrigger` and the log whose committed bytes it counts. A snapshot becomes due when they reach `interval`
  /// or the size of the latest snapshot, whichever is larger.
  private struct TriggerState: Hashable {
    var trigger = SnapshotTrigger(interval: 18, after: .zero)
    var log = Log(noops(6))
  }

  static func trigger() throws {
    var check = ExhaustiveCheck(depth: 6, from: [("The interval is 18 bytes, and each entry has 9", TriggerState())])
    check.step("the log commits another entry") { state, _ in
      state.log = Log(state.log.entries, after: state.log.base, commitIndex: state.log.commitIndex.next)
    }
    check.step("the log is compacted through its commit index") { state, _ in
      state.log = Log(noops(6), after: at(1, state.log.commitIndex))
    }
    for size in [9, 27] {
      check.call("becomesDue(latestSize: \(size))") { state, _ in
        state.trigger.becomesDue(with: state.log, latestSize: size)
      }
    }
    try check.run(on: "SnapshotTrigger", against: .trigger, for: .compaction)
  }

  /// A follower's snapshot store and log.
  private struct Follower: Hashable {
    var store = SnapshotStore(nil)
    var log: Log
  }

  static func store() throws {
    var check = ExhaustiveCheck(
      depth: 3,
      from: [1, 4].map { ("The log ends at 1.\($0), and nothing is committed", Follower(log: Log(noops($0)))) })
    check.query("latest") { $0.store.latest }
    check.query("[log.base, log.last]") { [$0.log.base, $0.log.last] }
    check.query("log.commitIndex") { $0.log.commitIndex }
    check.step("log.commit(through: 2)") { follower, effects in follower.log.commit(through: 2, into: &effects) }
    for index: Index in [1, 2] {
      check.call("compact(through: \(index))") { follower, _ in
        follower.store.compact(&follower.log, through: index, [0], configuration: metadata().configuration)
      }
    }
    for term: Term in [3, 4] {
      check.step("dropObsoleteChunks(in: \(term))") { follower, _ in
        follower.store.dropObsoleteChunks(in: term, follower.log)
      }
      for last in [at(1, 2), at(2, 3)] {
        let wholeSnapshot = snapshot([UInt8(term.number), UInt8(last.index.number)], through: last)
        for offset in 0...1 {
          check.call("receive(byte \(offset) of the 2-byte snapshot through \(last), from term \(term))") {
            follower, effects in
            follower.store.receive(
              chunk(offset..<offset + 1, of: wholeSnapshot, in: term), &follower.log, into: &effects)
          }
        }
      }
    }
    try check.run(on: "SnapshotStore", against: .store, for: .installation)
  }

  /// A transfer to one follower, and the number of the latest request that carried a chunk.
  private struct Transfer: Hashable {
    var outgoing = OutgoingSnapshot(of: snapshot([1, 2, 3]), to: 2, next: 1)
    var latestRequest = RequestNumber.zero

    /// Sends the current chunk if it is due, as the leader does. Returns `isDue`.
    mutating func send(if isDue: Bool) -> Bool {
      guard isDue else { return false }
      latestRequest = latestRequest.next
      outgoing.sent(latestRequest)
      return true
    }
  }

  static func transfer() throws {
    var start = Transfer()
    _ = start.send(if: true)
    var check = ExhaustiveCheck(
      depth: 7, from: [("The snapshot has 3 bytes. A chunk is sent at the start, and after every true result", start)])
    for size in [0, 2] {
      check.query("the bytes of chunk(size: \(size))") { $0.outgoing.chunk(in: 1, number: 1, size: size).data }
    }
    check.query("chunk(size: 2).isLast") { $0.outgoing.chunk(in: 1, number: 1, size: 2).isLast }
    // `heartbeatPassed` and `acknowledged` return whether a chunk is due. The latter takes the number of bytes that the
    // follower reports, and the request that it replies to.
    check.call("heartbeatPassed()") { transfer, _ in transfer.send(if: transfer.outgoing.heartbeatPassed()) }
    for bytes in [-1, 0, 1, 2, 4] {
      for isLatest in [true, false] {
        check.call("acknowledged(\(bytes), by: the \(isLatest ? "latest" : "first") request)") { transfer, _ in
          transfer.send(if: transfer.outgoing.acknowledged(bytes, by: isLatest ? transfer.latestRequest : 1))
        }
      }
    }
    try check.run(on: "OutgoingSnapshot", against: .transfer, for: .chunkPacing)
  }

  /// S1 as the leader of term 3, with a log that is compacted through 1.5.
  private struct Leader: Hashable {
    var log = Log([Entry(term: 3, .noop)], after: at(1, 5))
    var replication = CompactedReplication(
      Replication(by: 1, in: 3, to: [2, 3], after: at(1, 1), settings: ReplicationSettings()),
      settings: SnapshotSettings(chunkSize: 1))
    /// The number of each follower's latest chunk, which depends on the order in which transfers start.
    var latestChunkNumbers: [ServerID: RequestNumber] = [:]

    /// Handles an event, and describes the chunks that it sends.
    mutating func handle(_ event: (inout Leader, inout Effects) -> Void) -> [String] {
      var effects = Effects()
      var chunks: [String] = []
      event(&self, &effects)
      for case .send(.installSnapshot(let chunk), let follower) in effects.list {
        latestChunkNumbers[follower] = chunk.number
        chunks.append("the chunk at offset \(chunk.offset) to \(follower)")
      }
      return chunks.sorted()
    }
  }

  static func transfers() throws {
    let wholeSnapshot = snapshot([1, 2, 3])
    let configuration = metadata().configuration
    var start = Leader()
    _ = start.handle { $0.replication.sendHeartbeats(from: $0.log, into: &$1) }
    var check = ExhaustiveCheck(
      depth: 4, from: [("S1 leads term 3. S2 and S3 need its 3-byte snapshot through 1.5, in chunks of 1 byte", start)])

    check.query("snapshotReceivers") { $0.replication.snapshotReceivers }
    check.query("the followers' match indices") { $0.replication.followers.map(\.matchIndex) }
    check.query("delaysCompaction") { $0.replication.delaysCompaction(of: $0.log) }
    for followers in [[3], [2, 3]] as [ServerSet] {
      check.call("receive(an AppendEntries reply, from: \(followers))") { leader, _ in
        leader.handle { leader, effects in
          let reply = AppendEntries.Reply(term: 3, outcome: .refused)
          for id in followers {
            leader.replication.receive(reply, from: id, &leader.log, in: configuration, wholeSnapshot, into: &effects)
          }
        }
      }
    }
    check.call("sendHeartbeats") { leader, _ in
      leader.handle { $0.replication.sendHeartbeats(from: $0.log, into: &$1) }
    }

    let outcomes: [InstallSnapshot.Reply.Outcome] = [
      .received(last: wholeSnapshot.last, bytes: 1), .received(last: at(1, 4), bytes: 1), .installed(through: 4),
      .installed(through: 5), .refused,
    ]
    let replies: [(id: ServerID, term: Term, isLatest: Bool)] = [
      (2, 3, true), (3, 3, true), (3, 3, false), (3, 2, true),
    ]
    for (id, term, isLatest) in replies {
      for outcome in outcomes {
        let request = isLatest ? "its latest chunk" : "a request from before the transfer"
        let wasSentChunk = { (leader: Leader) in leader.latestChunkNumbers[id] != nil }
        check.call("receive(\(outcome), from: \(id), in term \(term), for \(request))", if: wasSentChunk) { leader, _ in
          let number = isLatest ? leader.latestChunkNumbers[id] ?? 0 : 1
          let reply = InstallSnapshot.Reply(term: term, number: number, outcome: outcome)
          return leader.handle {
            $0.replication.receive(reply, from: id, &$0.log, in: configuration, wholeSnapshot, into: &$1)
          }
        }
      }
    }
    try check.run(on: "CompactedReplication", against: .transfers, for: .snapshotSending)
  }
}
