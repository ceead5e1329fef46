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

extension SubmissionGrade {
  /// The reason why the instructor must review the points before they become a mark; nil if no review is needed.
  var reviewReason: String? {
    let labs = labs.filter(\.counts)
    if let lab = labs.first(where: { $0.isInconclusive && !$0.isHeld }) { return "\(lab.name): \(lab.outcome)" }
    if let lab = labs.first(where: \.isHeld) {
      return "\(lab.name) does not compile here, but may have for the student; grade a corrected archive, or enter an"
        + " adjustment in \(ManualFile.name) (0 confirms the zero)"
    }
    guard !labs.isEmpty, labs.allSatisfy({ $0.state == .missing }) else { return nil }
    return (["no lab files were found"] + remarks.prefix(1)).joined(separator: ": ")
  }

  /// Whether a lab has no full result, for a reason that may not be the student's fault.
  var isInconclusive: Bool { labs.contains { $0.counts && $0.isInconclusive } }

  /// Whether grading it again could give a full result.
  var needsRetry: Bool { released.isInconclusive }
}

extension LabGrade {
  /// The suffix of the reason for stopping after several tests hung, which only the submitted code can cause.
  static let timeoutSuffix = "timed out, so the remaining tests were not run"

  /// The same suffix in grades that were stored by earlier releases.
  private static let legacyTimeoutSuffix = "had to be ended; the others were not run"

  var isInconclusive: Bool {
    guard case .stopped(let reason) = state else { return isWithheld }
    return ![Self.timeoutSuffix, Self.legacyTimeoutSuffix].contains(where: reason.hasSuffix)
  }
}
