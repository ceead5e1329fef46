import Course

/// The JSON output of `lab test`.
struct GradeDocument: Encodable {
  struct Test: Encodable {
    let test: String
    let title: String
    let passed: Bool
    let verdict: TestResult.Verdict
    let points: Int
    let of: Int
    let section: String
    let seeds: Int
    let seconds: Double
    let failures: [Failure]
    /// The category of the most severe failure, including a terminated process.
    let category: Failure.Category?
    /// How the test terminated its process, if it did.
    let died: String?
  }

  let lesson: Int
  let source: String
  /// The lessons that were built from `Labs/`.
  let mine: [Int]
  let tests: [Test]
  let points: Int
  let of: Int
  /// The mark out of 100, if all tests were selected.
  let mark: Int?
  /// The compiler's errors, if the build failed.
  var compiler: String?
  /// The tests that the student has written, if any ran.
  let ownTests: [Test]?
  /// The compiler's errors, if the student's tests were left out because of them.
  let ownTestErrors: String?

  init(_ grade: Grade, compiler: String? = nil, ownTestErrors: String? = nil) {
    lesson = grade.lesson.number
    source = grade.source.isOwn ? "Labs" : "Sources"
    mine = grade.own.map(\.number)
    points = grade.earned
    of = grade.points
    mark = grade.mark?.value
    let all = grade.allResults.map {
      Test(
        test: $0.test, title: $0.title, passed: $0.passed, verdict: $0.verdict, points: $0.earned, of: $0.points,
        section: $0.section, seeds: $0.seeds, seconds: $0.seconds, failures: $0.failures, category: $0.category,
        died: $0.termination?.reason)
    }
    tests = all.dropLast(grade.ownResults.count)
    ownTests = grade.ownResults.isEmpty ? nil : all.suffix(grade.ownResults.count)
    self.compiler = compiler
    self.ownTestErrors = ownTestErrors
  }
}
