import Vocabulary

extension Message {
  /// The message's nominal size in bytes, counting eight bytes per number and one for the kind.
  var size: Int {
    switch self {
    case .requestVote: 1 + 24
    case .requestVoteReply: 1 + 9
    case .appendEntries(let request): request.entries.reduce(1 + 48) { $0 + $1.size }
    case .appendEntriesReply: 1 + 49
    case .installSnapshot(let request): 1 + 41 + request.snapshot.configuration.size + request.data.count
    case .installSnapshotReply: 1 + 41
    case .preVote: 1 + 32
    case .preVoteReply: 1 + 17
    case .timeoutNow: 1 + 8
    case .requestVoteInTransfer: 1 + 24
    case .confirmLeadership, .confirmLeadershipReply: 1 + 16
    case .readIndex: 1 + 24
    case .readIndexReply: 1 + 32
    }
  }
}

extension Configuration {
  /// Eight bytes per voter group, plus eight if there are learners.
  fileprivate var size: Int { 8 * (groups.count + (learners.isEmpty ? 0 : 1)) }
}

extension ClientEnvelope {
  /// The message's nominal size in bytes, counting eight bytes per number and one for the kind.
  var size: Int {
    switch content {
    case .request(let request): 1 + 8 + request.call.size
    case .response(let response): 1 + 24 + response.answer.size
    }
  }
}

extension Request.Call {
  fileprivate var size: Int {
    switch self {
    case .open: 1
    case .command(let command, _): 1 + 16 + command.count
    }
  }
}

extension Response.Answer {
  fileprivate var size: Int {
    switch self {
    case .busy, .expired, .resultNotKept: 1
    case .opened, .redirected: 1 + 8
    case .done(let result): 1 + 8 + result.count
    case .refused(let reason): 1 + 8 + reason.utf8.count
    }
  }
}
