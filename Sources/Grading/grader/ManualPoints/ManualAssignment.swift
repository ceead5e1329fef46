import Console

/// The rows of `manual.csv`, matched to students.
struct ManualAssignment {
  enum Owner: Hashable {
    /// A position on the roster.
    case student(Int)
    /// The author of submissions that match nobody on a roster.
    case author(String, account: String?)

    init(_ author: Attempt) { self = .author(author.student, account: author.account) }
  }

  let file: ManualFile
  /// A message for each row that cannot be assigned.
  private(set) var problems: [String] = []
  private(set) var rows: [Owner: [ManualFile.Row]] = [:]

  init(_ file: ManualFile, owners: ManualOwners, matcher: RosterMatcher?) {
    self.file = file
    for row in file.rows {
      do throws(Unreadable) {
        for owner in try owners.owners(named: row.student) { try add(row, to: owner) }
        if row.arrangements.team != nil, matcher?.match(name: row.student).students.isEmpty != false {
          throw Unreadable("has a team, which needs a name or ID from a --roster")
        }
        try checkTeam(of: row)
      } catch {
        problems.append("\(file.path), line \(row.line): \(row.student.quoted) \(error.reason)")
      }
    }
  }

  func arrangements(of owner: Owner) -> Arrangements {
    let all = rows[owner, default: []].map(\.arrangements)
    return Arrangements(
      lateness: all.map(\.lateness).first { $0 != .blank } ?? .blank,
      extensionDays: all.compactMap(\.extensionDays).first, team: all.compactMap(\.team).first)
  }

  subscript(owner: Owner) -> ManualPoints {
    let all = rows[owner, default: []].map(\.points)
    return ManualPoints(
      answers: all.compactMap(\.answers).first, maxAnswers: file.maxAnswers,
      adjustment: all.compactMap(\.adjustment).first,
      comment: all.map(\.comment).filter { !$0.isEmpty }.joined(separator: "\n"))
  }

  /// Refuses a name that may mean that its students have no team, if they would share a mark.
  private func checkTeam(of row: ManualFile.Row) throws(Unreadable) {
    guard let team = row.arrangements.team, !Arrangements.isNone(team), !Roster.namesGroup(team) else { return }
    let members = file.rows.count { $0.arrangements.team?.groupKey == team.groupKey }
    guard team.key.isEmpty || members > (team.isDigits ? Gradebook.maxTeamSize : 1) else { return }
    throw Unreadable("has the team \(team.quoted), which may mean no team; write \"none\", or rename the team")
  }

  /// A student can have several rows, such as the team's answers and their own adjustment, unless they overlap.
  private mutating func add(_ row: ManualFile.Row, to owner: Owner) throws(Unreadable) {
    func filledColumns(_ row: ManualFile.Row) -> [Bool] {
      let (points, others) = (row.points, row.arrangements)
      return [points.answers, points.adjustment, others.lateness.seconds].map { $0 != nil }
        + [others.extensionDays != nil, others.team != nil]
    }
    for other in rows[owner, default: []]
    where zip(filledColumns(row), filledColumns(other)).contains(where: { $0 && $1 }) {
      throw Unreadable("already has an entry in the same column on line \(other.line); combine the rows")
    }
    rows[owner, default: []].append(row)
  }
}
