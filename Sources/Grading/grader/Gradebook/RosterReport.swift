import Console

/// Tells the instructor how the roster was read and matched, and what the import file contains.
struct RosterReport {
  let gradebook: Gradebook
  /// Nil if no import file was written.
  var written: (path: String, file: ImportFile)?

  var text: String {
    paragraphs([unweightedLabs, details] + AttemptReport(gradebook: gradebook).lists.map(list))
  }

  private var unweightedLabs: String {
    let weights = gradebook.settings.weights
    let labs = (gradebook.grades.first?.labs ?? []).filter {
      $0.counts && !weights.isEmpty && weights[$0.lesson] == nil
    }
    return list("Graded, but not counted because the settings give them no weight", labs.map(\.name))
  }

  private var details: String {
    guard let roster = gradebook.roster else {
      let ungraded = gradebook.rows.filter { $0.result == nil }.map { "\($0.student): \($0.noResultReason)" }
      let skipped =
        gradebook.lacksLatenessData ? "The late rule was not applied; it needs a --roster with lateness." : ""
      return paragraphs([list("No result; review these", ungraded), skipped])
    }
    let unmatched = gradebook.entries.compactMap { entry in entry.mismatch.map { "\(entry.name): \($0)" } }
    let teams = gradebook.teamsWithoutMembers.map(\.name)
    return paragraphs(
      [
        summary(of: roster), list("Unmatched submissions, for which no mark was written", unmatched),
        unmatched.isEmpty ? "" : #"To assign a submission, add "submissions": { "NAME": "ID" } to the settings."#,
        list("Possibly team submissions, matched to one student only; enter the teams in \(ManualFile.name)", teams),
        list("Marks that come from a teammate's submission", sharedMarks(in: roster)),
      ] + (written.map { contents(of: $0.file, at: $0.path) } ?? []))
  }

  private func summary(of roster: Roster) -> String {
    let file = roster.file
    let columns = roster.columns
    let result = roster.result
    func headings(_ columns: [Int]) -> String { columns.map { file.headings[$0].quoted }.joined(separator: ", ") }
    let prefix = gradebook.matcher?.repositoryPrefix.map { "; repository names start with \($0.quoted)" } ?? ""
    let sharing = columns.groupsAreTeams ? "members share a submission" : "only for submissions named after a group"
    let hasMarkers = gradebook.entries.contains { $0.author.system == .canvas }
    let entered = gradebook.manual?.file.rows.map(\.arrangements) ?? []
    let groups = [
      entered.contains { $0.team != nil } ? "teams in \(ManualFile.name)" : nil,
      columns.group.map { "\(headings([$0])); \(sharing)" },
    ].compactMap(\.self)
    let hasManualLateness = entered.contains { $0.lateness != .blank || $0.extensionDays != nil }
    let sources =
      (hasManualLateness ? [ManualFile.name] : [])
      + columns.lateness.map { file.headings[$0].quoted } + (hasMarkers ? ["LATE in Canvas's file names"] : [])
    let source = sources.isEmpty ? "no column" : sources.joined(separator: ", ")
    let rule = gradebook.settings.late.map {
      "; each day or part of a day costs \($0.percentPerDay.compact) %, up to \($0.maxPercent.compact) %"
        + ($0.graceMinutes > 0 ? ", after a grace period of \($0.graceMinutes.compact) min" : "")
    }
    let repeated = roster.students.count { $0.rows.count > 1 }
    let maximum = result.maxPoints.compact + (result.isMaximumAssumed ? " (the default; --points changes it)" : "")
    let facts = [
      ("Header", "line \(file.table.lines[0])"),
      ("Students", "\(roster.students.count)\(repeated > 0 ? " (\(repeated) listed in several rows)" : "")"),
      ("Identity", headings(columns.identities.map(\.column)) + prefix),
      ("Groups", groups.isEmpty ? "no column" : groups.joined(separator: ", then ")),
      ("Lateness", source + (rule ?? "; no late rule")),
      ("Results", "\(result.isNew ? "new column " : "")\(result.heading.quoted), out of \(maximum)"),
      (
        "Matched",
        "\(gradebook.entries.count { !$0.students.isEmpty }) of \(counted(gradebook.entries.count, "submission"))"
      ),
    ]
    return list("Read \(file.name) as a \(columns.layout.rawValue)", facts.map { "\($0):".padded(to: 10) + $1 })
  }

  /// The students whose mark comes from a teammate's submission.
  private func sharedMarks(in roster: Roster) -> [String] {
    guard roster.students.contains(where: { !$0.groups.isEmpty }) else { return [] }
    return roster.students.enumerated().compactMap { index, student in
      let own = gradebook.entries.filter { $0.students.contains(index) }.compactMap(\.grade?.digest)
      let selected = gradebook.rows.filter { $0.studentIndex == index }.compactMap(\.grade)
      guard let grade = selected.first, !selected.contains(where: { own.contains($0.digest) }) else { return nil }
      return "\(student.displayName): \(grade.submission)\(own.isEmpty ? "" : ", instead of their own")"
    }
  }

  private func contents(of file: ImportFile, at path: String) -> [String] {
    [
      list("No mark written; review these", file.toReview), list("Existing marks that were replaced", file.replaced),
      list("Changed since the grader wrote them, and kept; to replace one, clear it in the roster", file.kept),
      list("No submission; cell left unchanged", file.missing), list("No submission; given 0", file.zeros),
      "Wrote \(counted(file.markCount + file.zeros.count, "mark")) to \(path).",
    ]
  }

  private func list(_ heading: String, _ items: [String]) -> String {
    items.isEmpty ? "" : (["\(heading):"] + items.map { "  \($0)" }).map(\.singleLine).joined(separator: "\n")
  }

  private func paragraphs(_ parts: [String]) -> String { parts.filter { !$0.isEmpty }.joined(separator: "\n\n") }
}
