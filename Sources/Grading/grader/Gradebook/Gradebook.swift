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
    /// Whether Canvas's LATE marker was taken for one day, because the actual lateness is unknown.
    var isLatenessAssumed = false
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
    /// Whether the settings assign it to a student, or exclude it.
    var isNamedInSettings = false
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
  /// A message for each student with a submission whose lateness cannot be read.
  private(set) var latenessProblems: [String] = []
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
    let roster = roster?.withTeams(from: file)
    self.roster = roster
    self.settings = settings
    self.rule = rule ?? .latest
    // Version 2 graded Gradescope's metadata file like a submission.
    let entries =
      grades.filter { $0.submission != SubmissionList.gradescopeMetadata }
      .map { Entry(name: $0.submission, author: $0.author, grade: $0) }
      + ungraded.map { Entry(name: $0.submission, author: $0.attempt, grade: nil) }
    let identified = Self.identifyingAuthors(of: entries, in: roster)
    self.entries = identified
    matcher = roster.map { RosterMatcher($0, authors: identified.map(\.author)) }
    let matches = matcher?.matches(for: identified.map { ($0.name, $0.author) }, assigned: settings.submissions) ?? []
    for (index, match) in matches.enumerated() {
      let names = [identified[index].name, identified[index].author.student]
      self.entries[index].match = match
      self.entries[index].isNamedInSettings = names.contains(where: settings.submissions.keys.contains)
    }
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
      let arrangements = arrangements(of: index, for: entriesByStudent[index] ?? [])
      if let entries = entriesByStudent[index] {
        if case .unknown(let message) = arrangements.lateness { latenessProblems.append(message) }
        outcomes.append(add(entries, of: student.displayName, arrangements, manual: points))
      } else {
        let noResultReason = reviewReasons[index] ?? "nothing was submitted"
        rows.append(Row(student: student.displayName, noResultReason: noResultReason, manual: points))
        let hasPoints = (points.answers ?? 0) > 0 || (points.adjustment ?? 0) > 0
        let entered = hasPoints ? "points" : arrangements.extensionDays.map { _ in "an extension" }
        let reason = reviewReasons[index] ?? entered.map { "has \($0) in \(ManualFile.name), but no submission" }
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
      let owner = ManualAssignment.Owner(attempts[0].author)
      _ = add(
        attempts, of: attempts[0].author.student, manual?.arrangements(of: owner) ?? Arrangements(),
        manual: manual?[owner] ?? ManualPoints())
      guard roster != nil else { continue }
      for index in first..<rows.count { rows[index].remarks.append(attempts[0].mismatch ?? "excluded by the settings") }
    }
  }

  /// Adds the rows for the submissions of one student, and returns the student's outcome.
  private mutating func add(_ entries: [Entry], of student: String, _ arrangements: Arrangements, manual: ManualPoints)
    -> Outcome
  {
    let graded = entries.compactMap(\.grade).map(manual.releasing).sorted { $0.author.isBefore($1.author) }
    let lateAttempts = graded.map(\.author).filter(\.isLate)
    let attempts = graded.map { grade in
      // If Canvas marks one attempt as late, the stated lateness applies only to it, and to a file that replaces it.
      let isLate =
        grade.author.isLate || lateAttempts.contains { !$0.hasSource(of: grade.author) && $0.isBefore(grade.author) }
      return row(
        grade, of: student, lateAttempts.isEmpty || isLate ? arrangements : Arrangements(), isLate: isLate,
        manual: manual)
    }
    let choice = AttemptChoice(among: attempts, by: rule)
    if attempts.count > 1 { choices.append((student, choice)) }
    var selected = choice.selected
    // An attempt without a conclusive grade might be the one that counts.
    let inconclusive = rule == .latest ? choice.conflict : graded.first(where: \.isInconclusive)?.reviewReason
    let ungraded = entries.first { $0.grade == nil }.map { "\($0.name) is not graded yet" }
    let isPending = manual.isPending && selected.contains { $0.result != nil }
    let pending = isPending ? "the answers have no points in \(ManualFile.name)" : nil
    if let reason = ungraded ?? inconclusive ?? pending {
      for index in selected.indices where selected[index].result != nil {
        selected[index].result = nil
        selected[index].noResultReason = reason
        selected[index].remarks.append(reason)
      }
      rows += selected.isEmpty ? [Row(student: student, noResultReason: reason, manual: manual)] : selected
      return .review(reason)
    }
    rows += selected
    guard let result = selected.compactMap(\.result).max() else {
      return .review(selected[0].grade?.reviewReason ?? "")
    }
    if settings.late != nil, selected.contains(where: \.isLatenessAssumed),
      roster == nil || !entries[0].students.isEmpty
    {
      assumedOneDayLate.append(student + (arrangements.extensionDays == nil ? "" : ", whose extension covers that day"))
    }
    return .mark(result)
  }

  private func row(
    _ grade: SubmissionGrade, of student: String, _ arrangements: Arrangements, isLate: Bool, manual: ManualPoints
  ) -> Row {
    let lateness = arrangements.lateness
    let grace = settings.late?.graceMinutes ?? 0
    let overdue = lateness.days(graceMinutes: grace) ?? (isLate ? 1 : 0)
    let days = max(0, overdue - (arrangements.extensionDays ?? 0))
    let daysWithoutGrace = lateness.days(graceMinutes: 0) ?? 0
    let lateRemark = days == 1 ? "late" : "\(days) days late"
    let remarks = [
      days == 0 ? nil : lateRemark,
      daysWithoutGrace > overdue ? "the grace period was applied" : nil,
      days < overdue ? arrangements.extensionDays.map { "an extension of \(counted($0, "day")) was applied" } : nil,
    ]
    let result = manual.adjusting(settings.result(of: grade, with: manual, daysLate: days))
    return Row(
      student: student, grade: grade, result: grade.reviewReason == nil ? result : nil, daysLate: days,
      remarks: remarks.compactMap(\.self), lacksGrace: grace > 0 && days > 0 && !lateness.isExact,
      isLatenessAssumed: isLate && lateness == .blank, manual: manual)
  }
}

extension [Gradebook.Row] {
  /// Whether one page can explain the marks of all these teammates without revealing anything about one of them.
  var haveSameFeedback: Bool { allSatisfy { $0.result == self[0].result && $0.manual == self[0].manual } }
}

extension Gradebook.Entry {
  /// The students that the submission's name refers to, without their teammates.
  var students: Set<Int> { match.students }

  /// Why the submission matches nobody; nil if it matches, or the settings exclude it.
  var mismatch: String? { if case .unmatched(let reason, _) = match { reason } else { nil } }
}
