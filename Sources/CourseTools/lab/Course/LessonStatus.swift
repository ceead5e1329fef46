import Course

/// How far a student is with a lesson.
struct LessonStatus {
  let lesson: Lesson
  /// The form in which it is solved.
  var form = Form.guided
  let open: [OpenHole]
  /// How many holes there are in all, if the handout says so. A server of one's own design has none.
  let holes: Int?
  /// The tests that are known: those that were run.
  let tests: [Progress.Test]
  /// What the lesson's suite asks for.
  var suite = SuiteSize()
  /// Whether the lesson was begun, or has something filled in.
  var hasBegun = true
  /// Whether some of the tests were run on other files than those that are here.
  var hasChanged = false
  /// Whether some results were earned on other tests than the present ones. They are not counted.
  var hasOutdatedResults = false
  /// Whether it is known that the files do not compile.
  var isBroken = false
  /// The files that are not there any more. The holes in them are not filled.
  var missing: [String] = []

  /// How many holes are filled; nil if that is unknown.
  var filled: Int? { missing.isEmpty && hasBegun ? holes.map { max(0, $0 - open.count) } : nil }
  var passed: [Progress.Test] { tests.filter(\.passed) }
  var earned: Int { passed.reduce(0) { $0 + $1.points } }
  /// How many tests there are.
  var testCount: Int { max(suite.tests, tests.count) }
  /// What there is to earn.
  var points: Int { max(suite.points, tests.reduce(0) { $0 + $1.points }) }

  var isDone: Bool { next == nil }

  /// What to do next in this lesson; nil if it is done.
  var next: String? {
    let command = "`swift run lab test \(lesson.number)`"
    guard hasBegun else { return "begin lesson \(lesson.number) with `swift run lab start \(lesson.number)`" }
    if let file = missing.first {
      return "\(file) is missing; `swift run lab start \(lesson.number)` restores the original"
    }
    if isBroken { return "see what the compiler says: \(command)" }
    if let hole = open.first {
      let first = tests.isEmpty && filled == 0 ? "read \(lesson.handout), then " : ""
      return "\(first)fill hole \(hole.number), \(hole.place), then \(command)"
    }
    if hasOutdatedResults { return "the tests have changed since you ran them: \(command)" }
    if form == .open && tests.isEmpty { return "write your server in \(lesson.openFolder), then \(command)" }
    if let failing = tests.first(where: { !$0.passed }) {
      let option = failing.source?.option ?? ""
      return "fix \(failing.test): `swift run lab test \(lesson.number) --only \(failing.test)\(option)`"
    }
    if hasChanged { return "your files have changed since they passed: \(command)" }
    return tests.isEmpty || tests.count < testCount ? "all tests of lesson \(lesson.number): \(command)" : nil
  }
}

extension LessonStatus {
  init(of lesson: Lesson, in checkout: Checkout) throws {
    let progress = try checkout.progress
    let open = try checkout.openHoles(of: lesson)
    let form = checkout.form(of: lesson)
    let holes = form == .guided ? try checkout.holeCount(of: lesson) : nil
    let checksum = try checkout.checksum(of: lesson)
    let tests = try checkout.currentResults(of: lesson)
    let isToCome = try !checkout.pagesToCome(of: lesson).isEmpty
    let hasBegun = !isToCome && (progress.hasBegun(lesson) || holes.map { open.count < $0 } ?? true)
    self.init(
      lesson: lesson, form: form, open: open, holes: holes, tests: tests, suite: try checkout.suiteSize(of: lesson),
      hasBegun: hasBegun,
      hasChanged: tests.contains { $0.files != nil && $0.files != checksum },
      hasOutdatedResults: tests.count < progress.tests(of: lesson).count,
      isBroken: progress.isBroken(lesson, files: checksum),
      missing: hasBegun ? try checkout.missingFiles(of: lesson) : [])
  }
}
