import Console

/// Formats measurements as a text table.
struct Table {
  private let measurements: [Measurement]

  init(_ measurements: [Measurement]) {
    self.measurements = measurements
  }

  /// One line per measurement: the median, minimum and maximum rate, and the ratio to the baseline in thousandths.
  var text: String {
    let heading = row("", "median", "min", "max", "‰ of base")
    let rows = measurements.map { measurement in
      row(
        "\(measurement.name), \(measurement.unit)/s", millions(measurement.median),
        millions(measurement.rates.first ?? 0),
        millions(measurement.rates.last ?? 0), decimals(measurement.ratio * 1000, 2))
    }
    return ([heading] + rows).joined(separator: "\n")
  }

  private func row(_ name: String, _ values: String...) -> String {
    (name + " ").padded(to: 46) + values.map { (" " + $0).alignedRight(in: 11) }.joined()
  }

  private func millions(_ number: Double) -> String { decimals(number / 1e6, 3) + " M" }

  private func decimals(_ number: Double, _ count: Int) -> String {
    var scale = 1
    for _ in 0..<count { scale *= 10 }
    let whole = Int((number * Double(scale)).rounded())
    let rest = String(whole % scale)
    return "\(whole / scale)." + String(repeating: "0", count: count - rest.count) + rest
  }
}
