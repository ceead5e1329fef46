import Foundation

/// A workload whose throughput is measured.
struct Benchmark: Sendable {
  let name: String
  let unit: String
  private let measure: @Sendable () -> (count: Int, seconds: Double)

  /// Creates a benchmark.
  ///
  /// - Parameters:
  ///   - prepare: creates the fixture. It is not timed.
  ///   - work: runs the workload, and returns the number of operations.
  init<Fixture>(
    name: String, unit: String, prepare: @escaping @Sendable () -> Fixture,
    work: @escaping @Sendable (inout Fixture) -> Int
  ) {
    self.name = name
    self.unit = unit
    measure = {
      var fixture = prepare()
      let before = cpuSeconds()
      let count = work(&fixture)
      return (count, cpuSeconds() - before)
    }
  }

  /// Creates a benchmark that needs no fixture.
  init(name: String, unit: String, work: @escaping @Sendable () -> Int) {
    self.init(name: name, unit: unit, prepare: {}, work: { (_: inout Void) in work() })
  }

  /// Runs the benchmark, and returns the operations per second of CPU time.
  func rate() -> Double {
    let (count, seconds) = measure()
    return (Double(count) / seconds).rounded()
  }
}

/// Returns this process's CPU time. Unlike wall-clock time, it excludes the time spent on other processes.
private func cpuSeconds() -> Double {
  var time = timespec()
  clock_gettime(CLOCK_PROCESS_CPUTIME_ID, &time)
  return Double(time.tv_sec) + Double(time.tv_nsec) / 1e9
}
