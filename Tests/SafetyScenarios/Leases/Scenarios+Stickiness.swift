import Checkers
import LabSuite
import Simulator
import Testing
import Vocabulary

/// Generated cases for the promise behind a lease: a follower that acknowledges a request helps elect no other leader
/// for the minimum election timeout, 150 ms. S1 is the leader, S2 makes the promise, and S3 is a rival.
extension Scenarios where Server: LeadershipTransferring {
  private typealias Cluster = CheckedCluster<Server>

  /// S2 acknowledges each kind of request in each state, and then gets each delayed message. For the minimum election
  /// timeout, it must neither vote for S3 nor start an election.
  ///
  /// - Parameters:
  ///   - restarts: whether S2 restarts after its acknowledgment, which lesson 8 has to tolerate.
  ///   - joins: whether S2 starts without a configuration, and is added later.
  ///   - applies: whether the design has to keep the promise, judging by a cluster that has not run yet.
  package func everyAcknowledgment(
    restarts: Bool = false, joins: Bool = false, settings: Settings = manualSnapshots,
    if applies: @escaping (CheckedCluster<Server>) throws -> Bool = { _ in true }
  ) {
    lab.examine(servers: 5, voters: joins ? [1, 3, 4, 5] : nil, settings: settings, link: .fifo) { cluster in
      guard try applies(cluster) else { return }
      // Also check, after every event, the other rules on which leases depend.
      cluster.auditors.append(LeaseRules())
      try cluster.startTerm(of: 1, with: [3, 4])
      try cluster.commitLog(of: 1, with: [3, 4, 5])
      if joins {
        try cluster.beginChange(.add(2), at: 1)
        try cluster.replicate(from: 1, to: [2, 3, 4, 5], expecting: "S2 to join") {
          $0.committedConfiguration == Configuration(voters: $0.servers)
        }
      }
      // With leases, a second election would have to wait for the promises to end.
      let outdated = settings.reads.mode == .lease ? [] : try cluster.reelectKeepingRequest()
      for prepare in states {
        try cluster.checkSafetyOnCopy { cluster in
          try prepare(&cluster)
          try cluster.fire(.heartbeat, of: 1)
          let requests = cluster.takeMessages(to: 2).filter { $0.message.kind != .requestVote }
          let delayed = try cluster.collectElectionMessages() + outdated
          for request in requests.prefix(1) + requests.dropFirst().suffix(1) {
            try cluster.expectPromise(after: request, despite: delayed, restarts: restarts)
          }
        }
      }
    }
  }

  /// Scripts that put S2 in each state that it may be in when S1's next request arrives.
  private var states: [(inout Cluster) throws -> Void] {
    func missEntry(_ cluster: inout Cluster) throws {
      try cluster.commitLog(of: 1, with: [2])
      try cluster.append("a", at: 1)
      try cluster.commitLog(of: 1, with: [3, 4, 5])
    }
    return [
      // S2 has not heard from S1 yet, is up to date, or lacks an entry.
      { _ in },
      { try $0.commitLog(of: 1, with: [2]) },
      missEntry,
      // S2 has compacted its log, and needs S1's snapshot.
      { cluster in
        try missEntry(&cluster)
        cluster.dropAll()
        for id: ServerID in [1, 2] { try cluster.compact(id) }
        try cluster.beginSnapshotTransfer(from: 1, to: 2)
      },
      // S2 is a learner, and does not know that it has been promoted.
      { cluster in
        try cluster.beginChange(.setLearners([2]), at: 1)
        for _ in 1...2 { try cluster.commitLog(of: 1, with: [2, 3, 4, 5]) }
        try cluster.beginChange(.add(2), at: 1)
        try cluster.replicate(from: 1, to: [2], expecting: "a promotion") { $0.configuration(1).voters.contains(2) }
        for _ in 1...2 { try cluster.commitLog(of: 1, with: [3, 4, 5]) }
      },
      // S1 is no voter in S2's configuration.
      { cluster in
        try cluster.beginChange(.remove(1), at: 1)
        try cluster.replicate(from: 1, to: [2, 3, 4], expecting: "C_new") { !$0.configuration(1).voters.contains(1) }
        for id: ServerID in [2, 3] {
          try cluster.replicateEntry(cluster.status(1)?.last.index ?? .zero, from: 1, to: id)
        }
      },
    ]
  }
}

