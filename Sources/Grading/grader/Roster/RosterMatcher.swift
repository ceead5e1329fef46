import Console

/// Finds the students that a submission belongs to, using only the roster's identity and group columns.
struct RosterMatcher {
  enum Match: Equatable {
    /// Indexes into the roster's students.
    case students(Set<Int>)
    /// The submission belongs to nobody on the roster, or may belong to any of the candidates.
    case unmatched(String, candidates: Set<Int> = [])
    /// The settings exclude the submission.
    case ignored

    /// The students that were matched, if any.
    var students: Set<Int> { if case .students(let students) = self { students } else { [] } }
  }

  private typealias Identity = RosterColumns.Identity

  private let roster: Roster
  /// The students by their identifiers and names, first as written and then in looser forms.
  private var exact: [String: Set<Int>] = [:]
  private var loose: [String: Set<Int>] = [:]
  private var names: [String: Set<Int>] = [:]
  private var logins: [String: Set<Int>] = [:]
  /// The students by the part of their email address before the `@`.
  private var emailLocalParts: [String: Set<Int>] = [:]
  private var submissions: [String: Set<Int>] = [:]
  private var groups: [String: Set<Int>] = [:]
  private var teams: [String: Set<Int>] = [:]
  /// The students and columns that hold a number.
  private var numbers: [String: [(student: Int, column: Int, kind: Identity)]] = [:]
  /// The columns that hold the learning system's account numbers. A different number there is a different person.
  private var accountColumns: Set<Int> = []
  /// What repository names have before each username or team name, such as `lab-1-`.
  private(set) var repositoryPrefix: String?

  init(_ roster: Roster, authors: [Attempt]) {
    self.roster = roster
    for student in roster.students.indices { index(student) }
    for author in authors { accountColumns.formUnion(holders(of: author).map(\.column)) }
    for (column, kind) in roster.columns.identities
    where kind == .participant || kind == .account && roster.columns.layout == .canvas {
      accountColumns.insert(column)
    }
    repositoryPrefix = commonPrefix(
      of: authors.filter { $0.account == nil && !$0.hasUsername }.map { $0.student.lowercased() })
  }

  private mutating func index(_ index: Int) {
    let student = roster.students[index]
    var fullNames = student.names
    for (column, kind) in roster.columns.identities where !kind.isName {
      // Brightspace puts `#` before identifiers, and spreadsheets an apostrophe.
      let cell = String(roster.cell(student.rows[0], column).drop(while: "#'".contains))
      guard !cell.isPlaceholder else { continue }
      if kind == .submission {
        submissions[cell.identifierKey, default: []].insert(index)
        continue
      }
      let key = kind == .participant ? cell.participant?.number ?? cell.identifierKey : cell.identifierKey
      exact[cell.lowercased(), default: []].insert(index)
      loose[key, default: []].insert(index)
      if key.isDigits { numbers[key, default: []].append((index, column, kind)) }
      if kind == .login { logins[cell.lowercased(), default: []].insert(index) }
      if let at = cell.firstIndex(of: "@") {
        loose[cell[..<at].key, default: []].insert(index)
        emailLocalParts[cell[..<at].lowercased(), default: []].insert(index)
      }
      // An identifier is whatever the instructor chose, often a name.
      if kind == .account, cell.contains(" ") { fullNames.append(cell) }
    }
    for name in fullNames {
      exact[name.lowercased(), default: []].insert(index)
      for key in name.keysInAnyOrder {
        loose[key, default: []].insert(index)
        names[key, default: []].insert(index)
      }
    }
    for group in student.groups { groups[group.groupKey, default: []].insert(index) }
    if let team = student.team { teams[team.groupKey, default: []].insert(index) }
  }

