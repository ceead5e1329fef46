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

  private static let defaultHeading = "Raft"

  /// - Parameter points: the maximum that the instructor has specified, if any.
  init(in file: RosterFile, _ columns: RosterColumns, settings: GradeSettings, points: Double?) throws {
    let existing = try settings.column.map { try Self.find($0, in: file, columns) } ?? Self.findDefault(file, columns)
    index = existing ?? file.headings.count
    heading = existing.map { file.headings[$0] } ?? settings.column ?? Self.defaultHeading
    isNew = existing == nil
    let inputs = columns.identities.map(\.column) + columns.lateness + [columns.group].compactMap(\.self)
    guard !inputs.contains(index) else {
      throw CommandError.usage(
        "\(file.name): the marks would overwrite \(heading.quoted), which is needed to compute them")
    }
    let stated = try Self.statedMaximum(of: index, heading, in: file, columns)
    if let stated, let points, stated != points {
      throw CommandError.usage("--points is \(points.compact), but the maximum in \(file.name) is \(stated.compact)")
    }
    guard stated ?? points != nil || !heading.key.hasSuffix("real") else {
      throw CommandError.usage("\(file.name) does not state the maximum of \(heading.quoted); specify it with --points")
    }
    isMaximumAssumed = stated == nil && points == nil
    maxPoints = stated ?? points ?? 100
  }

  /// The column that the settings name; nil if it may be added. A learning system's export already has the column.
  private static func find(_ wanted: String, in file: RosterFile, _ columns: RosterColumns) throws -> Int? {
    if let column = try lookUp(wanted, in: file) { return column }
    let titles = file.headings.map(\.assignmentTitle)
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
    case .list: return try lookUp("Grade", in: file) ?? lookUp(defaultHeading, in: file)
    }
  }

  /// The column with this heading, or with this assignment title.
  private static func lookUp(_ wanted: String, in file: RosterFile) throws -> Int? {
    if file.headings.contains(where: { $0.words == wanted.words }) { return try file.column(wanted) }
    let found = file.headings.filter { $0.key == wanted.key || $0.assignmentTitle.key == wanted.key }
    guard found.count <= 1 else {
      throw CommandError.usage(
        "\(file.name) has the columns \(listed(found.map(\.quoted))); set \"column\" to the full heading of one")
    }
    return try found.first.map(file.column)
  }

  private static func statedMaximum(
    of index: Int, _ heading: String, in file: RosterFile, _ columns: RosterColumns
  ) throws -> Double? {
    let rows = file.table.rows
    let cells: [String]
    if let points = columns.pointsRow.map({ rows[$0] }) {
      cells = index < points.count ? [points[index]] : []
    } else if let blackboard = heading.firstMatch(of: /\[Total Pts: *(?:up to )?([\d.,]+)/) {
      cells = [String(blackboard.1)]
    } else {
      let keys = file.headings.map(\.key)
      let next = index + 1 < keys.count && RosterTerms.outOf.contains(keys[index + 1]) ? index + 1 : nil
      let shaped = columns.layout == .moodle ? RosterColumns.maxGradeColumn(in: rows[...]) : nil
      let column =
        next ?? keys.firstIndex(of: heading.key + "maxpoints") ?? keys.firstIndex(where: RosterTerms.maxGrade.contains)
        ?? shaped
      guard column != nil || columns.layout != .moodle || !keys.contains(where: RosterTerms.scale.contains) else {
        throw CommandError.usage("\(file.name): the assignment uses a scale; set its grade type to points in Moodle")
      }
      guard column != index else {
        throw CommandError.usage("\(file.name): \(heading.quoted) contains the maximum, not marks")
      }
      cells = column.map { column in columns.studentRows.map { rows[$0][column] } } ?? []
    }
    let values = cells.filter { !$0.isBlank }
    guard let first = values.first else { return nil }
    if let odd = values.first(where: { $0.number == nil || $0.number != first.number }) {
      let found = odd == first ? odd.quoted : "both \(first.quoted) and \(odd.quoted)"
      throw CommandError.usage("\(file.name): the maximum of \(heading.quoted) must be one number, but is \(found)")
    }
    // A Canvas assignment that is worth no points receives percentages.
    return first.number.flatMap { $0 > 0 ? $0 : nil }
  }
}

extension String {
  /// A heading without what the gradebooks of Canvas, Moodle and Blackboard add to an assignment's title.
  fileprivate var assignmentTitle: String {
    let moodle = wholeMatch(of: /[^:]+: (.+) \(Real\)/)?.1
    let blackboard = wholeMatch(of: /(.+?) *\[Total Pts:.*/)?.1
    return canvasAssignment ?? (moodle ?? blackboard).map(String.init) ?? self
  }
}
