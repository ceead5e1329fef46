import Checkers
import LabSuite
import Simulator
import Testing
import Vocabulary

/// Generated cases for the promise behind a lease. The script acts as S1, the leader of term 3, and as its rival S3.
extension Scenarios where Server: LeadershipTransferring {
  private typealias Script = (inout CheckedCluster<Server>) throws -> Void

  /// S2 acknowledges each kind of request in each state, and is then disturbed in each way. For the minimum election
  /// timeout, it must neither vote for S3 nor start an election.
  ///
  /// - Parameters:
  ///   - restarts: whether S2 restarts after its acknowledgment, which lesson 8 has to tolerate.
  ///   - applies: whether the design has to keep the promise, judging by a cluster that has not run yet.
  package func everyAcknowledgment(
    restarts: Bool = false, settings: Settings = Settings(),
    if applies: @escaping (CheckedCluster<Server>) throws -> Bool = { _ in true }
  ) {
    lab.examine(servers: 3, absent: [1, 3], settings: settings) { cluster in
      guard try applies(cluster) else { return }
      cluster.auditors.append(LeaseRules())
      for prepare in states {
        try cluster.explore { cluster in
          try prepare(&cluster)
          // Without a leader, S2 starts elections, none of which may claim to be a transfer.
          if !restarts { try cluster.explore { try $0.run(for: .milliseconds(600)) } }
          let all = try requests + cluster.newerSnapshot()
          let cases = all.map { ($0, nil) } + disturbances(in: cluster).map { (requests[0], Optional($0)) }
          for (request, disturb) in cases {
            try cluster.explore { cluster in
              try cluster.obtainAcknowledgment(of: request)
              if restarts { try cluster.restart(2) }
              try disturb?(&cluster)
              try cluster.expectPromiseKept()
            }
          }
        }
      }
    }
  }

  /// What S2 may have done before the request arrives.
  private var states: [Script] {
    let all = voters([1, 2, 3])
    func following(in term: Term, _ last: Configuration? = nil, then next: @escaping Script = { _ in }) -> Script {
      { cluster in
        let log = [Entry(term: 1, .configuration(all)), Entry(term: 1, last.map { .configuration($0) } ?? .noop)]
        let request = cluster.append(log, after: .origin, of: term, committed: 2, number: term == 3 ? 1 : 90)
        try cluster.inject(request, from: 1, to: 2)
        // The earlier promise is almost over, so it cannot stand in for the new one.
        try cluster.run(for: .milliseconds(140))
        try next(&cluster)
      }
    }
    let timeOut: Script = { cluster in _ = try cluster.run(until: { $0.isCampaigning }, within: .seconds(1)) }
    return [
      { _ in }, following(in: 3), following(in: 2),
      following(in: 3, Configuration(voters: [1, 3], learners: [2])), following(in: 3, voters([1, 3])),
      following(in: 3, voters([2, 3])),
      following(in: 3) { cluster in
        try cluster.run(for: .milliseconds(11))
        try cluster.inject(.preVote(PreVote(term: 4, number: 1, last: at(3, 99))), from: 3, to: 2)
      },
      following(in: 2) { cluster in
        try cluster.run(for: .milliseconds(11))
        try cluster.inject(cluster.request(of: 3, last: .origin), from: 3, to: 2)
      },
      following(in: 3) { try $0.compact(2) }, following(in: 3, then: timeOut), following(in: 2) { try $0.campaign(2) },
      following(in: 2) { try $0.inject(.requestVoteInTransfer(RequestVote(term: 3, last: at(2, 9))), from: 1, to: 2) },
      // A former leader's timers expire during the promise.
      following(in: 1) { cluster in
        try cluster.campaign(2)
        try cluster.inject(.requestVoteReply(RequestVote.Reply(term: 2, granted: true)), from: 3, to: 2)
        try cluster.transferLeadership(to: 1, at: 2)
        try cluster.run(for: .milliseconds(200))
      },
      following(in: 3) { cluster in
        let deadline = cluster.simulation.world.deadline(of: .election, at: 2) ?? cluster.now + .milliseconds(1)
        try cluster.run(for: deadline.duration(since: cluster.now) - .milliseconds(1))
      },
    ]
  }

