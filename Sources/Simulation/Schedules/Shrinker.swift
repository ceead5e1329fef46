import Checkers
import Simulator
import Vocabulary

/// Minimizes a schedule that violates a rule, by delta debugging (Zeller and Hildebrandt, 2002).
///
/// It removes a group of commands, replays the rest, and keeps the shorter schedule if it fails the same check. The
/// groups are first large ranges, then smaller ones, and finally single commands. The effort is bounded by counting
/// replays and commands, never by time, so the result is the same on every machine.
package struct Shrinker<Server: RaftServer> {
  /// A check of the whole run, such as linearizability.
  package typealias FinalCheck = @Sendable (CheckedCluster<Server>) throws -> Void
  /// Runs one replay, for example under a time limit, and returns whether its result may be used.
  package typealias Supervisor = (_ replay: () -> Void) -> Bool

  private let start: ScheduleRunner<Server>
  private let check: Check
  private let finalCheck: FinalCheck?
  private let supervise: Supervisor
  /// The shortest schedule so far that violates the rule.
  private var best: Schedule
  private var replaysLeft = 4_000
  private var commandsLeft = 120_000

  /// Returns a minimal schedule that fails `check`, or nil if replaying `schedule` does not fail it.
  ///
  /// - Parameters:
  ///   - start: a runner whose servers are all down.
  ///   - finalCheck: the check that detects the violation, unless the cluster detects it during a step.
  package static func shrink(
    _ schedule: Schedule, violating check: Check, from start: ScheduleRunner<Server>,
    finalCheck: FinalCheck?, supervise: @escaping Supervisor
  ) -> Schedule? {
    var shrinker = Shrinker(
      start: start, check: check, finalCheck: finalCheck, supervise: supervise, best: schedule)
    guard shrinker.attempt(schedule[...], after: start) else { return nil }
    shrinker.minimize()
    return shrinker.best
  }

  private var isExhausted: Bool { replaysLeft <= 0 || commandsLeft <= 0 }

  private mutating func minimize() {
    var size = best.count / 2
    while size > 4 {
      removeRanges(of: size, stride: size)
      size = min(size, best.count) / 2
    }
    // Removing one command often makes others unnecessary, so repeat until nothing changes.
    var count: Int
    repeat {
      count = best.count
      removeParticipants()
      for size in [4, 2, 1] { removeRanges(of: size, stride: size) }
      // Some commands can only be removed together, such as a whole election.
      for size in 2...10 where best.count == count { removeRanges(of: size, stride: 1) }
    } while best.count < count && !isExhausted
  }

  /// Tries to remove each range of `size` commands. The commands before a range are executed only once.
  private mutating func removeRanges(of size: Int, stride: Int) {
    var runner = start
    var offset = 0
    while offset + size <= best.count, !isExhausted {
      if attempt(best[(offset + size)...], after: runner) { continue }
      do throws(Violation) {
        for command in best[offset..<offset + stride] { try runner.execute(command) }
      } catch {
        return
      }
      commandsLeft -= stride
      offset += stride
    }
  }

  /// Tries to remove all commands of each server and of each client.
  private mutating func removeParticipants() {
    for id in start.cluster.servers { attempt(without: { $0.server == id }) }
    for id in start.cluster.simulation.clients.ids { attempt(without: { $0.client == id }) }
  }

  private mutating func attempt(without isRemoved: (ScheduledCommand) -> Bool) {
    guard best.contains(where: isRemoved), !isExhausted else { return }
    _ = attempt(best.filter { !isRemoved($0) }[...], after: start)
  }

  /// Executes more commands on a copy of `runner`. If that violates the rule, the executed commands become `best`.
  private mutating func attempt(_ commands: ArraySlice<ScheduledCommand>, after runner: ScheduleRunner<Server>) -> Bool
  {
    var copy = runner
    var isViolated = false
    let isUsable = supervise { [finalCheck, check] in
      do {
        for command in commands { try copy.execute(command) }
        try finalCheck?(copy.cluster)
      } catch {
        isViolated = (error as? Violation)?.check == check
      }
    }
    replaysLeft -= 1
    commandsLeft -= copy.executed.count - runner.executed.count
    guard isViolated, isUsable else { return false }
    best = copy.executed
    return true
  }
}
