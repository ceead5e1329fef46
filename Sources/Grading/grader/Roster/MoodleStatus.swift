import Console

/// The status column of Moodle's worksheet: phrases that are separated by " - ".
struct MoodleStatus {
  private let phrases: [Substring]

  init(_ cell: String) { phrases = cell.split(separator: /\s[-–]\s/) }

  var isUnsubmitted: Bool { phrases.first.map { RosterTerms.noSubmission.contains($0.key) } ?? false }

  /// An extension is the only phrase with a date.
  var hasExtension: Bool { phrases.contains(where: Self.hasDate) }

  /// The phrase that states how late a submission was.
  var duration: Substring? {
    phrases.first { $0.contains(where: \.isNumber) && !Self.hasDate($0) && !$0.words.contains("early") }
  }

  /// "Assignment is overdue by: 2 days" is the time since the deadline, not the lateness of a submission.
  var isOverdue: Bool { duration?.contains { ":：".contains($0) } ?? false }

  private static func hasDate(_ phrase: Substring) -> Bool { phrase.contains(/\d{4}|\d:\d\d/) }
}
