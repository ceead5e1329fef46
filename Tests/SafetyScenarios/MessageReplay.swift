import Checkers
import LabSuite
import Simulator
import Testing
import Vocabulary

/// Runs a cluster, and keeps delivering its old messages again.
///
/// An old message does harm only while its receiver is waiting for a similar one. So whenever a server changes its
/// role or sends a new type of message, a copy of the cluster delivers that server's earlier messages again.
package struct MessageReplay<Server: ReplicatedLog> {
  /// Messages that are alike. Only the first and the latest of each type are kept.
  private struct MessageType: Hashable {
    let sender: ServerID
    let receiver: ServerID
    let kind: Message.Kind
    let term: Term
    let carriesData: Bool
  }

  /// The servers whose messages are replayed. They are a majority, and the other two would add no new case.
  private let replayedServers: ServerSet = [1, 2, 3]
  private var history: [MessageType: (first: Envelope, latest: Envelope)] = [:]
  /// The number of the latest envelope, or sent message, that has been recorded. They are numbered in the order of
  /// sending.
  private var lastNumber = -1
  /// The only server whose vote requests arrive on time.
  private var candidate: ServerID = 1

  /// The first request of each type in Figures 2 and 13, oldest first.
  var requests: [Envelope] {
    let kinds: [Message.Kind] = [.requestVote, .requestVoteInTransfer, .appendEntries, .installSnapshot]
    return history.values.map(\.first).filter { kinds.contains($0.message.kind) }.sorted { $0.number < $1.number }
  }

  /// Runs the cluster for a while.
  package mutating func run(_ cluster: inout CheckedCluster<Server>, for duration: Duration) throws {
    let end = cluster.now + duration
    for id in recordNewMessages(in: &cluster) { try replay(at: id, in: &cluster) }
    while let step = try cluster.step(until: end) {
      let sentNewType = !step.sent.isEmpty && !recordNewMessages(in: &cluster).isEmpty
      if sentNewType || step.before?.role != step.after?.role { try replay(at: step.server, in: &cluster) }
    }
  }

  /// Starts or restarts a server.
  package func restart(_ id: ServerID, in cluster: inout CheckedCluster<Server>) throws {
    try cluster.restart(id)
    try replay(at: id, in: &cluster)
  }

  /// Proposes two commands, and lets the leader replicate them.
  package mutating func propose(to leader: ServerID, in cluster: inout CheckedCluster<Server>) throws {
    // The number of events so far makes the commands differ between calls.
    for _ in 1...2 where cluster.leads(leader) {
      if Server.holdsStateMachine {
        try cluster.append("", at: leader)
      } else {
        try cluster.propose(command(cluster.coverage.events), to: leader)
      }
    }
    try replay(at: leader, in: &cluster)
    try run(&cluster, for: .milliseconds(60))
  }

  /// Delivers a server's earlier messages again in a copy of the cluster, oldest first. Its own earlier requests are
  /// included, because their replies carry a current term.
  package func replay(at id: ServerID, in cluster: inout CheckedCluster<Server>) throws {
    let envelopes = history.values
      .filter { $0.first.receiver == id || $0.first.sender == id && $0.first.message.isRequest }
      .flatMap { $0.first.number == $0.latest.number ? [$0.first] : [$0.first, $0.latest] }
      .sorted { $0.number < $1.number }
    try cluster.runOnCopy { cluster in
      cluster.reconnect()
      for envelope in envelopes where cluster.isResponsive(envelope.receiver) {
        let firstNumber = cluster.coverage[.message]
        try cluster.deliver(envelope)
        for reply in cluster.simulation.world.inFlight where reply.number >= firstNumber && reply.receiver == id {
          try cluster.deliver(reply)
        }
      }
    }
  }

  /// Elects a server, and lets it replicate two commands.
  mutating func elect(_ id: ServerID, in cluster: inout CheckedCluster<Server>) throws {
    candidate = id
    try run(&cluster, for: cluster.simulation.settings.election.minimumTimeout + .milliseconds(5))
    for _ in 1...10 where !cluster.leads(id) {
      try cluster.fire(.election, of: id)
      try run(&cluster, for: .milliseconds(10))
    }
    try require(cluster.leads(id), .progress(.liveness), "Expected \(id) to win one of ten elections, but it did not.")
    try propose(to: id, in: &cluster)
  }

  /// Records the new messages in flight, and delays those that would elect the wrong server.
  ///
  /// - Returns: the servers that have sent a new type of message.
  private mutating func recordNewMessages(in cluster: inout CheckedCluster<Server>) -> ServerSet {
    var senders = ServerSet()
    for envelope in cluster.simulation.world.inFlight where envelope.number > lastNumber {
      let message = envelope.message
      let sender = envelope.sender
      let receiver = envelope.receiver
      lastNumber = envelope.number
      let isFromRivalCandidate = sender != candidate && [.preVote, .requestVote].contains(message.kind)
      if message.kind == .timeoutNow || isFromRivalCandidate {
        cluster.world { $0.withhold(envelope) }
      }
      guard replayedServers.contains(sender), replayedServers.contains(receiver) else { continue }
      let type = MessageType(
        sender: sender, receiver: receiver, kind: message.kind, term: message.term, carriesData: message.carriesData)
      if history[type] == nil { senders.insert(sender) }
      history[type, default: (envelope, envelope)].latest = envelope
    }
    return senders
  }
}

