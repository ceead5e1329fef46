import Checkers
import LessonPlaygrounds
import Simulator
import Vocabulary

/// Observes a run and produces notes about notable events.
struct Reporter: Sendable {
  /// A call that takes longer than this is notable.
  private static let slowCallThreshold = Duration.milliseconds(100)
  /// All servers compact at about the same index, so compactions within this many entries share one note.
  private static let compactionWindow = 20

  /// The number of calls examined so far, and the indexes of those that are still pending.
  private var seenCalls = 0
  private var pendingCalls: [Int] = []
  /// The number of committed entries examined so far.
  private var seenEntries = 0
  /// The index of the last reported compaction.
  private var compacted = Index.zero

  /// The notes about a step.
  mutating func notes(of step: Step, in cluster: any AnyPlayground) -> [Note] {
    var lines: [Note] = []
    func add(_ kind: Note.Kind, _ text: String?) {
      if let text { lines.append(Note(time: step.time, kind: kind, text: text)) }
    }
    for text in configurations(in: cluster) { add(.change, text) }
    for case .announce(let outcome) in step.effects {
      add(.change, "\(step.server) reports the outcome: \(outcome.isDone ? "done" : "\(outcome)")")
    }
    add(.role, roleChange(in: step))
    add(.log, overwriting(in: step, cluster))
    add(.log, compaction(in: step))
    return lines
  }

  // MARK: Roles

  private func roleChange(in step: Step) -> String? {
    guard let after = step.after, after.role != step.before?.role || after.term != step.before?.term else { return nil }
    let id = step.server
    switch after.role {
    case .leader where step.before?.isLeader != true:
      return "\(id) is elected leader of term \(after.term) by \(votes(in: step))"
    case .candidate where step.before?.term != after.term && step.isTransfer:
      return "\(id) receives TimeoutNow and becomes a candidate in term \(after.term)"
    case .candidate where step.before?.term != after.term:
      return "\(id) times out and becomes a candidate in term \(after.term)"
    case .follower where step.before?.isLeader == true && step.event == .timer(Timer("quorum check")):
      return "\(id) steps down because it has not heard from a majority"
    case .follower where step.before?.isLeader == true:
      guard case .message(let message, let sender) = step.event, step.before?.term != after.term,
        message.term == after.term
      else {
        return "\(id) steps down because it is no longer a member"
      }
      return "\(id) steps down after seeing term \(after.term) in a message from \(sender)"
    default:
      return nil
    }
  }

  private func votes(in step: Step) -> ServerSet {
    guard case .candidate(let votes)? = step.before?.role, case .message(_, let voter) = step.event else {
      return [step.server]
    }
    return votes.union([voter])
  }

  // MARK: Logs

  /// Returns a note if the leader's entries overwrote a follower's last entry.
  private func overwriting(in step: Step, _ cluster: any AnyPlayground) -> String? {
    guard case .message(.appendEntries, let leader) = step.event, let before = step.before, let after = step.after,
      before.last.index > after.base.index, before.last != after.last
    else { return nil }
    let log = cluster.log(step.server)
    let index = before.last.index.intValue
    guard index > log.count || log[index - 1].term != before.last.term else { return nil }
    return "\(step.server) truncates its log: entry \(before.last) conflicts with \(leader)'s log"
  }

  private mutating func compaction(in step: Step) -> String? {
    guard let after = step.after, let before = step.before, after.base != before.base else { return nil }
    if case .message(.installSnapshot, let sender) = step.event {
      return "\(step.server) installs \(sender)'s snapshot through \(after.base)"
    }
    guard after.base.index > compacted.advanced(by: Self.compactionWindow) else { return nil }
    compacted = after.base.index
    return "\(step.server) is the first to compact its log through \(after.base)"
  }

  // MARK: Configurations

  private mutating func configurations(in cluster: any AnyPlayground) -> [String] {
    let committed = cluster.committed
    guard committed.count > seenEntries else { return [] }
    defer { seenEntries = committed.count }
    return (seenEntries..<committed.count).compactMap { index in
      guard case .configuration(let configuration) = committed[index].content else { return nil }
      let nonJointName = index == 0 ? "the initial configuration" : "C_new"
      let name = configuration.isJoint ? "C_old,new" : nonJointName
      return "\(name) is committed: \(configuration.voterSummary)"
    }
  }

  // MARK: Calls

  /// The notes about calls that have ended.
  mutating func notesOnCalls(in cluster: any AnyPlayground) -> [Note] {
    let calls = cluster.calls
    pendingCalls += seenCalls..<calls.count
    seenCalls = calls.count
    let ended = pendingCalls.filter { calls[$0].outcome != nil }
    pendingCalls.removeAll { calls[$0].outcome != nil }
    let notes = ended.compactMap { index in
      summary(for: calls[index], in: cluster)
        .map { Note(time: calls[index].end ?? calls[index].start, kind: .call, text: $0) }
    }
    return notes.sorted { $0.time < $1.time }
  }

  private func summary(for call: Call, in cluster: any AnyPlayground) -> String? {
    let subject = "\(call.client)'s \(cluster.commandSummary(of: call))"
    let time = call.elapsed(until: call.start)
    switch call.outcome {
    case .done where time > Self.slowCallThreshold: return "\(subject) took \(time.inMilliseconds) ms"
    case .refused(let reason): return "\(subject) is refused: \(reason)"
    case .unknown: return "\(subject): outcome unknown (\(time.inMilliseconds) ms)"
    default: return nil
    }
  }
}

extension Step {
  fileprivate var isTransfer: Bool { if case .message(.timeoutNow, _) = event { true } else { false } }
}

extension ChangeOutcome {
  fileprivate var isDone: Bool { if case .done = self { true } else { false } }
}

extension Configuration {
  /// The voters: `S1 S2 S3 + S3 S4 S5`.
  var voterSummary: String {
    groups.map { $0.map(\.description).joined(separator: " ") }.joined(separator: " + ")
  }
}

extension Duration {
  /// Whole milliseconds.
  var inMilliseconds: Int64 { Int64(self / .milliseconds(1)) }
}
