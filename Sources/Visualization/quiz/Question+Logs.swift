import Simulator
import Vocabulary

// Lessons 2 to 5: what a log holds, what of it is committed, and what is on the disk.

extension Question {
  static func appendEntries(
    _ request: AppendEntries, from leader: ServerID, _ step: Step, _ before: ServerView, _ after: ServerView
  ) -> Question? {
    let id = step.server
    if let configuration = after.configuration, let earlier = before.configuration, configuration != earlier {
      return Question(
        .configuration,
        "\(leader) sends \(id) an entry with the configuration \(configuration). Which one is in force at \(id) then?",
        answers: ["\(earlier)", "\(configuration)"], right: "\(configuration)",
        why: "A server uses the latest configuration in its log, whether it is committed or not (§6).")
    }
    if let order = step.orderOfSaving { return orderOfEffects(order, id, leader) }
    let matches = step.effects.contains { $0.isMatch }
    guard matches || step.effects.contains(where: { $0.isConflict }) else { return nil }
    if matches, before.last.index > request.previous.index { return endOfLog(request, from: leader, id, before, after) }
    let answers = ["Yes", "No"]
    let place = request.previous == .origin ? "the beginning of the log" : "the entry at \(request.previous)"
    return Question(
      .consistency, "\(leader) sends \(id) an entry that follows \(place). Does \(id) store it?", answers: answers,
      right: answers[matches ? 0 : 1],
      why: """
        \(id)'s log \(matches ? "holds" : "does not hold") \(place): the consistency check of AppendEntries (§5.3). A \
        position is a term and an index.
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
      after \(request.previous). Where does \(id)'s log end then?
      """, answers: ends.sorted().map { "\($0)" }, right: "\(after.last)",
      why: after.last == before.last
        ? "It held the entry already. Only a conflict removes what follows (§5.3)."
        : "An entry that conflicts with a new one is removed, with all that follow it (§5.3).")
  }

  static func reaction(
    to reply: AppendEntries.Reply, of follower: ServerID, _ step: Step, _ before: ServerView, _ after: ServerView
  ) -> Question? {
    guard before.isLeader, after.isLeader else { return nil }
    let id = step.server
    if case .conflict = reply.outcome, before.base != .origin {
      let answers = ["Entries, or the position before them", "A snapshot"]
      let isSnapshot = step.effects.contains { if case .send(.installSnapshot, follower) = $0 { true } else { false } }
      return Question(
        .transferOfSnapshot,
        "\(follower) lacks what \(id) sent. \(id)'s log begins after \(before.base). What does \(id) send next?",
        answers: answers, right: answers[isSnapshot ? 1 : 0],
        why: "A leader sends a snapshot when its log no longer holds the entries that the follower needs (§7).")
    }
    guard case .matched(let index) = reply.outcome, before.commitIndex < before.last.index else { return nil }
    let answers = Set([before.commitIndex, before.commitIndex.next, after.commitIndex, before.last.index, index])
    let copies = after.followers.map { "\($0.id) up to \($0.matchIndex)" }.joined(separator: ", ")
    return Question(
      .commitment, "\(follower) replies that its log matches up to \(index). What is \(id)'s commit index then?",
      answers: answers.sorted().map { "\($0)" }, right: "\(after.commitIndex)",
      why: """
        \(id) holds entries up to \(before.last.index), and knows of the others: \(copies). It commits an entry of its \
        own term that a majority holds, and with it all before it (§5.3, §5.4.2).
        """)
  }

  static func restart(of id: ServerID, _ before: ServerView, _ after: ServerView) -> Question? {
    guard before.commitIndex > after.base.index else { return nil }
    let answers = Set([Index.zero, before.commitIndex, after.last.index, after.commitIndex]).sorted().map { "\($0)" }
    return Question(
      .restart,
      """
      \(id) starts again. Before its crash its commit index was \(before.commitIndex), and its log ends at \
      \(after.last). What is its commit index now?
      """, answers: answers, right: "\(after.commitIndex)",
      why: "The commit index is volatile (Figure 2): the leader tells it again. Only what a snapshot holds is certain.")
  }

  private static func orderOfEffects(_ order: [String], _ id: ServerID, _ leader: ServerID) -> Question {
    let others = [["a write", "a reply", "a sync"], ["a reply", "a write", "a sync"]]
    return Question(
      .orderOfEffects, "\(leader) sends \(id) an entry, and \(id) acknowledges it. What comes in which order?",
      answers: ([order] + others).map { $0.joined(separator: ", ") }.sorted(), right: order.joined(separator: ", "),
      why: "What is acknowledged must survive a crash, and only a sync makes a write safe (Figure 2, §5.3).")
  }

  static func compaction(at id: ServerID, _ before: ServerView, _ after: ServerView) -> Question? {
    guard after.base != before.base else { return nil }
    let first = after.base.index.next
    let answers = Set([before.base.index.next, first, before.commitIndex.next, before.last.index.next])
    return Question(
      .compaction,
      """
      \(id)'s log has the entries \(before.base.index.next) to \(before.last.index). Its state machine has applied \
      those up to \(before.commitIndex), and returns a snapshot. Which is the first entry of the log then?
      """, answers: answers.sorted().map { "\($0)" }, right: "\(first)",
      why: first == before.commitIndex.next
        ? "The snapshot stands for all entries that were applied (§7)."
        : "It keeps some entries that the snapshot has, too, for followers that are a little behind.")
  }

  static func installation(
    _ chunk: InstallSnapshot, from leader: ServerID, at id: ServerID, _ before: ServerView, _ after: ServerView
  ) -> Question? {
    guard after.base != before.base else { return nil }
    let answers = Set([before.last, after.last, chunk.snapshot.last])
    return Question(
      .transferOfSnapshot,
      """
      \(id)'s log ends at \(before.last). \(leader) sends it the end of a snapshot through \(chunk.snapshot.last). \
      Where does \(id)'s log end then?
      """, answers: answers.sorted().map { "\($0)" }, right: "\(after.last)",
      why: after.last == chunk.snapshot.last
        ? "The snapshot replaces the whole log, unless the log holds its last entry (§7)."
        : "The log holds the snapshot's last entry, so it keeps the entries after it (§7).")
  }
}

extension Step {
  /// In which order an entry is saved and acknowledged. Nil if the event does not do both.
  fileprivate var orderOfSaving: [String]? {
    let order = effects.compactMap { effect -> String? in
      switch effect {
      case .write: "a write"
      case .sync: "a sync"
      case .send(.appendEntriesReply, _): "a reply"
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
