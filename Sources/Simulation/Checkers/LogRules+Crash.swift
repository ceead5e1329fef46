import Simulator
import Vocabulary

/// Checks that a crash loses nothing that other servers may rely on.
extension LogRules {
  /// Rule 9.
  func checkRecovery(_ change: LogChange, in step: Step) throws(Violation) {
    let id = step.server
    // A server that is a quorum by itself becomes the leader at startup and appends the first entry of its term.
    let leads = step.after?.isLeader == true
    let recovered = change.added.prefix { !leads || $0.term != step.after?.term }
    try require(
      recovered.isEmpty || unknown.contains(id), .safety(.logMatching),
      """
      \(id) recovered \(count(recovered.count)) after index \(change.kept), but that part of its log was different or \
      absent before the crash.
      """
    )
    let found = Index(UInt64(change.kept + recovered.count))
    try require(
      found >= acknowledged[id.number - 1], .safety(.durability),
      """
      \(id) acknowledged all entries through index \(acknowledged[id.number - 1]) and then crashed. Expected its log \
      to still contain them, but it ends at index \(found).
      """)
  }

  /// Records the entries that the server acknowledged or applied.
  mutating func recordAcknowledgments(in step: Step) {
    for effect in step.effects {
      switch effect {
      case .send(.appendEntriesReply(let reply), _):
        if case .matched(let index) = reply.outcome { acknowledge(index, by: step.server) }
      case .send(.installSnapshotReply(let reply), _):
        if case .installed(let index) = reply.outcome { acknowledge(index, by: step.server) }
      case .apply(_, let index): acknowledge(index, by: step.server)
      default: break
      }
    }
  }

  private mutating func acknowledge(_ index: Index, by id: ServerID) {
    // A crash cannot lose entries that the server never had.
    let stored = min(index, logs[id.number - 1].lastPosition.index)
    acknowledged[id.number - 1] = max(acknowledged[id.number - 1], stored)
  }

  /// Records a step that a crash interrupted. Only the effects performed before the crash are known.
  mutating func recordInterrupted(_ step: Step) {
    guard step.event != .crash else { return }
    unknown.insert(step.server)
    let serverIndex = step.server.number - 1
    incoming[serverIndex] = IncomingSnapshot()
    for case .send(.installSnapshotReply(let reply), _) in step.effects {
      if case .installed(let index) = reply.outcome { install(index, at: serverIndex) }
    }
    if case .message(.appendEntries(let request), _) = step.event, request.term >= terms[serverIndex] {
      let isAcknowledged = step.sent.contains {
        guard case .appendEntriesReply(let reply) = $0.message, case .matched(let index) = reply.outcome else {
          return false
        }
        return request.previous.index.distance(to: index) >= request.entries.count
      }
      store(request, at: serverIndex, isAcknowledged: isAcknowledged)
    }
    for case .apply(let entry, let index) in step.effects where index == Index(UInt64(committed.count)).next {
      recordCommitted(entry, in: terms[serverIndex])
    }
    recordAcknowledgments(in: step)
  }

  /// Replaces the copy of a server's log with the committed entries through `index`, unless it already contains them.
  private mutating func install(_ index: Index, at serverIndex: Int) {
    guard index.intValue <= committed.count else { return }
    let log = Array(committed[..<index.intValue])
    if !logs[serverIndex].holds(log.lastPosition) { logs[serverIndex] = log }
  }

  /// Adds a request's entries to the copy of a server's log. They are known to be stored only if acknowledged.
  private mutating func store(_ request: AppendEntries, at serverIndex: Int, isAcknowledged: Bool) {
    guard logs[serverIndex].holds(request.previous) else {
      // The server may have removed the entry that conflicts with the previous position.
      acknowledged[serverIndex] = min(acknowledged[serverIndex], Index(max(1, request.previous.index.number) - 1))
      return
    }
    let start = Int(request.previous.index.number)
    let matching = zip(logs[serverIndex][start...], request.entries).prefix { $0.term == $1.term }.count
    guard matching < request.entries.count else { return }
    acknowledged[serverIndex] = min(acknowledged[serverIndex], Index(UInt64(start + matching)))
    guard isAcknowledged else { return }
    logs[serverIndex].removeSubrange((start + matching)...)
    logs[serverIndex] += request.entries[matching...]
  }
}
