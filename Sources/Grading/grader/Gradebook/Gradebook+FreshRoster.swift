import Console

extension Gradebook {
  /// Refuses a roster that lacks a lateness or team column of the previous one, unless its values are known otherwise.
  ///
  /// - Parameter path: the grade folder's copy of the previous roster.
  func requireColumns(of previous: Roster, at path: String) throws {
    guard let roster, let matcher else { return }
    let headings = roster.file.headings.map(\.key)
    func isDropped(_ column: Int) -> Bool { !headings.contains(previous.file.headings[column].key) }
    // Moodle writes the status itself, and a worksheet's language may change.
    let lateColumn = previous.columns.lateness.first {
      $0 != previous.columns.status && isDropped($0) && settings.late != nil
    }
    let teamColumn = previous.columns.group.flatMap { isDropped($0) ? $0 : nil }
    guard lateColumn != nil || teamColumn != nil else { return }

    var lost: [Int: [String]] = [:]
    for (index, old) in previous.students.enumerated() {
      let names = previous.identifiers(of: index) + old.names
      guard let student = names.lazy.map({ matcher.match(name: $0).students }).first(where: { $0.count == 1 })?.first
      else { continue }
      if let lateColumn, !previous.cell(old.rows[0], lateColumn).isBlank,
        !keeps(previous.lateness(of: old), of: student)
      {
        lost[lateColumn, default: []].append(old.displayName)
      }
      if let teamColumn, !old.groups.isEmpty, roster.students[student].groups.isEmpty,
        arrangements(of: student).team == nil
      {
        lost[teamColumn, default: []].append(old.displayName)
      }
    }
    guard let (column, students) = lost.min(by: { $0.key < $1.key }) else { return }
    let heading = previous.file.headings[column]
    let isTeam = column == teamColumn
    // The heading states the unit of the lateness.
    let latenessColumn = Lateness.isHeading(heading) ? heading.quoted : "\"days late\", as days,"
    let destination = isTeam ? "\"team\"" : latenessColumn
    throw CommandError.usage(
      "\(roster.file.name) lacks the column \(heading.quoted), which the last roster had, with values for"
        + " \(shortList(students)). Copy them from \(path) to a column \(destination) in \(ManualFile.name), where they"
        + " outlast any roster. To discard them instead, set \"columns\": { \"\(isTeam ? "group" : "late")\": null }")
  }

  /// Whether the instructor has restated a student's lateness, or the new roster agrees with it.
  private func keeps(_ lateness: Lateness, of student: Int) -> Bool {
    let entered = entered(for: student)
    let grace = settings.late?.graceMinutes ?? 0
    let previousDays = lateness.days(graceMinutes: grace)
    let isRestated = entered.lateness != .blank || (entered.extensionDays != nil && previousDays == 0)
    return isRestated || arrangements(of: student).lateness.days(graceMinutes: grace) == previousDays
  }
}
