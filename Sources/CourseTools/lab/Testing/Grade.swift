import Course

/// The results and totals of a lesson's suite.
struct Grade {
  let lesson: Lesson
  let source: CodeSource
  /// The lessons that are built from `Labs/`, lowest first.
  let own: [Lesson]
  /// The results in the order of the lesson's suites.
  let results: [TestResult]
  /// The results of the tests that the student has written. They count toward none of the totals.
  var ownResults: [TestResult] = []
  /// The open holes in the student's code; empty when the reference solution is tested.
  let openHoles: [OpenHole]
  /// Nil if only some tests were selected.
  var mark: Mark?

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

  /// The hole to fill next: the first open hole in an earlier lesson, or else one that a failing run reached.
  var nextHole: String? {
    guard let reached = nextHole(reachedBy: allResults) else { return nil }
    return earlierHole?.number ?? reached
  }

  private var earlierHole: OpenHole? { openHoles.first { !$0.number.hasPrefix("\(lesson.number).") } }

  private func nextHole(reachedBy results: [TestResult]) -> String? {
    results.flatMap(\.holes).min(by: OpenHole.precedes)
  }

  /// The hole that the student has just filled, provided that the tests have found nothing wrong.
  var finishedHole: String? {
    guard passed > 0, allResults.reportedFailure == nil, mark?.cappingTests.isEmpty != false, earlierHole == nil,
      !openHoles.contains(where: \.isLeftOver)
    else { return nil }
    return lesson.hole(before: openHoles)
  }

  /// The test to report. The course's tests come before the student's own, because they are known to be right.
  var reportedTest: TestResult? { reportedTest(among: results) ?? reportedTest(among: ownResults) }

  /// The test whose run shows best how the code does harm.
  var harmfulTest: TestResult? { results.filter(\.showsHarm).min { $0.rank < $1.rank } }

  /// Returns a failed test, or else the first test that needs the next hole and the fewest others.
  private func reportedTest(among results: [TestResult]) -> TestResult? {
    if let failure = results.reportedFailure { return failure }
    guard let hole = nextHole(reachedBy: results) else { return nil }
    return results.filter { $0.holes.contains(hole) }.min { $0.holes.count < $1.holes.count }
  }
}
