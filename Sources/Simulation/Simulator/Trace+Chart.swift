import Vocabulary

/// Terminal output of the end of a run.
extension Trace {
  /// Draws the end of the trace as a chart, omitting send events and the arming and canceling of timers.
  ///
  /// Consecutive idle heartbeats are collapsed into one line. If the run has clients, they are omitted entirely.
  ///
  /// - Parameters:
  ///   - count: the maximum number of records to show.
  ///   - known: the number of records to skip at the start.
  ///   - end: the time at which the chart ends, or nil for the end of the run.
  ///   - columns: the maximum width. Longer lines are wrapped.
  public func chart(last count: Int, after known: Int = 0, until end: Instant? = nil, columns: Int = 100) -> String {
    let visible = records.dropFirst(known).filter {
      $0.activity.isShownInChart && $0.activity.printedLine == nil && $0.time <= end ?? $0.time
    }
    let marked = Self.markingIdle(visible)
    let shown = chart.clients == 0 ? Self.collapsed(marked) : marked.filter { !$0.isIdle }.map { $0.record }
    let chart = chart.fitting(columns: columns)
    let lines = shown.suffix(count).flatMap { chart.lines(for: $0, columns: columns) }
    return ([chart.header] + (lines.isEmpty ? ["  nothing has happened yet"] : lines)).joined(separator: "\n")
  }

  /// The minimum number of consecutive heartbeats and replies that are collapsed into one line.
  private static let minCollapsed = 6

  /// Marks heartbeats and replies that add no information. A first loss, a refusal, a new acknowledgment, the final
  /// record and one that has an effect are never marked, because they may explain a failure.
  package static func markingIdle(_ records: [Record]) -> [(record: Record, isIdle: Bool)] {
    var matched: [ServerID: Index] = [:]
    var unreachable: Set<ServerID> = []
    func isIdle(_ activity: Activity) -> Bool {
      switch activity {
      case .lost(let envelope, _): return activity.isHeartbeat && !unreachable.insert(envelope.receiver).inserted
      case .met(.message(.appendEntriesReply(let reply), let sender), _):
        unreachable.remove(sender)
        guard case .matched(let index) = reply.outcome else { return false }
        return index == matched.updateValue(index, forKey: sender) ?? .zero
      default: return activity.isHeartbeat
      }
    }
    return records.indices.map { index in
      let reactions = records[(index + 1)...].prefix { !$0.activity.isEvent }
      let hasEffect = records[index].activity.isEvent && reactions.contains { $0.activity.isEffect }
      return (records[index], isIdle(records[index].activity) && !hasEffect && index < records.count - 1)
    }
  }

  /// Replaces each long sequence of idle records with a summary.
  private static func collapsed(_ records: [(record: Record, isIdle: Bool)]) -> [Record] {
    var result: [Record] = []
    var heartbeats: [Record] = []
    for (record, isIdle) in records {
      if isIdle {
        heartbeats.append(record)
        continue
      }
      result += collapsed(heartbeats: heartbeats)
      heartbeats = []
      result.append(record)
    }
    return result
  }

  private static func collapsed(heartbeats: [Record]) -> [Record] {
    guard heartbeats.count >= minCollapsed, let last = heartbeats.last else { return heartbeats }
    let messages = heartbeats.count { if case .met(.timer, _) = $0.activity { false } else { true } }
    return [Record(time: last.time, activity: .noted("\(messages) heartbeats and replies"))]
  }
}

extension Trace.Activity {
  /// Whether a chart shows the record. Send events and timer changes appear only in the full trace.
  package var isShownInChart: Bool {
    switch self {
    case .sent, .started, .stopped, .clientMessageSent, .retryStarted, .retryStopped: false
    default: true
    }
  }

  /// The configurations that a message carries, as a suffix for its description.
  var configurations: String {
    guard case .met(.message(.appendEntries(let request), _), _) = self else { return "" }
    return request.entries.reduce(into: "") { text, entry in
      if case .configuration = entry.content { text += ", \(entry.content)" }
    }
  }
}
