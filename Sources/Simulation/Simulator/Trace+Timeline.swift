import Vocabulary

/// A compact view of a trace for failure reports, with one line per event.
extension Trace {
  /// An event and its most important effects.
  package struct Line: Equatable, Sendable {
    package let time: Instant
    package fileprivate(set) var text: String
    /// What the code under test printed while it handled the event.
    package fileprivate(set) var printed: [String] = []
    /// The indices of the records that the line covers.
    package fileprivate(set) var records: Range<Int>
    /// Whether a server or client handled an event, as opposed to a lost message or a note.
    package let isEvent: Bool
    /// Whether the line is about a heartbeat that changed nothing.
    package fileprivate(set) var isIdle: Bool
  }

  /// Describes the run up to and including the time `end`, or the whole run if `end` is nil.
  package func timeline(until end: Instant?) -> [Line] {
    var lines: [Line] = []
    // The line of the latest event, and the subject of its latest effect.
    var current: Int?
    var name = " "
    for (index, (record, isIdle)) in Self.markingIdle(records).enumerated() where record.time <= end ?? record.time {
      let activity = record.activity
      if let event = current, !activity.isEvent { lines[event].records = lines[event].records.lowerBound..<index + 1 }
      guard activity.isShownInChart else { continue }
      if let event = current, let line = activity.printedLine {
        lines[event].printed.append(line)
      } else if let event = current, activity.isConsequence {
        let description = text(for: activity, after: records[lines[event].records.lowerBound].activity) + record.remark
        lines[event].text += description.hasPrefix(name) ? ", \(description.dropFirst(name.count))" : "; \(description)"
        lines[event].isIdle = false
        name = description.prefix { $0 != " " } + " "
      } else if !activity.isDiskOperation {
        let text = chart.text(for: activity) + activity.configurations
        lines.append(
          Line(time: record.time, text: text, records: index..<index + 1, isEvent: activity.isEvent, isIdle: isIdle))
        if activity.isEvent {
          current = lines.count - 1
          name = " "
        }
      }
    }
    return lines
  }

  /// Describes an effect, without repeating the request that its event delivered.
  private func text(for effect: Activity, after event: Activity) -> String {
    guard case .applied(let entry, let index, let id) = effect, case .met(.request(let request, _), _) = event,
      let logged = chart.wording.decoder.loggedRequest(entry), logged == Request(number: request.number, request.call)
    else { return chart.text(for: effect) }
    return "\(id) applies it at \(entry.term).\(index)"
  }
}

extension Trace.Activity {
  /// Whether a server or client is about to handle an event, or a server crashes.
  package var isEvent: Bool {
    switch self {
    case .met, .fired, .called, .responded, .retried, .crashed: true
    default: false
    }
  }

  /// The line of output, if the record is a note that contains one.
  var printedLine: String? {
    guard case .noted(let description) = self, description.hasPrefix(Trace.printPrefix) else { return nil }
    return String(description.dropFirst(Trace.printPrefix.count))
  }

  /// Whether the record is described as part of its event's line.
  fileprivate var isConsequence: Bool {
    if case .applied = self { true } else { isEffect && !isDiskOperation }
  }

  fileprivate var isDiskOperation: Bool {
    switch self {
    case .wrote, .synced: true
    default: false
    }
  }
}
