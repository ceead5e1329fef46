import Console

/// The students of a class, read from a learning system's export or from a table that was made by hand.
struct Roster {
  /// A student, who has several rows if the roster repeats them.
  struct Student {
    var rows: [Int]
    /// The full names in the student's name columns.
    let names: [String]
    let displayName: String
    var groups: [String]
    /// The group whose members share a submission.
    var team: String?
  }

  let file: RosterFile
  let columns: RosterColumns
  let result: ResultColumn
  private(set) var students: [Student] = []
  private let graceMinutes: Double

  init(_ file: RosterFile, settings: GradeSettings, points: Double? = nil) throws {
    self.file = file
    graceMinutes = settings.late?.graceMinutes ?? 0
    columns = try RosterColumns(of: file, settings: settings)
    result = try ResultColumn(in: file, columns, settings: settings, points: points)
    var known: [[String]: Int] = [:]
    for row in columns.studentRows {
      try checkIdentifiers(in: row)
      let student = student(in: row)
      guard let index = known[signature(of: row)] else {
        known[signature(of: row)] = students.count
        students.append(student)
        continue
      }
      try merge(student, into: index)
    }
    guard !students.isEmpty else { throw CommandError.usage("the roster \(file.name) has a header, but no students") }
  }

  func cell(_ row: Int, _ column: Int) -> String {
    column < file.headings.count ? file.table.rows[row][column].trimmed : ""
  }

  /// The values of a student in the identity columns of one kind.
  func values(of student: Student, _ kind: RosterColumns.Identity) -> [String] { values(in: student.rows, kind) }

  private func values(in rows: [Int], _ kind: RosterColumns.Identity) -> [String] {
    columns.identities.filter { $0.kind == kind }.flatMap { identity in rows.map { cell($0, identity.column) } }
      .filter { kind.isName ? !$0.key.isEmpty : !$0.isPlaceholder }
  }

  /// The values that identify a student in any export, so not the number of a submission.
  func identifiers(of index: Int) -> [String] {
    [.account, .studentNumber, .login, .email, .participant].flatMap { values(of: students[index], $0) }
  }

  /// The student's names, even if the settings say to match on other columns.
  func writtenNames(of student: Student) -> [String] {
    let parts = columns.detectedIdentities.filter(\.kind.isName).map { cell(student.rows[0], $0.column) }
    let name = parts.joined(separator: " ")
    return student.names.isEmpty && !name.key.isEmpty ? [name] : student.names
  }

  // MARK: Students

  private func checkIdentifiers(in row: Int) throws {
    let numbers = values(in: [row], .account) + values(in: [row], .studentNumber) + values(in: [row], .submission)
    guard let rounded = numbers.first(where: { $0.contains("+") && $0.contains(/^[\d.,]+[eE]\+\d+$/) }) else { return }
    throw CommandError.usage(
      "\(file.name), line \(file.table.lines[row]): a spreadsheet has rounded an ID to \(rounded.quoted); use the"
        + " original export, or format the column as text")
  }

  private func student(in row: Int) -> Student {
    var first = values(in: [row], .firstName)
    var last = values(in: [row], .lastName)
    var full = values(in: [row], .name)
    // Beside "Vorname", "Name" is the last name; beside "Cognome", "Nome" is the first name.
    if first.isEmpty != last.isEmpty, let other = full.first, !other.words.contains((first + last)[0].key) {
      if first.isEmpty { first = [full.removeFirst()] } else { last = [full.removeFirst()] }
    }
    let joined = (first + last).joined(separator: " ")
    let hasBothParts = !first.isEmpty && !last.isEmpty
    let usesJoinedName = !joined.isEmpty && (full.isEmpty || hasBothParts)
    let names = usesJoinedName ? full + [joined] : full
    let identifiers = columns.identities.map { cell(row, $0.column) }.filter { !$0.isEmpty }
    let group = columns.group.map { cell(row, $0) } ?? ""
    let groups = columns.groupsAreTeams ? [group] : group.split(separator: ",").map(\.trimmed)
    let named = groups.filter(Self.namesGroup)
    let partners = columns.layout == .gradescope ? values(in: [row], .submission).first.map { "submission \($0)" } : nil
    return Student(
      rows: [row], names: names, displayName: (names + identifiers)[0], groups: named,
      team: (columns.groupsAreTeams ? named.first : nil) ?? partners)
  }

