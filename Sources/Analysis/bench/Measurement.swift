/// A benchmark's throughput, as the median of several runs.
struct Measurement: Codable, Sendable {
  let name: String
  let unit: String
  /// The rates of all runs, in units per second, in ascending order.
  let rates: [Double]
  /// The median of the rates, in units per second.
  let median: Double
  /// The median relative to the baseline's. It depends less on the machine than the rate does.
  let ratio: Double

  /// Runs benchmarks several times, interleaved, so that a slowdown of the machine affects them all equally. The first
  /// is the baseline.
  static func all(of benchmarks: [Benchmark], runs: Int) -> [Measurement] {
    var rates = Array(repeating: [Double](), count: benchmarks.count)
    for _ in 0..<runs {
      for (index, benchmark) in benchmarks.enumerated() { rates[index].append(benchmark.rate()) }
    }
    let medians = rates.map { $0.sorted()[$0.count / 2] }
    return benchmarks.indices.map { index in
      Measurement(
        name: benchmarks[index].name, unit: benchmarks[index].unit, rates: rates[index].sorted(),
        median: medians[index], ratio: medians[index] / medians[0])
    }
  }
}
