import Foundation

/// Watches how many processors a process keeps busy together with all that it has started.
///
/// Tests wait for servers, and servers for tests: together they use one processor. Code under test that keeps more of
/// them busy takes them from the submissions that are graded at the same time.
struct ProcessorWatch {
  /// So much of the processors may be used in the long run.
  private static let limit = 1.5
  /// A start, or a burst, is not the long run.
  private static let span = Duration.seconds(5)

  private var begin: ContinuousClock.Instant
  private var used = 0.0

  init(from begin: ContinuousClock.Instant = .now) { self.begin = begin }

  /// Whether more processors were busy than may be. The answer changes every few seconds.
  mutating func findsTooMuch(in members: [pid_t]) -> Bool {
    findsTooMuch(members.reduce(0) { $0 + Platform.processorSeconds(of: $1) }, at: .now)
  }

  /// The same, for processes that have used the processors for so many seconds until now.
  mutating func findsTooMuch(_ total: Double, at now: ContinuousClock.Instant) -> Bool {
    let elapsed = now - begin
    guard elapsed >= Self.span else { return false }
    defer { (begin, used) = (now, total) }
    return total - used > Self.limit * (elapsed / .seconds(1))
  }
}