  static func namesGroup(_ cell: String) -> Bool { !cell.isPlaceholder && !RosterTerms.noTeam.contains(cell.key) }

  /// A roster's `0` counts as no team, but may be the name of one.
  func mayBeInTeamZero(_ index: Int) -> Bool {
    columns.groupsAreTeams && columns.group.map { cell(students[index].rows[0], $0) } == "0"
  }

  /// Moves a student to a team, or out of any.
  mutating func assign(_ index: Int, to team: String?) {
    let student = students[index]
    students[index].groups = student.groups.filter { $0 != student.team } + (team.map { [$0] } ?? [])
    students[index].team = team
  }

  /// What two rows of the same student have in common. They need an identifier, because names are not unique.
  private func signature(of row: Int) -> [String] {
    let hasIdentifier = columns.identities.contains { !$0.kind.isName && !cell(row, $0.column).isPlaceholder }
    guard hasIdentifier else { return ["", "row \(row)"] }
    return columns.identities.map { column, kind in
      kind.isName ? cell(row, column).words.sorted().joined() : cell(row, column).lowercased()
    }
  }

  private mutating func merge(_ repeated: Student, into index: Int) throws {
    let student = students[index]
    let others = repeated.groups.filter { !student.groups.map(\.groupKey).contains($0.groupKey) }
    guard !columns.groupsAreTeams || student.groups.isEmpty || others.isEmpty else {
      throw CommandError.usage(
        "\(file.name), \(lines(student.rows + repeated.rows)): \(student.displayName.quoted) is in the groups"
          + " \(listed((student.groups + others).map(\.quoted))); keep one, or set \"columns\": { \"group\": null }")
    }
    students[index].rows += repeated.rows
    students[index].groups += others
    students[index].team = student.team ?? repeated.team
  }

  /// The position of rows in the file, for messages.
  func lines(_ rows: [Int]) -> String {
    "\(rows.count == 1 ? "line" : "lines") \(listed(rows.map { file.table.lines[$0] }))"
  }

  // MARK: The roster's data about a submission

  /// The lateness of a student's submission. The reason for `unknown` is a complete message.
  func lateness(of student: Student) -> Lateness {
    for column in columns.lateness {
      let heading = file.headings[column]
      let stated = student.rows.compactMap { row -> Lateness? in
        let text = cell(row, column)
        let lateness =
          column == columns.status ? Lateness(status: text) : Lateness(text, heading: heading)
        guard case .unknown(let reason) = lateness else { return lateness == .blank ? nil : lateness }
        return .unknown("\(file.name), \(lines([row])): \(text.quoted) in column \(heading.quoted) \(reason)")
      }
      guard let first = stated.first else { continue }
      if let days = first.days(graceMinutes: graceMinutes),
        stated.contains(where: { $0.days(graceMinutes: graceMinutes) != days })
      {
        return .unknown("\(file.name), \(lines(student.rows)): \(heading.quoted) differs for the same student")
      }
      return first
    }
    return .blank
  }

  /// What tells a student's submissions apart: Gradescope's ID, or Moodle's first date after the grade.
  func submissionStamp(of student: Student) -> String? {
    columns.dates.first { $0 > result.index }.map { cell(student.rows[0], $0).key }
      ?? values(of: student, .submission).first
  }

  /// Why a student without a graded submission must not get a zero; nil if the work is simply missing.
  func exemptionReason(of student: Student) -> String? {
    let statuses = columns.status.map { column in student.rows.map { cell($0, column) } } ?? []
    if statuses.contains(where: { MoodleStatus($0).hasExtension }) { return "has an extension" }
    if let status = statuses.first(where: { !$0.isEmpty && !MoodleStatus($0).isUnsubmitted }) {
      return "the roster's status is \(status.quoted)"
    }
    return values(of: student, .submission).first.map { "the roster lists submission \($0.quoted)" }
  }
}
