import Course

/// The results and totals of a lesson's suite.
struct Grade {
  let lesson: Lesson
  let source: CodeSource
  /// The lessons that are built from `Labs/`, lowest first.
  let own: [Lesson]
  /// The results in the order of the lesson's chapters.
  let results: [TestResult]
  /// The results of the tests that the student has written. They count toward none of the totals.
  var ownResults: [TestResult] = []
  /// The open holes in the student's code; empty when the reference solution is tested.
  let openHoles: [OpenHole]
  /// Nil in a repository without a rubric, whose score is the sum of the points.
  var rubric: Rubric?
  /// Nil without a rubric, and if only some tests were selected.
  var mark: Mark?
  /// The failure whose cause is the clearest, if the coverage has been analyzed.
  var clearest: TestResult?

  init(
    lesson: Lesson, source: CodeSource, own: [Lesson]? = nil, results: [TestResult], openHoles: [OpenHole] = []
  ) {
    self.lesson = lesson
    self.source = source
    self.own = own ?? source.ownLessons(for: lesson)
    self.openHoles = openHoles
    self.results = lesson.inOrder(results)
  }

  var selection: LessonSelection { LessonSelection(lesson: lesson, own: own) }
  var passed: Int { results.filter(\.passed).count }
  var earned: Int { results.reduce(0) { $0 + $1.earned } }
  var points: Int { results.reduce(0) { $0 + $1.points } }
  var failing: [TestResult] { results.filter { !$0.passed } }
  var allResults: [TestResult] { results + ownResults }

  /// The failing tests to choose the reported one from. The course's come first, because they are known to be right.
  private var reportable: [TestResult] { failing.isEmpty ? ownResults.filter { !$0.passed } : failing }

  /// The hole to fill next: the first open hole in an earlier lesson, or else the lowest one that a failing run
  /// reached.
  var nextHole: String? {
    guard let reached = lowestReachedHole else { return nil }
    return openHoles.first { !$0.number.hasPrefix("\(lesson.number).") }?.number ?? reached
  }

  private var lowestReachedHole: String? { reportable.flatMap(\.holes).min(by: OpenHole.precedes) }

  /// The failing test to report in full. This is the most informative failure that did not reach an open hole. If every
  /// failure reached one, it is the test that depends on the lowest hole and on the fewest others.
  var focus: TestResult? {
    if let clearest { return clearest }
    let failing = reportable
    let judged = lowestReachedHole == nil ? failing : failing.filter(\.isJudged)
    guard judged.isEmpty, let hole = lowestReachedHole else { return judged.closest }
    // A crashed process does not report which holes it reached. However, tests are ordered like the holes, so the first
    // failing test exercises code that the student has written.
    if let first = failing.first, first.death != nil { return first }
    let candidates = failing.filter { $0.holes.contains(hole) }
    // Prefer a test that violated an invariant, because it shows why the hole matters.
    let telling = candidates.filter { $0.shownFailure?.isUnjudged == false }
    return (telling.isEmpty ? candidates : telling).min {
      ($0.holes.count, $0.closeness) < ($1.holes.count, $1.closeness)
    }
  }
}
