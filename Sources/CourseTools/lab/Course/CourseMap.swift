import Course

/// An overview of the lessons, the student's progress, and the next step.
struct CourseMap {
  /// A lesson and its status, which is nil if the lesson's files are missing.
  typealias LessonEntry = (lesson: Lesson, standing: LessonStatus?)

  let checkout: Checkout
  let progress: Progress
  /// The missing folders, in lesson order.
  let losses: [MissingFiles]
  let places: [LessonEntry]

  init(of checkout: Checkout) throws {
    self.checkout = checkout
    progress = try checkout.progress
    losses = Lesson.all.compactMap { MissingFiles(of: $0, in: checkout) }
    places = try Lesson.all.filter { checkout.holds($0) || MissingFiles(of: $0, in: checkout) != nil }.map { lesson in
      let isThere = checkout.holds(lesson) && MissingFiles(of: lesson, in: checkout)?.part != .files
      return (lesson, isThere ? try LessonStatus(of: lesson, in: checkout) : nil)
    }
  }

  /// The status of the first assigned lesson that is not done.
  var current: LessonStatus? { places.filter(isAssigned).compactMap(\.standing).first { !$0.isDone } }

  /// The next step for the student.
  var next: String {
    for (lesson, standing) in places.filter(isAssigned) {
      guard let standing else {
        return "restore the files for lesson \(lesson.number) with `swift run lab start \(lesson.number)`"
      }
      if let step = standing.next { return step }
    }
    let steps = places.filter(isOptional).compactMap(\.standing?.next)
    guard !steps.isEmpty else { return "all lessons are complete" }
    return "all required lessons are complete; optionally, \(steps.joined(separator: ", or "))"
  }

  /// Whether a lesson counts toward the student's progress.
  func isAssigned(_ place: LessonEntry) -> Bool { !isGiven(place) && !isOptional(place) }

  /// Whether a lesson is optional and the student has not started it, unless all required lessons are given.
  private func isOptional(_ place: LessonEntry) -> Bool {
    place.lesson.isOptional(among: places.map(\.lesson)) && place.standing?.hasBegun == false
      && places.contains { !$0.lesson.isOptional && !isGiven($0) }
  }

  /// Whether the student repository includes a lesson's solution, and the student has not started the lesson anyway.
  private func isGiven(_ place: LessonEntry) -> Bool {
    checkout.gives(place.lesson) && place.standing?.hasBegun != true
  }

  /// The state to show for a lesson.
  func state(of place: LessonEntry) -> LessonStatus.State {
    if isGiven(place) { return .given }
    return place.standing?.state ?? .lost
  }

  /// The totals of all assigned lessons.
  var totals: Totals { Totals(of: places.filter(isAssigned).compactMap(\.standing)) }

  /// Holes, tests and points, summed over several lessons.
  struct Totals: Encodable, Equatable {
    let holes: Int
    let filled: Int
    let tests: Int
    let passed: Int
    let points: Int
    let of: Int

    init(of standings: [LessonStatus]) {
      holes = standings.reduce(0) { $0 + ($1.holes ?? $1.open.count) }
      filled = standings.reduce(0) { $0 + ($1.filled ?? 0) }
      tests = standings.reduce(0) { $0 + $1.testCount }
      passed = standings.reduce(0) { $0 + $1.passed.count }
      points = standings.reduce(0) { $0 + $1.earned }
      of = standings.reduce(0) { $0 + $1.points }
    }
  }
}
