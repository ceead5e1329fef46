import Console

/// What the instructor has entered for one student.
struct ManualPoints: Encodable, Equatable {
  /// The points for the written answers.
  var answers: Double?
  /// Nil if written answers do not count in this assignment.
  var maxAnswers: Double?
  /// The percentage points to add to the result, after the late penalty.
  var adjustment: Double?
  var comment = ""

  /// Whether the written answers count, but have no points yet.
  var isPending: Bool { maxAnswers != nil && answers == nil }
  var isBlank: Bool { answers == nil && adjustment == nil && comment.isEmpty }

  /// Applies the adjustment. A bonus can exceed the maximum, but no mark is negative.
  func adjusting(_ percent: Double) -> Double { max(0, percent + (adjustment ?? 0)) }

  /// An adjustment, even of 0, is the instructor's decision about a lab that was held for review.
  func releasing(_ grade: SubmissionGrade) -> SubmissionGrade { adjustment == nil ? grade : grade.released }

  var answersText: String? {
    maxAnswers.map { max in answers.map { "\($0.compact) of \(max.compact) points" } ?? "not marked yet" }
  }

  var adjustmentText: String? { adjustment.map { ($0 < 0 ? "-" : "+") + abs($0).compact } }
}
