import Foundation

/// Monitors the CPU usage of a process tree.
///
/// The tests and the servers wait for each other, so together they use one core. Code that uses more slows down the
/// submissions that are being graded at the same time.
struct ProcessorWatch {
  /// The maximum sustained CPU usage, in cores.
  private static let limit = 1.5
  /// Usage is averaged over this period, which allows for startup and short bursts.
  private static let span = Duration.seconds(5)

  private var begin: ContinuousClock.Instant
  private var used = 0.0

  init(from begin: ContinuousClock.Instant = .now) { self.begin = begin }

  /// Whether the usage exceeded the limit. It is evaluated once per period.
  mutating func findsTooMuch(in members: [pid_t]) -> Bool {
    findsTooMuch(members.reduce(0) { $0 + Platform.processorSeconds(of: $1) }, at: .now)
  }

  /// Like `findsTooMuch(in:)`, given the total CPU time so far in seconds.
  mutating func findsTooMuch(_ total: Double, at now: ContinuousClock.Instant) -> Bool {
    let elapsed = now - begin
    guard elapsed >= Self.span else { return false }
    defer { (begin, used) = (now, total) }
    return total - used > Self.limit * (elapsed / .seconds(1))
  }
}
