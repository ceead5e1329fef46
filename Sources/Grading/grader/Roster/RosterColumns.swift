import Console

/// The role of each column of a roster, from its heading or from the settings. Cells of other columns are never read.
struct RosterColumns {
  /// The kind of export.
  enum Layout: String {
    case canvas = "Canvas gradebook"
    case moodle = "Moodle grading worksheet"
    case gradescope = "Gradescope export"
    case brightspace = "Brightspace gradebook"
    case list = "student list"
  }

  /// How a column identifies students.
  enum Identity {
    /// Moodle's "Participant 501", in any language. The number is only valid for one assignment.
    case participant
    case account, studentNumber, login, email, name, firstName, lastName, submission

    var isName: Bool { [.name, .firstName, .lastName].contains(self) }
  }

  let layout: Layout
  private(set) var identities: [(column: Int, kind: Identity)]
  /// The columns whose headings identify students, regardless of the settings.
  let detectedIdentities: [(column: Int, kind: Identity)]
  private(set) var group: Int?
  /// Whether one member's submission counts for the whole group.
  private(set) var groupsAreTeams = true
  /// The columns that state lateness. The first one that is not empty in a row applies.
  private(set) var lateness: [Int] = []
  /// Moodle's submission status.
  let status: Int?
  /// The dates in a Moodle worksheet, such as "Last modified (submission)" in any language.
  private(set) var dates: [Int] = []
  /// The row that states the maximum of each assignment.
  private(set) var pointsRow: Int?
  private(set) var studentRows: [Int] = []
  /// The column that names each row's assignment.
  private(set) var assignment: Int?

  init(of file: RosterFile, settings: GradeSettings) throws {
    let rows = file.table.rows[...]
    let keys = file.headings.map(\.key)
    let known = Self.identities(in: rows)
    pointsRow = rows.dropFirst().prefix(3).firstIndex { $0.contains { $0.key == "pointspossible" } }
    if known.first?.kind == .participant {
      layout = .moodle
    } else if pointsRow != nil || keys.contains("sisloginid") || keys.contains("sisuserid")
      || keys.starts(with: ["student", "id"]) && file.headings.contains(where: { $0.canvasAssignment != nil })
    {
      layout = .canvas
    } else if keys.contains("endoflineindicator") {
      layout = .brightspace
    } else if keys.contains("sid"), keys.contains(where: { $0.hasSuffix("maxpoints") }) {
      layout = .gradescope
    } else {
      layout = .list
    }
    identities = known
    detectedIdentities = known
    status = layout == .moodle ? keys.firstIndex(where: RosterTerms.status.contains) : nil
    if !settings.identityHeadings.isEmpty { try useIdentities(of: settings, in: file) }
    findRows(in: file)
    dates = (layout == .moodle ? Array(keys.indices) : []).filter { column in
      file.headings[column].contains(where: "(（".contains)
        || studentRows.allSatisfy { rows[$0][column].trimmed.contains(/^-$|\d{4}.*\d[:.]\d\d/) }
    }
    try selectAssignment(settings.assignment, in: file)
    try findGroup(in: file, settings)
    // Without a late rule, lateness only appears in remarks, and is not worth a refusal.
    do { try findLateness(in: file, settings) } catch  where settings.late == nil && settings.lateColumn == nil {}
  }

  private mutating func useIdentities(of settings: GradeSettings, in file: RosterFile) throws {
    let known = identities
    let ids = try settings.idColumns.map(file.column).map { column in
      (column, known.first { $0.column == column && !$0.kind.isName }?.kind ?? .account)
    }
    let names = try settings.nameColumns.map(file.column)
    let nameIdentities = names.map { column -> (Int, Identity) in
      guard names.count > 1 else { return (column, .name) }
      return (column, column == names[0] ? .firstName : .lastName)
    }
    identities = ids + nameIdentities
  }

