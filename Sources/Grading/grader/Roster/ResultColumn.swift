import Console

/// The roster column that receives the marks, and the maximum that they are scaled to.
struct ResultColumn {
  /// Equal to the number of headings if the column has to be added.
  let index: Int
  let heading: String
  let isNew: Bool
  let maxPoints: Double
  /// Whether neither the roster nor the instructor states the maximum, so that the marks are percentages.
  let isMaximumAssumed: Bool
  /// The columns that state the maximum, if any do.
  let maximumColumns: [Int]

  private static let defaultHeading = "Raft"

  /// - Parameter points: the maximum that the instructor has specified, if any.
  init(in file: RosterFile, _ columns: RosterColumns, settings: GradeSettings, points: Double?) throws {
    let existing = try settings.column.map { try Self.find($0, in: file, columns) } ?? Self.findDefault(file, columns)
    index = existing ?? file.headings.count
    heading = existing.map { file.headings[$0] } ?? settings.column ?? Self.defaultHeading
    isNew = existing == nil
    let inputs =
      columns.identities.map(\.column) + columns.lateness + [columns.group, columns.assignment].compactMap(\.self)
    guard !inputs.contains(index) else {
      throw CommandError.usage(
        "\(file.name): the marks would overwrite \(heading.quoted), which is needed to compute them")
    }
    let parsedHeading = ResultHeading(heading)
    guard parsedHeading.takesPoints else {
      throw CommandError.usage("\(file.name): \(heading.quoted) does not hold points; set \"column\" to a numeric one")
    }
    try Self.checkQuestions(in: file, columns, for: heading)
    // In Gradescope's export of a course, an assignment's title may look like a maximum.
    let written = columns.layout == .gradescope && !Self.isQuestion(heading) ? nil : parsedHeading.maximum
    let isInColumn = written == nil && columns.pointsRow == nil
    maximumColumns = isInColumn ? try Self.maximumColumns(of: index, heading, in: file, columns) : []
    let rows = file.table.rows
    let inColumns = maximumColumns.flatMap { column in columns.studentRows.map { rows[$0][column] } }
    let inRow = columns.pointsRow.map { Array(rows[$0].dropFirst(existing ?? .max).prefix(1)) }
    let cells = inRow ?? written.map { [$0] } ?? inColumns
    let stated = try Self.maximum(in: cells, of: heading, in: file, points: points)
    if let stated, let points, stated != points {
      throw CommandError.usage("--points is \(points.compact), but the maximum in \(file.name) is \(stated.compact)")
    }
    let hasMaximum = stated != nil || points != nil
    guard hasMaximum || !parsedHeading.needsMaximum || isNew || columns.layout == .canvas else {
      throw CommandError.usage("\(file.name) does not state the maximum of \(heading.quoted); specify it with --points")
    }
    isMaximumAssumed = stated == nil && points == nil
    maxPoints = stated ?? points ?? 100
  }

  /// The column that the settings name; nil if it may be added. A learning system's export already has the column.
  private static func find(_ wanted: String, in file: RosterFile, _ columns: RosterColumns) throws -> Int? {
    if let column = try lookUp(wanted, in: file) { return column }
    let titles = file.headings.map { ResultHeading($0).title }
    let similar = Spelling.nearest(to: wanted, among: titles)
    let isMisspelled = similar?.filter(\.isNumber) == wanted.filter(\.isNumber)
    let isExport = columns.layout == .canvas ? titles != file.headings : columns.layout != .list
    guard !isExport, !isMisspelled, wanted.canvasAssignment == nil else { throw file.missing(wanted) }
    return nil
  }

