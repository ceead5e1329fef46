import Console
import Course
import Foundation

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

extension Checkout {
  /// The recorded progress, which is empty if the file is missing or damaged. Throws if a newer version wrote it.
  var progress: Progress {
    get throws { try storedProgress() ?? Progress() }
  }

  var isProgressDamaged: Bool {
    get throws { try exists(Progress.file) && !isFolder(Progress.file) && storedProgress() == nil }
  }

  /// Nil if the file is missing or damaged.
  private func storedProgress() throws -> Progress? {
    guard let data = FileManager.default.contents(atPath: url(Progress.file).path) else { return nil }
    try CourseVersion.rejectNewer(data, named: Progress.file)
    return try? JSONDecoder().decode(Progress.self, from: data)
  }

  /// A lesson's recorded results, excluding those from an older version of the tests.
  func currentResults(of lesson: Lesson) throws -> [Progress.Test] {
    let results = try progress.tests(of: lesson)
    guard !results.isEmpty else { return [] }
    let suite = try suiteChecksum(of: lesson)
    // Older files have no checksum. Version 2 had the same tests and points as version 3, and version 1 had others.
    let points = try pointsTable(of: lesson, in: form(of: lesson)).points
    let olderMatch = points.isEmpty || results.allSatisfy { $0.suite != nil || points[$0.test] == $0.points }
    return results.filter { $0.suite.map { $0 == suite } ?? olderMatch }
  }

  /// The checksum of the student's files for a lesson.
  func checksum(of lesson: Lesson) throws -> UInt32 { try checksum(of: lesson.labFolder, [".swift"]) }

  /// The checksum of a lesson's tests and points tables, without the student's own.
  func suiteChecksum(of lesson: Lesson) throws -> UInt32 {
    try checksum(
      of: lesson.testFolder, [".swift", PointsTable.fileName], except: OwnTestFiles(of: lesson, in: self).paths)
  }

  private func checksum(of folder: String, _ suffixes: [String], except paths: [String] = []) throws -> UInt32 {
    let names: [String] = suffixes.flatMap { files(in: folder, endingIn: $0) }
    var contents: [UInt8] = []
    for name in names where !paths.contains("\(folder)/\(name)") {
      contents += name.utf8
      contents.append(0)
      contents += try bytes(of: "\(folder)/\(name)")
      contents.append(0)
    }
    return CRC32.of(contents)
  }
}

extension Context {
  /// Changes the recorded progress. Concurrent commands do not overwrite one another's changes, and nothing is written
  /// if nothing changes.
  func updateProgress(_ change: (inout Progress) -> Void) throws {
    var changed = try checkout.progress
    change(&changed)
    if try changed == checkout.progress { return }
    try FolderLock.withLock(checkout.makeFolder(".build/lab"), on: terminal) {
      if try checkout.isProgressDamaged { try setDamagedProgressAside() }
      var progress = try checkout.progress
      change(&progress)
      try checkout.write(try progress.json() + "\n", to: Progress.file)
    }
  }

  private func setDamagedProgressAside() throws {
    let folder = checkout.newBackupFolder(named: "progress")
    let file = try checkout.makeFolder(folder).appending(path: Progress.file)
    try FileManager.default.moveItem(at: checkout.url(Progress.file), to: file)
    terminal.printStatus("\(Progress.file) is damaged. It was moved to \(folder) and replaced with a new file.")
  }
}
