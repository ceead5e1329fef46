import Simulator
import Vocabulary

/// Checks how a follower handles AppendEntries (Figure 2, AppendEntries RPC, Receiver implementation).
///
/// Safety needs a follower to keep what matches its leader's log, and to acknowledge and commit nothing else. The rest
/// of Figure 2 is a convention.
extension LogRules {
  /// Checks the follower's log, its reply, and its commit index.
  func checkReceiver(of request: AppendEntries, _ change: LogChange, in step: Step) throws(Violation) {
    guard step.before != nil, let after = step.after else { return }
    let log = logs[step.server.number - 1]
    let isCurrent = request.term == after.term
    let isStored = isCurrent && log.holds(request.previous)
    if isStored {
      try checkStored(request, change, over: log, by: step.server)
    } else {
      var reason: String {
        isCurrent ? "has no entry at the previous position, \(request.previous)" : "is in a higher term"
      }
      var explanation: String {
        """
        \(step.server) received \(count(request.entries.count)) from the leader of term \(request.term), and \
        \(reason). Expected its log to stay unchanged, but it changed starting at index \(change.kept + 1).
        """
      }
      // An entry that conflicts with the leader's previous position is uncommitted, so removing it early is safe.
      let removesConflict = isCurrent && change.added.isEmpty && change.kept + 1 >= request.previous.index.intValue
      try require(change.isEmpty || removesConflict, .safety(isCurrent ? .logMatching : .staleTerm), explanation)
      try conventions.requireIfStrict(change.isEmpty, .logMatching, explanation)
    }
    let verified = verifiedIndex(after: request, isStored, change, in: step)
    try checkReply(to: request, isStored, verified, in: step)
    try checkCommitted(by: request, isStored, verified, change, in: step)
  }

  /// Returns the index through which the follower can know that its log matches the sender's. It is safe to acknowledge
  /// or commit entries up to that index.
  private func verifiedIndex(after request: AppendEntries, _ isStored: Bool, _ change: LogChange, in step: Step)
    -> Index
  {
    guard let after = step.after, request.term == after.term else { return .zero }
    // Only the sender creates entries in its term, and committed entries match every leader's log.
    if after.last.term == request.term { return after.last.index }
    let known = knownCommitIndex(before: step)
    guard isStored else { return known }
    let start = request.previous.index.intValue
    let matching = zip(logs[step.server.number - 1][start...], request.entries).prefix { $0.term == $1.term }.count
    return max(known, Index(UInt64(start + matching + change.added.count)))
  }

  /// Steps 3 and 4 in Figure 2: the follower deletes the first conflicting entry and all that follow it, appends the
  /// missing entries, and keeps everything else.
  private func checkStored(
    _ request: AppendEntries, _ change: LogChange, over log: [Entry], by id: ServerID
  ) throws(Violation) {
    let start = Int(request.previous.index.number)
    let matching = zip(log[start...], request.entries).prefix { $0.term == $1.term }.count
    let expected = request.entries[matching...]
    let removed = expected.isEmpty ? 0 : log.count - start - matching
    guard change.removed.count != removed || !change.added.elementsEqual(expected) else { return }
    let hasSameCounts = change.removed.count == removed && change.added.count == expected.count
    let explanation =
      expected.isEmpty && !change.removed.isEmpty
      ? """
      \(id) already has every entry in the request, which may be stale. Expected its log to stay unchanged, but it \
      removed the entries starting at index \(change.kept + 1), which it may have acknowledged.
      """
      : """
      \(id) received \(count(request.entries.count)) after \(request.previous). Expected it to keep \
      \(count(log.count - removed)), remove \(removed) that conflict and append \(expected.count), but it kept \
      \(change.kept), removed \(change.removed.count) and appended \
      \(change.added.count)\(hasSameCounts ? " with different contents" : "").
      """
    let rule: Property = expected.isEmpty && !change.removed.isEmpty ? .durability : .logMatching
    try require(change.removed.count <= removed || isObsolete(change, in: request.term), .safety(rule), explanation)
    try require(
      change.added.isEmpty || change.kept == start + matching && expected.starts(with: change.added),
      .safety(.logMatching), explanation)
    try conventions.require(false, .convention(rule), explanation)
  }

  /// Returns whether the removed entries are from earlier terms, and lie beyond the log that this term's leader had
  /// when it was elected. None of them can be committed.
  private func isObsolete(_ change: LogChange, in term: Term) -> Bool {
    change.kept >= inheritedCounts[term] ?? .max && change.removed.allSatisfy { $0.term < term }
  }