  /// A heartbeat, new entries, a conflict, and chunks of a new and an outdated snapshot.
  private var requests: [Message] {
    let appends: [(LogPosition, [Entry])] = [(.origin, []), (at(1, 2), entries([1], after: 2)), (at(2, 9), [])]
    return appends.map { .appendEntries(AppendEntries(term: 3, number: 2, previous: $0, entries: $1, commitIndex: 0)) }
      + [at(2, 9), at(1, 1)].map { .installSnapshot(chunk(0..<1, of: snapshot([1, 2], through: $0))) }
  }

  /// Events that do not prove that S1's lease is over.
  private func disturbances(in cluster: CheckedCluster<Server>) -> [Script] {
    let grants = cluster.inFlight(.preVote).prefix(1).compactMap { envelope -> Message? in
      guard case .preVote(let request) = envelope.message else { return nil }
      return .preVoteReply(request.reply(granted: true, in: 3))
    }
    let fromRival: [Message] = [
      .preVote(PreVote(term: 4, number: 1, last: at(3, 99))), cluster.request(of: 4, last: .origin),
      .preVoteReply(PreVote.Reply(term: 4, number: 1, granted: false)),
      .requestVoteReply(RequestVote.Reply(term: 4, granted: false)), cluster.reply(.refused, of: 4),
    ]
    let fromLeader: [Message] = [
      .requestVoteInTransfer(RequestVote(term: 3, last: at(2, 9))), .timeoutNow(TimeoutNow(term: 2)),
      cluster.append([], after: .origin, of: 2),
    ]
    return (grants + fromRival).map { message in { try $0.inject(message, from: 3, to: 2) } }
      + fromLeader.map { message in { try $0.inject(message, from: 1, to: 2) } } + [{ try $0.compact(2) }]
  }
}

extension CheckedCluster where Server: CompactedLog {
  /// Uses S3 to produce a snapshot beyond S2's commit index, in a single chunk.
  fileprivate mutating func newerSnapshot() throws -> [Message] {
    let log = committed + entries([1, 3], after: commitIndex(2))
    try start(3)
    try inject(append(log, after: .origin, of: 3, committed: Index(UInt64(log.count))), from: 1, to: 3)
    try compact(3)
    let chunks = try chunks(of: 3, in: 3, size: 1 << 20)
    try crash(3)
    return chunks
  }

  fileprivate var isCampaigning: Bool { !inFlight(.preVote).isEmpty || !inFlight(.requestVote).isEmpty }

  fileprivate mutating func obtainAcknowledgment(of request: Message) throws {
    let step = try inject(request, from: 1, to: 2)
    let isAcknowledged = step.answer?.outcome ?? .refused != .refused || step.installation ?? .refused != .refused
    try require(isAcknowledged, .progress(.roles), "Expected S2 to acknowledge its leader's request, but it did not.")
    dropAll()
  }

  /// Tries to elect S2 or S3 until just before the minimum election timeout has passed.
  fileprivate mutating func expectPromiseKept() throws {
    let (start, limit) = (now, simulation.settings.election.minimumTimeout - .milliseconds(1))
    while let step = try step(until: start + limit) {
      for case (.preVote(let request), 3) in step.sent {
        try inject(.preVoteReply(request.reply(granted: true, in: 3)), from: 3, to: 2)
      }
    }
    try inject(request(of: 4, last: at(3, 99)), from: 3, to: 2)
    if status(2)?.vote == nil || term(2) == 3 { try inject(request(of: 5, last: at(3, 99)), from: 3, to: 2) }
    guard let vote = status(2)?.vote, term(2) > 3 else { return }
    throw Violation(
      .safety(.stickiness),
      """
      S2 acknowledged a request from S1, the leader of term 3. Expected it to help elect no other leader for the \
      minimum election timeout, but within \(limit) it voted for \(vote == 2 ? "itself" : "\(vote)") in term \
      \(term(2)). In lab 8, S1 would still hold a lease, and serve stale reads.
      """,
      advice:
        "Every request from the leader renews this promise. Only time ends it, not a newer term or a late message.")
  }
}