  /// Matches all submissions of a class. `assigned` holds the instructor's decisions, by submission name.
  func matches(for entries: [(name: String, author: Attempt)], assigned: [String: String?]) -> [Match] {
    let submitted = Set(entries.map(\.name))
    let decisions = entries.map { name, author -> String?? in
      // Excluding the submission `jdoe` must leave the other attempts of the student `jdoe`.
      let excludesOne = assigned[author.student] == .some(nil) && submitted.contains(author.student)
      if excludesOne, case .students = match(author) { return assigned[name] }
      return assigned[name] ?? assigned[author.student]
    }
    let matches = zip(entries, decisions).map { entry, decision -> Match in
      guard let decision else { return match(entry.author) }
      guard let assignedName = decision else { return .ignored }
      return match(name: assignedName)
    }
    var authors: [Set<Int>: [Attempt]] = [:]
    for case (let entry, .students(let students)) in zip(entries, matches) where students.count == 1 {
      authors[students, default: []].append(entry.author)
    }
    return entries.indices.map { index in
      guard case .students(let students) = matches[index], decisions[index] == nil,
        authors[students, default: []].contains(where: { isAmbiguous(entries[index].author, beside: $0) })
      else { return matches[index] }
      return .unmatched("ambiguous: several accounts have the name of \(describe(students))", candidates: students)
    }
  }

  /// Whether two authors who match the same student may be two people, and no identifier confirms the first.
  private func isAmbiguous(_ author: Attempt, beside other: Attempt) -> Bool {
    if let account = author.account {
      let accountsDiffer = other.account != nil && other.account != account
      return accountsDiffer && holders(of: author).isEmpty
    }
    let name = author.student.lowercased()
    guard other.account == nil, name != other.student.lowercased(), exact[name] == nil else { return false }
    if author.hasUsername, other.hasUsername { return true }
    return name.key == other.student.key && names[name.key] == nil && emailLocalParts[name] == nil
  }

  /// The students and the other members of their teams.
  func withTeammates(_ students: Set<Int>) -> Set<Int> {
    students.union(students.compactMap { roster.students[$0].team }.flatMap { teams[$0.groupKey] ?? [] })
  }

  func lists(username: String) -> Bool { !students(withUsername: username).isEmpty || isGroup(username) }

  func isGroup(_ name: String) -> Bool { groups[name.groupKey] != nil }

  func isTeam(_ name: String) -> Bool { teams[name.groupKey] != nil }

  // MARK: Submissions with an account number

  func match(_ author: Attempt) -> Match {
    guard let account = author.account else { return match(name: author.student, isUsername: author.hasUsername) }
    let group = groups[author.student.groupKey] ?? []
    let named = names[author.student.key] ?? logins[author.student.lowercased()] ?? []
    // Canvas uses the number of one member of a group. The others use the group's own number.
    if author.system != .canvas, !group.isEmpty, named.isEmpty { return .students(group) }
    let holders = Set(holders(of: author).map(\.student))
    if !holders.isEmpty { return holders.isSubset(of: group) ? .students(group) : uniqueMatch(of: holders) }
    if !group.isEmpty, named.isEmpty { return .students(group) }
    let withoutAccount = named.filter { student in
      accountColumns.allSatisfy { roster.cell(roster.students[student].rows[0], $0).isPlaceholder }
    }
    if !withoutAccount.isEmpty { return uniqueMatch(of: withoutAccount) }
    if !named.isEmpty { return .unmatched("\(describe(named)) has this name, but not the ID \(account)") }
    guard let others = numbers[account.identifierKey] else { return .unmatched(Self.notListed) }
    return .unmatched("\(describe(Set(others.map(\.student)))) has the ID \(account), but a different name")
  }

  /// The students who have the author's account number. A number may be in a column by coincidence, so the name has to
  /// confirm it unless the column is known to hold this system's numbers.
  private func holders(of author: Attempt) -> [(student: Int, column: Int, kind: Identity)] {
    let named = names[author.student.key] ?? []
    return (author.account.flatMap { numbers[$0.identifierKey] } ?? []).filter { index, column, kind in
      let student = roster.students[index]
      let isOwnColumn = kind == (author.system == .moodle ? .participant : .account)
      if author.system == .canvas, isOwnColumn, roster.columns.layout == .canvas { return true }
      if !named.isEmpty { return named.contains(index) }
      // Brightspace does not export the numbers in its file names.
      if author.system == .brightspace { return false }
      if student.names.isEmpty { return kind == .account || isOwnColumn || roster.columns.layout == .list }
      if author.system == .canvas, isOwnColumn { return true }
      // With blind marking, Moodle calls everyone "Participant".
      let isBlind = kind == .participant && roster.cell(student.rows[0], column).participant?.word == author.student.key
      return isBlind || student.names.contains { $0.resembles(author.student) }
        || groups[author.student.groupKey]?.contains(index) == true
    }
  }

