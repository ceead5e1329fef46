/// What the instructor has entered about a student's deadline and team. It overrides the roster, and outlasts it.
struct Arrangements: Equatable {
  /// The time from the original deadline to the submission.
  var lateness = Lateness.blank
  var extensionDays: Int?
  /// The name of the team, or `none` for a student who works alone.
  var team: String?

  var isBlank: Bool { self == Arrangements() }

  /// Whether a cell says that the student works alone. Any other text is the name of a team, even `0`.
  static func isNone(_ team: String) -> Bool { team.isBlank && ["", "none", "na"].contains(team.key) }
}

extension Gradebook {
  /// The entries in `manual.csv` for a student on the roster, with the roster's lateness if it has none.
  func arrangements(of student: Int) -> Arrangements {
    var arrangements = entered(for: student)
    if arrangements.lateness == .blank, let roster {
      arrangements.lateness = roster.lateness(of: roster.students[student])
    }
    return arrangements
  }

  /// The same for a student with these submissions, and the student whose lateness that is. If a teammate sent the
  /// latest, what was entered for them applies by default. So does their lateness on the roster, if the learning system
  /// does not know the team.
  func arrangements(of student: Int, for entries: [Entry]) -> (Arrangements, latenessOf: Int) {
    var result = arrangements(of: student)
    guard let latest = entries.max(by: { $0.author.isBefore($1.author) }), !latest.students.contains(student),
      let sender = latest.students.min()
    else { return (result, student) }
    let own = entered(for: student)
    let theirs = own.team == nil ? entered(for: sender) : arrangements(of: sender)
    let inheritsLateness = own.lateness == .blank && theirs.lateness != .blank
    if inheritsLateness { result.lateness = theirs.lateness }
    result.extensionDays = own.extensionDays ?? theirs.extensionDays
    return (result, inheritsLateness ? sender : student)
  }

  func entered(for student: Int) -> Arrangements { manual?.arrangements(of: .student(student)) ?? Arrangements() }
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
      for student in students { roster.assign(student, to: Arrangements.isNone(team) ? nil : team) }
    }
    return roster
  }
}
