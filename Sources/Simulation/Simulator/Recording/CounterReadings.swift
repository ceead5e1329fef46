/// Reads a program's coverage counters immediately before and after a server or a client handles an event.
///
/// The difference is what the handler executed. It excludes the getters that the simulator and the checkers call
/// between events. The counters belong to the process, so no other simulation may run at the same time.
package struct CounterReadings: Sendable {
  private let read: @Sendable () -> [UInt64]
  /// The counters at the start of the handler that is running.
  private var before: [UInt64]?

  package init(reading read: @escaping @Sendable () -> [UInt64]) { self.read = read }

  mutating func beginHandler() { before = read() }

  /// Returns a record with the index and the increment of each counter that changed. Nil if no handler was running.
  mutating func endHandler() -> JSONLine? {
    guard let before else { return nil }
    self.before = nil
    let after = read()
    return JSONLine("counters").with("increments") { line in
      for index in after.indices where after[index] != before[index] {
        line.number(index)
        line.number(after[index] &- before[index])
      }
    }
  }
}
