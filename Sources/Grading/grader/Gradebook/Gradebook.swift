import Console

/// The results of a class: for each student, the submission that counts and its mark.
struct Gradebook {
  struct Row {
    var student: String
    /// Nil if no submission of the student was graded.
    var grade: SubmissionGrade?
    /// The result in percent; nil if there is no mark.
    var result: Double?
    var daysLate = 0
    /// Why there is no grade, or no result for a conclusive one.
    var noResultReason = "nothing was submitted"
    var remarks: [String] = []
    /// The student's position on the roster.
    var studentIndex: Int?
    /// Whether a penalty ignores the grace period, because the lateness is only known in days.
    var lacksGrace = false
    var manual = ManualPoints()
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
    var author: Attempt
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
  /// Nil if the folder has no `manual.csv`.
  private(set) var manual: ManualAssignment?
  private(set) var rows: [Row] = []
  /// One for each student on the roster.
  private(set) var outcomes: [Outcome] = []
  /// The students who are penalized for one day because Canvas does not record how late they were.
  private(set) var assumedOneDayLate: [String] = []
  /// How an attempt was chosen for each student who has several.
  private(set) var choices: [(student: String, choice: AttemptChoice)] = []

  /// The submissions that count.
  var grades: [SubmissionGrade] { rows.compactMap(\.grade) }

  /// With a roster, there is a row for each student on it, followed by the submissions that match nobody.
  ///
  /// - Parameters:
  ///   - ungraded: the submissions that were received, but have no grade.
  ///   - rule: nil if the instructor chose none, in which case the latest attempt counts.
  init(
    _ grades: [SubmissionGrade], ungraded: [ReceivedSubmission] = [], counting rule: AttemptRule? = nil,
    by settings: GradeSettings = GradeSettings(), of roster: Roster? = nil, manual file: ManualFile? = nil
  ) {
    self.roster = roster
    self.settings = settings
    self.rule = rule ?? .latest
    // Release cd285d9e graded Gradescope's metadata file like a submission.
    let entries =
      grades.filter { $0.submission != SubmissionList.gradescopeMetadata }
      .map { Entry(name: $0.submission, author: $0.author, grade: $0) }
      + ungraded.map { Entry(name: $0.submission, author: $0.attempt, grade: nil) }
    let identified = Self.identifyingAuthors(of: entries, in: roster)
    self.entries = identified
    matcher = roster.map { RosterMatcher($0, authors: identified.map(\.author)) }
    let matches = matcher?.matches(for: identified.map { ($0.name, $0.author) }, assigned: settings.submissions) ?? []
    for (index, match) in matches.enumerated() { self.entries[index].match = match }
    self.entries = Self.separatingNamesakes(in: self.entries, expectsAttempts: rule != nil)
    if let file { manual = ManualAssignment(file, entries: self.entries, matcher: matcher) }
    if let roster, let matcher { addStudents(of: roster, matcher) }
    addUnmatched()
  }

