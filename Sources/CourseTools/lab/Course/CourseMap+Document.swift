import Course

/// The JSON output of the course map.
extension CourseMap {
  var document: Document {
    Document(
      lessons: entries.map { Document.LessonSummary($0, state: state(of: $0), progress: progress) },
      totals: totals, missing: missingFolders.map(\.folder), next: next)
  }

  /// The JSON representation of the map.
  struct Document: Encodable {
    struct LessonSummary: Encodable {
      struct Test: Encodable {
        let test: String
        let passed: Bool
        let points: Int
        let of: Int
      }

      let number: Int
      let title: String
      let teaches: String
      let state: LessonStatus.State
      let form: Form
      /// Whether the student's files exist.
      let isHere: Bool
      let holes: Int?
      let openHoles: [String]
      /// The number of hints shown for each hole. Holes with none are omitted.
      let hints: [String: Int]
      /// The number of tests. The next three fields are the tests passed, points earned and maximum points in the last
      /// run.
      let tests: Int
      let passed: Int
      let points: Int
      let of: Int
      /// The mark out of 100.
      let mark: Int
      /// Whether the files have changed since the last run.
      let hasChanged: Bool
      /// The tests that were run.
      let results: [Test]
    }

    let lessons: [LessonSummary]
    let totals: Totals
    /// The expected folders that do not exist.
    let missing: [String]
    let next: String
  }
}

extension CourseMap.Document.LessonSummary {
  fileprivate init(_ entry: CourseMap.LessonEntry, state: LessonStatus.State, progress: Progress) {
    let lesson = entry.lesson
    let status =
      entry.status
      ?? LessonStatus(
        lesson: lesson, open: [], holes: nil, tests: [], mark: Mark(of: [], inLab: lesson.number, by: Rubric()))
    self.init(
      number: lesson.number, title: lesson.title, teaches: lesson.teaches,
      state: state, form: status.form, isHere: entry.status != nil,
      holes: status.holes, openHoles: status.open.map(\.number), hints: progress.hintsShown(in: lesson),
      tests: status.testCount, passed: status.passed.count, points: status.earned, of: status.points,
      mark: status.mark.value,
      hasChanged: status.hasChanged,
      results: status.tests.map {
        Test(test: $0.test, passed: $0.passed, points: $0.passed ? $0.points : 0, of: $0.points)
      })
  }
}
