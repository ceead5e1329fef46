import Course

/// The tests that a command names. The student's own tests are known only after the build.
struct TestSelection {
  /// The selected tests that are listed in the lesson's points tables.
  let courseTests: [String]
  /// Whether the name matches none of those, and must be that of a student's test or suite.
  let hasOnlyStudentTests: Bool
  private let name: String?
  private let lesson: Lesson
  private let form: Form
  private let checkout: Checkout

  /// Selects a test or a suite, or all tests if `name` is nil. Throws if no test can have that name.
  init(_ name: String?, of lesson: Lesson, in form: Form, _ checkout: Checkout) throws {
    self.name = name
    self.lesson = lesson
    self.form = form
    self.checkout = checkout
    let matchingCourseTests = try name.map(checkout.pointsTable(of: lesson, in: form).selected)
    let matchesNoCourseTest = matchingCourseTests?.isEmpty == true
    hasOnlyStudentTests = try matchesNoCourseTest && OwnTestFiles(of: lesson, in: checkout).hasTests
    courseTests = hasOnlyStudentTests ? [] : try checkout.tests(of: lesson, in: form, matching: name)
  }

  /// Returns the selected tests in a finished build. Throws if the name matches none.
  func allTests(in runner: SuiteRunner) throws -> [String] {
    let studentTests = runner.ownTests(matching: name)
    guard hasOnlyStudentTests, studentTests.isEmpty else { return courseTests + studentTests }
    return try checkout.tests(of: lesson, in: form, matching: name, suggesting: runner.ownTests)
  }
}
