import Foundation

/// Something that is done for a while and counted.
struct Benchmark: Sendable {
  let name: String
  let unit: String
  private let measure: @Sendable () -> (count: Int, seconds: Double)

  /// What is to be measured.
  ///
  /// - Parameters:
  ///   - prepare: makes what the work begins with. It is not measured.
  ///   - work: does it for a while, and says how often.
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

  /// What is to be measured, where nothing has to be prepared.
  init(name: String, unit: String, work: @escaping @Sendable () -> Int) {
    self.init(name: name, unit: unit, prepare: {}, work: { (_: inout Void) in work() })
  }

  /// How often it is done in a second of processor time.
  func rate() -> Double {
    let (count, seconds) = measure()
    return (Double(count) / seconds).rounded()
  }
}

/// How long this process has kept a processor busy. Unlike the time on a clock it does not depend on what else runs.
private func cpuSeconds() -> Double {
  var time = timespec()
  clock_gettime(CLOCK_PROCESS_CPUTIME_ID, &time)
  return Double(time.tv_sec) + Double(time.tv_nsec) / 1e9
}
