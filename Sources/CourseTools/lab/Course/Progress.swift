import Course

/// The student's latest test results and the hints shown so far. They are stored in a file that git ignores.
struct Progress: Codable, Equatable {
  struct Test: Codable, Equatable, MarkedResult {
    let test: String
    let points: Int
    let passed: Bool
    /// The most recent failing run.
    var run: Run?
    /// Whether the earlier lessons were built from the reference solutions or from the student's code. Nil in files
    /// from older versions.
    var source: CodeSource?
    /// The checksum of the lesson's files that were tested; nil in files of older versions.
    var files: UInt32?
    /// The checksum of the lesson's tests; nil in files of versions 1 and 2.
    var suite: UInt32?
    /// The categories of its violations, the most severe first. Nil before version 4.
    var violations: [Failure.Category]?
    var inconclusive: Failure.Inconclusive?
    var limitingHoles: [String]?

    var violation: Failure.Category? { (violations ?? (passed ? [] : [.progress])).first }
    var stalls: Bool { violations?.contains(.progress) == true }
  }

  private var courseVersion = CourseVersion.current
  /// The test results of each started lesson, keyed by lesson number.
  private var lessons: [String: [Test]] = [:]
  /// The number of hints shown, keyed by hole number.
  private var hints: [String: Int] = [:]
  /// The checksum of the files that failed to compile in a lesson's last run, keyed by lesson number.
  private var broken: [String: UInt32] = [:]

  static let file = ".progress.json"

  init() {}

  /// Decodes a file from this or an older version. Missing fields default to empty.
  init(from decoder: any Decoder) throws {
    let values = try decoder.container(keyedBy: CodingKeys.self)
    lessons = try values.decodeIfPresent([String: [Test]].self, forKey: .lessons) ?? [:]
    hints = try values.decodeIfPresent([String: Int].self, forKey: .hints) ?? [:]
    broken = try values.decodeIfPresent([String: UInt32].self, forKey: .broken) ?? [:]
  }
}

// MARK: Lessons and their tests

extension Progress {
  func tests(of lesson: Lesson) -> [Test] { lessons["\(lesson.number)"] ?? [] }

  func hasStarted(_ lesson: Lesson) -> Bool { lessons["\(lesson.number)"] != nil }

  mutating func start(_ lesson: Lesson) { lessons["\(lesson.number)", default: []] += [] }

  /// Restarts a lesson and discards its results.
  mutating func restart(_ lesson: Lesson) {
    lessons["\(lesson.number)"] = []
    broken["\(lesson.number)"] = nil
  }

  /// Records new results. Unless `isFullSuite` is true, the results of other tests are kept.
  mutating func record(
    _ results: [TestResult], of lesson: Lesson, from source: CodeSource = .labs, isFullSuite: Bool,
    files: UInt32? = nil,
    suite: UInt32? = nil
  ) {
    let new = results.map {
      Test(
        test: $0.test, points: $0.points, passed: $0.passed,
        run: $0.passed ? nil : $0.shownFailure?.run ?? $0.lastRun, source: source, files: files, suite: suite,
        violations: $0.violations, inconclusive: $0.inconclusive, limitingHoles: $0.limitingHoles)
    }
    let old = isFullSuite ? [] : tests(of: lesson)
    let kept = old.map { test in new.first { $0.test == test.test } ?? test }
    lessons["\(lesson.number)"] = kept + new.filter { test in !kept.contains { $0.test == test.test } }
    broken["\(lesson.number)"] = nil
  }

  /// Records that a lesson's files do not compile. Earlier test results are kept.
  mutating func recordBroken(_ lesson: Lesson, files: UInt32) {
    start(lesson)
    broken["\(lesson.number)"] = files
  }

  /// Whether the files with this checksum are known not to compile.
  func isBroken(_ lesson: Lesson, files: UInt32) -> Bool { broken["\(lesson.number)"] == files }
}

// MARK: Hints

extension Progress {
  func hintsShown(for hole: String) -> Int { max(0, hints[hole] ?? 0) }

  /// The number of hints shown for each hole in a lesson. Holes with none are omitted.
  func hintsShown(in lesson: Lesson) -> [String: Int] { hints.filter { $0.key.hasPrefix("\(lesson.number).") } }

  mutating func recordHints(shown: Int, for hole: String) { hints[hole] = max(shown, hintsShown(for: hole)) }
}
