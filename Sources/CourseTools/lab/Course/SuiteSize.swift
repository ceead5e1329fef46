import Course

/// The number of tests and points in a lesson's suite.
struct SuiteSize: Equatable {
  var tests = 0
  var points = 0
}

extension Checkout {
  /// The size of a lesson's suite in the student's chosen form, from its points tables; zero if they are missing.
  func suiteSize(of lesson: Lesson) throws -> SuiteSize {
    let tests = try pointsTable(of: lesson, in: form(of: lesson))
    return SuiteSize(tests: tests.names.count, points: tests.points.values.reduce(0, +))
  }
}