  private func checkReply(to request: AppendEntries, _ isStored: Bool, _ verified: Index, in step: Step)
    throws(Violation)
  {
    let id = step.server
    for case .send(.appendEntriesReply(let reply), _) in step.effects {
      switch reply.outcome {
      case .matched(let index):
        try checkMatch(through: index, request, isStored, verified, in: step, reply.term)
      case .conflict(let position, let hint):
        try conventions.require(
          !isStored, .convention(.replication),
          """
          \(id) has the request's previous entry, \(request.previous). Expected it to report a match, but it reported \
          a conflict.
          """,
          advice:
            "Check how you look up that position. Entries before the log's base are committed, so they always match.")
        try conventions.require(
          position == request.previous, .convention(.followerProgress),
          missingRefusal(of: request.term, in: step, "reported a conflict") ?? """
            \(id) has no entry at \(request.previous). Expected it to report a conflict at that position, but it \
            reported one at \(position).
            """, advice: replyAdvice)
        try conventions.require(
          hint.index <= request.previous.index && logs[id.number - 1].holds(hint), .convention(.followerProgress),
          missingRefusal(of: request.term, in: step, "reported a conflict") ?? """
            \(id) has no entry at \(request.previous). Expected its conflict hint to be an earlier position in its own \
            log, but \(hint) is \(logs[id.number - 1].holds(hint) ? "later" : "not in its log").
            """, advice: replyAdvice)
      case .refused:
        try conventions.require(
          request.term < reply.term, .convention(.replication),
          "Expected \(id) to accept a request from the leader of its own term, \(reply.term), but it refused.")
      }
    }
  }

  private func checkMatch(
    through index: Index, _ request: AppendEntries, _ isStored: Bool, _ verified: Index, in step: Step, _ term: Term
  ) throws(Violation) {
    let id = step.server
    try conventions.require(
      request.term >= term, .convention(.staleTerm),
      """
      \(id) is in term \(term). Expected it to refuse a request from the leader of term \(request.term), but it \
      accepted the request.
      """)
    var explanation: String {
      isStored
        ? "\(id) reported a match through index \(index), but stores the leader's entries only through \(verified)."
        : missingRefusal(of: request.term, in: step, "reported a match") ?? """
          \(id) has no entry at the request's previous position, \(request.previous), but replied that its log matches \
          through index \(index).
          """
    }
    // Every leader counts an acknowledgment of the entries that it sent. It may ignore any other claim, so
    // `checkLeader` judges those.
    let claimed = min(index, request.lastIndex)
    try require(
      request.term != term || claimed <= max(verified, request.previous.index, request.commitIndex),
      .safety(.logMatching), explanation)
    try conventions.require(
      isStored && claimed <= verified, .convention(.logMatching), explanation)
    guard isStored else { return }
    try conventions.require(
      // Committed entries match every leader's log.
      index <= max(request.lastIndex, step.before?.commitIndex ?? .zero), .convention(.followerProgress),
      """
      Expected \(id) to report a match through index \(request.lastIndex), where the request ends, but it reported \
      index \(index).\(index > verified ? " Entries beyond the request may come from another leader." : "")
      """, advice: replyAdvice)
    try conventions.require(
      index >= request.lastIndex, .convention(.replication),
      """
      Expected \(id) to report a match through index \(request.lastIndex), where the request ends, but it reported \
      only index \(index).
      """)
  }

  /// The advice for a wrong reply. The advice of `followerProgress` is about the leader.
  private var replyAdvice: String { "Compare the reply with the documentation of `AppendEntries.Reply.Outcome`." }

  /// Explains a wrong reply to a request from an older term. Returns nil if `term` is not older than the server's.
  func missingRefusal(of term: Term, in step: Step, _ action: String) -> String? {
    guard let after = step.after, term < after.term else { return nil }
    return """
      \(step.server) is in term \(after.term). Expected it to refuse a request from the leader of term \(term), but it \
      \(action).
      """
  }

  /// Step 5 in Figure 2: the commit index advances to the minimum of leaderCommit and the request's last index.
  private func checkCommitted(
    by request: AppendEntries, _ isStored: Bool, _ verified: Index, _ change: LogChange, in step: Step
  ) throws(Violation) {
    guard let before = step.before?.commitIndex, let after = step.after?.commitIndex else { return }
    let id = step.server
    let expected = isStored ? max(before, min(request.commitIndex, request.lastIndex, verified)) : before
    guard after != expected else { return }
    let explanation = """
      \(id) had commit index \(before) and received a request that ends at index \(request.lastIndex), with \
      leaderCommit \(request.commitIndex).\(isStored ? "" : " The request must be rejected.") Expected its commit \
      index to be \(expected), but it is \(after).
      """
    try require(
      after <= max(knownCommitIndex(before: step), min(request.commitIndex, verified))
        || after.intValue <= change.kept && committed.starts(with: logs[id.number - 1].prefix(after.intValue)),
      .safety(.stateMachineSafety), explanation)
    try conventions.require(
      false, .convention(.replication), explanation)
  }
}
