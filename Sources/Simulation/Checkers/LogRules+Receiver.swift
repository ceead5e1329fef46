import Simulator
import Vocabulary

/// How a follower handles a leader's entries (Figure 2, AppendEntries RPC, Receiver implementation).
extension LogRules {
  /// Checks the follower's log, its reply, and its commit index.
  func checkReceiver(of request: AppendEntries, _ change: LogChange, in step: Step) throws(Violation) {
    guard let before = step.before, let after = step.after else { return }
    let log = logs[step.server.number - 1]
    let isCurrent = request.term == after.term
    let isStored = isCurrent && log.holds(request.previous)
    if isStored {
      try checkStored(request, change, over: log, by: step.server)
    } else {
      let reason = isCurrent ? "does not hold \(request.previous), after which they stand" : "is in a newer term"
      try require(
        change.isEmpty, isCurrent ? .logMatching : .staleTerm,
        """
        \(step.server) receives \(count(request.entries.count)) of term \(request.term), and \(reason). Expected: its \
        log stays as it is. It changes from index \(change.kept + 1) on.
        """)
    }
    try checkReply(to: request, isStored, in: step)
    try checkCommitted(by: request, isStored, from: before.commitIndex, to: after.commitIndex, at: step.server)
  }

  /// Bullets 3 and 4: what conflicts is removed with all that follows it, what is missing is appended, and the rest
  /// stays.
  private func checkStored(
    _ request: AppendEntries, _ change: LogChange, over log: [Entry], by id: ServerID
  ) throws(Violation) {
    let start = Int(request.previous.index.number)
    let matching = zip(log[start...], request.entries).prefix { $0.term == $1.term }.count
    let isComplete = matching == request.entries.count
    let removed = isComplete ? 0 : log.count - start - matching
    try require(
      change.removed.isEmpty || !isComplete, .durability,
      """
      \(id) holds all entries of the request already, which may be an old one. Expected: its log stays as it is. It \
      removes the entries from index \(change.kept + 1) on, which it may have acknowledged.
      """)
    let expected = request.entries[matching...]
    let areOthers = change.removed.count == removed && change.added.count == expected.count
    try require(
      change.removed.count == removed && change.added.elementsEqual(expected), .logMatching,
      """
      \(id) stores \(count(request.entries.count)) after \(request.previous). Expected: it keeps \(start + matching) \
      of its log, removes \(removed) that conflict, and appends \(expected.count). It keeps \(change.kept), removes \
      \(change.removed.count), and appends \(change.added.count)\(areOthers ? ", which are other entries" : "").
      """)
  }

  private func checkReply(to request: AppendEntries, _ isStored: Bool, in step: Step) throws(Violation) {
    let id = step.server
    for case .send(.appendEntriesReply(let reply), _) in step.effects {
      switch reply.outcome {
      case .matched(let index):
        try checkMatch(through: index, request, isStored, in: step, reply.term)
      case .conflict(let position, let hint):
        try require(
          !isStored, .replication,
          "The request begins after \(request.previous), which \(id) holds. Expected: a match. Got: a conflict.",
          advice: "Where is that position looked up? All before the log's base is committed, and matches.")
        try require(
          position == request.previous, .progress,
          "\(id) does not hold \(request.previous). Expected: a conflict there. The reply says \(position).")
        try require(
          hint.index <= request.previous.index && logs[id.number - 1].holds(hint), .progress,
          """
          \(id) does not hold \(request.previous). Expected as a hint: an earlier position of its log. It is \(hint), \
          which is \(hintFault(hint, of: id)).
          """)
      case .refused:
        try require(
          request.term < reply.term, .replication,
          "\(id) is in term \(reply.term), and refuses the leader of this term.")
      }
    }
  }

  private func checkMatch(
    through index: Index, _ request: AppendEntries, _ isStored: Bool, in step: Step, _ term: Term
  ) throws(Violation) {
    let id = step.server
    try require(
      request.term >= term, .staleTerm,
      "\(id) is in term \(term). Expected: it refuses a leader of term \(request.term). It accepts it.")
    try require(
      isStored, .logMatching,
      "\(id) does not hold \(request.previous) of the request, and replies that its log matches through \(index).")
    try require(
      // What is committed matches any leader's log.
      index <= max(request.lastIndex, step.before?.commitIndex ?? .zero), .progress,
      """
      \(id) replies to a request that ends at \(request.lastIndex). Expected: matched through \
      \(request.lastIndex). It is through \(index), where its entries may be another leader's.
      """)
    try require(
      index >= request.lastIndex, .replication,
      """
      \(id) holds all of a request that ends at \(request.lastIndex). Expected: matched through \
      \(request.lastIndex). It is through \(index).
      """)
  }

  private func hintFault(_ hint: LogPosition, of id: ServerID) -> String {
    logs[id.number - 1].holds(hint) ? "later" : "not in its log"
  }

  /// Bullet 5: the commit index is the lesser of the leader's and the last new entry's.
  private func checkCommitted(
    by request: AppendEntries, _ isStored: Bool, from before: Index, to after: Index, at id: ServerID
  ) throws(Violation) {
    let expected = isStored ? max(before, min(request.commitIndex, request.lastIndex)) : before
    try require(
      after == expected, after > expected ? .stateMachineSafety : .replication,
      """
      \(id)'s commit index was \(before). It receives a request that ends at \(request.lastIndex)\
      \(isStored ? "" : " and cannot be stored"), with leaderCommit \(request.commitIndex). Expected: commit index \
      \(expected). It is \(after).
      """)
  }
}
