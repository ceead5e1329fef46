import Console
import Course

/// The order in which a student is filling a lab's holes: by number, or starting with those of its `FirstRun`.
struct HoleOrder {
  private let lesson: Lesson
  /// The open holes of the lesson, lowest first.
  private let open: [String]
  /// The holes that are known to be filled, lowest first.
  private let filled: [String]

  init(of lesson: Lesson, open holes: [OpenHole]) {
    let prefix = "\(lesson.number)."
    let open = holes.map(\.number).filter { $0.hasPrefix(prefix) }
    let highest = (open + lesson.firstRunHoles).compactMap { Int($0.trimmingPrefix(prefix)) }.max() ?? 0
    self.lesson = lesson
    self.open = open
    filled = (0..<highest).map { "\(prefix)\($0 + 1)" }.filter { !open.contains($0) }
  }

  /// The holes that the first run still needs.
  private var remaining: [String] { lesson.firstRunHoles.filter(open.contains) }

  private var hasOnlyFirstRunHoles: Bool { !open.isEmpty && filled.allSatisfy(lesson.firstRunHoles.contains) }

  /// Whether the student has skipped a hole to fill one that the first run needs.
  private var followsFirstRun: Bool {
    hasOnlyFirstRunHoles && filled.last.map { OpenHole.precedes(open[0], $0) } == true
  }

  /// The next hole that the first run needs; nil if the student is filling the holes by number.
  var nextForFirstRun: String? { followsFirstRun ? remaining.first : nil }

  /// The hole that precedes the next one, if there is one.
  var lastFilled: String? {
    guard let first = open.first else { return nil }
    if followsFirstRun { return lesson.firstRunHoles.prefix(while: filled.contains).last }
    return filled.last { OpenHole.precedes($0, first) }
  }

  /// Whether the hole that the student has just filled completes the first run.
  var hasReachedFirstRun: Bool { lastFilled != nil && lastFilled == lesson.firstRunHoles.last && remaining.isEmpty }

  /// Recommends the first run's holes, until the student has filled another.
  var suggestion: String? {
    guard let goal = lesson.firstRun?.goal, hasOnlyFirstRunHoles, !remaining.isEmpty else { return nil }
    let holes = "\(remaining.count == 1 ? "hole" : "holes") \(listed(remaining))"
    let advice = followsFirstRun ? "" : " For a working cluster early, start there."
    return "A run in which \(goal) needs only \(holes).\(advice)"
  }
}

extension [OpenHole] {
  /// Returns the hole to fill next.
  func next(in lesson: Lesson) -> OpenHole? {
    let number = HoleOrder(of: lesson, open: self).nextForFirstRun
    return first { $0.number == number } ?? first
  }
}