  // MARK: Submissions with only a name

  static let notListed = "not on the roster"
  static let notInGradescope = "no row has this Submission ID; grade the latest download, or export the scores again"

  func match(name: String, isUsername: Bool = false) -> Match {
    let gradescopeID = name.hasPrefix("submission_") ? name.wholeMatch(of: /submission_(\d+)/)?.1 : nil
    if let students = submissions[gradescopeID?.identifierKey ?? name.identifierKey] { return .students(students) }
    if gradescopeID != nil { return .unmatched(Self.notInGradescope) }
    if name.contains("anon_"), UploadName.isAnonymous(name) {
      return .unmatched("anonymous; download it again with anonymous grading turned off")
    }
    let found = isUsername ? students(withUsername: name) : students(named: name)
    if let group = groups[name.groupKey] {
      return found.isSubset(of: group) ? .students(group) : uniqueMatch(of: found.union(group))
    }
    if !found.isEmpty { return uniqueMatch(of: found) }
    guard let prefix = repositoryPrefix, name.lowercased().hasPrefix(prefix) else { return .unmatched(Self.notListed) }
    return owner(ofRepository: name.lowercased().dropFirst(prefix.count)) ?? .unmatched(Self.notListed)
  }

  private func students(named name: String) -> Set<Int> {
    exact[String(name.trimmed.lowercased().trimmingPrefix("#"))] ?? loose[name.identifierKey] ?? []
  }

  /// Punctuation is significant in a username: `a_one` and `aone` are two accounts.
  private func students(withUsername name: String) -> Set<Int> {
    if let students = exact[name.lowercased()] ?? emailLocalParts[name.lowercased()] { return students }
    if name.isDigits { return loose[name.identifierKey] ?? [] }
    return names[name.key]?.filter { roster.values(of: roster.students[$0], .login).isEmpty } ?? []
  }

  private func owner(ofRepository suffix: Substring) -> Match? {
    logins[String(suffix)].map(uniqueMatch) ?? groups[suffix.groupKey].map(Match.students)
  }

  /// The prefix that most repositories share and that leaves the most known owners. All repositories must use the same
  /// one, or `lab-1-mary-ann` could be credited to `ann`.
  private func commonPrefix(of names: [String]) -> String? {
    let repositories = Set(names.filter { $0.contains("-") && exact[$0] == nil && loose[$0.identifierKey] == nil })
    var counts: [String: (all: Int, owned: Int)] = [:]
    for name in repositories {
      for hyphen in name.indices where name[hyphen] == "-" {
        let prefix = String(name[...hyphen])
        counts[prefix, default: (0, 0)].all += 1
        if owner(ofRepository: name[hyphen...].dropFirst()) != nil { counts[prefix]?.owned += 1 }
      }
    }
    let candidates = counts.filter { $0.value.owned > 0 && $0.value.all * 2 > repositories.count }
    // Of two prefixes with equally many owners, the shorter one wins.
    return candidates.max { ($0.value.owned, $1.key.count) < ($1.value.owned, $0.key.count) }?.key
  }

  private func uniqueMatch(of students: Set<Int>) -> Match {
    students.count == 1 ? .students(students) : .unmatched("ambiguous: \(describe(students))", candidates: students)
  }

  private func describe(_ students: Set<Int>) -> String {
    students.sorted().map { roster.students[$0] }.map { "\($0.displayName.quoted) (\(roster.lines($0.rows)))" }
      .joined(separator: " or ")
  }
}

extension String {
  /// Whether a name in a file name can be this name. Either may lack a middle name, initials or accented letters.
  func resembles(_ other: String) -> Bool {
    let key = other.key
    let parts = words.filter { $0.utf8.count >= 3 }
    if keysInAnyOrder.contains(key) { return true }
    if !parts.isEmpty, parts.allSatisfy(key.contains) { return true }
    if other.words.count > 1, other.words.allSatisfy(words.contains) { return true }
    return filter(\.isASCII).keysInAnyOrder.contains(other.filter(\.isASCII).key)
  }

  /// The keys of a name that starts with any of its words, so that "Abbot, Ada" equals "Ada Abbot".
  fileprivate var keysInAnyOrder: [String] {
    let words = words
    return words.indices.map { (words[$0...] + words[..<$0]).joined() }
  }
}
