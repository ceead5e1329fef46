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
  var affectsMark: Bool { maxAnswers != nil || adjustment != nil }
  var isBlank: Bool { answers == nil && adjustment == nil && comment.isEmpty }

  /// Combines the percentage earned in labs that are worth `labPoints` with the written answers.
  func addingAnswers(to percent: Double, labPoints: Int) -> Double {
    guard let maxAnswers else { return percent }
    return (percent * Double(labPoints) + 100 * (answers ?? 0)) / (Double(labPoints) + maxAnswers)
  }

  /// Applies the adjustment. Learning systems may reject a mark that is negative or above the maximum.
  func adjusting(_ percent: Double) -> Double { adjustment.map { min(100, max(0, percent + $0)) } ?? percent }

  /// An adjustment, even of 0, is the instructor's decision about a lab that was held for review.
  func releasing(_ grade: SubmissionGrade) -> SubmissionGrade { adjustment == nil ? grade : grade.released }

  var answersText: String? {
    maxAnswers.map { max in answers.map { "\($0.compact) of \(max.compact) points" } ?? "not marked yet" }
  }

  var adjustmentText: String? { adjustment.map { ($0 < 0 ? "-" : "+") + abs($0).compact } }
}

extension GradeSettings {
  /// The result in percent with the written answers, which are as late as the code, but before the adjustment.
  func result(of grade: SubmissionGrade, with manual: ManualPoints, daysLate: Int) -> Double {
    var manual = manual
    let penalty = late.map { min($0.maxPercent, $0.percentPerDay * Double(daysLate)) } ?? 0
    manual.answers? *= 1 - penalty / 100
    return manual.addingAnswers(to: result(of: grade, daysLate: daysLate), labPoints: grade.of)
  }
}
