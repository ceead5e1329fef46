/// A submission that was passed to `lab grade`. The grade folder lists all of them before grading starts, so that one
/// whose grading failed, was interrupted or belongs to another shard is not mistaken for missing work.
struct ReceivedSubmission: Codable, Equatable {
  let submission: String
  let attempt: Attempt

  /// Whether one of the grades is for this submission, or replaces it.
  func isGraded(among grades: [SubmissionGrade], counting rule: AttemptRule) -> Bool {
    let stem = attempt.blackboardStem(in: submission)
    return grades.contains { grade in
      let other = grade.author
      guard other.hasUsername == attempt.hasUsername,
        (other.number, other.changed) >= (attempt.number, attempt.changed),
        rule == .latest || other.number == attempt.number
      else { return false }
      if attempt.hasNamesake == true, other.hasNamesake == true { return grade.submission.hasPrefix(submission) }
      guard let stem else { return other.hasAuthor(of: attempt) }
      // Two runs may have split the same Blackboard name differently.
      return grade.submission.contains(stem) && other.blackboardStem(in: grade.submission) == stem
    }
  }
}

extension ReceivedSubmission {
  init(_ entry: SubmissionList.Entry, isInThisShard: Bool) {
    var attempt = entry.attempt
    // Another shard grades its own copy of the file, which has another modification time.
    if !isInThisShard { attempt.changed = 0 }
    self.init(submission: entry.name, attempt: attempt)
  }
}

extension [ReceivedSubmission] {
  /// Each submission once. If a file was given several times, its last modification time counts.
  var latestOfEach: [ReceivedSubmission] {
    let keyed = map { ("\($0.submission) \($0.attempt.number)", $0) }
    let latest = Dictionary(keyed) { first, second in first.attempt.isBefore(second.attempt) ? second : first }
    return latest.sorted { $0.key < $1.key }.map(\.value)
  }
}
