import Vocabulary

/// The end of a run, drawn for a terminal.
extension Trace {
  /// The last lines of the trace, without sent messages and timers, below a line with the servers' names.
  ///
  /// Idle heartbeats that follow each other are one line. Where there are clients, they are left out.
  ///
  /// - Parameters:
  ///   - count: how many things are shown that happened.
  ///   - known: how many of the first records are left out.
  ///   - end: the time at which the chart ends, if that is not the end of the run.
  ///   - columns: how wide the chart may be. Longer lines go on below.
  public func chart(last count: Int, after known: Int = 0, until end: Instant? = nil, columns: Int = 100) -> String {
    let seen = records.dropFirst(known).filter { $0.happening.isSeenFromOutside && $0.time <= end ?? $0.time }
    let marked = Self.markingIdle(seen)
    let shown = chart.clients == 0 ? Self.folded(marked) : marked.filter { !$0.isIdle }.map { $0.record }
    let chart = chart.fitting(columns: columns)
    let lines = shown.suffix(count).flatMap { chart.lines(for: $0, columns: columns) }
    return ([chart.header] + (lines.isEmpty ? ["  nothing has happened yet"] : lines)).joined(separator: "\n")
  }

  /// From so many heartbeats and replies on, they are one line.
  private static let fewestFolded = 6

  /// Marks the heartbeats and the replies that are as the one before. A first loss, a refusal and a new acknowledgement
  /// may explain a failure, and so may the last record.
  private static func markingIdle(_ records: [Record]) -> [(record: Record, isIdle: Bool)] {
    var matched: [ServerID: Index] = [:]
    var unreached: Set<ServerID> = []
    func isIdle(_ happening: Happening) -> Bool {
      switch happening {
      case .lost(let envelope, _): return happening.isHeartbeat && !unreached.insert(envelope.receiver).inserted
      case .met(.message(.appendEntriesReply(let reply), let sender), _):
        unreached.remove(sender)
        guard case .matched(let index) = reply.outcome else { return false }
        return index == matched.updateValue(index, forKey: sender) ?? .zero
      default: return happening.isHeartbeat
      }
    }
    return records.indices.map { (records[$0], isIdle(records[$0].happening) && $0 < records.count - 1) }
  }

  /// The records with one in the place of many idle ones.
  private static func folded(_ records: [(record: Record, isIdle: Bool)]) -> [Record] {
    var result: [Record] = []
    var heartbeats: [Record] = []
    for (record, isIdle) in records {
      if isIdle {
        heartbeats.append(record)
        continue
      }
      result += folded(heartbeats: heartbeats)
      heartbeats = []
      result.append(record)
    }
    return result
  }

  private static func folded(heartbeats: [Record]) -> [Record] {
    guard heartbeats.count >= fewestFolded, let last = heartbeats.last else { return heartbeats }
    let messages = heartbeats.count { if case .met(.timer, _) = $0.happening { false } else { true } }
    return [Record(time: last.time, happening: .noted("\(messages) heartbeats and replies"))]
  }
}

extension Trace.Happening {
  /// A chart shows messages where they arrive or are lost; when they were sent, and the timers, only a full trace.
  fileprivate var isSeenFromOutside: Bool {
    switch self {
    case .sent, .started, .stopped, .clientMessageSent, .retryStarted, .retryStopped: false
    default: true
    }
  }

  /// The configurations that a message brings, as they follow its words.
  var configurations: String {
    guard case .met(.message(.appendEntries(let request), _), _) = self else { return "" }
    return request.entries.reduce(into: "") { words, entry in
      if case .configuration = entry.content { words += ", \(entry.content)" }
    }
  }
}
