import Console

extension Gradebook {
  /// Determines the authors again, from the roster and the names of the whole class. The run that stored a grade may
  /// have seen only one late submission, or have been a release that did not know the learning system.
  static func identifyingAuthors(of entries: [Entry], in roster: Roster?) -> [Entry] {
    let authors = entries.map(\.author).map { author in
      let hasOnlyName = author.account == nil && author.number == 0
      return hasOnlyName ? author.renamed(author.student) : author
    }
    let stems = zip(entries, authors).map { entry, author in author.blackboardStem(in: entry.name) }
    let hasBlackboardNames = stems.contains { $0 != nil }
    let matcher = hasBlackboardNames ? roster.map { RosterMatcher($0, authors: []) } : nil
    let names = BlackboardNames(stems: stems.compactMap(\.self)) { matcher?.lists(username: $0) == true }
    return entries.indices.map { index in
      var author = authors[index]
      var grade = entries[index].grade
      author.student = stems[index].flatMap { names.usernames[$0] } ?? author.student
      if author != entries[index].author { grade?.attempt = author }
      return Entry(
        name: entries[index].name, author: author, grade: grade,
        possibleUsernames: stems[index].flatMap { names.ambiguous[$0] } ?? [])
    }
  }

  /// Makes each namesake a student of its own, unless the roster or `--attempts` shows that they are one student's.
  /// A name that the roster has twice is never assumed to be.
  static func separatingNamesakes(in entries: [Entry], expectsAttempts: Bool) -> [Entry] {
    entries.map { entry in
      guard entry.author.hasNamesake == true, case .unmatched(_, let candidates) = entry.match,
        !expectsAttempts || !candidates.isEmpty
      else { return entry }
      var entry = entry
      entry.author.student = entry.name
      return entry
    }
  }

  /// Gradescope gives a resubmission a new ID, and its export lists only that one. So an unlisted submission has been
  /// replaced if the export lists one from a later download.
  static func droppingReplaced(from entries: [Entry]) -> [Entry] {
    guard let last = lastListedArrival(among: entries) else { return entries }
    return entries.filter { !$0.isUnlistedInGradescope || $0.author.received ?? 0 >= last }
  }

  static func lastListedArrival(among entries: [Entry]) -> Int? {
    entries.filter { $0.author.student.hasPrefix("submission_") && !$0.students.isEmpty }.compactMap(\.author.received)
      .max()
  }

  /// Refuses a file name or a setting that could give one student the mark of another.
  func checkAuthors() throws {
    let unassigned = entries.filter { settings.submissions[$0.name] == nil }
    for entry in unassigned where !entry.possibleUsernames.isEmpty && settings.submissions[entry.author.student] == nil
    {
      throw CommandError.usage(
        "the username in \(entry.name.printable) is ambiguous: it may be"
          + " \(entry.possibleUsernames.map(\.quoted).joined(separator: " or ")). Grade it into the same folder as the"
          + " rest of the class, or assign it in the settings:"
          + " \"submissions\": { \"\(entry.name.printable)\": \"USERNAME\" }"
      )
    }
    for case (let name, let owner?) in settings.submissions.sorted(by: { $0.key < $1.key }) {
      let namesakes = unassigned.filter { $0.author.student == name }
      guard Set(namesakes.compactMap(\.author.account)).count > 1, matcher?.isGroup(owner) != true else { continue }
      throw CommandError.usage(
        "the settings assign \(name.quoted) to \(owner.quoted), but several accounts have that name; assign"
          + " \(shortList(namesakes.map(\.name))) separately")
    }
  }
}
