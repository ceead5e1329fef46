/// Which of several submissions of a student count.
enum AttemptRule: String, CaseIterable, Codable {
  /// The last one. Those that are known to be earlier are not tested.
  case latest
  /// The one with the best result.
  case best
  /// Every attempt is listed separately.
  case all
}

extension AttemptRule {
  /// The name under which a submission is stored alongside earlier grades. Learning systems may give all
  /// attempts of a student the same name. Only the `latest` rule lets a newer attempt replace the stored one.
  /// An older attempt that is graded later never replaces a newer one.
  func name(for name: String, _ digest: String, _ attempt: Attempt, beside stored: [String: SubmissionGrade]) -> String
  {
    guard let other = stored[name], other.digest != digest else { return name }
    return self == .latest && !attempt.isBefore(other.author) ? name : "\(name)-\(digest.prefix(8))"
  }
}
