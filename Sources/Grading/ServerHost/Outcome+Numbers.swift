import Vocabulary

extension Outcome {
  /// Whether all numbers are so small that one can count on from them. No cluster comes near the limit, but a process
  /// can send any number.
  ///
  /// What a reply says is an exception: it repeats the numbers of its request, which another one may have made up.
  package var isCountable: Bool {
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
  /// All bits that are set in the term or the index.
  fileprivate var bits: UInt64 { term.number | index.number }
}

extension Effect {
  /// All bits that are set in the numbers that a host or a checker counts on from.
  fileprivate var bits: UInt64 {
    switch self {
    case .send(.requestVote(let request), _), .send(.requestVoteInTransfer(let request), _):
      request.term.number | request.last.bits
    case .send(.preVote(let question), _): question.term.number | question.number.number | question.last.bits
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
    case .write(.bytes(let data, _, let offset)): Self.isPlace(offset + data.count) ? 0 : .max
    case .send, .arm, .disarm, .write, .sync, .announce, .respond, .reportTransfer: 0
    }
  }

  /// Whether a file in memory can have this many bytes.
  private static func isPlace(_ place: Int) -> Bool { place <= FramePipe.longest }
}
