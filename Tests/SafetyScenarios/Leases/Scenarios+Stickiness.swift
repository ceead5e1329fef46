import Checkers
import LabSuite
import Simulator
import Testing
import Vocabulary

/// Generated cases for the promise behind a lease: a follower that acknowledges a request helps elect no other leader
/// for the minimum election timeout, 150 ms. The test acts as S1, the leader of term 3, and as its rival S3.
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
      // Also check, after every event, the other rules on which leases depend.
      cluster.auditors.append(LeaseRules())
      for prepare in initialStates {
        try cluster.checkSafetyOnCopy { cluster in
          try prepare(&cluster)
          // Without a leader, S2 starts elections, none of which may claim to be a transfer.
          if !restarts { try cluster.checkSafetyOnCopy { try $0.run(for: .milliseconds(600)) } }
          let entry = cluster.appendRequest(extending: cluster.committed, term: 3, number: 2)
          let heartbeat = cluster.appendRequest([], after: at(3, 3), term: 3, number: 2)
          let requests = try ([entry, heartbeat] + cluster.makeSnapshotRequests())
            .filter { !cluster.isForeign($0, from: 1, to: 2) }
          let undisturbedCases: [(Message, Script?)] = requests.map { ($0, nil) }
          let disturbedCases: [(Message, Script?)] = disturbances(in: cluster).map { (entry, $0) }
          for (request, disturb) in undisturbedCases + disturbedCases {
            try cluster.checkSafetyOnCopy { cluster in
              try cluster.expectAcknowledgment(in: cluster.inject(request, from: 1, to: 2))
              if restarts { try cluster.restart(2) }
              try disturb?(&cluster)
              try cluster.expectPromiseKept()
            }
          }
        }
      }
    }
  }

  /// S2 answers a request that conflicts with its log, or a chunk of a snapshot, and must then keep the same promise.
  package func everyAcknowledgmentOfRepair() {
    lab.examine(servers: 3, settings: manualSnapshots, link: .fifo) { cluster in
      for _ in 1...2 { try cluster.campaign(1) }
      cluster.dropAll()
      try cluster.startTerm(of: 1, with: [3])
      try cluster.commitLog(of: 1, with: [3])
      try cluster.compact(1)
      cluster.dropAll()

      try cluster.fire(.heartbeat, of: 1)
      for _ in 1...2 {
        for request in cluster.simulation.world.inFlight where request.receiver == 2 {
          try cluster.checkSafetyOnCopy { cluster in
            for id: ServerID in [1, 3] { try cluster.crash(id) }
            cluster.dropAll()
            // Any earlier promise is almost over.
            try cluster.run(for: .milliseconds(140))
            try cluster.expectAcknowledgment(in: cluster.deliver(request))
            try cluster.expectPromiseKept()
          }
        }
        try cluster.beginSnapshotTransfer(from: 1, to: 2)
      }
    }
  }

  /// Scripts that put S2 in each state that it may be in when the request arrives.
  private var initialStates: [Script] {
    /// Makes S2 follow S1 in `term` with `configuration` as its latest one, waits 140 ms, and then runs `next`.
    func following(
      in term: Term, configuration: Configuration? = nil, then next: @escaping Script = { _ in }
    ) -> Script {
      { cluster in
        let secondEntry = Entry(term: 1, configuration.map { .configuration($0) } ?? .noop)
        let log = [Entry(term: 1, .configuration(voters([1, 2, 3]))), secondEntry]
        try cluster.send(log, committed: 2, to: 2)
        if term > 1 {
          // Request numbers restart in each term, so an earlier term's can be higher.
          try cluster.inject(
            cluster.appendRequest(extending: log, term: term, number: term == 3 ? 1 : 90), from: 1, to: 2)
        }
        // The earlier promise is almost over, so it cannot stand in for the new one.
        try cluster.run(for: .milliseconds(140))
        try next(&cluster)
      }
    }
    let timeOut: Script = { cluster in _ = try cluster.run(until: { $0.isCampaigning }, within: .seconds(1)) }
    return [
      // S2 has just started.
      { _ in },
      following(in: 3),
      following(in: 2),
      // S2 is a learner, S2 has been removed, or S1 has been removed.
      following(in: 3, configuration: Configuration(voters: [1, 3], learners: [2])),
      following(in: 3, configuration: voters([1, 3])),
      following(in: 3, configuration: voters([2, 3])),
      // The earlier promise has ended, and S2 has received a PreVote or a RequestVote.
      following(in: 3) { cluster in
        try cluster.run(for: .milliseconds(11))
        try cluster.inject(.preVote(PreVote(term: 4, number: 1, last: at(3, 99))), from: 3, to: 2)
      },
      following(in: 2) { cluster in
        try cluster.run(for: .milliseconds(11))
        try cluster.inject(cluster.voteRequest(term: 3, last: .origin), from: 3, to: 2)
      },
      following(in: 3) { try $0.compact(2) },
      following(in: 3, then: timeOut),
      following(in: 2) { try $0.campaign(2) },
      following(in: 2) { try $0.inject(.requestVoteInTransfer(RequestVote(term: 3, last: at(2, 9))), from: 1, to: 2) },
      // A former leader's timers expire during the promise.
      following(in: 1) { cluster in
        try cluster.campaign(2)
        try cluster.inject(.requestVoteReply(RequestVote.Reply(term: 2, granted: true)), from: 3, to: 2)
        try cluster.transferLeadership(to: 1, at: 2)
        try cluster.run(for: .milliseconds(200))
      },
      // S2's election timer is about to expire.
      following(in: 3) { cluster in
        let deadline = cluster.simulation.world.deadline(of: .election, at: 2) ?? cluster.now + .milliseconds(1)
        try cluster.run(for: deadline.duration(since: cluster.now) - .milliseconds(1))
      },
    ]
  }

  /// Events that do not prove that S1's lease is over.
  private func disturbances(in cluster: CheckedCluster<Server>) -> [Script] {
    let grants = cluster.inFlight(.preVote).prefix(1).compactMap { envelope -> Message? in
      guard case .preVote(let request) = envelope.message else { return nil }
      return .preVoteReply(request.reply(granted: true, in: 3))
    }
    let fromRival: [Message] = [
      .preVote(PreVote(term: 4, number: 1, last: at(3, 99))), cluster.voteRequest(term: 4, last: .origin),
      .preVoteReply(PreVote.Reply(term: 4, number: 1, granted: false)),
      .requestVoteReply(RequestVote.Reply(term: 4, granted: false)), cluster.appendReply(.refused, term: 4),
    ]
    let fromLeader: [Message] = [
      .requestVoteInTransfer(RequestVote(term: 3, last: at(2, 9))), .timeoutNow(TimeoutNow(term: 2)),
      cluster.appendRequest(extending: Array(cluster.log(2).prefix(2)), term: 2),
    ]
    let rivalScripts: [Script] = (grants + fromRival)
      .filter { !cluster.isForeign($0, from: 3, to: 2) }
      .map { message in { try $0.inject(message, from: 3, to: 2) } }
    let leaderScripts: [Script] = fromLeader.map { message in { try $0.inject(message, from: 1, to: 2) } }
    let compact: Script = { try $0.compact(2) }
    return rivalScripts + leaderScripts + [compact]
  }
}

