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
    // The subject of the previous effect. Further effects of the same server omit it.
    var name = " "
    for record in records.dropFirst(count) where record.activity.isIncluded(details) {
      let text = chart.text(for: record.activity)
      if record.activity.isEffect, let last = lines.popLast() {
        lines.append(text.hasPrefix(name) ? "\(last), \(text.dropFirst(name.count))" : "\(last); \(text)")
      } else {
        lines.append(text)
      }
      name = record.activity.isEffect ? text.prefix { $0 != " " } + " " : " "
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

  /// Whether the record describes a server's reaction to an event.
  var isEffect: Bool {
    switch self {
    case .became, .answered, .compacted, .changed, .announced, .restored, .wrote, .synced, .reported: true
    default: false
    }
  }
}
