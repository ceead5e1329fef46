import Checkers
import Simulator
import Vocabulary

/// Checks how servers respond to clients.
///
/// 1. A server responds at most once each time that it receives a request. It lists its current voters, and redirects
///    only to the leader that it follows.
/// 2. A result, unless the client accepts a stale one, covers every entry that was committed when the request first
///    reached a server. So does a read index. This detects a stale read even if the entries that it missed did not
///    change its key, which the linearizability check cannot.
/// 3. A stale read is answered immediately.
struct ClientRules: Sendable {
  var conventions = Conventions.all

  /// What a step did for clients.
  struct Served {
    var features: [Feature] = []
    /// The linearizable reads that the server answered as the leader or sent a read index for, each with the number of
    /// the step in which it first reached a server.
    var leaderReads: [(read: ReadID, arrival: Int)] = []
  }

  /// What is known about a request, across all of its copies and retries.
  private struct Record {
    /// The number of the step in which the request first reached a server, and the number of committed entries then.
    let arrival: Int
    let committed: Int
    let consistency: ReadConsistency?
    /// One element for each copy that a server has received and not responded to.
    var receivers: [ServerID] = []
    var latestAnswer: Response.Answer?
    /// Whether a leader has sent a read index for the request.
    var hasIndex = false
  }

  private var records: [ReadID: Record] = [:]
  /// The linearizable reads that each server has not responded to, indexed by server number minus one.
  private(set) var unansweredReads: [[ReadID]]

  init(servers: Int) {
    unansweredReads = Array(repeating: [], count: servers)
  }

  /// Checks the `number`th step, given the number of entries committed by its end.
  mutating func check(_ step: Step, number: Int, committed: Int) throws(Violation) -> Served {
    var served = Served()
    guard let after = step.after else {
      unansweredReads[step.server.number - 1] = []
      return served
    }
    var arrived: ReadID?
    if case .request(let request, let client) = step.event {
      let key = ReadID(client: client, number: request.number)
      let first = Record(arrival: number, committed: committed, consistency: request.consistency)
      served.features += receive(key, at: step.server, records[key] ?? first)
      arrived = key
      try conventions.require(
        request.consistency != .stale || step.responses.contains { $0.response.number == key.number },
        .convention(.followerReads),
        "Expected \(step.server) to answer the stale read \(key) immediately, but it did not.")
    }
    for effect in step.effects {
      switch effect {
      case .respond(let response, let client):
        let key = ReadID(client: client, number: response.number)
        let record = try check(response, to: key, in: step, after)
        served.features += Feature.all(
          answering: response.answer, record.consistency, by: after, immediately: key == arrived)
        // A new leader may still use a read index that it received as a follower.
        if case .done = response.answer, record.consistency == .linearizable, after.isLeader, !record.hasIndex {
          served.leaderReads.append((key, record.arrival))
        }
      case .send(.readIndexReply(let reply), let receiver):
        guard let record = records[reply.read] else { continue }
        try check(reply, from: step.server, to: receiver, record)
        served.leaderReads.append((reply.read, record.arrival))
        if case .message(.readIndex, _) = step.event, !after.isOnlyVoter { served.features.append(.leaseReadIndex) }
      default: break
      }
    }
    return served
  }

  private mutating func receive(_ key: ReadID, at id: ServerID, _ record: Record) -> [Feature] {
    records[key] = record
    records[key]?.receivers.append(id)
    if record.consistency == .linearizable, !unansweredReads[id.number - 1].contains(key) {
      unansweredReads[id.number - 1].append(key)
    }
    switch record.latestAnswer {
    case .busy: return [.retryAfterBusy]
    case .done where record.consistency == nil: return [.duplicate]
    default: return record.consistency == .linearizable ? [.read] : []
    }
  }

  /// Checks a response, and returns the record of its request.
  private mutating func check(
    _ response: Response, to key: ReadID, in step: Step, _ after: ServerView
  ) throws(Violation) -> Record {
    let id = step.server
    guard let record = records[key] else {
      // The client may mistake the response for that to a request that it sends later.
      throw Violation(
        .safety(.ownEntry),
        "No server has received the request \(key). Expected no response, but \(id) sent \(response).",
        advice: "Which client and which request number does the response use?")
    }
    // An extra response is harmless in itself, because the network may also duplicate one.
    let copy = record.receivers.firstIndex(of: id)
    try conventions.require(
      copy != nil, .convention(.ownEntry),
      """
      Expected \(id) to respond to \(key) at most once each time that it receives that request, but it sent an extra \
      response: \(response).
      """, advice: "Does the server forget a pending request when it responds to it?")
    if let copy { records[key]?.receivers.remove(at: copy) }
    records[key]?.latestAnswer = response.answer
    unansweredReads[id.number - 1].removeAll { $0 == key }
    try conventions.require(
      response.members == after.configuration?.voters || response.members == step.before?.configuration?.voters,
      .convention(.routes),
      """
      Expected \(id)'s response to list its voters, \(after.configuration?.voters ?? []), but it lists \
      \(response.members).
      """)
    if case .redirected(let hint?) = response.answer {
      try conventions.require(
        hint == after.role.followed || hint == step.before?.role.followed, .convention(.routes),
        "\(id) is \(after.role). Expected it to name no other server as the leader, but it redirected to \(hint).")
    }
    guard case .done = response.answer, record.consistency != .stale else { return record }
    let readRule: Property = after.isLeader ? .readIndex : .followerReads
    try require(
      after.commitIndex.intValue >= record.committed, .safety(record.consistency == nil ? .linearizability : readRule),
      """
      Index \(record.committed) was committed before \(key) reached any server. Expected the result to include that \
      entry, but \(id) answered with a commit index of \(after.commitIndex), so the result may be stale.
      """)
    return record
  }

  private mutating func check(
    _ reply: ReadIndex.Reply, from leader: ServerID, to receiver: ServerID, _ record: Record
  ) throws(Violation) {
    records[reply.read]?.hasIndex = true
    try require(
      reply.index.intValue >= record.committed, .safety(.readIndex),
      """
      Index \(record.committed) was committed before the read \(reply.read) reached any server. Expected the read \
      index to include that entry, but \(leader) sent \(receiver) the read index \(reply.index).
      """)
  }
}
