import Simulator
import Vocabulary

/// Checks a leader's progress tracking, requests and commits (Figure 2, Rules for Servers, Leaders; §5.3, §5.4.2).
extension LogRules {
  /// Checks a leader after its step.
  mutating func checkLeader(_ step: Step) throws(Violation) {
    guard let after = step.after else { return }
    let leader = step.server
    try conventions.require(
      after.isLeader || after.followers.isEmpty, .convention(.followerProgress),
      """
      \(leader) is not the leader, but its status still reports nextIndex and matchIndex. These values are valid only \
      while it is the leader.
      """, advice: "Check every way in which a leader steps down.")
    guard after.isLeader else { return }
    let wasLeader = step.before?.isLeader == true && step.before?.term == after.term
    for follower in after.followers where follower.id != leader {
      let before = wasLeader ? step.before?.followers.first { $0.id == follower.id } : nil
      // The leader resets its progress for a server that is added again.
      let wasVoter = step.before?.configuration?.voters.contains(follower.id) != false
      let earlier = wasVoter ? before?.matchIndex ?? .zero : .zero
      try checkMatchIndex(of: follower, from: earlier, isNew: !wasLeader, in: step)
      recordMatch(follower, at: leader, from: before?.matchIndex ?? .zero)
      try checkFollower(follower, after, in: step)
    }
    try checkCommitment(after, in: step)
  }

  /// Checks that a leader's requests match its own log and snapshot.
  func checkSent(_ step: Step) throws(Violation) {
    guard let after = step.after, after.isLeader else { return }
    for case .send(.installSnapshot(let chunk), let receiver) in step.effects {
      try checkChunk(chunk, to: receiver, by: after, step.server)
    }
    for case .send(.appendEntries(let request), let receiver) in step.effects {
      let log = logs[step.server.number - 1]
      let start = request.previous.index.intValue
      try require(
        log.holds(request.previous), .safety(.logMatching),
        """
        \(step.server) sent \(receiver) an AppendEntries whose previous position is \(request.previous), but its own \
        log has no entry at that position.
        """)
      try require(
        log.count >= start + request.entries.count
          && log[start..<(start + request.entries.count)].elementsEqual(request.entries),
        .safety(.logMatching),
        """
        \(step.server) sent \(receiver) \(count(request.entries.count)) after \(request.previous). Expected the \
        request to match its own log from that position, but it differs.
        """)
      try checkLeaderCommit(of: request, to: receiver, after, in: step)
    }
  }

  /// A lower commit index is safe, and etcd sends one in its heartbeats.
  private func checkLeaderCommit(
    of request: AppendEntries, to receiver: ServerID, _ leader: ServerView, in step: Step
  ) throws(Violation) {
    guard request.commitIndex != leader.commitIndex else { return }
    var explanation: String {
      """
      Expected \(step.server)'s AppendEntries to \(receiver) to carry its commit index, \(leader.commitIndex), as \
      leaderCommit, but it carries \(request.commitIndex).
      """
    }
    try require(request.commitIndex < leader.commitIndex, .safety(.stateMachineSafety), explanation)
    try conventions.requireIfStrict(mayCommitAfterwards(step, leader), .replication, explanation)
  }

  /// Returns whether the commit index may advance after a request is sent in the same step. This can happen if the
  /// leader is the only voter or the configuration changed.
  private func mayCommitAfterwards(_ step: Step, _ after: ServerView) -> Bool {
    step.before?.configuration != after.configuration
      || (after.configuration ?? configuration).groups.allSatisfy { $0 == [step.server] }
  }

  /// Rule 8: matchIndex starts at zero and does not decrease during a term.
  private func checkMatchIndex(
    of follower: Status.Follower, from earlier: Index, isNew: Bool, in step: Step
  ) throws(Violation) {
    let leader = step.server
    let id = follower.id
    let match = follower.matchIndex
    if isNew, match > .zero {
      let explanation = """
        \(leader) was just elected and knows nothing about \(id)'s log. Expected its matchIndex for \(id) to be 0, but \
        it is \(match).
        """
      try require(match <= knownCommitIndex(before: step), .safety(.followerProgress), explanation)
      try conventions.require(false, .convention(.followerProgress), explanation)
    }
    try conventions.require(
      match >= earlier || isProgressReset(follower, of: leader, from: earlier, in: step),
      .convention(.followerProgress),
      "Expected \(leader)'s matchIndex for \(id) not to decrease, but it went from \(earlier) to \(match).")
  }

