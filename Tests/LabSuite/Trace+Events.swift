import Checkers
import Simulator
import SuiteProtocol
import Vocabulary

extension Trace {
  /// The number of final lines to keep. It is more than fit into a report.
  private static let maxLines = 100

  /// Describes the events that end in a violation, and marks those that caused it.
  ///
  /// Idle heartbeats are omitted from an original run. A shrunk run has none, but omits its many lost messages.
  func events(endingIn violation: Violation, isShrunk: Bool) -> [Diagnosis.Event] {
    let all = timeline(until: violation.moment)
    let offending = violation.moment == nil ? nil : all.last(where: \.isEvent)?.records.lowerBound
    let causes = offending.map { violation.causes(in: self, of: $0) } ?? []
    func role(of line: Trace.Line) -> Diagnosis.Event.Role {
      guard line.isEvent else { return .other }
      return line.records.lowerBound == offending
        ? .violation : causes.contains(where: line.records.contains) ? .cause : .other
    }
    let lines = all.filter { isShrunk ? $0.isEvent : !$0.isIdle || !$0.printed.isEmpty || role(of: $0) != .other }
    return lines.enumerated().compactMap { number, line in
      guard number >= lines.count - Self.maxLines || role(of: line) != .other else { return nil }
      return Diagnosis.Event(
        number: number, time: "\(line.time)", text: line.text, printed: line.printed.suffix(12), role: role(of: line))
    }
  }

  /// Describes a run that passed. Replication appears only where it changes a role or commits an entry.
  var mainEvents: [Diagnosis.Event] {
    var committed: Set<Index> = []
    let lines = timeline(until: nil).filter { line in
      let activities = records[line.records].map(\.activity)
      let isNews = activities.map { activity in
        if case .applied(_, let index, _) = activity { return committed.insert(index).inserted }
        return if case .became = activity { true } else { false }
      }
      switch activities.first {
      case .met(.message(.appendEntries, _), _), .met(.message(.appendEntriesReply, _), _): return isNews.contains(true)
      default: return line.isEvent && !line.isIdle
      }
    }
    return lines.enumerated().suffix(Self.maxLines).map {
      Diagnosis.Event(number: $0, time: "\($1.time)", text: $1.text)
    }
  }
}
