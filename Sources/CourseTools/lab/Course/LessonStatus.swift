import Course

/// A student's progress in one lesson.
struct LessonStatus {
  let lesson: Lesson
  /// The form in which the student is solving the lesson.
  var form = Form.guided
  let open: [OpenHole]
  /// The total number of holes that the handout lists; nil in open form or without a handout.
  let holes: Int?
  /// The recorded results of the tests that have run.
  let tests: [Progress.Test]
  /// The number of tests and points in the lesson's suite.
  var suite = SuiteSize()
  /// Whether the student has started the lesson or filled any hole.
  var hasStarted = true
  /// Whether the student's files have changed since some of the tests ran.
  var hasChanged = false
  /// Whether some results come from an older version of the tests. Those results are not counted.
  var hasOutdatedResults = false
  /// Whether the current files are known not to compile.
  var isBroken = false
  /// The files that have been deleted. Their holes do not count as filled.
  var missing: [String] = []
  /// The mark for the recorded results.
  let mark: Mark

  /// How many holes are filled; nil if that is unknown.
  var filled: Int? { missing.isEmpty && hasStarted ? holes.map { max(0, $0 - open.count) } : nil }
  var passed: [Progress.Test] { tests.filter(\.passed) }
  var earned: Int { passed.reduce(0) { $0 + $1.points } }
  /// The total number of tests.
  var testCount: Int { max(suite.tests, tests.count) }
  /// The maximum number of points.
  var points: Int { max(suite.points, tests.reduce(0) { $0 + $1.points }) }

  var isDone: Bool { next == nil }

  /// The next step in this lesson; nil if the lesson is done.
  var next: String? {
    let command = "`swift run lab test \(lesson.number)`"
    guard hasStarted else { return "start lesson \(lesson.number) with `swift run lab start \(lesson.number)`" }
    if let file = missing.first {
      return "\(file) is missing; restore the original with `swift run lab start \(lesson.number)`"
    }
    if isBroken { return "run \(command) to see the compile errors" }
    if let hole = open.first(where: \.isLeftOver) ?? open.first {
      let first = tests.isEmpty && filled == 0 ? "read \(lesson.handout), then " : ""
      return "\(first)\(hole.task) and run \(command)"
    }
    if hasOutdatedResults { return "run \(command) again, because the tests have changed" }
    if form == .open && tests.isEmpty { return "write your server in \(lesson.openFolder), then run \(command)" }
    if let failing = tests.first(where: { !$0.passed }) {
      let option = failing.source?.option ?? ""
      return "fix \(failing.test), then run `swift run lab test \(lesson.number) --only \(failing.test)\(option)`"
    }
    if hasChanged { return "run \(command) again, because your files have changed" }
    return tests.isEmpty || tests.count < testCount ? "run the full test suite with \(command)" : nil
  }
}

extension LessonStatus {
  init(of lesson: Lesson, in checkout: Checkout) throws {
    let progress = try checkout.progress
    let open = try checkout.openHoles(of: lesson)
    let form = checkout.form(of: lesson)
    let holes = form == .guided ? try checkout.holeCount(of: lesson) : nil
    let checksum = try checkout.checksum(of: lesson)
    let table = try checkout.pointsTable(of: lesson, in: form)
    let rubric = try checkout.settings(for: [lesson]).rubric
    let withdrawn = table.names.filter { rubric.withdraws($0, inLab: lesson.number) }
    let current = try checkout.currentResults(of: lesson)
    let tests = current.filter { !withdrawn.contains($0.test) }
    let isLocked = try !checkout.lockedServerFiles(of: lesson).isEmpty
    let hasFilledHole = holes.map { open.count < $0 } ?? true
    let hasStarted = !isLocked && (progress.hasStarted(lesson) || hasFilledHole)
    let files = hasStarted ? try LessonFiles(of: lesson, in: checkout) : nil
    let isBroken = progress.isBroken(lesson, files: checksum)
    self.init(
      lesson: lesson, form: form,
      open: try files.map { try checkout.openHoles(of: lesson, originals: $0.originals) } ?? open, holes: holes,
      tests: tests, suite: try checkout.suiteSize(of: lesson),
      hasStarted: hasStarted,
      hasChanged: tests.contains { $0.files != nil && $0.files != checksum },
      hasOutdatedResults: current.count < progress.tests(of: lesson).count,
      isBroken: isBroken, missing: files?.missing ?? [],
      mark: Mark(of: table.markedTests(with: isBroken ? [] : tests), inLab: lesson.number, by: rubric))
    suite.tests -= withdrawn.count
  }
}
