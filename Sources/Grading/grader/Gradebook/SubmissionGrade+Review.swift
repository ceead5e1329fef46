extension SubmissionGrade {
  /// The reason why the instructor must review the points before they become a mark; nil if no review is needed.
  var reviewReason: String? {
    let labs = labs.filter(\.counts)
    if let lab = labs.first(where: { $0.isInconclusive && !$0.isHeld }) { return "\(lab.name): \(lab.outcome)" }
    if let lab = labs.first(where: \.isHeld) {
      // The labs of earlier versions may use names that have been removed.
      let isOlder = submissionVersion.map { $0.rawValue < 6 } == true
      let remedy = isOlder ? "it is from an older course, so grade it with version 6" : "grade a corrected archive"
      return "\(lab.name) does not compile, which the student may not have seen; \(remedy), or enter an adjustment in"
        + " \(ManualFile.name) (0 confirms the zero)"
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
