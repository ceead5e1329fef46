import Console

/// Finds the students that a name in `manual.csv` refers to.
struct ManualOwners {
  private typealias Owner = ManualAssignment.Owner

  private let matcher: RosterMatcher?
  /// The owners of each submission, by its name, author and account, first as written and then as keys.
  private var exact: [String: Set<Set<Owner>>] = [:]
  private var loose: [String: Set<Set<Owner>>] = [:]
  /// The same for the submissions that the settings reassign or exclude. Their names apply only if nothing else does.
  private var reassigned: [String: Set<Set<Owner>>] = [:]

  init(entries: [Gradebook.Entry], matcher: RosterMatcher?) {
    self.matcher = matcher
    for entry in entries {
      // The name of an excluded attempt still identifies its student.
      let students = entry.match == .ignored ? matcher?.match(entry.author).students ?? [] : entry.students
      let owners = students.isEmpty ? [Owner(entry.author)] : Set(students.map(Owner.student))
      let names = [entry.author.student, entry.author.account].compactMap(\.self)
      if entry.isNamedInSettings {
        for name in [entry.name] + names { reassigned[Self.key(of: name), default: []].insert(owners) }
        continue
      }
      for name in [entry.name] + names { exact[name, default: []].insert(owners) }
      for name in names { loose[Self.key(of: name), default: []].insert(owners) }
    }
  }

  /// Punctuation stays significant, because `a_one` and `aone` are two accounts.
  private static func key(of name: String) -> String { name.isDigits ? name.identifierKey : name.lowercased() }

  func owners(named name: String) throws(Unreadable) -> Set<ManualAssignment.Owner> {
    var matches = exact[name] ?? loose[Self.key(of: name)] ?? []
    switch matcher?.match(name: name) {
    case .students(let students):
      let owners = Set(students.map(Owner.student))
      matches = matches.filter { !$0.isSubset(of: owners) }.union([owners])
    case .unmatched(let reason, let candidates) where !candidates.isEmpty:
      throw Unreadable("is \(reason); use an ID")
    default: break
    }
    if matches.isEmpty { matches = reassigned[Self.key(of: name)] ?? [] }
    guard let owners = matches.first else {
      throw Unreadable("matches no student or submission; use an ID, or a name from \(GradeReports.tableFile)")
    }
    guard matches.count == 1 else { throw Unreadable("is ambiguous; use an ID or the submission's name") }
    return owners
  }
}
