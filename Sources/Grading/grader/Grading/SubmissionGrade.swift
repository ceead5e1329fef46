import Course

/// What a submission has earned, and why. It is kept as JSON, from which pages and tables are made.
struct SubmissionGrade: Codable, Equatable {
  /// The name of the submission: of the archive without its ending, or of the folder.
  var submission: String
  /// A digest of what was graded, and of how: with the same digest the grade is the same.
  let digest: String
  /// The labs asked for, in the order of the lessons.
  var labs: [LabGrade]
  /// Remarks about the whole submission, a line each: what was left out of it, and why.
  var remarks: [String] = []
  /// Whose it is; nil where only its name says so.
  var attempt: Attempt?
  /// When students see the tests at Gradescope.
  var visibility: GradescopeResults.Visibility?
  /// The maximum that `results.json` is scaled to; nil for the labs' own points.
  var assignmentPoints: Double?
  /// How the submitted code was confined. Grades of release cd285d9e and earlier do not record it.
  var isolation: Isolation?
  /// The version of the course that the submission claims to come from. Grades before version 5 do not record it.
  var submissionVersion: CourseVersion?

  /// The author, as far as the name of the submission tells.
  var author: Attempt { attempt ?? Attempt(student: submission) }

  /// The sum of the labs that count.
  var points: Int { labs.filter(\.counts).reduce(0) { $0 + $1.points } }
  var exactPoints: Double { labs.filter(\.counts).reduce(0) { $0 + $1.exactPoints } }
  var of: Int { labs.filter(\.counts).reduce(0) { $0 + $1.of } }
}

/// What a submission has earned in one lab.
struct LabGrade: Codable, Equatable {
  /// What the lab stood on.
  enum Stack: String, Codable {
    /// The course's own solutions of the lessons before.
    case reference
    /// The submission's own.
    case own
  }

  /// How far grading came.
  enum State: Equatable {
    /// All tests were run.
    case graded
    /// The submission has no files of this lab.
    case missing
    /// The files do not compile: what the compiler says.
    case notCompiled(String)
    /// The lab was not graded to its end, for this reason.
    case stopped(String)
    /// The lab was written for another version of the course, and could not be graded, for this reason.
    case withheld(String)
  }

  let lesson: Int
  let title: String
  let stack: Stack
  var state: State
  /// All tests of the lab, also those that were not run.
  var tests: [TestGrade]
  /// Remarks about this lab, a line each: what the instructor should look at.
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

  /// Whether its points are in the total. On the submission's own labs they are not: what is wrong in one of these
  /// would count again in all that stand on it.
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
  /// On how many seeds it was played.
  let seeds: Int
  let seconds: Double
  /// Whether the result is what the submission's own process reports: so it is for tests that call its functions.
  var isReported = false
  /// What went wrong, in a line; nil if nothing did.
  var headline: String?
  /// All that is known about what went wrong.
  var report: String?
  /// The seeds on which it failed, as far as it was played.
  var failedRuns: [Run] = []
  /// The command that plays the first of them again.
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
