import Checkers
import LabSuite
import Simulator
import Testing
import Vocabulary

/// Generated cases in which a follower gets every kind of request that its own leader sends.
///
/// Leaders differ in what they send, so these cases do not make up any message. They make the leader send unusual ones
/// by means of a follower that lags or conflicts, small batches, and lost or duplicated replies.
extension Scenarios where Server: ReplicatedLog {
  /// S1 repairs S2's log. At each stage, any earlier request can arrive late, and any later one early.
  ///
  /// - Parameter compact: compacts a server's log, if the servers can do that.
  package func everyLateRequest(compacting compact: ((inout CheckedCluster<Server>, ServerID) throws -> Void)? = nil) {
    var disturbances: [LateRequests<Server>.Script] = [{ _ in }, { try $0.restart(2) }]
    if let compact { disturbances.append { try compact(&$0, 2) } }
    for replication in [oneEntryPerRequest.replication, ReplicationSettings()] {
      let settings = Settings(replication: replication, snapshots: manualSnapshots.snapshots)
      lab.examine(servers: 3, settings: settings, link: .fifo) { cluster in
        try cluster.giveS2ConflictingLog()
        if let compact {
          // S1's snapshot ends at an entry that S2 has, so S1 sends it only if S2's conflict hint is lower than needed.
          try cluster.checkSafetyOnCopy { cluster in
            try compact(&cluster, 1)
            try cluster.electS1(twice: true)
            var lateRequests = LateRequests<Server>(disturbances: [{ _ in }])
            try lateRequests.delayRequests(in: &cluster)
            try lateRequests.repair(in: &cluster, copiesOfReplies: 1)
          }
        }
        // S1 starts at the end of the shared entries if it is the next leader, and otherwise has to search for it.
        for isReelected in [false, true] {
          try cluster.checkSafetyOnCopy { cluster in
            try cluster.electS1(twice: isReelected)
            var lateRequests = LateRequests(disturbances: disturbances)
            try lateRequests.delayRequests(in: &cluster)
            try cluster.checkSafetyOnCopy { try lateRequests.repair(in: &$0, copiesOfReplies: 1) }
            if isReelected { try cluster.checkSafetyOnCopy { try lateRequests.repair(in: &$0, copiesOfReplies: 2) } }
            guard let compact else { return }
            try compact(&cluster, 1)
            try lateRequests.repair(in: &cluster, copiesOfReplies: 1)
          }
        }
      }
    }
    repairOfLongLog()
  }

  /// A hint that skips S2's whole first term makes S1 resend more shared entries than a batch of any usual size holds.
  private func repairOfLongLog() {
    lab.examine(servers: 3, settings: manualSnapshots, link: .fifo) { cluster in
      try cluster.giveS2ConflictingLog(after: 260)
      try cluster.electS1(twice: true)
      try cluster.commitLog(of: 1, with: [3])
      cluster.dropAll()
      try cluster.replicate(from: 1, to: [2])
    }
  }
}

/// The requests that the leader S1 has sent to S2, which the network may deliver at any later time.
private struct LateRequests<Server: ReplicatedLog> {
  typealias Script = (inout CheckedCluster<Server>) throws -> Void

  /// What may happen to S2 just before a request arrives.
  private let disturbances: [Script]
  /// One request with each content, oldest first.
  private var requests: [Envelope] = []
  /// The number of requests that S1 sent before it committed an entry of its term.
  private var requestsBeforeCommit = 0

  init(disturbances: [Script]) { self.disturbances = disturbances }

  /// Has S1 append five commands and commit some of them, while its requests to S2 are delayed.
  mutating func delayRequests(in cluster: inout CheckedCluster<Server>) throws {
    for number in 1...2 { try cluster.append("c\(number)", at: 1) }
    try cluster.fire(.heartbeat, of: 1)
    let requestsToS3 = cluster.interceptAll(.appendEntries, from: 1, to: 3)
    for number in 3...5 { try cluster.append("c\(number)", at: 1) }
    try collectRequests(in: &cluster)
    requestsBeforeCommit = requests.count
    for request in requestsToS3 { try cluster.deliver(request) }
    try cluster.deliverAll(.appendEntriesReply)
    try collectRequests(in: &cluster)
  }

