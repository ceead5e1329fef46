import Vocabulary

/// Passes log lines to the program, and limits the rate of those that a fault can repeat.
final class EventLog {
  /// Each topic has its own limit, so that a frequent event cannot hide a rare one.
  enum Topic: Hashable {
    case disk, leader, backlog, snapshot, slowSnapshot
    case connection(ServerID), catchUp(ServerID), transfer(ServerID)
  }

  private let write: (String) -> Void
  private let now: () -> MonotonicInstant
  private var periods: [Topic: (end: MonotonicInstant, count: Int, latest: String)] = [:]

  private static let maxLinesPerMinute = 10

  init(now: @escaping () -> MonotonicInstant, write: @escaping (String) -> Void) {
    self.now = now
    self.write = write
  }

  func callAsFunction(_ line: String, topic: Topic? = nil) {
    guard let topic else { return write(line) }
    let (end, count, _) = periods[topic] ?? (now() + .seconds(60), 0, line)
    periods[topic] = (end, count + 1, line)
    if count < Self.maxLinesPerMinute { write(line) }
  }

  /// Ends the periods that are over. Their last lines are written late, so that the log shows the final state.
  func flush() {
    for (topic, period) in periods.filter({ $0.value.end <= now() }).sorted(by: { $0.value.end < $1.value.end }) {
      periods[topic] = nil
      let omitted = period.count - Self.maxLinesPerMinute
      if omitted > 0 { write("\(period.latest) (the last of \(omitted) held back in the past minute)") }
    }
  }
}
