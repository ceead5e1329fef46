import Course

/// How many tests a lesson's suite has, and what they are worth together.
struct SuiteSize: Equatable {
  var tests = 0
  var points = 0
}

extension Checkout {
  /// What the suite of a lesson asks for in the form in which it is solved here, as its files say; nothing if they are
  /// not here.
  func suiteSize(of lesson: Lesson) throws -> SuiteSize {
    let tests = try testNames(of: lesson, in: form(of: lesson))
    return SuiteSize(tests: tests.names.count, points: tests.points.values.reduce(0, +))
  }
}