  /// Lets S1 repair S2's log, and tries the requests in each state that S2 reaches on the way.
  func repair(in cluster: inout CheckedCluster<Server>, copiesOfReplies copies: Int) throws {
    var lateRequests = self
    // The state of S2 in which requests were last tried, and how many. They need not be tried again in that state.
    var triedState: Status?
    var triedCount = 0
    for _ in 1...40 where cluster.log(2) != cluster.log(1) {
      let newRequests = try lateRequests.collectRequests(in: &cluster)
      if newRequests.contains(where: { $0.message.kind == .installSnapshot }) {
        try lateRequests.interleave(newRequests, in: &cluster)
      }
      for request in newRequests {
        // Once S2 has an entry from S1's term, it only extends its log.
        let state = cluster.simulation.server(2)?.status
        if triedState?.last.term != cluster.term(1) {
          try lateRequests.deliverEach(from: state == triedState ? triedCount : 0, in: &cluster)
          triedState = state
          triedCount = lateRequests.requests.count
        }
        try cluster.deliver(request, copiesOfReply: copies)
      }
    }
    try require(cluster.log(2) == cluster.log(1), .progress(.replication), "Expected S1 to repair S2's log.")
    try lateRequests.deliverEach(from: 0, in: &cluster)
  }

  /// Fires S1's heartbeat timer, and takes all messages off the network.
  ///
  /// - Returns: the requests to S2.
  @discardableResult
  private mutating func collectRequests(in cluster: inout CheckedCluster<Server>) throws -> [Envelope] {
    try cluster.fire(.heartbeat, of: 1)
    let sent = cluster.simulation.world.inFlight.filter { $0.receiver == 2 && $0.message.withoutNumber != nil }
    for envelope in sent {
      cluster.world { $0.withhold(envelope) }
      let isKnown = requests.contains { $0.message.withoutNumber == envelope.message.withoutNumber }
      if !isKnown { requests.append(envelope) }
    }
    cluster.dropAll()
    return sent
  }

  /// Delivers each request, starting at an offset, in a copy of the cluster.
  private func deliverEach(from offset: Int, in cluster: inout CheckedCluster<Server>) throws {
    guard offset < requests.count else { return }
    for disturb in disturbances {
      try cluster.checkSafetyOnCopy { cluster in
        try disturb(&cluster)
        for request in requests[offset...] {
          try cluster.checkSafetyOnCopy { try $0.deliver(request, copiesOfReply: 1) }
        }
      }
    }
  }

  /// In a copy of the cluster, S2 receives the entries that a snapshot covers, and then the snapshot's next chunk.
  private func interleave(_ newRequests: [Envelope], in cluster: inout CheckedCluster<Server>) throws {
    try cluster.checkSafetyOnCopy { cluster in
      for request in requests[..<requestsBeforeCommit] { try cluster.deliver(request, copiesOfReply: 1) }
      for chunk in newRequests where chunk.message.kind == .installSnapshot { try cluster.deliver(chunk) }
      try cluster.deliverMessages(within: [1, 2])
    }
  }
}

extension CheckedCluster where Server: ReplicatedLog {
  /// Has S2 lead term 1, commit some commands, append five more, and restart.
  fileprivate mutating func giveS2ConflictingLog(after committed: Int = 2) throws {
    try startTerm(of: 2, with: [1])
    for number in 1...committed { try append("a\(number)", at: 2) }
    try commitLog(of: 2, with: [1, 3])
    try replicate(from: 2, to: [1], expecting: "S1 to commit S2's log") { $0.commitIndex(1) == $0.commitIndex(2) }
    for _ in 1...5 { try append("lost", at: 2) }
    dropAll()
    try restart(2)
  }

  /// Elects S1 with S3's vote. S2 receives nothing. If `twice`, S1 then restarts and is elected again.
  fileprivate mutating func electS1(twice: Bool) throws {
    try startTerm(of: 1, with: [3])
    guard twice else { return }
    try commitLog(of: 1, with: [3])
    dropAll()
    try restart(1)
    try startTerm(of: 1, with: [3])
  }

  /// Delivers a request to S2, and then S2's reply to S1.
  fileprivate mutating func deliver(_ request: Envelope, copiesOfReply copies: Int) throws {
    try deliver(request)
    for reply in simulation.world.inFlight where reply.sender == 2 {
      world { $0.withhold(reply) }
      for _ in 1...copies { try deliver(reply) }
    }
  }
}

extension Message {
  /// A leader's request with its request number set to zero, or nil for any other message.
  fileprivate var withoutNumber: Message? {
    switch self {
    case .appendEntries(let request):
      .appendEntries(
        AppendEntries(
          term: request.term, previous: request.previous, entries: request.entries, commitIndex: request.commitIndex))
    case .installSnapshot(let chunk):
      .installSnapshot(
        InstallSnapshot(
          term: chunk.term, snapshot: chunk.snapshot, offset: chunk.offset, data: chunk.data, isLast: chunk.isLast))
    default: nil
    }
  }
}