  private mutating func addStudents(of roster: Roster, _ matcher: RosterMatcher) {
    var entriesByStudent: [Int: [Entry]] = [:]
    var reviewReasons: [Int: String] = [:]
    for index in entries.indices {
      switch entries[index].match {
      case .students(let students):
        for student in matcher.withTeammates(students) { entriesByStudent[student, default: []].append(entries[index]) }
      case .unmatched(_, let candidates):
        for student in matcher.withTeammates(candidates) {
          reviewReasons[student] = "may have submitted \(entries[index].name)"
        }
      case .ignored: break
      }
    }
    for (index, student) in roster.students.enumerated() {
      let first = rows.count
      defer { for row in first..<rows.count { rows[row].studentIndex = index } }
      let points = manual?[.student(index)] ?? ManualPoints()
      if let entries = entriesByStudent[index] {
        outcomes.append(add(entries, of: student.displayName, lateness: roster.lateness(of: student), manual: points))
      } else {
        let noResultReason = reviewReasons[index] ?? "nothing was submitted"
        rows.append(Row(student: student.displayName, noResultReason: noResultReason, manual: points))
        let hasPoints = points.answers ?? 0 > 0 || points.adjustment ?? 0 > 0
        let reason = reviewReasons[index] ?? (hasPoints ? "has points in \(ManualFile.name), but no submission" : nil)
        outcomes.append(reason.map(Outcome.review) ?? .missing)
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
    for attempts in authors {
      let first = rows.count
      let points = manual?[.init(attempts[0].author)] ?? ManualPoints()
      _ = add(attempts, of: attempts[0].author.student, lateness: .blank, manual: points)
      guard roster != nil else { continue }
      for index in first..<rows.count { rows[index].remarks.append(attempts[0].mismatch ?? "excluded by the settings") }
    }
  }

  /// Adds the rows for the submissions of one student, and returns the student's outcome.
  private mutating func add(_ entries: [Entry], of student: String, lateness: Lateness, manual: ManualPoints) -> Outcome
  {
    let graded = entries.compactMap(\.grade).sorted { $0.author.isBefore($1.author) }
    let lateAttempts = graded.map(\.author).filter(\.isLate)
    let attempts = graded.map { grade in
      // If Canvas marks one attempt as late, the roster's lateness applies only to it, and to a file that replaces it.
      let isLate =
        grade.author.isLate || lateAttempts.contains { !$0.hasSource(of: grade.author) && $0.isBefore(grade.author) }
      return row(
        grade, of: student, lateness: lateAttempts.isEmpty || isLate ? lateness : .blank, isLate: isLate, manual: manual
      )
    }
    let choice = AttemptChoice(among: attempts, by: rule)
    if attempts.count > 1 { choices.append((student, choice)) }
    var selected = choice.selected
    // An attempt without a conclusive grade might be the one that counts.
    let inconclusive = rule == .latest ? choice.conflict : graded.first(where: \.isInconclusive)?.reviewReason
    let ungraded = entries.first { $0.grade == nil }.map { "\($0.name) is not graded yet" }
    let isPending = manual.isPending && selected.contains { $0.result != nil }
    if let reason = ungraded ?? inconclusive ?? (isPending ? "the answers have no points in \(ManualFile.name)" : nil) {
      for index in selected.indices where selected[index].result != nil {
        (selected[index].result, selected[index].noResultReason) = (nil, reason)
        selected[index].remarks.append(reason)
      }
      rows += selected.isEmpty ? [Row(student: student, noResultReason: reason, manual: manual)] : selected
      return .review(reason)
    }
    rows += selected
    guard let result = selected.compactMap(\.result).max() else {
      return .review(selected[0].grade?.reviewReason ?? "")
    }
    if settings.late != nil, lateness == .blank, selected.contains(where: { $0.daysLate > 0 }),
      roster == nil || !entries[0].students.isEmpty
    {
      assumedOneDayLate.append(student)
    }
    return .mark(result)
  }

  private func row(_ grade: SubmissionGrade, of student: String, lateness: Lateness, isLate: Bool, manual: ManualPoints)
    -> Row
  {
    let grace = settings.late?.graceMinutes ?? 0
    let days = lateness.days(graceMinutes: grace) ?? (isLate ? 1 : 0)
    let graceRemarks = lateness.days(graceMinutes: 0) ?? 0 > days ? ["the grace period was applied"] : []
    let result = manual.adjusting(settings.result(of: grade, with: manual, daysLate: days))
    return Row(
      student: student, grade: grade,
      result: grade.reviewReason == nil ? result : nil, daysLate: days,
      remarks: (days > 0 ? [days == 1 ? "late" : "\(days) days late"] : []) + graceRemarks,
      lacksGrace: grace > 0 && days > 0 && !lateness.isExact, manual: manual)
  }
}

extension [Gradebook.Row] {
  /// Whether one page can explain the marks of all these teammates without revealing anything about one of them.
  var haveSameFeedback: Bool { allSatisfy { $0.result == self[0].result && $0.manual == self[0].manual } }
}

extension Gradebook.Entry {
  /// The students that the submission's name refers to, without their teammates.
  var students: Set<Int> { if case .students(let students) = match { students } else { [] } }

  /// Why the submission matches nobody; nil if it matches, or the settings exclude it.
  var mismatch: String? { if case .unmatched(let reason, _) = match { reason } else { nil } }
}