extension CheckedCluster where Server: CompactedLog {
  /// Uses S3 to produce a snapshot of what S2 has committed, if anything, and a newer one. Each has a single chunk.
  fileprivate mutating func makeSnapshotRequests() throws -> [Message] {
    try start(3)
    var snapshots: [Message] = []
    for log in [committed, committed + entries([3, 3], after: commitIndex(2))] where !log.isEmpty {
      try send(log, committed: Index(UInt64(log.count)), to: 3)
      try compact(3)
      snapshots += try chunks(of: 3, in: 3, size: .max)
    }
    try crash(3)
    return snapshots
  }

  fileprivate var isCampaigning: Bool { !inFlight(.preVote).isEmpty || !inFlight(.requestVote).isEmpty }

  /// Requires that S2 has acknowledged a request, and drops its reply.
  fileprivate mutating func expectAcknowledgment(in step: Step) throws {
    let appendOutcome = step.appendEntriesReply?.outcome ?? .refused
    let snapshotOutcome = step.installSnapshotOutcome ?? .refused
    let isAcknowledged = appendOutcome != .refused || snapshotOutcome != .refused
    try require(isAcknowledged, .progress(.roles), "Expected S2 to acknowledge its leader's request, but it did not.")
    dropAll()
  }

  /// Tries to elect S2 or S3 until just before the minimum election timeout has passed.
  fileprivate mutating func expectPromiseKept() throws {
    let start = now
    let limit = simulation.settings.election.minimumTimeout - .milliseconds(1)
    while let step = try step(until: start + limit) {
      for case (.preVote(let request), 3) in step.sent {
        try inject(.preVoteReply(request.reply(granted: true, in: 3)), from: 3, to: 2)
      }
    }
    try inject(voteRequest(term: 4, last: at(3, 99)), from: 3, to: 2)
    if status(2)?.vote == nil || term(2) == 3 { try inject(voteRequest(term: 5, last: at(3, 99)), from: 3, to: 2) }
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
