import Checkers
import Simulator
import SuiteProtocol

/// What a report tells of a failed run: where it went wrong, the events that led to the violation, and the code that
/// ran there.
struct RunExcerpt {
  /// A run of the same scenario that ended at its first broken rule.
  typealias Lead = (violation: Violation, log: RunLog.Contents)

  /// The number of lines to keep. It is more than fit into a report.
  private static let maxLines = 100

  private(set) var events: [Diagnosis.Event] = []
  /// The first moment of a run that did harm, and what went wrong in it.
  private(set) var lead: (line: RunLog.Line, text: String)?
  /// The rule that was broken at that moment. Nil if no check of a single step failed in this run.
  private(set) var brokenRule: Violation?
  /// The event that caused the violation.
  private(set) var offending: RunLog.Line?
  /// The code that the report names.
  private(set) var executed: [Diagnosis.Execution] = []

  init() {}

  /// - Parameter end: the time at which the run ended.
  init(of log: RunLog.Contents, endingIn violation: Violation, at end: Instant, after earlier: Lead?) {
    var events = log.events
    func raise(_ line: Int?, to importance: Diagnosis.Event.Importance) {
      if let line { events[line].importance = max(events[line].importance, importance) }
    }
    let last = log.offendingLine(of: violation)
    offending = last.map { log.lines[$0] }
    // A script's own check has no moment. It concerns the latest event, unless time has passed since then.
    let latest = log.latestEvent.flatMap { log.records[log.lines[$0].record].time == end ? $0 : nil }
    executed = [last ?? latest].compactMap { $0.flatMap(log.execution) }
    if let earlier, earlier.violation.explanation != violation.explanation, log.continues(earlier.log),
      let first = earlier.log.offendingLine(of: earlier.violation), first <= last ?? first
    {
      lead = (log.lines[first], Self.explanation(of: earlier))
      brokenRule = earlier.violation
      // Only the shorter run still has the code coverage of that event.
      executed = [first].compactMap(earlier.log.execution)
      raise(log.contradictedLine(of: earlier.violation, at: first), to: .cause)
    } else if violation.category == .safety, let last, let sender = log.origins(of: last).first,
      case .responded(_, let server, let client) = log.activity(of: last)
    {
      lead = (log.lines[sender], "Here \(server) sent the response after which \(client) had the wrong result.")
      executed = [sender, last].compactMap(log.execution)
    }

    let first = lead?.line.event.position
    let shown = events.indices.prefix(last.map { $0 + 1 } ?? .max).filter { events[$0].importance != .idle }
    if violation.category == .safety {
      for line in shown where line > first ?? 0 && events[line].importance == .milestone {
        raise(line, to: log.lines[line].electsLeader ? .cause : .connection)
      }
    } else {
      for line in shown.suffix(4) { raise(line, to: .connection) }
    }
    for line in [first, last].compactMap(\.self).flatMap(log.origins) { raise(line, to: .connection) }
    raise(last.flatMap { log.contradictedLine(of: violation, at: $0) }, to: .cause)
    raise(first, to: .lead)
    raise(last, to: .violation)
    self.events = Array(events.prefix(last.map { $0 + 1 } ?? .max)).mostImportant(Self.maxLines)
  }

  /// The event that broke a rule, with its mark and its explanation.
  static func markedEvent(of lead: Lead) -> Diagnosis.Event? {
    var event = lead.log.offendingLine(of: lead.violation).map { lead.log.lines[$0].described }
    event?.importance = .lead
    event?.explanation = explanation(of: lead)
    return event
  }

  private static func explanation(of lead: Lead) -> String {
    "First broken rule: \(lead.violation.property.name). \(lead.violation.explanation)"
  }
}

extension RunLog.Contents {
  /// Describes every line, and finds the milestones.
  var events: [Diagnosis.Event] {
    let marked = Trace.markingIdle(records)
    var committed: Set<[UInt64]> = []
    var hasCrashed = false
    return lines.map { line in
      var isMilestone = line.electsLeader
      for activity in [records[line.record].activity] + line.effects {
        switch activity {
        // The groups of a sharded store share their indexes, but rarely with the same term.
        case .applied(let entry, let index, _):
          if committed.insert([entry.term.number, index.number]).inserted { isMilestone = true }
        case .met(.boot, _): isMilestone = hasCrashed
        case .crashed:
          hasCrashed = true
          isMilestone = true
        case .noted, .reported, .answered, .changed, .announced, .restored, .met(.transfer, _): isMilestone = true
        default: break
        }
      }
      var event = line.described
      let isIdle = marked[line.record].isIdle && event.printed.isEmpty && !isShrunk
      event.importance = isMilestone ? .milestone : isIdle ? .idle : .routine
      return event
    }
  }

  fileprivate func activity(of line: Int) -> Trace.Activity { records[lines[line].record].activity }

  /// Whether this run begins with the events of another.
  fileprivate func continues(_ other: Self) -> Bool {
    lines.indices.lazy.map(activity).starts(with: other.lines.indices.lazy.map(other.activity))
  }

  /// The event that caused a violation. Nil if no single event did, or if it happened on an untraced copy.
  fileprivate func offendingLine(of violation: Violation) -> Int? {
    lines.indices.last { line in
      guard lines[line].event.number != nil, records[lines[line].record].time == violation.moment else { return false }
      guard let client = violation.client else { return true }
      let isResponse = if case .responded(_, _, client) = activity(of: line) { true } else { false }
      return isResponse || lines[line].effects.contains { if case .reported(_, client) = $0 { true } else { false } }
    }
  }

  fileprivate func contradictedLine(of violation: Violation, at line: Int) -> Int? {
    violation.contradicted(in: records[..<lines[line].record]).flatMap(event)
  }

  /// The event that sent the message which a line delivers. For a restart, the crash and the server's event before it.
  fileprivate func origins(of line: Int) -> [Int] {
    let earlier = records[..<lines[line].record].map(\.activity)
    let found: [Int?]
    switch activity(of: line) {
    case _ where records[lines[line].record].label == .written: found = []
    case .met(.message(let message, let sender), let id):
      found = [
        earlier.lastIndex {
          guard case .sent(let envelope) = $0 else { return false }
          return envelope.message == message && envelope.sender == sender && envelope.receiver == id
        }
      ]
    case .responded(let response, let server, let client):
      found = [
        earlier.firstIndex {
          guard case .clientMessageSent(let envelope) = $0 else { return false }
          return envelope.content == .response(response) && envelope.server == server && envelope.client == client
        }
      ]
    case .met(.boot, let id):
      found = [
        earlier.lastIndex(of: .crashed(id)), earlier.lastIndex { if case .met(_, id) = $0 { true } else { false } },
      ]
    default: found = []
    }
    return found.compactMap { $0.flatMap(event) }
  }

  /// The line of the event that a record belongs to.
  private func event(containing record: Int) -> Int? {
    lines.lastIndex { $0.record <= record && $0.event.number != nil }
  }
}

extension RunLog.Line {
  fileprivate var electsLeader: Bool {
    effects.contains { if case .became(let view, _) = $0 { view.isLeader } else { false } }
  }
}
