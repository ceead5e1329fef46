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
  /// How the submitted code was confined. Grades before version 3 do not record it.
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
