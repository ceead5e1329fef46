import Simulator
import Vocabulary

// Lessons 2 to 5: log contents, commitment and persistence.

extension Question {
  static func appendEntries(
    _ request: AppendEntries, from leader: ServerID, _ step: Step, _ before: ServerView, _ after: ServerView
  ) -> Question? {
    let id = step.server
    if let configuration = after.configuration, let earlier = before.configuration, configuration != earlier {
      return Question(
        .configuration,
        "\(leader) sends \(id) an entry with the configuration \(configuration). Which one does \(id) use now?",
        answers: ["\(earlier)", "\(configuration)"], correct: "\(configuration)",
        explanation: "A server uses the latest configuration in its log, even if it is not committed yet (§6).")
    }
    if let order = step.persistenceOrder { return orderOfEffects(order, id, leader) }
    let matches = step.effects.contains { $0.isMatch }
    guard matches || step.effects.contains(where: { $0.isConflict }) else { return nil }
    if matches, before.last.index > request.previous.index { return endOfLog(request, from: leader, id, before, after) }
    let answers = ["Yes", "No"]
    let position = request.previous == .origin ? "the start of the log" : "entry \(request.previous)"
    return Question(
      .consistency, "\(leader) sends \(id) an entry to append after \(position). Does \(id) accept it?",
      answers: answers,
      correct: answers[matches ? 0 : 1],
      explanation: """
        \(id)'s log \(matches ? "contains" : "does not contain") \(position), so the AppendEntries consistency check \
        \(matches ? "passes" : "fails") (§5.3). Positions are written as term.index.
        """)
  }

  private static func endOfLog(
    _ request: AppendEntries, from leader: ServerID, _ id: ServerID, _ before: ServerView, _ after: ServerView
  ) -> Question? {
    let position = request.entries.last.map { LogPosition(term: $0.term, index: request.lastIndex) }
    let ends = Set([before.last, after.last, request.previous] + (position.map { [$0] } ?? []))
    return Question(
      .endOfLog,
      """
      \(id)'s log ends at \(before.last). \(leader) sends it \(request.entries.count == 1 ? "an entry" : "entries") \
      to append after \(request.previous). Where does \(id)'s log end now?
      """, answers: ends.sorted().map { "\($0)" }, correct: "\(after.last)",
      explanation: after.last == before.last
        ? "The entry was already in its log. A follower truncates its log only when entries conflict (§5.3)."
        : "When an existing entry conflicts with a new one, the follower deletes it and all later entries (§5.3).")
  }

  static func reaction(
    to reply: AppendEntries.Reply, of follower: ServerID, _ step: Step, _ before: ServerView, _ after: ServerView
  ) -> Question? {
    guard before.isLeader, after.isLeader else { return nil }
    let id = step.server
    if case .conflict = reply.outcome, before.base != .origin {
      let answers = ["AppendEntries", "InstallSnapshot"]
      let isSnapshot = step.effects.contains { if case .send(.installSnapshot, follower) = $0 { true } else { false } }
      return Question(
        .transferOfSnapshot,
        "\(follower) reports a conflict to \(id), whose log begins after \(before.base). What does \(id) send next?",
        answers: answers, correct: answers[isSnapshot ? 1 : 0],
        explanation: "A leader sends a snapshot only if it has already discarded entries that the follower needs (§7).")
    }
    guard case .matched(let index) = reply.outcome, before.commitIndex < before.last.index else { return nil }
    let answers = Set([before.commitIndex, before.commitIndex.next, after.commitIndex, before.last.index, index])
    let matchIndexes = after.followers.map { "\($0.id) = \($0.matchIndex)" }.joined(separator: ", ")
    return Question(
      .commitment, "\(follower) replies that its log matches through index \(index). What is \(id)'s commit index now?",
      answers: answers.sorted().map { "\($0)" }, correct: "\(after.commitIndex)",
      explanation: """
        \(id)'s log ends at index \(before.last.index), and its matchIndex values are \(matchIndexes). A leader \
        advances its commit index once it knows that a majority stores an entry from its own term (§5.3, §5.4.2).
        """)
  }

  static func restart(of id: ServerID, _ before: ServerView, _ after: ServerView) -> Question? {
    guard before.commitIndex > after.base.index else { return nil }
    let answers = Set([Index.zero, before.commitIndex, after.last.index, after.commitIndex]).sorted().map { "\($0)" }
    return Question(
      .restart,
      """
      \(id) restarts with a log that ends at \(after.last). Before the crash, its commit index was \
      \(before.commitIndex). What is its commit index now?
      """, answers: answers, correct: "\(after.commitIndex)",
      explanation: """
        The commit index is volatile (Figure 2). After a restart, a server knows only that the entries in its snapshot \
        are committed, and learns the rest from the leader.
        """)
  }

  private static func orderOfEffects(_ order: [String], _ id: ServerID, _ leader: ServerID) -> Question {
    let others = [["write", "reply", "sync"], ["reply", "write", "sync"]]
    return Question(
      .orderOfEffects, "\(id) accepts an entry from \(leader). In which order does \(id) perform its effects?",
      answers: ([order] + others).map { $0.joined(separator: ", ") }.sorted(), correct: order.joined(separator: ", "),
      explanation:
        "An acknowledged entry must survive a crash, and a write is durable only after a sync (Figure 2, §5.3).")
  }

  static func compaction(at id: ServerID, _ before: ServerView, _ after: ServerView) -> Question? {
    guard after.base != before.base else { return nil }
    let first = after.base.index.next
    let answers = Set([before.base.index.next, first, before.commitIndex.next, before.last.index.next])
    return Question(
      .compaction,
      """
      \(id)'s log contains entries \(before.base.index.next) to \(before.last.index). Its state machine returns a \
      snapshot through index \(before.commitIndex). At which index does the log start now?
      """, answers: answers.sorted().map { "\($0)" }, correct: "\(first)",
      explanation: first == before.commitIndex.next
        ? "The snapshot replaces all applied entries (§7)."
        : "The server keeps some entries that the snapshot covers, for followers that are only slightly behind.")
  }

  static func installation(
    _ chunk: InstallSnapshot, from leader: ServerID, at id: ServerID, _ before: ServerView, _ after: ServerView
  ) -> Question? {
    guard after.base != before.base else { return nil }
    let answers = Set([before.last, after.last, chunk.snapshot.last])
    return Question(
      .transferOfSnapshot,
      """
      \(id)'s log ends at \(before.last). \(leader) sends it the last chunk of a snapshot through \
      \(chunk.snapshot.last). Where does \(id)'s log end now?
      """, answers: answers.sorted().map { "\($0)" }, correct: "\(after.last)",
      explanation: after.last == chunk.snapshot.last
        ? "A snapshot replaces the whole log unless the log contains the snapshot's last entry (§7)."
        : "The log contains the snapshot's last entry, so the server keeps the entries after it (§7).")
  }
}

extension Step {
  /// The order of the write, the sync and the reply, or nil if the event does not produce all three.
  fileprivate var persistenceOrder: [String]? {
    let order = effects.compactMap { effect -> String? in
      switch effect {
      case .write: "write"
      case .sync: "sync"
      case .send(.appendEntriesReply, _): "reply"
      default: nil
      }
    }
    return order.count == 3 ? order : nil
  }
}

extension Effect {
  fileprivate var isMatch: Bool {
    if case .send(.appendEntriesReply(let reply), _) = self, case .matched = reply.outcome { true } else { false }
  }
  fileprivate var isConflict: Bool {
    if case .send(.appendEntriesReply(let reply), _) = self, case .conflict = reply.outcome { true } else { false }
  }
}
