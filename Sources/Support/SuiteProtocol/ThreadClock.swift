/// Measures the part of a process's `ActivityClock` for which one of its threads is responsible.
///
/// Under a CPU quota, `swift test` has more threads than it gets cores, so a run must not be charged for the others.
package struct ThreadClock: Sendable {
  package private(set) var elapsed = Duration.zero
  private var lastProcessorTime: Duration?

  package init() {}

  /// Charges the thread for a `step` of the process's clock, during which `count` threads were being measured.
  ///
  /// A thread that sleeps may be deadlocked, or waiting for one that loops, so it pays at least an equal share.
  package mutating func advance(by step: Duration, sharedBy count: Int, status: ThreadStatus) {
    defer { lastProcessorTime = status.processorTime }
    let share = step / count
    let used = lastProcessorTime.map { min(step, max(.zero, status.processorTime - $0)) } ?? share
    elapsed += status.isSleeping ? max(used, share) : used
  }
}