extension CheckedCluster where Server: ReplicatedLog {
  /// Takes the messages to a server off the network.
  fileprivate mutating func takeMessages(to id: ServerID) -> [Envelope] {
    let envelopes = simulation.world.inFlight.filter { $0.receiver == id }
    for envelope in envelopes { world { $0.withhold(envelope) } }
    return envelopes
  }

  /// Has S1 lead a later term. Returns a request to S2 from the earlier one.
  fileprivate mutating func reelectKeepingRequest() throws -> [Envelope] {
    try fire(.heartbeat, of: 1)
    let requests = takeMessages(to: 2)
    try restart(1)
    try winTerm(for: 1, with: [3, 4])
    try commitLog(of: 1, with: [3, 4, 5])
    return requests.suffix(1)
  }

  /// Crashes S1, and lets S2 and then S3 time out. Returns the messages that this causes for S2, which all are delayed.
  /// Only S2 is left running.
  fileprivate mutating func collectElectionMessages() throws -> [Envelope] {
    try crash(1)
    dropAll()
    // No lease depends on the earlier promises any more.
    let stickiness = Timer("stickiness")
    for id in running where simulation.world.deadline(of: stickiness, at: id) != nil { try fire(stickiness, of: id) }
    if simulation.world.deadline(of: .election, at: 2) != nil, status(2)?.configuration?.voters.contains(2) == true {
      try fire(.election, of: 2)
    }
    let requestsOfS2 = inFlight(.preVote)
    try deliverAll(.preVote)
    var delayed = takeMessages(to: 2)
    for _ in 1...2 {
      try fire(.election, of: 3)
      delayed += takeMessages(to: 2)
      for kind in [Message.Kind.preVote, .preVoteReply] { try deliverAll(kind) }
      delayed += takeMessages(to: 2)
      dropAll()
    }
    // S3 now refuses S2 in a newer term.
    for request in requestsOfS2 where request.receiver == 3 { try deliver(request) }
    delayed += takeMessages(to: 2)
    for id: ServerID in [3, 4, 5] { try crash(id) }
    return delayed
  }

  /// Delivers a request to S2, and then each kind of delayed message on a copy of the cluster.
  fileprivate mutating func expectPromise(after request: Envelope, despite delayed: [Envelope], restarts: Bool) throws {
    let voteRequests = delayed.filter { $0.message.kind == .requestVote }
    let grants = delayed.filter { if case .preVoteReply(let reply) = $0.message { reply.granted } else { false } }
    let others = delayed.filter { !grants.contains($0) }.map { [$0] }
    for (isRenewal, disturbance) in [(true, []), (false, grants)] + others.map({ (false, $0) }) {
      try checkSafetyOnCopy { cluster in
        if isRenewal {
          // Granting a PreVote must not make an exception for its sender.
          for envelope in delayed where envelope.message.kind == .preVote { try cluster.deliver(envelope) }
          // The earlier promise is almost over, so it cannot stand in for the new one.
          try cluster.deliver(request)
          try cluster.run(for: .milliseconds(140))
        }
        guard try cluster.deliver(request).isAcknowledgment else { return }
        if restarts { try cluster.restart(2) }
        for envelope in disturbance { try cluster.deliver(envelope) }
        try cluster.run(for: cluster.simulation.settings.election.minimumTimeout - .milliseconds(1))
        for envelope in voteRequests {
          try cluster.expectNoVote(after: request.message.term)
          try cluster.deliver(envelope)
        }
        try cluster.expectNoVote(after: request.message.term)
      }
    }
  }

  private func expectNoVote(after leaderTerm: Term) throws {
    guard let vote = status(2)?.vote, term(2) > leaderTerm else { return }
    throw Violation(
      .safety(.stickiness),
      """
      S2 acknowledged a request from S1, the leader of term \(leaderTerm). Expected it to help elect no other leader \
      for the minimum election timeout, but it voted for \(vote == 2 ? "itself" : "\(vote)") in term \(term(2)). In \
      lab 8, S1 would still hold a lease, and serve stale reads.
      """,
      advice:
        "Every request from the leader renews this promise. Only time ends it, not a newer term or a late message.")
  }
}

extension Step {
  fileprivate var isAcknowledgment: Bool {
    appendEntriesReply?.outcome ?? .refused != .refused || installSnapshotOutcome ?? .refused != .refused
  }
}
