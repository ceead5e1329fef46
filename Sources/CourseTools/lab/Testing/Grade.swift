import Course

/// The results of a lesson's suite, counted.
struct Grade {
  let lesson: Lesson
  let source: CodeSource
  /// The lessons that are built from `Labs/`, lowest first.
  let own: [Lesson]
  /// The results in the order of the lesson's chapters.
  let results: [TestResult]
  /// The student's holes, where the student's files are graded.
  let openHoles: [OpenHole]

  init(
    lesson: Lesson, source: CodeSource, own: [Lesson]? = nil, results: [TestResult], openHoles: [OpenHole] = []
  ) {
    self.lesson = lesson
    self.source = source
    self.own = own ?? source.ownLessons(for: lesson)
    self.openHoles = openHoles
    self.results = lesson.inOrder(results)
  }

  var passed: Int { results.filter(\.passed).count }
  var earned: Int { results.reduce(0) { $0 + $1.earned } }
  var points: Int { results.reduce(0) { $0 + $1.points } }
  var failing: [TestResult] { results.filter { !$0.passed } }

  /// The hole to fill first: the first that is open in an earlier lesson, or the lowest that a failing run reached.
  var nextHole: String? {
    guard let reached = lowestReachedHole else { return nil }
    return openHoles.first { !$0.number.hasPrefix("\(lesson.number).") }?.number ?? reached
  }

  private var lowestReachedHole: String? { failing.flatMap(\.holes).min(by: OpenHole.precedes) }

  /// The failing test to look at: the one that points most closely at what is wrong, whatever holes are open; if all
  /// reached open holes, the one that is about little else than the lowest of them.
  var focus: TestResult? {
    let judged = lowestReachedHole == nil ? failing : failing.filter(\.isJudged)
    guard judged.isEmpty, let hole = lowestReachedHole else { return judged.closest }
    // Which holes a process reached before it ended is unknown. But tests come in the order of the holes, so the first
    // that fails is about code that is written.
    if let first = failing.first, first.death != nil { return first }
    let candidates = failing.filter { $0.holes.contains(hole) }
    // A broken invariant shows what the hole is for.
    let telling = candidates.filter { $0.shownFailure?.isUnjudged == false }
    return (telling.isEmpty ? candidates : telling).min {
      ($0.holes.count, $0.closeness) < ($1.holes.count, $1.closeness)
    }
  }
}
