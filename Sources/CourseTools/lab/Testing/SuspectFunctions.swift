import Console

/// The student's functions that may have caused the reported failure.
struct SuspectFunctions: Equatable {
  struct FunctionLocation: Equatable {
    let path: String
    let lines: ClosedRange<Int>
    let function: String
    /// The hole that the function contained, if any.
    let hole: String?
  }

  var locations: [FunctionLocation] = []
  /// The hole that the evidence singles out, if any.
  var hole: String?

  /// One location per line; empty if there are none.
  var text: String {
    let lines = locations.map {
      "\($0.path):\($0.lines.lowerBound): \($0.function)\($0.hole.map { " (hole \($0))" } ?? "")"
    }
    return FailureSummary.block("Suspects, from the code that this test ran:", lines.joined(separator: "\n"))
  }
}
