/// What the instructor has entered about a student's deadline and team. It overrides the roster, and outlasts it.
struct Arrangements: Equatable {
  /// The time from the original deadline to the submission.
  var lateness = Lateness.blank
  var extensionDays: Int?
  /// The name of the team, or a placeholder such as `none` for a student who works alone.
  var team: String?

  var isBlank: Bool { self == Arrangements() }

  /// Combines two rows for one student; nil if both fill in the same column.
  func combined(with other: Arrangements) -> Arrangements? {
    guard lateness == .blank || other.lateness == .blank, extensionDays == nil || other.extensionDays == nil,
      team == nil || other.team == nil
    else { return nil }
    return Arrangements(
      lateness: lateness == .blank ? other.lateness : lateness, extensionDays: extensionDays ?? other.extensionDays,
      team: team ?? other.team)
  }
}

extension Roster {
  /// The roster with the teams that a manual file names.
  func withTeams(from file: ManualFile?) -> Roster {
    let rows = file?.rows.filter { $0.arrangements.team != nil } ?? []
    guard !rows.isEmpty else { return self }
    let matcher = RosterMatcher(self, authors: [])
    var roster = self
    for row in rows {
      guard case .students(let students) = matcher.match(name: row.student), let team = row.arrangements.team else {
        continue
      }
      for student in students { roster.assign(student, to: team) }
    }
    return roster
  }
}