extension Message {
  /// Whether the message has a reply.
  fileprivate var isRequest: Bool {
    switch self {
    case .requestVote, .requestVoteInTransfer, .preVote, .appendEntries, .installSnapshot: true
    case .confirmLeadership, .readIndex: true
    default: false
    }
  }

  /// Whether the message carries or acknowledges entries, or a snapshot.
  fileprivate var carriesData: Bool {
    switch self {
    case .appendEntries(let request): !request.entries.isEmpty
    case .appendEntriesReply(let reply): if case .matched = reply.outcome { true } else { false }
    case .installSnapshotReply(let reply): if case .installed = reply.outcome { true } else { false }
    default: false
    }
  }
}

extension MessageReplay where Server: CompactedLog {
  /// Makes S3 miss some entries, and then receive S1's snapshot.
  package mutating func sendSnapshot(in cluster: inout CheckedCluster<Server>) throws {
    try cluster.crash(3)
    try propose(to: 1, in: &cluster)
    try cluster.compact(1)
    try restart(3, in: &cluster)
    try run(&cluster, for: .milliseconds(70))
  }
}

extension MessageReplay where Server: Reconfigurable {
  /// Has S1 remove S2, and add it again.
  package mutating func removeAndAdd(in cluster: inout CheckedCluster<Server>) throws {
    for change in [MembershipChange.remove(2), .add(2)] {
      try cluster.change(change, at: 1)
      try replay(at: 1, in: &cluster)
      try run(&cluster, for: .milliseconds(60))
    }
  }
}

extension Scenarios where Server: ReplicatedLog {
  /// Delivers every kind of message late, twice, after a restart, and after the same server has been elected again.
  ///
  /// - Parameters:
  ///   - prepare: adds any further checks to the cluster.
  ///   - work: makes the servers send the messages of later lessons. It runs twice, while S1 is the leader.
  package func oldMessages(
    prepare: @escaping (inout CheckedCluster<Server>) -> Void = { _ in },
    work: @escaping (inout MessageReplay<Server>, inout CheckedCluster<Server>) throws -> Void = { _, _ in }
  ) {
    lab.examine(servers: 5, settings: manualSnapshots, link: .fifo) { cluster in
      var replay = MessageReplay<Server>()
      prepare(&cluster)
      try replay.elect(1, in: &cluster)
      try work(&replay, &cluster)

      // Only S2 acknowledges S1's next entries, and S3 overwrites them. S2's replies now describe another log.
      for id: ServerID in [3, 4, 5] { try cluster.crash(id) }
      try replay.propose(to: 1, in: &cluster)
      try cluster.crash(2)
      cluster.isolate(1)
      cluster.dropAll()
      try cluster.startAll(except: [2])
      try replay.elect(3, in: &cluster)
      cluster.reconnect()
      try replay.run(&cluster, for: .milliseconds(60))

      // S1 is elected again without a restart, so it may still have state from its first term.
      try replay.restart(3, in: &cluster)
      try replay.elect(1, in: &cluster)
      try replay.restart(2, in: &cluster)
      try replay.run(&cluster, for: .milliseconds(60))
      try work(&replay, &cluster)
      try replay.restart(1, in: &cluster)
      try replay.elect(1, in: &cluster)
    }
  }
}
