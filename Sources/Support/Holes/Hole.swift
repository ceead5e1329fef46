// The Holes module provides `hole`, the placeholder that a lab calls wherever the student has yet to write a function
// body. The placeholder lets an unfinished lab compile and run. Each call is recorded in `Holes.reached`, which the
// test harness reads to report the holes that a test still depends on.

#if !hasFeature(Embedded)
  import Synchronization
#endif

/// Marks a hole: a function body that the student has yet to write. The call only records that the hole was reached.
///
/// - Parameter name: the lesson number and hole number, such as `1.3`.
public func hole(_ name: String) { Holes.reach(name) }

/// Marks a hole in a function that returns a value. It returns `harmless` so that the run can continue.
public func hole<Value>(_ name: String, _ harmless: Value) -> Value {
  hole(name)
  return harmless
}

/// Tracks which holes this process has reached.
public enum Holes {
  /// The holes reached so far, in ascending order.
  public static var reached: [String] {
    names.sorted { numbers(in: $0).lexicographicallyPrecedes(numbers(in: $1)) }
  }

  /// Runs code that only inspects a server, so that the holes it reaches do not count as reached by the run.
  package static func ignoring<Value>(_ inspect: () -> Value) -> Value {
    let before = names
    let value = inspect()
    if names != before {
      forget()
      for name in before { reach(name) }
    }
    return value
  }

  private static func numbers(in name: String) -> [Int] {
    name.split(separator: ".").compactMap { Int($0) }
  }

  #if hasFeature(Embedded)
    // The WebAssembly build is single-threaded.
    nonisolated(unsafe) private static var names: Set<String> = []

    fileprivate static func reach(_ name: String) { names.insert(name) }

    /// Clears the list of reached holes.
    public static func forget() { names = [] }
  #else
    private static let all = Mutex<Set<String>>([])
    private static var names: Set<String> { all.withLock { $0 } }

    /// Called when a hole is first reached, so that the harness can save the list before the process crashes.
    nonisolated(unsafe) package static var onReach: (() -> Void)?

    fileprivate static func reach(_ name: String) {
      if all.withLock({ $0.insert(name).inserted }) { onReach?() }
    }

    /// Clears the list of reached holes.
    public static func forget() { all.withLock { $0 = [] } }
  #endif
}
