import Course

/// What a submission has earned, and why. It is stored as JSON, from which the reports are generated.
struct SubmissionGrade: Codable, Equatable {
  /// The name of the submitted folder, or of the archive without its extension.
  var submission: String
  /// A digest of the submission and the grading plan. Equal digests produce equal grades.
  let digest: String
  /// The requested labs, in lesson order.
  var labs: [LabGrade]
  /// One-line remarks about the whole submission, such as which files were skipped and why.
  var remarks: [String] = []
  /// The author and attempt; nil if only the submission's name identifies the author.
  var attempt: Attempt?
  /// When Gradescope shows the test results to students.
  var visibility: GradescopeResults.Visibility?
  /// The maximum that `results.json` is scaled to; nil for the labs' own points.
  var assignmentPoints: Double?
  /// How the submitted code was confined. Grades of release cd285d9e and earlier do not record it.
  var isolation: Isolation?
  /// The version of the course that the submission claims to come from. Grades before version 5 do not record it.
  var submissionVersion: CourseVersion?

  /// The author, which defaults to the submission's name.
  var author: Attempt { attempt ?? Attempt(student: submission) }

  /// The sum of the labs that count.
  var points: Int { labs.filter(\.counts).reduce(0) { $0 + $1.points } }
  var exactPoints: Double { labs.filter(\.counts).reduce(0) { $0 + $1.exactPoints } }
  var of: Int { labs.filter(\.counts).reduce(0) { $0 + $1.of } }
}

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
  /// With a rubric, the lab's points are its mark out of 100.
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
  /// Whether it does not compile, but gets no mark before a review, because it may have compiled for the student.
  var isHeld = false

  /// What replaces the tests in an abridged grade.
  var storedTotals: LabTotals?

  /// The factor from the points of its tests to those of the lab.
  var scale: Double { Double(of) / Double(max(1, tests.reduce(0) { $0 + $1.of })) }
  /// Scaled points are rounded for display, but not for the mark.
  var exactPoints: Double {
    if let storedTotals { return storedTotals.exactPoints }
    return mark.map { Double($0.value) } ?? Double(tests.reduce(0) { $0 + $1.points }) * scale
  }
  var points: Int { Int(exactPoints.rounded()) }
  var of: Int { rubric != nil ? 100 : storedTotals?.of ?? scaledTo ?? tests.reduce(0) { $0 + $1.of } }
  var passed: Int { tests.filter(\.passed).count }

  /// Whether its points count toward the total. Cumulative results do not, because a bug in one lab would be penalized
  /// again in every lab that depends on it.
  var counts: Bool { stack == .reference }
}

/// What a submission has earned in one test.
struct TestGrade: Codable, Equatable {
  /// The name of the test, as in `FirstLeader/isElected`.
  let test: String
  let title: String
  /// The part of the paper that it is about.
  let section: String
  let passed: Bool
  let of: Int
  /// The number of seeds that it ran with.
  let seeds: Int
  let seconds: Double
  /// Whether the submission's own process reported the result, as it does for component tests.
  var isReported = false
  /// A one-line summary of the failure; nil if there is none.
  var headline: String?
  /// The full failure report.
  var report: String?
  /// The runs that failed before the test stopped.
  var failedRuns: [Run] = []
  /// The command that replays the first failed run.
  var replay: String?
  /// The category of the most severe failure. Grades of release 1179732d and earlier do not record it.
  var category: Failure.Category?
  /// The rule that the reported failure violates.
  var rule: String?
  /// The open holes that the reported failure reached.
  var holes: [String] = []
  var traits: [PointsTable.Trait] = []
  /// Grades before version 5 do not record it, and so keep their marks.
  var inconclusive: Failure.Inconclusive?
  /// See `Failure.scriptedPeer`.
  var scriptedPeer: String?

  var points: Int { passed ? of : 0 }
}
