/// A trace as text that can be read as a story, and compared by `diff`: it has no times, and stays the same as long as
/// the servers do the same.
extension Trace {
  /// What a transcript tells besides messages, roles and terms.
  public struct Details: OptionSet, Sendable {
    /// A bit for each detail.
    public let rawValue: Int

    /// Details with these bits.
    public init(rawValue: Int) { self.rawValue = rawValue }

    /// Heartbeats, and the replies of followers.
    public static let heartbeats = Details(rawValue: 1)
    /// What is written to disks, and when they are synced.
    public static let disks = Details(rawValue: 2)
  }

  /// What has happened since the trace had `count` records: a line for each event, which ends with what the server has
  /// become.
  public func transcript(after count: Int = 0, with details: Details) -> [String] {
    var lines: [String] = []
    // The name that the last effect begins with. What else the same server does is said without it.
    var name = " "
    for record in records.dropFirst(count) where record.happening.isTold(details) {
      let words = chart.words(for: record.happening)
      if record.happening.isEffect, let last = lines.popLast() {
        lines.append(words.hasPrefix(name) ? "\(last), \(words.dropFirst(name.count))" : "\(last); \(words)")
      } else {
        lines.append(words)
      }
      name = record.happening.isEffect ? words.prefix { $0 != " " } + " " : " "
    }
    return lines
  }
}

extension Trace.Happening {
  fileprivate func isTold(_ details: Trace.Details) -> Bool {
    if isHeartbeat { return details.contains(.heartbeats) }
    return switch self {
    case .sent, .started, .stopped, .fired, .applied, .clientMessageSent, .retryStarted, .retryStopped: false
    case .wrote, .synced: details.contains(.disks)
    default: true
    }
  }

  /// Whether it is something that a server does because of an event.
  fileprivate var isEffect: Bool {
    switch self {
    case .became, .answered, .compacted, .changed, .announced, .restored, .wrote, .synced, .reported: true
    default: false
    }
  }
}
