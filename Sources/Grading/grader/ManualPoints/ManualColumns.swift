import Console

/// The header of `manual.csv`. Unknown headings are refused, because a misspelled one would lose points silently.
struct ManualColumns {
  enum Role: String {
    case student, answers, adjustment, comment, notes, lateness, `extension`, team

    init?(heading: String) {
      let identities = [
        RosterTerms.name, RosterTerms.account, RosterTerms.studentNumber, RosterTerms.login, RosterTerms.email,
      ]
      switch heading.key {
      case "adjustment", "adjustments", ManualColumns.adjustment.key: self = .adjustment
      case "comment", "comments": self = .comment
      case "note", "notes", "nameignored": self = .notes
      case "extension", "extensions", "extensiondays": self = .extension
      case "team", "group": self = .team
      case let key where key.hasPrefix("answers") || key.hasPrefix("writtenanswers"): self = .answers
      case let key where identities.contains { $0.contains(key) }: self = .student
      case _ where Lateness.isHeading(heading): self = .lateness
      default: return nil
      }
    }
  }

  static let example = "student,answers (max 10),\(adjustment),comment,days late,extension (days),team"
  static let adjustment = "adjustment (% of maximum)"
  /// The heading of the answers in a new file. They count once the instructor has replaced the N.
  static let unsetAnswers = "answers (max N)"

  /// The columns that hold numbers.
  static let numeric: [Role?] = [.answers, .adjustment, .lateness, .extension]

  /// Nil for a column without a heading.
  let roles: [Role?]
  private(set) var maxAnswers: Double?
  private let headings: [String]

  init(_ headings: [String]) throws(Unreadable) {
    self.headings = headings
    roles = headings.map(Role.init(heading:))
    for (index, heading) in headings.enumerated() where !heading.trimmed.isEmpty {
      guard let role = roles[index] else {
        throw Unreadable("expected the headings \(Self.example), found \(heading.quoted); name other columns \"notes\"")
      }
      let mayRepeat = role == .notes || role == .lateness
      guard mayRepeat || roles.firstIndex(of: role) == index else {
        throw Unreadable("\(heading.quoted) is a second \(role.rawValue) column; remove one, or name it \"notes\"")
      }
      guard role == .answers, heading.key != Self.unsetAnswers.key else { continue }
      maxAnswers = try Self.maximum(in: heading)
    }
  }

  private static func maximum(in heading: String) throws(Unreadable) -> Double {
    guard let text = ResultHeading(heading).maximum, !text.mayGroupThousands,
      let maximum = text.number, maximum > 0
    else {
      throw Unreadable("\(heading.quoted) must state its maximum, as in \"answers (max 10)\"")
    }
    return maximum
  }

  func cell(_ role: Role, in row: [String]) -> String {
    guard let column = roles.firstIndex(of: role), column < row.count else { return "" }
    return row[column].trimmed
  }

  func points(in row: [String], separator: Unicode.Scalar) throws(Unreadable) -> ManualPoints {
    if separator == "," { try checkDecimalCommas(in: row) }
    for (index, cell) in row.enumerated() where !cell.trimmed.isEmpty {
      guard index < roles.count, roles[index] != nil else {
        throw Unreadable("\(cell.quoted) has no heading; put quotes around a cell that contains the separator")
      }
    }
    let points = ManualPoints(
      answers: try number(.answers, in: row), maxAnswers: maxAnswers, adjustment: try number(.adjustment, in: row),
      comment: cell(.comment, in: row).withLineFeeds)
    if points.answers != nil, maxAnswers == nil {
      throw Unreadable("the answers have points, but no maximum; replace the N in \(Self.unsetAnswers.quoted)")
    }
    if let answers = points.answers, let maxAnswers, !(0...maxAnswers).contains(answers) {
      throw Unreadable("answers must be from 0 to \(maxAnswers.compact), not \(cell(.answers, in: row).quoted)")
    }
    guard abs(points.adjustment ?? 0) <= 100 else {
      throw Unreadable("an adjustment must be from -100 to 100 percent, not \(cell(.adjustment, in: row).quoted)")
    }
    return points
  }

  func arrangements(in row: [String]) throws(Unreadable) -> Arrangements {
    let team = cell(.team, in: row)
    return try Arrangements(
      lateness: lateness(in: row), extensionDays: extensionDays(in: row), team: team.isEmpty ? nil : team)
  }

  private func lateness(in row: [String]) throws(Unreadable) -> Lateness {
    var lateness = Lateness.blank
    for (column, text) in zip(roles.indices, row) {
      guard roles[column] == .lateness, !text.isBlank else { continue }
      guard lateness == .blank else { throw Unreadable("the lateness is in two columns; keep one") }

      lateness = Lateness(text, heading: headings[column])
      if case .unknown(let reason) = lateness {
        throw Unreadable("the lateness \(text.quoted) \(reason)")
      }
    }
    return lateness
  }

  /// Nil if the cell is blank or 0.
  private func extensionDays(in row: [String]) throws(Unreadable) -> Int? {
    let text = cell(.extension, in: row)
    guard !text.isBlank else { return nil }
    guard case .days(let days) = Lateness(text, heading: "days"), days > 0 || text.number == 0 else {
      throw Unreadable("expected a whole number of days, or an empty cell, for the extension; found \(text.quoted)")
    }
    return days > 0 ? days : nil
  }

  private func number(_ role: Role, in row: [String]) throws(Unreadable) -> Double? {
    var text = String(cell(role, in: row).map { $0 == "−" ? "-" : $0 })
    if role == .adjustment, text.count > 1, text.hasSuffix("%") { text = text.dropLast().trimmed }
    guard !text.isEmpty else { return nil }
    let isPlainASCII = text.allSatisfy { $0.isASCII && !$0.isWhitespace }
    let separatorCount = text.count(where: ".,".contains)
    guard isPlainASCII, separatorCount <= 1, let number = text.number else {
      throw Unreadable("expected a number such as 7.5, or an empty cell, for \(role.rawValue); found \(text.quoted)")
    }
    guard text.count < 5 || !text.drop(while: "+-".contains).mayGroupThousands else {
      throw Unreadable("\(text.quoted) may have a thousands separator; round it to two decimals")
    }
    return number
  }

  /// An unquoted `7,5` is two cells. It shows in the length of the row, or as a number in a column for text.
  private func checkDecimalCommas(in row: [String]) throws(Unreadable) {
    for index in roles.indices where Self.numeric.contains(roles[index]) && index + 1 < row.count {
      let wholePart = row[index]
      let fraction = row[index + 1]
      guard wholePart.trimmed.drop(while: "+-−".contains).isDigits, fraction.isDigits else { continue }
      guard row.count != roles.count || roles[index + 1] == .comment else { continue }
      let number = "\(wholePart),\(fraction)"
      throw Unreadable("\(number.quoted) may be one number; use a decimal point, and one cell per heading")
    }
  }
}
