import Course

/// An overview of the lessons, the student's progress, and the next step.
struct CourseMap {
  /// A lesson and its status, which is nil if the lesson's files are missing.
  typealias LessonEntry = (lesson: Lesson, status: LessonStatus?)

  let checkout: Checkout
  let progress: Progress
  /// The missing folders, in lesson order.
  let missingFolders: [MissingFiles]
  let entries: [LessonEntry]

  init(of checkout: Checkout) throws {
    self.checkout = checkout
    progress = try checkout.progress
    missingFolders = Lesson.all.compactMap { MissingFiles(of: $0, in: checkout) }
    entries = try Lesson.all.filter { checkout.hasLab($0) || MissingFiles(of: $0, in: checkout) != nil }.map { lesson in
      let hasFiles = checkout.hasLab(lesson) && MissingFiles(of: lesson, in: checkout)?.part != .files
      return (lesson, hasFiles ? try LessonStatus(of: lesson, in: checkout) : nil)
    }
  }

  /// The status of the first assigned lesson that is not done.
  var current: LessonStatus? { entries.filter(isAssigned).compactMap(\.status).first { !$0.isDone } }

  /// The next step for the student.
  var next: String {
    for (lesson, status) in entries.filter(isAssigned) {
      guard let status else {
        return "restore the files for lesson \(lesson.number) with `swift run lab start \(lesson.number)`"
      }
      if let step = status.next { return step }
    }
    let steps = entries.filter(isOptional).compactMap(\.status?.next)
    guard !steps.isEmpty else { return "all lessons are complete" }
    return "all required lessons are complete; optionally, \(steps.joined(separator: ", or "))"
  }

  /// Whether a lesson counts toward the student's progress.
  func isAssigned(_ entry: LessonEntry) -> Bool { !isGiven(entry) && !isOptional(entry) }

  /// Whether a lesson is optional and the student has not started it, unless all required lessons are given.
  private func isOptional(_ entry: LessonEntry) -> Bool {
    entry.lesson.isOptional(among: entries.map(\.lesson)) && entry.status?.hasStarted == false
      && entries.contains { !$0.lesson.isOptional && !isGiven($0) }
  }

  /// Whether the student repository includes a lesson's solution, and the student has not started the lesson anyway.
  private func isGiven(_ entry: LessonEntry) -> Bool {
    checkout.providesSolution(entry.lesson) && entry.status?.hasStarted != true
  }

  /// The state to show for a lesson.
  func state(of entry: LessonEntry) -> LessonStatus.State {
    if isGiven(entry) { return .given }
    return entry.status?.state ?? .filesMissing
  }

  /// The totals of all assigned lessons.
  var totals: Totals { Totals(of: entries.filter(isAssigned).compactMap(\.status)) }

  /// Holes, tests and points, summed over several lessons.
  struct Totals: Encodable, Equatable {
    let holes: Int
    let filled: Int
    let tests: Int
    let passed: Int
    let points: Int
    let of: Int

    init(of statuses: [LessonStatus]) {
      holes = statuses.reduce(0) { $0 + ($1.holes ?? $1.open.count) }
      filled = statuses.reduce(0) { $0 + ($1.filled ?? 0) }
      tests = statuses.reduce(0) { $0 + $1.testCount }
      passed = statuses.reduce(0) { $0 + $1.passed.count }
      points = statuses.reduce(0) { $0 + $1.earned }
      of = statuses.reduce(0) { $0 + $1.points }
    }
  }
}
