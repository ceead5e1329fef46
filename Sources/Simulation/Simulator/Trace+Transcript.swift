/// A trace as readable text without timestamps. The text changes only when the servers' behavior does, so it works well
/// with `diff`.
extension Trace {
  /// Optional details that a transcript includes in addition to messages, roles and terms.
  public struct Details: OptionSet, Sendable {
    /// The bit mask of the details.
    public let rawValue: Int

    /// Creates a set of details from a bit mask.
    public init(rawValue: Int) { self.rawValue = rawValue }

    /// Heartbeats and the followers' replies.
    public static let heartbeats = Details(rawValue: 1)
    /// Disk writes and syncs.
    public static let disks = Details(rawValue: 2)
  }

  /// Describes the records after the first `count`. Each line describes one event and the resulting changes.
  public func transcript(after count: Int = 0, with details: Details) -> [String] {
    var lines: [String] = []
    // The latest event, and its line. A hidden event gets a line only if it has an effect to show.
    var event: (activity: Activity, line: Int?)?
    // The subject of the previous effect. Further effects of the same server omit it.
    var name = " "
    for activity in records.dropFirst(count).map({ $0.activity }) {
      if activity.isEvent {
        event = (activity, activity.isIncluded(details) ? lines.count : nil)
        name = " "
      }
      guard activity.isIncluded(details) else { continue }
      let text = chart.text(for: activity)
      guard activity.isEffect, let (cause, line) = event else {
        lines.append(text)
        continue
      }
      if let line {
        lines[line] += text.hasPrefix(name) ? ", \(text.dropFirst(name.count))" : "; \(text)"
      } else {
        event?.line = lines.count
        // The command that forces a timer is shown above the transcript.
        if case .fired = cause, lines.isEmpty {
          lines.append(text)
        } else {
          lines.append("\(chart.text(for: cause)); \(text)")
        }
      }
      name = text.prefix { $0 != " " } + " "
    }
    return lines
  }
}

extension Trace.Activity {
  fileprivate func isIncluded(_ details: Trace.Details) -> Bool {
    if isHeartbeat { return details.contains(.heartbeats) }
    return switch self {
    case .sent, .started, .stopped, .fired, .applied, .clientMessageSent, .retryStarted, .retryStopped: false
    case .wrote, .synced: details.contains(.disks)
    default: true
    }
  }
}
