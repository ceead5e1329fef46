import Checkers
import Simulator
import SuiteProtocol
import Vocabulary

extension Trace {
  /// The number of final lines to keep. It is more than fit into a report.
  private static let maxLines = 100

  /// Describes the events that end in a violation, and marks those that caused it.
  ///
  /// Heartbeats that change nothing (*idle* lines) are omitted from an original run. A shrunk run has none, but omits
  /// its many lost messages.
  func events(endingIn violation: Violation, isShrunk: Bool) -> [Diagnosis.Event] {
    // `moment` is the time of the offending event, if there is one.
    let allLines = timeline(until: violation.moment)
    let offendingRecord = violation.moment == nil ? nil : allLines.last(where: \.isEvent)?.records.lowerBound
    let causes = offendingRecord.map { violation.causes(in: self, of: $0) } ?? []
    func role(of line: Trace.Line) -> Diagnosis.Event.Role {
      guard line.isEvent else { return .other }
      if line.records.lowerBound == offendingRecord { return .violation }
      return causes.contains(where: line.records.contains) ? .cause : .other
    }
    let lines = allLines.filter { line in
      if isShrunk { return line.isEvent }
      return !line.isIdle || !line.printed.isEmpty || role(of: line) != .other
    }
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
      // Check every activity, so that each applied index is recorded.
      let isNotable = activities.map { activity in
        if case .applied(_, let index, _) = activity { return committed.insert(index).inserted }
        return if case .became = activity { true } else { false }
      }
      // `.became` is a change of term, vote or role, and `.met` is an event that a server handled.
      switch activities.first {
      case .met(.message(.appendEntries, _), _), .met(.message(.appendEntriesReply, _), _):
        return isNotable.contains(true)
      default: return line.isEvent && !line.isIdle
      }
    }
    return lines.enumerated().suffix(Self.maxLines).map {
      Diagnosis.Event(number: $0, time: "\($1.time)", text: $1.text)
    }
  }
}
