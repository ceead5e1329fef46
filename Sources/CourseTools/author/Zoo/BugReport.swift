import Course
import KnownBugs

/// What a student would see who made this mistake: the failure that `lab test` shows first, and where to look.
struct BugReport: Sendable {
  let bug: Bug
  /// The test whose failure is shown first, and the rule that it names.
  let first: String
  /// Whether that is a rule that the bug breaks.
  let namesRule: Bool
  /// The tests that fail.
  let failing: Set<String>
  /// The functions that the bug changes.
  let places: [KnownMistakes.Place]
  /// The mistake as others are compared with it; nil if it changes no function of a lesson.
  let mistake: KnownMistakes.Mistake?

  /// The report about a bug that fails some of these tests; nil if it fails none.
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

  /// Whether a function that the bug changes is among the places that `lab test` names, if all mistakes are known but
  /// this one. Of a bug that changes none, nothing is expected.
  func namesPlace(knowing known: KnownMistakes) -> Bool {
    guard let mistake else { return true }
    return known.without(mistake).places(of: mistake.failing).contains { places.contains($0) }
  }
}
