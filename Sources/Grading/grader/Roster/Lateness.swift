import Console

/// The lateness of a submission, as stated in a roster cell.
enum Lateness: Equatable {
  /// Only the number of days is known.
  case days(Int)
  case seconds(Double)
  case blank
  /// The cell cannot be interpreted, for this reason.
  case unknown(String)

  var seconds: Double? {
    if case .seconds(let seconds) = self { seconds } else { days(graceMinutes: 0).map { Double($0) * 86_400 } }
  }

  /// The days to penalize; nil if they are not known. After the grace period, one minute counts as one day.
  func days(graceMinutes: Double) -> Int? {
    switch self {
    case .days(let days): days
    case .seconds(let seconds): Int((max(0, seconds - graceMinutes * 60) / 86_400).rounded(.up))
    case .blank, .unknown: nil
    }
  }

  /// Whether a heading certainly names lateness, such as "days late", "Late days" or "Lateness (H:M:S)".
  static func isHeading(_ heading: String) -> Bool {
    guard !["dayslate", "latedays", "latenesshms"].contains(heading.key) else { return true }
    let rest = heading.words.filter { RosterTerms.seconds(in: $0) == nil && !["in", "zu", "de"].contains($0) }
    return rest.count == 1 && RosterTerms.late.contains(rest[0])
  }

  /// Reads a number in the unit of the heading, a duration such as `26:11:00`, or words such as "2 days 3 hours".
  init(_ cell: String, heading: String) {
    if cell.isBlank {
      self = .blank
    } else if cell.key == "ontime" || cell.words.last == "early" {
      self = .days(0)
    } else if let number = cell.number, number <= 0 {
      self = .days(0)
    } else if let number = cell.number {
      self.init(number, writtenAs: cell, heading: heading)
    } else if let time = cell.trimmed.wholeMatch(of: /(-)?(\d+):(\d\d):(\d\d)/) {
      let fields: [Double] = [time.2, time.3, time.4].map { Double($0) ?? 0 }
      let seconds: Double = fields.reduce(0) { $0 * 60 + $1 }
      self.init(seconds: time.1 == nil ? seconds : 0, precision: 1)
    } else {
      self.init(duration: cell[...])
    }
  }

  private init(_ number: Double, writtenAs cell: String, heading: String) {
    let unit = heading.words.compactMap(RosterTerms.seconds).max() ?? (heading.key.contains("days") ? 86_400 : nil)
    self =
      switch unit {
      // A spreadsheet stores a duration as a number of days.
      case _ where heading.key.hasSuffix("hms"): Self(seconds: number * 86_400, precision: 1)
      case nil: .unknown("has no unit; add \"days\" or \"hours\" to the heading")
      case 86_400? where number != number.rounded(): .unknown("is not a whole number of days")
      case let unit? where unit <= 60 && cell.mayGroupThousands:
        .unknown("may have decimals or a thousands separator; write it as a whole number")
      case let unit?: Self(seconds: number * unit, precision: unit)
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
      RosterTerms.seconds(in: match.2.key).flatMap { unit in
        UInt32(match.1).map { (seconds: Double($0) * unit, unit: unit) }
      }
    }
    let known = amounts.compactMap(\.self)
    guard known.count == amounts.count, let precision = known.map(\.unit).min() else {
      self = .unknown("is not a number of days, or a duration such as 26:11:00")
      return
    }
    self.init(seconds: known.map(\.seconds).reduce(0, +), precision: precision)
  }

  /// - Parameter precision: the smallest unit in which the lateness was stated, in seconds.
  private init(seconds: Double, precision: Double) {
    let seconds = min(seconds, 1e11).rounded()
    self = precision < 86_400 ? .seconds(seconds) : .days(Int((seconds / 86_400).rounded(.up)))
  }
}