  /// Rule 8: nextIndex is within the log, and a matchIndex that could commit an entry is accurate.
  private func checkFollower(
    _ follower: Status.Follower, _ view: ServerView, in step: Step
  ) throws(Violation) {
    let leader = step.server
    let id = follower.id
    let match = follower.matchIndex
    let next = follower.nextIndex
    try conventions.require(
      match < next && next <= view.last.index.next, .convention(.followerProgress),
      """
      \(leader)'s log ends at \(view.last). Expected matchIndex < nextIndex ≤ \(view.last.index.next) for \(id), but \
      matchIndex is \(match) and nextIndex is \(next).
      """)
    // A follower in a higher term may have truncated its log. This leader is deposed but does not know it yet.
    guard match > knownCommitIndex(before: step), terms[id.number - 1] == view.term, !wipedServers.contains(id) else {
      return
    }
    let entry = logs[leader.number - 1].dropFirst(match.intValue - 1).first
    let position = LogPosition(term: entry?.term ?? view.term, index: match)
    guard !logs[id.number - 1].holds(position) else { return }
    throw Violation(
      .safety(.followerProgress),
      """
      \(leader)'s matchIndex for \(id) is \(match). Expected \(id)'s log to contain entry \(position), but it does \
      not. That log ends at \(logs[id.number - 1].lastPosition).
      """)
  }

  /// Rule 7.
  private func checkCommitment(_ view: ServerView, in step: Step) throws(Violation) {
    let id = step.server
    let log = logs[id.number - 1]
    if view.commitIndex > step.before?.commitIndex ?? .zero, view.commitIndex > knownCommitIndex(before: step) {
      let position = LogPosition(term: log[Int(view.commitIndex.number) - 1].term, index: view.commitIndex)
      if position.term != view.term, !toleratesOldTermCommits { try checkOldTermCommit(of: position, by: id, view) }
      // A leader may commit, and then append another configuration in the same step.
      let former = step.before.flatMap { $0.last.index >= position.index ? $0.configuration : nil }
      if former.map({ quorumShortfall(for: position, in: $0) != nil }) ?? true,
        let shortfall = quorumShortfall(for: position, in: view.configuration ?? configuration)
      {
        throw Violation(.safety(.leaderCompleteness), "\(id) committed entry \(position). \(shortfall)")
      }
    }
    let quorumIndex = quorumMatchIndex(id, view)
    try conventions.require(
      quorumIndex <= view.commitIndex || !log.holds(LogPosition(term: view.term, index: quorumIndex)),
      .convention(.replication),
      """
      According to matchIndex, a majority stores \(id)'s log through index \(quorumIndex), and that entry is from \
      \(id)'s current term. Expected its commit index to be \(quorumIndex), but it is \(view.commitIndex).
      """)
  }

  /// Rule 7, for a server that commits an entry before any leader has, and not at a leader's request.
  func checkFirstCommit(of position: LogPosition, in step: Step) throws(Violation) {
    guard let before = step.before, let after = step.after, !before.isLeader, !after.isLeader else { return }
    switch step.event {
    case .resumption: return
    case .message(.appendEntries, _): return
    default:
      guard let shortfall = quorumShortfall(for: position, in: after.configuration ?? configuration) else { return }
      throw Violation(.safety(.leaderCompleteness), "\(step.server) committed entry \(position). \(shortfall)")
    }
  }

  /// Committing an entry from an earlier term is safe only if every voter is known to store it (§5.4.2).
  private func checkOldTermCommit(of position: LogPosition, by id: ServerID, _ view: ServerView) throws(Violation) {
    let holders = ServerSet(view.followers.filter { $0.matchIndex >= position.index }.map { $0.id } + [id])
    let others = (view.configuration ?? configuration).voters.subtracting(holders)
    let observation =
      "\(id), the leader of term \(view.term), advanced its commit index to \(position), an entry from an earlier term"
    try require(
      others.isEmpty, .safety(.leaderCompleteness),
      """
      \(observation), without knowing that \(others) stored it. Even if a majority stores such an entry, a server \
      without it can still be elected and overwrite it.
      """)
    try conventions.requireIfStrict(
      false, .leaderCompleteness, "\(observation). Every voter stores it, but Figure 2 does not use that exception.")
  }

  /// Describes the first voter group in which no majority stores the entry. Returns nil if a quorum stores it.
  private func quorumShortfall(for position: LogPosition, in configuration: Configuration) -> String? {
    for group in configuration.groups {
      let holders = group.reduce(into: ServerSet()) { if logs[$1.number - 1].holds(position) { $0.insert($1) } }
      let needed = group.count / 2 + 1
      if holders.count < needed {
        return "Expected at least \(needed) of \(group) to store it, but it is stored only on \(holders)."
      }
    }
    return nil
  }

  /// Returns the highest index that a majority of every voter group stores, according to the leader's matchIndex.
  private func quorumMatchIndex(_ leader: ServerID, _ view: ServerView) -> Index {
    let perGroup = (view.configuration ?? configuration).groups.map { group in
      let matches = group.map { id in
        id == leader ? view.last.index : view.followers.first { $0.id == id }?.matchIndex ?? .zero
      }
      return matches.sorted()[(matches.count - 1) / 2]
    }
    return perGroup.min() ?? .zero
  }
}

/// Formats a number of entries, such as "1 entry" or "2 entries".
func count(_ entries: Int) -> String { entries == 1 ? "1 entry" : "\(entries) entries" }
