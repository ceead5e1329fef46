import Console
import Course
import KnownBugs

/// What `lab test` would show a student who made this mistake: the first failure, and the suspected functions.
struct BugReport: Sendable {
  let bug: Bug
  /// The test whose failure is shown first, and the rule that it reports.
  let firstFailure: String
  /// Whether that is a rule that the bug breaks.
  let namesRule: Bool
  /// The tests that fail.
  let failing: Set<String>
  /// For each suspected function, whether the bug changes it.
  let suspects: [(name: String, isFaulty: Bool)]

  /// Creates the report from the bug's test results, and their diagnosis if there is one. Nil if no test failed.
  init?(of bug: Bug, from results: [TestResult], shown: ShownFailure? = nil) {
    guard bug.equivalence == nil, let focus = results.reportedFailure else { return nil }
    self.bug = bug
    let rule = focus.shownFailure?.property ?? focus.termination?.property ?? ""
    firstFailure = "\(focus.test): \(rule)"
    namesRule = bug.isNamed(by: [rule])
    failing = Set(results.filter { !$0.passed }.map(\.test))
    suspects = shown.map { shown in shown.suspects.functions.map { ($0.name, shown.isFaulty($0)) } } ?? []
  }
}

extension [BugReport] {
  /// How often the reports name the right rule and the right function, followed by the bugs for which they do not.
  var accuracy: String {
    let located = filter { !$0.suspects.isEmpty }
    let mislocated = located.filter { !$0.suspects.contains(where: \.isFaulty) }
    let summary = """
      Of \(counted(count, "bug")), the report names the violated rule for \(count(where: \.namesRule)), and its first \
      suspect is the faulty function for \(located.count { $0.suspects[0].isFaulty }). It names suspects for \
      \(located.count), and they include the faulty function for \(located.count - mislocated.count).
      """
    let wrongRules = filter { !$0.namesRule }.map { "  \($0.bug.id): the first failure shown is \($0.firstFailure)" }
    let wrongSuspects = mislocated.map {
      "  \($0.bug.id): the suspects are \($0.suspects.map(\.name).joined(separator: ", "))"
    }
    return ([summary] + wrongRules + wrongSuspects).joined(separator: "\n")
  }
}
