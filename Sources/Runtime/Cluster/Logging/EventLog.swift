import Vocabulary

/// Passes log lines to the program, and limits the rate of those that a fault can repeat.
final class EventLog {
  /// Each topic has its own limit, so that a frequent event cannot hide a rare one.
  enum Topic: Hashable {
    case disk, leader, backlog, snapshot, slowSnapshot, failedSnapshot, space
    case connection(ServerID), connectionFailure(ServerID), catchUp(ServerID), givenUp(ServerID), transfer(ServerID)
  }

  private let write: (String) -> Void
  private let now: () -> MonotonicInstant
  private var periods: [Topic: (end: MonotonicInstant, count: Int, latest: String, time: MonotonicInstant)] = [:]

  private static let maxLinesPerMinute = 10

  init(now: @escaping () -> MonotonicInstant, write: @escaping (String) -> Void) {
    self.now = now
    self.write = write
  }

  func callAsFunction(_ line: String, topic: Topic? = nil) {
    guard let topic else { return write(line) }
    let (end, count, _, _) = periods[topic] ?? (now() + .seconds(60), 0, line, now())
    periods[topic] = (end, count + 1, line, now())
    if count < Self.maxLinesPerMinute { write(line) }
  }

  /// Ends the periods that are over. Their last lines are written late, so that the log shows the final state.
  func flush(all: Bool = false) {
    for (topic, period) in periods.filter({ all || $0.value.end <= now() }).sorted(by: { $0.value.time < $1.value.time }
    ) {
      periods[topic] = nil
      let omitted = period.count - Self.maxLinesPerMinute
      let age = (now() - period.time).components.seconds
      if omitted > 0 { write("\(period.latest) (\(age) s ago; the last of \(omitted) omitted)") }
    }
  }
}
