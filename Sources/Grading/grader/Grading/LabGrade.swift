import Course

/// What a submission has earned in one lab.
struct LabGrade: Codable, Equatable {
  /// The implementation of the earlier lessons that the lab was built on.
  enum Stack: String, Codable {
    /// The reference solutions.
    case reference
    /// The submission's own.
    case own
  }

  /// The grading status.
  enum State: Equatable {
    /// All tests were run.
    case graded
    /// The submission has no files of this lab.
    case missing
    /// The files do not compile. The payload is the compiler's output.
    case notCompiled(String)
    /// Grading stopped early, for this reason.
    case stopped(String)
    /// The lab was written for another version of the course, and could not be graded, for this reason.
    case withheld(String)
  }

  let lesson: Int
  let title: String
  let stack: Stack
  var state: State
  /// All tests of the lab, including those that were not run.
  var tests: [TestGrade]
  /// One-line remarks about this lab, for the instructor to review.
  var remarks: [String] = []
  /// How long building and testing took.
  var seconds = 0.0
  /// The version of the course whose tests these are.
  var testsVersion = CourseVersion.current
  /// The maximum of the other grades in the folder, if this one comes from older tests than they do.
  var scaledTo: Int?
  /// The lab's points are its mark out of 100. Before version 7, a grade could have no rubric, and a sum of points.
  var rubric: Rubric?
  /// The numbers of the holes whose placeholders are still in the files. They explain the mark, but do not affect it.
  var openHoles: [String] = []
  /// The contents of `answers.md`.
  var answers: String?
  /// The remark about the `SystemReferences`, if there are any. The student's page does not show it.
  var doubt: String?
  /// The student's earlier labs that it was built on, because it does not compile on the reference solutions.
  var ownLabs: [Int] = []
  /// Nil unless the archive records what `lab submit` showed.
  var shown: ShownMark?
  /// Whether it does not compile, but gets no mark before a review, because the student may not know that.
  var isHeld = false

  /// What replaces the tests in an abridged grade.
  var storedTotals: LabTotals?

  /// Scaled points are rounded for display, but not for the mark.
  var exactPoints: Double {
    if let storedTotals { return storedTotals.exactPoints }
    let sum = Subtotal(tests)
    return mark.map { Double($0.value) } ?? Double(sum.points) * (Double(of) / Double(max(1, sum.of)))
  }
  var points: Int { Int(exactPoints.rounded()) }
  var of: Int {
    guard rubric == nil else { return 100 }
    return storedTotals?.of ?? scaledTo ?? tests.reduce(0) { $0 + $1.of }
  }
  var passed: Int { tests.filter(\.passed).count }

  /// Whether its points count toward the total. Cumulative results do not, because a bug in one lab would be penalized
  /// again in every lab that depends on it.
  var counts: Bool { stack == .reference }
}
