import Console

/// The results of a class: for each student, the submission that counts and its mark.
struct Gradebook {
  struct Row {
    let student: String
    /// Nil if no submission of the student was graded.
    var grade: SubmissionGrade?
    /// The result in percent; nil if there is no mark.
    var result: Double?
    var daysLate = 0
    /// Why there is no grade.
    var absence = "nothing was submitted"
    var remarks: [String] = []
    /// The student's position on the roster.
    var studentIndex: Int?
    /// Whether a penalty ignores the grace period, because the lateness is only known in days.
    var lacksGrace = false
  }

  /// What the import file gets for a student on the roster.
  enum Outcome: Equatable {
    /// A result in percent.
    case mark(Double)
    /// The student may have submitted, but the instructor has to decide, for this reason.
    case review(String)
    case missing
  }

  /// A submission, with its grade if it has one.
  struct Entry {
    let name: String
    let author: Attempt
    let grade: SubmissionGrade?
    /// The readings of an ambiguous Blackboard name; empty for any other name.
    var possibleUsernames: [String] = []
    var match = RosterMatcher.Match.unmatched(RosterMatcher.notListed)
  }

  let roster: Roster?
  let settings: GradeSettings
  let matcher: RosterMatcher?
  private let rule: AttemptRule
  private(set) var entries: [Entry]
  private(set) var rows: [Row] = []
  /// One for each student on the roster.
  private(set) var outcomes: [Outcome] = []
  /// The students who are penalized for one day because Canvas does not record how late they were.
  private(set) var assumedOneDayLate: [String] = []

  /// The submissions that count.
  var grades: [SubmissionGrade] { rows.compactMap(\.grade) }

  /// With a roster, there is a row for each student on it, followed by the submissions that match nobody.
  ///
  /// - Parameter ungraded: the submissions that were received, but have no grade.
  init(
    _ grades: [SubmissionGrade], ungraded: [ReceivedSubmission] = [], counting rule: AttemptRule = .latest,
    by settings: GradeSettings = GradeSettings(), of roster: Roster? = nil
  ) {
    (self.roster, self.settings, self.rule) = (roster, settings, rule)
    // Release cd285d9e graded Gradescope's metadata file like a submission.
    let entries =
      grades.filter { $0.submission != SubmissionList.gradescopeMetadata }
      .map { Entry(name: $0.submission, author: $0.author, grade: $0) }
      + ungraded.map { Entry(name: $0.submission, author: $0.attempt, grade: nil) }
    let identified = Self.identifyingAuthors(of: entries, in: roster)
    self.entries = identified
    matcher = roster.map { RosterMatcher($0, authors: identified.map(\.author)) }
    if let roster, let matcher { addStudents(of: roster, matcher) }
    addUnmatched()
  }

  private mutating func addStudents(of roster: Roster, _ matcher: RosterMatcher) {
    let matches = matcher.matches(for: entries.map { ($0.name, $0.author) }, assigned: settings.submissions)
    var own: [Int: [Entry]] = [:]
    var doubts: [Int: String] = [:]
    for (index, match) in matches.enumerated() {
      entries[index].match = match
      switch match {
      case .students(let students):
        for student in matcher.withTeammates(students) { own[student, default: []].append(entries[index]) }
      case .unmatched(_, let candidates):
        for student in matcher.withTeammates(candidates) {
          doubts[student] = "may have submitted \(entries[index].name)"
        }
      case .ignored: break
      }
    }
    for (index, student) in roster.students.enumerated() {
      let first = rows.count
      defer { for row in first..<rows.count { rows[row].studentIndex = index } }
      if let entries = own[index] {
        outcomes.append(add(entries, of: student.displayName, lateness: roster.lateness(of: student)))
      } else {
        let absence = doubts[index] ?? "nothing was submitted"
        rows.append(Row(student: student.displayName, absence: absence))
        outcomes.append(doubts[index].map(Outcome.review) ?? .missing)
      }
    }
  }

  private mutating func addUnmatched() {
    var authors: [[Entry]] = []
    for entry in entries where entry.students.isEmpty {
      if let index = authors.firstIndex(where: { $0[0].author.hasAuthor(of: entry.author) }) {
        authors[index].append(entry)
      } else {
        authors.append([entry])
      }
    }
    for own in authors {
      let first = rows.count
      _ = add(own, of: own[0].author.student, lateness: .blank)
      guard roster != nil else { continue }
      for index in first..<rows.count { rows[index].remarks.append(own[0].mismatch ?? "excluded by the settings") }
    }
  }

  /// Adds the rows for the submissions of one student, and returns the student's outcome.
  private mutating func add(_ entries: [Entry], of student: String, lateness: Lateness) -> Outcome {
    let graded = entries.compactMap(\.grade).sorted { $0.author.isBefore($1.author) }
    // If Canvas marks one attempt as late, the roster's lateness does not apply to the others.
    let hasMarker = graded.contains(where: \.author.isLate)
    let attempts = graded.map { row($0, of: student, lateness: hasMarker && !$0.author.isLate ? .blank : lateness) }
    var counting = attempts
    if rule != .all, attempts.count > 1,
      var chosen = rule == .best ? attempts.max(by: { $0.result ?? -1 <= $1.result ?? -1 }) : attempts.last
    {
      chosen.remarks.append("the \(rule.rawValue) of \(attempts.count) submissions counts")
      counting = [chosen]
    }
    // An attempt without a conclusive grade might be the one that counts.
    let inconclusive = rule == .latest ? nil : graded.first(where: \.isInconclusive)?.reviewReason
    if let reason = entries.first(where: { $0.grade == nil }).map({ "\($0.name) is not graded yet" }) ?? inconclusive {
      for index in counting.indices where counting[index].result != nil {
        counting[index].result = nil
        counting[index].remarks.append(reason)
      }
      rows += counting.isEmpty ? [Row(student: student, absence: reason)] : counting
      return .review(reason)
    }
    rows += counting
    guard let result = counting.compactMap(\.result).max() else {
      return .review(counting[0].grade?.reviewReason ?? "")
    }
    if settings.late != nil, lateness == .blank, counting.contains(where: { $0.grade?.author.isLate == true }),
      roster == nil || !entries[0].students.isEmpty
    {
      assumedOneDayLate.append(student)
    }
    return .mark(result)
  }

  private func row(_ grade: SubmissionGrade, of student: String, lateness: Lateness) -> Row {
    let grace = settings.late?.graceMinutes ?? 0
    let days = lateness.days(graceMinutes: grace) ?? (grade.author.isLate ? 1 : 0)
    let forgiven = lateness.days(graceMinutes: 0) ?? 0 > days ? ["the grace period was applied"] : []
    return Row(
      student: student, grade: grade,
      result: grade.reviewReason == nil ? settings.result(of: grade, daysLate: days) : nil, daysLate: days,
      remarks: (days > 0 ? [days == 1 ? "late" : "\(days) days late"] : []) + forgiven,
      lacksGrace: grace > 0 && days > 0 && !lateness.isExact)
  }
}

extension Gradebook.Entry {
  /// The students that the submission's name refers to, without their teammates.
  var students: Set<Int> { if case .students(let students) = match { students } else { [] } }

  /// Why the submission matches nobody; nil if it matches, or the settings exclude it.
  var mismatch: String? { if case .unmatched(let reason, _) = match { reason } else { nil } }
}
