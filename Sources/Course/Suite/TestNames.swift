import Console

/// The tests of a lesson by name, as in `FirstLeader/isElected`.
package struct TestNames {
  /// Those that are graded.
  package let names: [String]
  /// Those of exercises, which run only if they are chosen.
  package let exercises: [String]
  /// What each graded test is worth.
  package private(set) var points: [String: Int]

  package init(_ names: [String], exercises: [String] = [], points: [String: Int] = [:]) {
    (self.names, self.exercises, self.points) = (names, exercises, points)
  }

  /// Reads them off the text of a suite: what is graded, or an exercise, is a test of the suite that was opened last.
  package init(in text: String) {
    var suite = ""
    var kind: Substring?
    var worth = 0
    var found: [Substring: [String]] = [:]
    var points: [String: Int] = [:]
    // A regex is compiled once per value, and searching with one is slow. So they are made once, and few lines are tried.
    let (type, trait, function) = (/(?:struct|extension) (\w+)/, /\.(graded|exercise)\((\d*)/, /\bfunc (\w+)/)
    for line in text.lines {
      if line.first?.isLetter == true, let opened = line.prefixMatch(of: type) { suite = String(opened.1) }
      if line.containsBytes(".graded(") || line.containsBytes(".exercise("), let match = line.firstMatch(of: trait) {
        (kind, worth) = (match.1, Int(match.2) ?? 0)
      }
      guard let known = kind, let test = line.firstMatch(of: function) else { continue }
      let name = "\(suite)/\(test.1)"
      found[known, default: []].append(name)
      points[name] = worth
      kind = nil
    }
    self.init(found["graded"] ?? [], exercises: found["exercise"] ?? [], points: points)
  }

  /// The tests that a word of the command line chooses: one, or those of a suite.
  package func chosen(by word: String) -> [String] {
    (names + exercises).filter { $0 == word || $0.hasPrefix("\(word)/") }
  }

  /// The test or the suite whose name is nearest to a word. The word may be a test's own name; if no test is near, it
  /// may be a suite.
  package func nearest(to word: String) -> String? {
    let names = names + exercises
    let parts = names.map { $0.split(separator: "/", maxSplits: 1).map(String.init) }
    let suites = parts.compactMap(\.first).map { (spelling: $0, name: $0) }
    let tests = names.map { (spelling: $0, name: $0) }
    let alone = zip(parts, names).map { (spelling: $0.last ?? $1, name: $1) }
    return Spelling.nearest(to: word, spelled: suites + tests + alone) ?? suite(near: word, among: suites.map(\.name))
  }

  /// The suite that was meant by what stands before the test, if that suite was misspelled.
  private func suite(near word: String, among suites: [String]) -> String? {
    let wanted = String(word.prefix { $0 != "/" })
    return suites.contains(wanted) ? nil : Spelling.nearest(to: wanted, among: suites)
  }
}

extension TestNames {
  /// The same tests, worth 100 points together, each as much more or less as all others.
  fileprivate var outOfHundred: TestNames {
    let all = names.reduce(0) { $0 + (points[$1] ?? 0) }
    guard all > 0 else { return self }
    // Points are whole numbers. What is left when all are rounded down goes to those that lost most.
    let exact = names.map { (name: $0, hundredths: (points[$0] ?? 0) * 100) }
    var scaled = self
    for (name, hundredths) in exact { scaled.points[name] = hundredths / all }
    let left = 100 - exact.reduce(0) { $0 + $1.hundredths / all }
    let byLoss = exact.enumerated().sorted {
      ($1.element.hundredths % all, $0.offset) < ($0.element.hundredths % all, $1.offset)
    }
    for (_, (name, _)) in byLoss.prefix(left) { scaled.points[name]? += 1 }
    return scaled
  }
}

extension Checkout {
  /// The tests of a lesson that is solved in this form. In open form these are the behaviour tests, worth 100 points.
  package func testNames(of lesson: Lesson, in form: Form = .guided) throws -> TestNames {
    let files = files(in: lesson.testFolder, endingIn: ".swift").filter { form == .guided || !$0.hasPrefix("Parts/") }
    let suites = try files.map { TestNames(in: try text(of: "\(lesson.testFolder)/\($0)")) }
    let tests = TestNames(
      suites.flatMap(\.names), exercises: suites.flatMap(\.exercises),
      points: suites.reduce(into: [:]) { $0.merge($1.points) { $1 } })
    return form == .guided ? tests : tests.outOfHundred
  }

  /// The tests that a word of the command line chooses, all that are graded without a word. A problem if there is none.
  package func tests(of lesson: Lesson, in form: Form = .guided, chosenBy word: String?) throws -> [String] {
    let tests = try testNames(of: lesson, in: form)
    guard let word else { return tests.names }
    let chosen = tests.chosen(by: word)
    guard chosen.isEmpty else { return chosen }
    let meant = tests.nearest(to: word).map { "; did you mean \($0)?" } ?? ""
    let list = "`swift run lab test \(lesson.number)` lists them"
    throw Problem.usage("no test of lesson \(lesson.number) is called \(word); \(list)\(meant)")
  }
}
