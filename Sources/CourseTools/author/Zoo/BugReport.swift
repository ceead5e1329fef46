import Course
import KnownBugs

/// What `lab test` would show a student who made this mistake: the first failure, and the suggested functions.
struct BugReport: Sendable {
  let bug: Bug
  /// The test whose failure is shown first, and the rule that it reports.
  let first: String
  /// Whether that is a rule that the bug breaks.
  let namesRule: Bool
  /// The tests that fail.
  let failing: Set<String>
  /// The functions that the bug changes.
  let places: [KnownMistakes.Place]
  /// The bug as a known mistake; nil if it does not change a function in a lesson.
  let mistake: KnownMistakes.Mistake?

  /// Creates the report from the bug's test results; nil if no test failed.
  init?(of bug: Bug, at places: [KnownMistakes.Place], from results: [TestResult]) {
    guard bug.equivalence == nil, let focus = results.closest else { return nil }
    self.bug = bug
    let rule = focus.shownFailure?.property ?? focus.death?.property ?? ""
    first = "\(focus.test): \(rule)"
    namesRule = bug.isNamed(by: [rule])
    let failing = Set(results.filter { !$0.passed }.map(\.test))
    self.failing = failing
    self.places = places
    mistake = places.first.map { KnownMistakes.Mistake(place: $0, failing: failing) }
  }

  /// Whether `lab test` would suggest a function that the bug changes, based on all other known mistakes. True if the
  /// bug changes no function.
  func namesPlace(knowing known: KnownMistakes) -> Bool {
    guard let mistake else { return true }
    return known.without(mistake).places(of: mistake.failing).contains { places.contains($0) }
  }
}
