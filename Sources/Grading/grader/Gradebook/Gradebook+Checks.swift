import Console

/// The reasons for which a gradebook must not be written.
extension Gradebook {
  /// The largest group that is assumed to be a team. Larger ones are usually tutorials or sections.
  static let maxTeamSize = 6

  /// Refuses a gradebook whose marks would depend on a guess.
  func check(missing: MissingWork) throws {
    if let problems = manual?.problems, !problems.isEmpty {
      throw CommandError.usage(problems.prefix(10).joined(separator: "\n"))
    }
    guard let roster else {
      try settings.checkWithoutRoster()
      guard missing == .keep else {
        throw CommandError.usage("--missing zero needs a --roster that lists the students")
      }
      return try checkLatenessSource()
    }
    try checkAssignments()
    try checkAuthors()
    guard entries.contains(where: { !$0.students.isEmpty }) else {
      throw CommandError.usage(
        "no submission matches a student in \(roster.file.name). Check that it is the roster of this assignment, or"
          + " name its identity column in the settings: { \"columns\": { \"id\": \"HEADING\" } }")
    }
    try checkGradescopeExport(roster)
    try checkTeams(in: roster)
    try checkLatenessSource()
    if settings.late != nil, let problem = latenessProblems.first { throw CommandError.usage(problem) }
    if missing == .zero { try checkThatAllOwnersAreKnown() }
  }

  private func checkAssignments() throws {
    for (name, owner) in settings.submissions.sorted(by: { $0.key < $1.key }) {
      guard let entry = entries.first(where: { $0.name == name || $0.author.student == name }) else {
        throw CommandError.usage(
          "the settings name the submission \(name.quoted), which does not exist"
            + Spelling.suggestion(for: name, among: entries.map(\.name)).singleLine)
      }
      guard let owner, let reason = entry.mismatch else { continue }
      throw CommandError.usage("the settings assign \(name.quoted) to \(owner.quoted): \(reason)")
    }
  }

  /// A Gradescope submission that arrived after all those in the export may replace any of them.
  private func checkGradescopeExport(_ roster: Roster) throws {
    guard let last = Self.lastListedArrival(among: entries),
      let newer = entries.first(where: { $0.isUnlistedInGradescope && $0.author.received ?? 0 > last })
    else { return }
    throw CommandError.usage(
      "\(roster.file.name) is older than \(newer.name), which may replace any student's attempt; export the scores"
        + " again, or exclude it with \"submissions\": { \(newer.name.quoted): null } in the settings")
  }

  /// Refuses a detected group column that looks like a list of sections, where one submission would replace many.
  private func checkTeams(in roster: Roster) throws {
    guard settings.groupColumn == nil, roster.columns.groupsAreTeams, let column = roster.columns.group, let matcher
    else { return }
    let individual = entries.filter { $0.students.count == 1 }
    let entriesByTeam = Dictionary(grouping: individual) { matcher.withTeammates($0.students) }
    for (team, entries) in entriesByTeam.sorted(by: { ($0.key.min() ?? 0) < ($1.key.min() ?? 0) }) {
      let authors = Set(entries.flatMap(\.students)).count
      let versions = Set(entries.compactMap(\.grade?.digest)).count
      let isTooLarge = team.count > Self.maxTeamSize && authors < team.count
      let hasSeparateWork = authors > 2 && versions > 2
      guard isTooLarge || hasSeparateWork else { continue }
      guard team.allSatisfy({ arrangements(of: $0).team == nil }) else { continue }
      let heading = roster.file.headings[column]
      let group = roster.students[team.min() ?? 0].groups[0]
      throw CommandError.usage(
        "\(roster.file.name): \(group.quoted) has \(team.count) members, \(authors) of whom submitted, so it may not be"
          + " a team. Set \"columns\": { \"group\": \(heading.quoted) } to give all members the same mark, or"
          + " \"columns\": { \"group\": null } to mark them individually")
    }
  }

  /// Whether there is a late rule, but no lateness data. Canvas marks late submissions in its file names, but the
  /// absence of a marker is evidence only if the class was downloaded from Canvas.
  var lacksLatenessData: Bool {
    guard settings.late != nil, roster?.columns.lateness.isEmpty != false, !entries.isEmpty else { return false }
    guard manual?.file.rows.contains(where: { $0.arrangements.lateness != .blank }) != true else { return false }
    let counted = entries.filter { roster == nil || $0.mismatch == nil }
    let fromCanvas = counted.filter { $0.author.system == .canvas }
    let isCanvasClass = !fromCanvas.isEmpty && (roster == nil || roster?.columns.layout == .canvas)
    return !isCanvasClass && !fromCanvas.contains(where: \.author.isLate)
  }

  private func checkLatenessSource() throws {
    guard lacksLatenessData, settings.late?.isRequired == true else { return }
    let remedy = roster.map { _ in "name the roster's column with \"columns\": { \"late\": … }," } ?? "pass a --roster,"
    throw CommandError.usage(
      "the settings have a late rule, but there is no lateness data; fill in a column \"days late\" in the grade"
        + " folder's \(ManualFile.name), \(remedy) or remove the rule")
  }

  /// A student who seems to have no submission may own one that was not matched.
  private func checkThatAllOwnersAreKnown() throws {
    let unmatched = entries.filter { $0.mismatch != nil }.map(\.name)
    if let first = unmatched.first {
      throw CommandError.usage(
        "--missing zero needs every submission to be matched, but \(shortList(unmatched)) may belong to a student who"
          + " would get 0. Assign each in the settings, as in \"submissions\": { \(first.quoted): \"ID\" }, or"
          + " assign null to exclude it")
    }
    guard let first = teamsWithoutMembers.first else { return }
    throw CommandError.usage(
      "--missing zero needs the members of every team, and \(first.name.quoted) looks like a team's submission. Enter"
        + " the teams in \(ManualFile.name), or assign the submission to its author with \"submissions\" in the settings"
    )
  }

  /// The submissions that look like a team's, but matched only one student. Canvas names a team's submission after the
  /// team, with the ID of one member.
  var teamsWithoutMembers: [Entry] {
    guard let roster, let matcher else { return [] }
    return entries.filter { entry in
      guard entry.author.system == .canvas, matcher.withTeammates(entry.students).count == 1,
        let student = entry.students.first.map({ roster.students[$0] })
      else { return false }
      let names = roster.writtenNames(of: student)
      return !entry.isNamedInSettings && !names.isEmpty && !names.contains { $0.resembles(entry.author.student) }
        && !matcher.isGroup(entry.author.student)
    }
  }
}