  /// Leaves out headers, which joined exports repeat, totals, and Canvas's rows for points and posting policies.
  private mutating func findRows(in file: RosterFile) {
    let rows = file.table.rows
    let headings = file.headings
    if layout == .canvas, pointsRow == nil, let id = identities.first(where: { $0.kind == .account })?.column {
      // Its label may be translated, but it is at the top, has no ID, and has a number for an assignment.
      pointsRow = rows.prefix(3).firstIndex { row in
        row[id].trimmed.isEmpty && zip(headings, row).contains { $0.canvasAssignment != nil && $1.number != nil }
      }
    }
    if layout == .list {
      pointsRow = rows.indices.dropFirst().first { row in
        let cells = identities.map { rows[row][$0.column].key }.filter { !$0.isEmpty }
        return cells.count == 1 && RosterTerms.maximumRow.contains(cells[0])
      }
    }
    studentRows = rows.indices.filter { row in
      let cells = identities.map { (key: rows[row][$0.column].key, heading: headings[$0.column].key) }
        .filter { !$0.key.isEmpty }
      let isLabel =
        cells.allSatisfy { $0.key == $0.heading }
        || RosterTerms.summary.contains(cells[0].key) && cells.dropFirst().allSatisfy(\.key.isDigits)
      guard row != pointsRow, !isLabel else { return false }
      return layout != .moodle || rows[row].contains { $0.participant != nil }
    }
  }

  /// Leaves out the rows of other assignments.
  private mutating func selectAssignment(_ wanted: String?, in file: RosterFile) throws {
    assignment = assignmentColumn(in: file, isExpected: wanted != nil)
    guard let column = assignment else {
      if wanted == nil { return }
      throw CommandError.usage("the settings name an assignment, but \(file.name) has no column \"assignment\"")
    }
    let rows = Dictionary(grouping: studentRows) { file.table.rows[$0][column].groupKey }.filter { !$0.key.isEmpty }
    guard !studentRows.isEmpty, wanted != nil || rows.count > 1 else { return }
    guard let selected = wanted.flatMap({ rows[$0.groupKey] }) else {
      let names = rows.values.map { file.table.rows[$0[0]][column].quoted }.sorted()
      throw CommandError.usage(
        "\(file.name) has rows for \(listed(names)) in column \(file.headings[column].quoted); choose the rows for the"
          + " marks in the settings: { \"assignment\": \"NAME\" }")
    }
    studentRows = selected
  }

  private func assignmentColumn(in file: RosterFile, isExpected: Bool) -> Int? {
    let rows = studentRows.map { file.table.rows[$0] }
    let keys = file.headings.map(\.key)
    let students = Dictionary(grouping: rows) { row in identities.map { row[$0.column].trimmed } }.values
    let candidates = [RosterTerms.assignment, RosterTerms.possibleAssignment].flatMap { terms in
      keys.indices.filter { terms.contains(keys[$0]) }
    }
    return candidates.first { column in
      // A column named "Assignment" may also hold the marks.
      let hasTitles = rows.allSatisfy { $0[column].number == nil && $0[column].key.count > 2 }
      if isExpected || (hasTitles && RosterTerms.assignment.contains(keys[column])) { return true }
      return students.contains { rowsOfStudent in
        let titles = Set(rowsOfStudent.map { $0[column].groupKey }).subtracting([""])
        return titles.count > 1
      }
    }
  }

  private mutating func findGroup(in file: RosterFile, _ settings: GradeSettings) throws {
    if let named = settings.groupColumn {
      group = try named.map(file.column)
      return
    }
    group = try file.onlyColumn(for: "group") { RosterTerms.team.contains($0.key) }
    guard group == nil else { return }
    group = file.headings.firstIndex { RosterTerms.courseGroups.contains($0.key) }
    groupsAreTeams = false
  }

  private mutating func findLateness(in file: RosterFile, _ settings: GradeSettings) throws {
    if let named = settings.lateColumn {
      lateness = try named.map { [try file.column($0)] } ?? []
      return
    }
    // Gradescope's export of a whole course has one lateness column per assignment.
    let assignmentKey = settings.column.map { $0.key + "latenesshms" }
    let explicit = try file.onlyColumn(for: "late") { Lateness.isHeading($0) || $0.key == assignmentKey }
    lateness = [explicit, status].compactMap(\.self)
    guard explicit == nil else { return }
    let ambiguous = file.headings.filter { heading in
      let isAssignment = heading.canvasAssignment != nil && heading.words.compactMap(RosterTerms.seconds).isEmpty
      return !isAssignment && heading.words.contains { RosterTerms.late.contains($0) || $0 == "slip" }
    }
    guard ambiguous.isEmpty else { throw file.ambiguity(of: ambiguous, for: "late") }
  }

  // MARK: Recognizing a header

  /// How many headings of the first row are known; 0 unless one of them identifies students.
  static func knownHeadingCount(in rows: ArraySlice<[String]>, _ settings: GradeSettings) -> Int {
    let headings = rows.first ?? []
    let named = Set(settings.identityHeadings.map(\.key))
    guard named.isEmpty || headings.contains(where: { named.contains($0.key) }) else { return 0 }
    let identities = identities(in: rows).count + headings.count { named.contains($0.key) }
    return identities == 0 ? 0 : identities + headings.count { RosterTerms.team.contains($0.key) }
  }

