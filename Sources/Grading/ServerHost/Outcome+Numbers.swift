import Vocabulary

extension Outcome {
  /// Whether the terms, indexes and request numbers that the judge computes with are below 2^62, and no disk write
  /// extends a file beyond `FramePipe.maxFrameLength`. No real run comes near these limits, but an untrusted process
  /// can send any number, and an integer overflow or a huge allocation would crash the judge.
  ///
  /// Reply messages are exempt, except for `readIndexReply`, because they echo numbers from a request that the sender
  /// did not choose. `timeoutNow`, `confirmLeadership` and `readIndex` messages and `reply` are not checked either. The
  /// limit on file size applies to each file, not to their total.
  package var hasNumbersInRange: Bool {
    var bits = status.term.number | status.last.bits | status.commitIndex.number | base.bits | change.term.number
    for follower in status.followers { bits |= follower.matchIndex.number | follower.nextIndex.number }
    for entry in change.added { bits |= entry.term.number }
    for effect in effects { bits |= effect.bits }
    bits |= membership?.index.number ?? 0
    if let snapshot = change.snapshot { bits |= snapshot?.last.bits ?? 0 }
    return bits >> 62 == 0
  }
}

extension LogPosition {
  /// The bitwise OR of the term and the index, which is below 2^62 exactly if both are.
  fileprivate var bits: UInt64 { term.number | index.number }
}

extension Effect {
  /// The bitwise OR of the numbers that the simulator or a checker computes with; `.max` for an oversized disk write.
  fileprivate var bits: UInt64 {
    switch self {
    case .send(.requestVote(let request), _), .send(.requestVoteInTransfer(let request), _):
      request.term.number | request.last.bits
    case .send(.preVote(let request), _): request.term.number | request.number.number | request.last.bits
    case .send(.appendEntries(let request), _):
      request.entries.reduce(
        request.term.number | request.number.number | request.previous.bits | request.commitIndex.number
      ) { $0 | $1.term.number }
    case .send(.installSnapshot(let request), _):
      request.term.number | request.number.number | request.snapshot.last.bits
    case .send(.readIndexReply(let reply), _): reply.term.number | reply.index.number
    case .apply(let entry, let index): entry.term.number | index.number
    case .restore(let snapshot): snapshot.last.bits
    case .takeSnapshot(let index): index.number
    case .write(.bytes(let data, _, let offset)): Self.isValidFileSize(offset + data.count) ? 0 : .max
    case .send, .arm, .disarm, .write, .sync, .announce, .respond, .reportTransfer: 0
    }
  }

  /// Whether a simulated file, which the judge keeps in memory, may have this size.
  private static func isValidFileSize(_ size: Int) -> Bool { size <= FramePipe.maxFrameLength }
}
