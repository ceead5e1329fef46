import Checkers
import Simulator
import SuiteProtocol

extension Violation {
  /// The number of final lines to keep. It is more than fit into a report.
  private static let maxLines = 100

  /// Describes the events that end in this violation, and marks those that caused it.
  ///
  /// Idle heartbeats are omitted from an original run. A shrunk run has none, but omits its many lost messages.
  func timeline(in trace: Trace, isShrunk: Bool) -> [Diagnosis.Event] {
    let all = trace.timeline(until: moment)
    let offending = moment == nil ? nil : all.last(where: \.isEvent)?.records.lowerBound
    let causes = offending.map { self.causes(in: trace, of: $0) } ?? []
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
}
