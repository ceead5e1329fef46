import Console
import Course

/// The part of a report that covers the student's own tests.
extension Report {
  private static let maxOwnFailures = 2

  /// How many of them passed; nil if there are none.
  var ownTotal: String? {
    if ownTestErrors != nil { return "Your own tests do not compile, and were left out." }
    guard !grade.ownResults.isEmpty else { return nil }
    return "Your own tests (no points): \(grade.ownResults.count(where: \.passed)) of \(grade.ownResults.count) passed."
  }

  /// The first failures besides the reported one, in a line each.
  var otherOwnFailures: String {
    grade.ownResults.filter { $0.verdict == .failed && $0.test != grade.reportedTest?.test }.prefix(Self.maxOwnFailures)
      .map { "  \($0.test): \($0.summary)".shortened(to: terminal.reportColumns) }.joined(separator: "\n")
  }
}
