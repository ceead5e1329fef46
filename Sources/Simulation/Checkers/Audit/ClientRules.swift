import Simulator
import Vocabulary

/// Checks how servers respond to clients.
///
/// 1. A server responds only to requests that it has received since it started, and lists its current voters.
/// 2. A result, unless the client accepts a stale one, covers every entry that was committed when the request first
///    reached a server. So does a read index. This detects a stale read even if the entries that it missed did not
///    change its key, which the linearizability check cannot.
/// 3. A stale read is answered immediately.
struct ClientRules: Sendable {
  /// What is known about a request, across all of its copies and retries.
  private struct Record {
    /// The number of entries that were committed when the request first reached a server.
    let committed: Int
    let consistency: ReadConsistency?
    /// The running servers that have received the request.
    var receivers: ServerSet = []
    var latestAnswer: Response.Answer?
  }

  private var records: [ReadID: Record] = [:]
  /// The linearizable reads that each server has not responded to, indexed by server number minus one.
  private(set) var unansweredReads: [[ReadID]]

  init(servers: Int) {
    unansweredReads = Array(repeating: [], count: servers)
  }

  /// Checks a step, given the number of entries committed by its end. Returns the client features that the step shows.
  mutating func check(_ step: Step, committed: Int) throws(Violation) -> [Feature] {
    guard let after = step.after else {
      unansweredReads[step.server.number - 1] = []
      for key in records.keys { records[key]?.receivers.remove(step.server) }
      return []
    }
    var features: [Feature] = []
    var arrived: ReadID?
    if case .request(let request, let client) = step.event {
      let key = ReadID(client: client, number: request.number)
      features += receive(request, key, at: step.server, committed: committed)
      arrived = key
    }
    for effect in step.effects {
      switch effect {
      case .respond(let response, let client):
        let key = ReadID(client: client, number: response.number)
        let consistency = try check(response, to: key, in: step, after)
        features += Feature.all(answering: response.answer, consistency, by: after, atOnce: key == arrived)
      case .send(.readIndexReply(let reply), let receiver):
        try check(reply, from: step.server, to: receiver)
        if case .message(.readIndex, _) = step.event, !after.isOnlyVoter { features.append(.leaseReadIndex) }
      default: break
      }
    }
    if let arrived, records[arrived]?.consistency == .stale {
      try require(
        step.responses.contains { $0.client == arrived.client && $0.response.number == arrived.number }, .followerReads,
        "Expected \(step.server) to answer the stale read \(arrived) immediately, but it did not.")
    }
    return features
  }

  private mutating func receive(_ request: Request, _ key: ReadID, at id: ServerID, committed: Int) -> [Feature] {
    var record = records[key] ?? Record(committed: committed, consistency: request.consistency)
    record.receivers.insert(id)
    records[key] = record
    if request.consistency == .linearizable, !unansweredReads[id.number - 1].contains(key) {
      unansweredReads[id.number - 1].append(key)
    }
    switch record.latestAnswer {
    case .busy: return [.retryAfterBusy]
    case .done where request.consistency == nil: return [.duplicate]
    default: return request.consistency == .linearizable ? [.read] : []
    }
  }

  /// Checks a response, and returns the consistency that its request asked for.
  private mutating func check(
    _ response: Response, to key: ReadID, in step: Step, _ after: ServerView
  ) throws(Violation) -> ReadConsistency? {
    let id = step.server
    guard let record = records[key], record.receivers.contains(id) else {
      throw Violation(
        .ownEntry, "Expected no response from \(id) to \(key), a request that it has not received, but it sent one.")
    }
    records[key]?.latestAnswer = response.answer
    unansweredReads[id.number - 1].removeAll { $0 == key }
    try require(
      response.members == after.configuration?.voters || response.members == step.before?.configuration?.voters,
      .routes,
      """
      Expected \(id)'s response to list its voters, \(after.configuration?.voters ?? []), but it lists \
      \(response.members).
      """)
    guard case .done = response.answer, record.consistency != .stale else { return record.consistency }
    try require(
      after.commitIndex.place >= record.committed,
      record.consistency == nil ? .linearizability : after.isLeader ? .readIndex : .followerReads,
      """
      Index \(record.committed) was committed before \(key) reached any server. Expected the result to include that \
      entry, but \(id) answered with a commit index of \(after.commitIndex), so the result may be stale.
      """)
    return record.consistency
  }

  private func check(_ reply: ReadIndex.Reply, from leader: ServerID, to receiver: ServerID) throws(Violation) {
    let committed = records[reply.read]?.committed ?? 0
    try require(
      reply.index.place >= committed, .readIndex,
      """
      Index \(committed) was committed before the read \(reply.read) reached any server. Expected the read index to \
      include that entry, but \(leader) sent \(receiver) the read index \(reply.index).
      """)
  }
}
