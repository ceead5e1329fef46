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
    /// How to supply the lateness, if the result depends on it but it is not known. The result then assumes the least.
    var latenessQuestion: String?
    var manual = ManualPoints()

    var owner: Owner? { studentIndex.map(Owner.student) ?? grade.map { Owner($0.author) } }
  }

  typealias Owner = ManualAssignment.Owner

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
  let owners: ManualOwners
  let rule: AttemptRule
  let entries: [Entry]
  /// Nil if the folder has no `manual.csv`.
  let manual: ManualAssignment?
  var history: EntryHistory
  private(set) var rows: [Row] = []
  /// One for each student on the roster.
  private(set) var outcomes: [Outcome] = []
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
    by settings: GradeSettings = GradeSettings(), of roster: Roster? = nil, manual file: ManualFile? = nil,
    records stored: [StudentRecord] = []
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
    var identified = Self.identifyingAuthors(of: entries, in: roster)
    let matcher = roster.map { RosterMatcher($0, authors: identified.map(\.author)) }
    let matches = matcher?.matches(for: identified.map { ($0.name, $0.author) }, assigned: settings.submissions) ?? []
    for (index, match) in matches.enumerated() {
      let names = [identified[index].name, identified[index].author.student]
      identified[index].match = match
      identified[index].isNamedInSettings = names.contains(where: settings.submissions.keys.contains)
    }
    self.matcher = matcher
    self.entries = Self.separatingNamesakes(in: Self.droppingReplaced(from: identified), expectsAttempts: rule != nil)
    owners = ManualOwners(entries: self.entries, matcher: matcher)
    manual = file.map { [owners] in ManualAssignment($0, owners: owners, matcher: matcher) }
    history = EntryHistory(stored, of: owners, manual: manual, roster: roster)
    if let roster, let matcher { addStudents(of: roster, matcher) }
    addUnmatched()
  }

  /// The records for `class.json`.
  var storedRecords: [StudentRecord] {
    students.compactMap { identifier, row in
      guard var record = row.owner.flatMap({ history.records[$0] }), record != StudentRecord() else { return nil }
      record.student = identifier
      return record
    } + history.others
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
    let teamZero = roster.students.indices.filter { roster.mayBeInTeamZero($0) && entered(for: $0).team == nil }
    for student in teamZero.contains(where: entriesByStudent.keys.contains) ? teamZero : [] {
      reviewReasons[student] = "the team 0 may mean no team; enter 0 or none as the team in \(ManualFile.name)"
    }
    for (index, student) in roster.students.enumerated() {
      let first = rows.count
      defer { for row in first..<rows.count { rows[row].studentIndex = index } }
      let points = manual?[.student(index)] ?? ManualPoints()
      let (arrangements, sender) = arrangements(of: index, for: entriesByStudent[index] ?? [])
      if let entries = entriesByStudent[index] {
        if case .unknown(let message) = arrangements.lateness { latenessProblems.append(message) }
        outcomes.append(
          add(entries, of: .student(index), named: student.displayName, arrangements, latenessOf: .student(sender)))
      } else {
        _ = history.update(.student(index), attempts: [], latenessOf: nil)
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
    let unmatched = entries.filter(\.students.isEmpty)
    var authors = Dictionary(grouping: unmatched) { Owner($0.author) }
    for attempts in unmatched.compactMap({ authors.removeValue(forKey: Owner($0.author)) }) {
      let first = rows.count
      let owner = Owner(attempts[0].author)
      let arrangements = manual?.arrangements(of: owner) ?? Arrangements()
      _ = add(attempts, of: owner, named: attempts[0].author.student, arrangements, latenessOf: owner)
      guard roster != nil else { continue }
      for index in first..<rows.count { rows[index].remarks.append(attempts[0].mismatch ?? "excluded by the settings") }
    }
  }

  /// Adds the rows for the submissions of one student, and returns the student's outcome.
  private mutating func add(
    _ entries: [Entry], of owner: Owner, named student: String, _ arrangements: Arrangements, latenessOf sender: Owner
  ) -> Outcome {
    let points = manual?[owner] ?? ManualPoints()
    let stored = entries.compactMap(\.grade).sorted { $0.author.isBefore($1.author) }
    let ungraded = entries.first { $0.grade == nil }.map { "\($0.name) is not graded yet" }
    let counting = ungraded != nil ? nil : rule == .latest ? stored.possiblyLatest : stored
    let unconfirmed = history.update(owner, attempts: counting, latenessOf: settings.late == nil ? nil : sender)

    let applied = unconfirmed.isEmpty ? points : ManualPoints()
    let graded = stored.map(applied.releasing)
    let choice = AttemptChoice(
      among: graded.map { row($0, among: graded, of: student, arrangements, applied) }, by: rule)
    if graded.count > 1 { choices.append((student, choice)) }
    let best = choice.selected.max { ($0.result ?? -1) <= ($1.result ?? -1) }
    // An attempt without a conclusive grade might be the one that counts.
    let inconclusive = rule == .latest ? choice.conflict : graded.first(where: \.isInconclusive)?.reviewReason
    let pending = points.isPending && best?.result != nil ? "the answers have no points in \(ManualFile.name)" : nil
    let reasons =
      ungraded.map { [$0] }
      ?? [inconclusive ?? best?.grade?.reviewReason, pending, best?.latenessQuestion].compactMap(\.self) + unconfirmed
    let reason = reasons.joined(separator: ". Also, ")

    let selected = choice.selected.isEmpty ? [Row(student: student, manual: points)] : choice.selected
    for var row in selected {
      if let reason = reasons.isEmpty ? row.latenessQuestion ?? row.grade?.reviewReason : reason {
        if row.result != nil { row.remarks.append(reason) }
        row.result = nil
        row.noResultReason = reason
      }
      rows.append(row)
    }
    guard reasons.isEmpty, let result = best?.result else { return .review(reason) }
    return .mark(result)
  }
}

extension [Gradebook.Row] {
  /// Whether a submission counts for some students, but none of them has a mark.
  var areHeld: Bool { !isEmpty && allSatisfy { $0.result == nil } }

  /// Whether one page can explain the marks of all these teammates without revealing anything about one of them.
  var haveSameFeedback: Bool { allSatisfy { $0.result == self[0].result && $0.manual == self[0].manual } }
}

extension Gradebook.Entry {
  /// The students that the submission's name refers to, without their teammates.
  var students: Set<Int> { match.students }

  /// Why the submission matches nobody; nil if it matches, or the settings exclude it.
  var mismatch: String? { if case .unmatched(let reason, _) = match { reason } else { nil } }

  var isUnlistedInGradescope: Bool { mismatch == RosterMatcher.notInGradescope }
}
