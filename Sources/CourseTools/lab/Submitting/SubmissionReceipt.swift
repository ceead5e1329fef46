import Console
import Course

/// What `lab submit` prints about a submission.
struct SubmissionReceipt {
  let archive: String
  let manifest: SubmissionArchive.Manifest
  /// The status of each submitted lesson.
  let statuses: [LessonStatus]
  /// The files in the labs' folders that the archive does not contain.
  var omitted: [String] = []
  /// For each lesson whose server was replaced, the later lab that the server comes from.
  var origins: [Lesson: Lesson] = [:]
  /// The numbers of each lesson's unanswered questions.
  var unanswered: [Lesson: [Int]] = [:]
  /// The labs that are included only because the lessons build on them.
  var earlierLabs: [Lesson] = []
  var helpers: [HelperUse] = []
  /// The answers files that are not Unicode.
  var unreadable: [String] = []

  func text(on terminal: Terminal) -> String {
    let title = terminal.styled("\(archive): \(counted(manifest.files.count, "file"))", .bold)
    let files = manifest.files.map { "  \($0)" }.joined(separator: "\n")
    let support = earlierLabs.isEmpty ? [] : ["Your code for \(earlierLabs.phrase) is included to build on."]
    let results = (statuses.map(result) + support).joined(separator: "\n")
    let warningList = warnings.map { $0.wrapped(after: "  - ") }.joined(separator: "\n")
    let warningsHeading = terminal.styled("Check these before you submit:", .yellow)
    let warningSection = warnings.isEmpty ? [] : ["\(warningsHeading)\n\(warningList)"]
    return ([title, files, results, Self.scoring.wrapped()] + warningSection).joined(separator: "\n\n")
  }

  private func result(of status: LessonStatus) -> String {
    guard let origin = origins[status.lesson] else { return status.lastResult }
    return "Lesson \(status.lesson.number), \(status.lesson.title.lowercased()): your lab \(origin.number) server"
  }

  private static let scoring =
    "The grader uses its own seeds and any hidden tests, and tells your instructor if its mark differs. Late penalties"
    + " are not included."

  private func answersWarning(for status: LessonStatus) -> String? {
    let lesson = status.lesson
    guard let numbers = unanswered[lesson], !numbers.isEmpty else { return nil }
    let questions = "\(numbers.count == 1 ? "question" : "questions") \(Console.listed(numbers))"
    return "lesson \(lesson.number): found no answer to \(questions) in \(lesson.answers)"
  }

  private var warnings: [String] {
    let answers: [String] = statuses.compactMap(answersWarning)
    return statuses.filter { origins[$0.lesson] == nil }.flatMap(\.warnings)
      + origins.keys.map(\.number).sorted().map {
        "lesson \($0): the latest server may earn a different mark; `swift run lab test \($0) --latest` shows it"
      }
      + helpers.compactMap(\.notice) + [manifest.swift?.mismatchNotice].compactMap(\.self)
      + answers + unreadable.map { "\($0) is not Unicode, so some of its characters are lost; save it as UTF-8" }
      + omitted.map { "\($0) is not included; only the lab's Swift sources and \(Lesson.answersFile) are" }
  }

  /// The JSON output.
  var document: Document {
    Document(
      archive: archive, version: manifest.version, files: manifest.files,
      lessons: statuses.map {
        Document.LessonSummary(
          lesson: $0.lesson.number, tests: $0.testCount, passed: $0.passed.count, points: $0.earned, of: $0.points,
          mark: $0.tests.isEmpty && !$0.isBroken ? nil : $0.mark.value,
          openHoles: $0.open.map(\.number))
      },
      warnings: warnings)
  }

  struct Document: Encodable {
    struct LessonSummary: Encodable {
      let lesson: Int
      let tests: Int
      let passed: Int
      let points: Int
      let of: Int
      let mark: Int?
      let openHoles: [String]
    }

    let archive: String
    let version: String?
    let files: [String]
    let lessons: [LessonSummary]
    let warnings: [String]
  }
}

extension LessonStatus {
  /// A summary of the last test run.
  fileprivate var lastResult: String {
    let name = "Lesson \(lesson.number), \(lesson.title.lowercased())"
    guard !tests.isEmpty else { return "\(name): not tested yet" }
    return "\(name): \(passed.count) of \(counted(testCount, "test")) passed. Mark: \(mark.value) of 100 points."
  }

  /// The reasons why the lesson may not be ready to submit.
  fileprivate var warnings: [String] {
    let test = "`swift run lab test \(lesson.number)`"
    let holes = open.first.map { hole in
      let others = open.count > 1 ? ", along with \(counted(open.count - 1, "other"))" : ""
      return ["lesson \(lesson.number): hole \(hole.number) is still open\(others)"]
    }
    let cap = mark.capNotice.map { ["lesson \(lesson.number): \($0)"] }
    let stale = staleness.map { ["lesson \(lesson.number) \($0); run \(test)"] }
    return [holes, cap, stale].flatMap { $0 ?? [] }
  }

  /// The reason why the recorded points may not apply to the current files, if there is one.
  var staleness: String? {
    if isBroken { return "does not compile" }
    if hasOutdatedResults { return "was tested with an older version of the tests" }
    if tests.isEmpty { return "has not been tested" }
    if hasChanged { return "has changed since it was tested" }
    return tests.count < testCount ? "has been only partly tested" : nil
  }
}
