import Course

/// The reference solution's results for a lesson, which define the tests that count.
struct ReferenceResults: Codable, Equatable {
  /// The tests that the judge runs.
  var judged: [TestResult] = []
  /// The tests that run in the submission's own process, if they count.
  var reported: [TestResult] = []
  var traits: [String: [PointsTable.Trait]] = [:]

  var all: [TestResult] { judged + reported }

  /// The tests that apply to a lesson solved in this form. An open-form solution has none of the reference components,
  /// so their tests' points are redistributed to the other tests.
  func adjusted(_ form: Form, of lesson: Lesson, at course: Checkout) throws -> ReferenceResults {
    guard form == .open else { return self }
    let points = try course.pointsTable(of: lesson, in: form).points
    func adjusted(_ results: [TestResult]) -> [TestResult] {
      results.compactMap { result in
        var result = result
        guard let testPoints = points[result.test] else { return nil }
        result.points = testPoints
        return result
      }
    }
    return ReferenceResults(judged: adjusted(judged), reported: adjusted(reported), traits: traits)
  }
}