  private static func identities(in rows: ArraySlice<[String]>) -> [(column: Int, kind: Identity)] {
    let terms: [(headings: Set<String>, kind: Identity)] = [
      (RosterTerms.account, .account), (RosterTerms.studentNumber, .studentNumber), (RosterTerms.login, .login),
      (RosterTerms.email, .email), (RosterTerms.name, .name), (RosterTerms.firstName, .firstName),
      (RosterTerms.lastName, .lastName), (RosterTerms.submission, .submission),
    ]
    let participant = participantColumn(in: rows)
    let others = (rows.first ?? []).enumerated().compactMap { column, heading -> (column: Int, kind: Identity)? in
      let key = heading.key
      guard column != participant, let term = terms.first(where: { $0.headings.contains(key) }) else { return nil }
      return (column, term.kind)
    }
    guard let participant else { return others }
    // In an unknown language, the name is in the next column. With blind marking, that holds a repeated status instead.
    let isNextName = !others.contains(where: \.kind.isName) && containsNames(column: participant + 1, in: rows)
    return [(participant, .participant)] + (isNextName ? [(participant + 1, .name)] : []) + others
  }

  /// Whether a column appears to contain full names: mostly distinct cells of several words, without digits or `@`.
  private static func containsNames(column: Int, in rows: ArraySlice<[String]>) -> Bool {
    guard let headings = rows.first, column < headings.count else { return false }
    guard !RosterTerms.status.contains(headings[column].key) else { return false }
    let cells = rows.dropFirst().compactMap { $0.dropFirst(column).first }
    guard Set(cells).count * 2 > cells.count else { return false }
    return cells.allSatisfy { cell in cell.words.count > 1 && !cell.contains { $0.isNumber || $0 == "@" } }
  }

  /// Whether a row starts like a header.
  static func startsLikeHeader(_ row: [String]) -> Bool { identities(in: [Array(row.prefix(2))]).count == 2 }

  /// The column in which every student has the same word followed by a number. If the word is not known, the table must
  /// also have the shape of a worksheet.
  private static func participantColumn(in rows: ArraySlice<[String]>) -> Int? {
    let first = rows.dropFirst().prefix(3).first { $0.contains { $0.participant != nil } }
    guard let headings = rows.first, let first else { return nil }
    let column = first.indices.first { column in
      guard let word = first[column].participant?.word else { return false }
      return RosterTerms.participant.contains(word) || column == 0 && maxGradeColumn(in: rows) != nil
    }
    guard let column, column < headings.count, headings[column].participant == nil else { return nil }
    let word = first[column].participant?.word
    let cells = rows.filter { $0 != headings }.map { column < $0.count ? $0[column] : "" }
    guard !RosterTerms.participant.contains(word ?? "") else { return column }
    let isOtherIdentity = [RosterTerms.name, RosterTerms.login, RosterTerms.studentNumber]
      .contains { $0.contains(headings[column].key) }
    return !isOtherIdentity && cells.allSatisfy { $0.participant?.word == word } ? column : nil
  }

  /// The column with a worksheet's maximum grade, in any language: the last one that has the same number with two
  /// decimals in every row, and follows a column of grades.
  static func maxGradeColumn(in rows: ArraySlice<[String]>) -> Int? {
    guard let headings = rows.first, let first = rows.dropFirst().first else { return nil }
    return first.indices.dropFirst(2).last { column in
      let maximum = first[column]
      guard column < headings.count, maximum.trimmed.wholeMatch(of: /[1-9]\d*[.,]\d\d/) != nil else { return false }
      return rows.allSatisfy { row in
        guard row != headings else { return true }
        guard column < row.count, row[column] == maximum else { return false }
        let grade = row[column - 1]
        return grade.isBlank || grade.number != nil
      }
    }
  }
}

extension String {
  /// The parts of an identifier such as "Participant 501" or "Teilnehmer/in501".
  var participant: (word: String, number: String)? {
    let key = key
    let word = key.prefix { !$0.isNumber || !$0.isASCII }
    let number = key.dropFirst(word.count)
    return word.count >= 3 && number.isDigits ? (String(word), String(number)) : nil
  }

  /// The title in a Canvas assignment's heading, "Raft (7002)".
  var canvasAssignment: String? { trimmed.wholeMatch(of: /(.+?)\s*[(（]\d+[)）]/).map { String($0.1) } }
}
