import Console

/// The rows of `manual.csv`, matched to students. Points belong to a student, so they outlast a resubmission.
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
  private var rows: [Owner: [ManualFile.Row]] = [:]
  private let matcher: RosterMatcher?
  /// The owners of each submission, by its name, author and account, first as written and then as keys.
  private var exact: [String: Set<Set<Owner>>] = [:]
  private var loose: [String: Set<Set<Owner>>] = [:]

  init(_ file: ManualFile, entries: [Gradebook.Entry], matcher: RosterMatcher?) {
    (self.file, self.matcher) = (file, matcher)
    for entry in entries {
      let owners = entry.students.isEmpty ? [Owner(entry.author)] : Set(entry.students.map(Owner.student))
      exact[entry.name, default: []].insert(owners)
      for case let name? in [entry.author.student, entry.author.account] {
        exact[name, default: []].insert(owners)
        loose[Self.key(of: name), default: []].insert(owners)
      }
    }
    for row in file.rows {
      do throws(Unreadable) {
        for owner in try owners(named: row.student) { try add(row, to: owner) }
      } catch {
        problems.append("\(file.path), line \(row.line): \(row.student.quoted) \(error.reason)")
      }
    }
  }

  subscript(owner: Owner) -> ManualPoints {
    let all = rows[owner, default: []].map(\.points)
    return ManualPoints(
      answers: all.compactMap(\.answers).first, maxAnswers: file.maxAnswers,
      adjustment: all.compactMap(\.adjustment).first,
      comment: all.map(\.comment).filter { !$0.isEmpty }.joined(separator: "\n"))
  }

  /// Punctuation stays significant, because `a_one` and `aone` are two accounts.
  private static func key(of name: String) -> String { name.isDigits ? name.identifierKey : name.lowercased() }

  private func owners(named name: String) throws(Unreadable) -> Set<Owner> {
    var matches = exact[name] ?? loose[Self.key(of: name)] ?? []
    switch matcher?.match(name: name) {
    case .students(let students):
      let owners = Set(students.map(Owner.student))
      matches = matches.filter { !$0.isSubset(of: owners) }.union([owners])
    case .unmatched(let reason, let candidates) where !candidates.isEmpty:
      throw Unreadable("is \(reason); use an ID")
    default: break
    }
    guard let owners = matches.first else {
      throw Unreadable("matches no student or submission; use an ID, or a name from \(GradeReports.tableFile)")
    }
    guard matches.count == 1 else { throw Unreadable("is ambiguous; use an ID or the submission's name") }
    return owners
  }

  /// A student can have several rows, such as the team's answers and their own adjustment, unless they overlap.
  private mutating func add(_ row: ManualFile.Row, to owner: Owner) throws(Unreadable) {
    for other in rows[owner, default: []] {
      let (old, new) = (other.points, row.points)
      guard old.answers == nil || new.answers == nil, old.adjustment == nil || new.adjustment == nil else {
        throw Unreadable("already has points on line \(other.line); combine the rows")
      }
    }
    rows[owner, default: []].append(row)
  }
}
