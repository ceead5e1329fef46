import Console
import Course
import KnownBugs

/// What `lab test` would show a student who made this mistake.
struct BugReport: Sendable {
  let bug: Bug
  /// The test whose failure is shown first, and the rule that it reports.
  let firstFailure: String
  /// Whether that is a rule that the bug breaks.
  let namesRule: Bool
  /// The tests that fail.
  let failing: Set<String>

  /// Creates the report from the bug's test results. Nil if no test failed.
  init?(of bug: Bug, from results: [TestResult]) {
    guard bug.equivalence == nil, let focus = results.reportedFailure else { return nil }
    self.bug = bug
    let rule = focus.shownFailure?.property ?? focus.termination?.property ?? ""
    firstFailure = "\(focus.test): \(rule)"
    namesRule = bug.isNamed(by: [rule])
    failing = Set(results.filter { !$0.passed }.map(\.test))
  }
}

extension [BugReport] {
  /// How often the reports name the right rule, followed by the bugs for which they do not.
  var accuracy: String {
    let summary = "Of \(counted(count, "bug")), the report names the violated rule for \(count(where: \.namesRule))."
    let wrongRules = filter { !$0.namesRule }.map { "  \($0.bug.id): the first failure shown is \($0.firstFailure)" }
    return ([summary] + wrongRules).joined(separator: "\n")
  }
}
