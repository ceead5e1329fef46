import Console
import Course

/// Describes the cluster sizes and seeds for which a test fails.
extension TestResult {
  /// The failing cluster sizes, in ascending order. Failures that reached an open hole count only if there are no
  /// others.
  private var failingSizes: [Int] {
    let shown = hasConclusiveFailure ? failures.filter(\.holes.isEmpty) : failures
    return Set(shown.compactMap(\.run?.servers)).sorted()
  }

  private var passedSizes: [Int] { sizes.subtracting(failures.compactMap(\.run?.servers)).sorted() }

  /// The conditions of the reported failure, such as `with 5 servers, on 2 of 20 seeds`; nil if the test always fails.
  var failureConditions: String? {
    guard let failure = shownFailure, termination == nil else { return nil }
    let sizes = passedSizes.isEmpty || failingSizes.isEmpty ? [] : ["with \(Self.servers(failingSizes))"]
    let seeds = failingSizes.count > 1 ? "some" : "\(failure.failing) of \(failure.seedCount)"
    let parts = sizes + (failure.failing < failure.seedCount ? ["on \(seeds) seeds"] : [])
    return parts.isEmpty ? nil : parts.joined(separator: ", ")
  }

  /// A sentence about the test's other cases; nil if there is nothing to report.
  var otherCases: String? {
    guard termination == nil, sizes.count > 1, !failingSizes.isEmpty else {
      let more = failures.count(where: \.holes.isEmpty) - 1
      return more > 0 ? "\(counted(more, "other case")) of this test also failed." : nil
    }
    let passed = passedSizes.isEmpty ? "" : ", and passes with \(listed(passedSizes))"
    return "This test fails with \(Self.servers(failingSizes))\(passed)."
  }

  /// A one-line description of the failure and its conditions.
  var summary: String {
    guard verdict != .open else {
      // A placeholder may have broken the test's setup, so what the test found says nothing about the code.
      let numbers = listed(holes.sorted(by: OpenHole.precedes))
      return "Not judged yet: this test needs \(holes.count == 1 ? "hole" : "holes") \(numbers)."
    }
    let message = headline?.lines.first.map(String.init) ?? ""
    return failureConditions.map { "\($0): \(message)" } ?? message
  }

  private static func servers(_ sizes: [Int]) -> String { "\(listed(sizes)) server\(sizes == [1] ? "" : "s")" }
}