  private static func findDefault(_ file: RosterFile, _ columns: RosterColumns) throws -> Int? {
    let keys = file.headings.map(\.key)
    switch columns.layout {
    case .moodle:
      // In an unknown language, the grade is the column before the maximum.
      let beforeMaximum = RosterColumns.maxGradeColumn(in: file.table.rows[...]).map { $0 - 1 }
      let column = keys.firstIndex(where: RosterTerms.grade.contains) ?? beforeMaximum
      guard let column else {
        throw CommandError.usage(
          "\(file.name) has no known grade column; name it in the settings: { \"column\": \"…\" }")
      }
      return column
    case .gradescope: return try lookUp("Total Score", in: file) ?? lookUp(defaultHeading, in: file)
    case .canvas: return try lookUp(defaultHeading, in: file)
    case .brightspace:
      if let column = try lookUp(defaultHeading, in: file) { return column }
      throw CommandError.usage(
        "\(file.name) has the columns \(listed(file.headings.map(\.quoted))); name the grade item for the marks in the"
          + " settings: { \"column\": \"…\" }")
    case .list: return try lookUp("Grade", in: file) ?? lookUp(defaultHeading, in: file)
    }
  }

  /// The column with this heading, or with this assignment title.
  private static func lookUp(_ wanted: String, in file: RosterFile) throws -> Int? {
    if file.headings.contains(where: { $0.words == wanted.words }) { return try file.column(wanted) }
    let titled = file.headings.filter { $0.key == wanted.key || ResultHeading($0).title.key == wanted.key }
    let numeric = titled.filter { ResultHeading($0).takesPoints }
    let found = numeric.isEmpty ? titled : numeric
    guard found.count <= 1 else {
      throw CommandError.usage(
        "\(file.name) has the columns \(listed(found.map(\.quoted))); set \"column\" to the full heading of one")
    }
    return try found.first.map(file.column)
  }

  private static func isQuestion(_ heading: String) -> Bool { heading.contains(/^\d[\d.]*: .*\([\d.,]+ pts\)/) }

  /// Gradescope's total includes the points for the questions that were marked there.
  private static func checkQuestions(in file: RosterFile, _ columns: RosterColumns, for heading: String) throws {
    let questions = file.headings.filter(isQuestion)
    guard columns.layout == .gradescope, questions.count > 1, !questions.contains(heading) else { return }
    throw CommandError.usage(
      "\(file.name): \(heading.quoted) would lose the points for other questions; name the code's question in the"
        + " settings, as in { \"column\": \(questions[0].quoted) }")
  }

  /// The column that belongs to the marks, or else all columns that state a maximum. Those then have to agree.
  private static func maximumColumns(
    of index: Int, _ heading: String, in file: RosterFile, _ columns: RosterColumns
  ) throws -> [Int] {
    let keys = file.headings.map(\.key)
    let terms = RosterTerms.outOf.union(RosterTerms.maxGrade)
    if index + 1 < keys.count, terms.contains(keys[index + 1]) { return [index + 1] }
    if let own = keys.firstIndex(where: terms.map { heading.key + $0 }.contains) { return [own] }
    var found = keys.indices.filter { (columns.assignment == nil ? RosterTerms.maxGrade : terms).contains(keys[$0]) }
    if found.isEmpty, columns.layout == .moodle {
      found = RosterColumns.maxGradeColumn(in: file.table.rows[...]).map { [$0] } ?? []
      guard !found.isEmpty || !keys.contains(where: RosterTerms.scale.contains) else {
        throw CommandError.usage("\(file.name): the assignment uses a scale; set its grade type to points in Moodle")
      }
    }
    guard found.contains(index) else { return found }
    throw CommandError.usage("\(file.name): \(heading.quoted) contains the maximum, not marks")
  }

  private static func maximum(in cells: [String], of heading: String, in file: RosterFile, points: Double?) throws
    -> Double?
  {
    let values = cells.filter { !$0.isBlank }
    guard let first = values.first else { return nil }
    if let mismatch = values.first(where: { $0.number == nil || $0.number != first.number }) {
      let found = mismatch == first ? mismatch.quoted : "both \(first.quoted) and \(mismatch.quoted)"
      throw CommandError.usage("\(file.name): the maximum of \(heading.quoted) must be one number, but is \(found)")
    }
    // A Canvas assignment that is worth no points receives percentages.
    guard let number = first.number, number > 0 else { return nil }
    guard first.mayGroupThousands, number < 10, points != number else { return number }
    guard points != nil else {
      throw CommandError.usage(
        "\(file.name): the maximum of \(heading.quoted) is \(first.quoted), which may have decimals or a thousands"
          + " separator; specify it with --points")
    }
    return (number * 1000).rounded()
  }
}
