import Console

/// The lateness of a submission, as stated in a roster cell.
enum Lateness: Equatable {
  /// Partial days are rounded up: one minute counts as one day.
  case days(Int)
  case blank
  /// The cell cannot be interpreted, for this reason.
  case unknown(String)

  /// Whether a heading certainly names lateness, such as "days late", "Late days" or "Lateness (H:M:S)".
  static func isHeading(_ heading: String) -> Bool {
    guard !["dayslate", "latedays", "latenesshms"].contains(heading.key) else { return true }
    let rest = heading.words.filter { RosterTerms.seconds(in: $0) == nil && !["in", "zu", "de"].contains($0) }
    return rest.count == 1 && RosterTerms.late.contains(rest[0])
  }

  /// Reads a number in the unit of the heading, a duration such as `26:11:00`, or words such as "2 days 3 hours".
  init(_ cell: String, heading: String) {
    let isDuration = heading.key.hasSuffix("hms")
    let unit = heading.words.compactMap(RosterTerms.seconds).max()
    let saysDays = heading.key.contains("days")
    if cell.isBlank {
      self = .blank
    } else if cell.key == "ontime" || cell.words.last == "early" || cell.number.map({ $0 <= 0 }) == true {
      self = .days(0)
    } else if let number = cell.number {
      // A spreadsheet stores a duration as a number of days.
      guard let seconds = isDuration ? 86_400 : unit ?? (saysDays ? 86_400 : nil) else {
        self = .unknown("has no unit; add \"days\" or \"hours\" to the heading")
        return
      }
      let isPartOfDay = !isDuration && seconds == 86_400 && number != number.rounded()
      self = isPartOfDay ? .unknown("is not a whole number of days") : Self(seconds: number * seconds)
    } else if let time = cell.trimmed.wholeMatch(of: /(\d+):(\d\d):(\d\d)/) {
      self.init(seconds: [time.1, time.2, time.3].reduce(0) { $0 * 60 + (Double($1) ?? 0) })
    } else {
      self.init(duration: cell[...])
    }
  }

  /// Reads Moodle's status, such as "Submitted for grading - 2 days 3 hours late - Graded".
  init(status: String) {
    let status = MoodleStatus(status)
    guard !status.isUnsubmitted, !status.isOverdue else {
      self = .unknown("indicates that nothing was submitted; download the worksheet again")
      return
    }
    self = status.duration.map(Self.init(duration:)) ?? .days(0)
  }

  private init(duration text: Substring) {
    let amounts = text.matches(of: /([-.,\d]*\d)\s*([^\d\s]*)/).map { match in
      RosterTerms.seconds(in: match.2.key).flatMap { unit in UInt32(match.1).map { Double($0) * unit } }
    }
    let isRead = !amounts.isEmpty && !amounts.contains(nil)
    self = isRead ? Self(seconds: amounts.reduce(0) { $0 + ($1 ?? 0) }) : .unknown("is not a number of days")
  }

  private init(seconds: Double) { self = .days(Int(min(seconds / 86_400, 1e6).rounded(.up))) }
}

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
