import Course

/// The lessons, what is done, and the one thing to do next.
struct CourseMap {
  /// A lesson, and how far the student is with it; nil if its files are lost.
  typealias Place = (lesson: Lesson, standing: LessonStatus?)

  let checkout: Checkout
  let progress: Progress
  /// What is lost, in the order of the lessons.
  let losses: [MissingFiles]
  let places: [Place]

  init(of checkout: Checkout) throws {
    self.checkout = checkout
    progress = try checkout.progress
    losses = Lesson.all.compactMap { MissingFiles(of: $0, in: checkout) }
    places = try Lesson.all.filter { checkout.holds($0) || MissingFiles(of: $0, in: checkout) != nil }.map { lesson in
      let isThere = checkout.holds(lesson) && MissingFiles(of: lesson, in: checkout)?.part != .files
      return (lesson, isThere ? try LessonStatus(of: lesson, in: checkout) : nil)
    }
  }

  /// The standing in the lesson to work on: the first that is asked for, and not done.
  var current: LessonStatus? { places.filter { !isGiven($0) }.compactMap(\.standing).first { !$0.isDone } }

  /// The one thing to do next.
  var next: String {
    for (lesson, standing) in places.filter({ !isGiven($0) }) {
      guard let standing else {
        return "restore the files of lesson \(lesson.number): `swift run lab start \(lesson.number)`"
      }
      if let step = standing.next { return step }
    }
    return "nothing is left to do"
  }

  /// Whether nothing is asked for in a lesson: the handout contains its solution, and the student has not begun it all
  /// the same.
  private func isGiven(_ place: Place) -> Bool {
    checkout.gives(place.lesson) && place.standing?.hasBegun != true
  }

  /// How far a lesson is, in a word.
  func state(of place: Place) -> LessonStatus.State {
    if isGiven(place) { return .given }
    return place.standing?.state ?? .lost
  }

  /// All lessons together that are asked for.
  var totals: Totals { Totals(of: places.filter { !isGiven($0) }.compactMap(\.standing)) }

  /// The sums of several lessons.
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
