import Console

extension PointsTable {
  /// The graded tests, such as `FirstLeader/isElected`.
  package var names: [String] { tests.filter { points[$0] != 0 || Self.isSafetyTest($0) } }

  /// Whether a test is in the suite `Safety`. It is graded even without points, because it can trigger the cap.
  package static func isSafetyTest(_ name: String) -> Bool { name.hasPrefix("Safety/") }

  /// The tests that students do not receive.
  package var hidden: [String] { tests.filter { traits[$0]?.contains(.hidden) == true } }

  /// The tests that a name selects: a single test, or all tests in a suite.
  package func selected(by query: String) -> [String] { tests.filter { $0 == query || $0.hasPrefix("\(query)/") } }

  /// Throws if a test ran that has no points, or if one of the `expected` tests has points but did not run.
  package func requireMatch(_ results: [TestResult], expecting expected: [String], of lesson: Lesson) throws {
    let ran = results.map(\.test)
    let tables = "the \(PointsTable.fileName) files of \(lesson.testFolder)"
    if let test = results.first(where: { points[$0.test] == nil })?.test {
      throw CommandError.environment("the test \(test) is missing from \(tables); add it to the one in its folder")
    }
    if let test = expected.first(where: { !ran.contains($0) }) {
      throw CommandError.environment("\(tables) list \(test), but no such test ran; correct or remove that line")
    }
  }

  /// The test or suite whose name is most similar to `query`, which may omit the suite name.
  package func nearest(to query: String, including others: [String] = []) -> String? {
    let tests = tests + others
    let parts = tests.map { $0.split(separator: "/", maxSplits: 1).map(String.init) }
    let suites = parts.compactMap(\.first).map { (spelling: $0, name: $0) }
    let fullNames = tests.map { (spelling: $0, name: $0) }
    let shortNames = zip(parts, tests).map { (spelling: $0.last ?? $1, name: $1) }
    return Spelling.nearest(to: query, spelled: suites + fullNames + shortNames)
      ?? suite(near: query, among: suites.map(\.name))
  }

  /// The suite most similar to the part before the slash, if that part is misspelled.
  private func suite(near query: String, among suites: [String]) -> String? {
    let wanted = String(query.prefix { $0 != "/" })
    return suites.contains(wanted) ? nil : Spelling.nearest(to: wanted, among: suites)
  }

  /// The same tests, with their points scaled proportionally so that those that students have add up to 100.
  fileprivate var scaledToHundred: PointsTable {
    let visible = names.filter { !hidden.contains($0) }
    let total = visible.reduce(0) { $0 + (points[$1] ?? 0) }
    guard total > 0 else { return self }
    // Points are integers, so round down and give the remainder to the tests with the largest fractions.
    let exact = visible.map { (name: $0, hundredths: (points[$0] ?? 0) * 100) }
    var scaled = self
    for name in hidden { scaled.points[name] = points[name].map { ($0 * 100 + total / 2) / total } }
    for (name, hundredths) in exact { scaled.points[name] = hundredths / total }
    let remainder = 100 - exact.reduce(0) { $0 + $1.hundredths / total }
    let byLargestFraction = exact.enumerated().sorted { first, second in
      let firstFraction = first.element.hundredths % total
      let secondFraction = second.element.hundredths % total
      return firstFraction == secondFraction ? first.offset < second.offset : firstFraction > secondFraction
    }
    for (_, (name, _)) in byLargestFraction.prefix(remainder) { scaled.points[name]? += 1 }
    return scaled
  }
}

extension Lesson {
  /// Whether a file belongs to the lesson's hidden tests. Case is ignored, so that a slip does not publish them.
  package func isHiddenTest(_ path: String) -> Bool {
    path.hasPrefix(testFolder + "/") && path.lowercased().containsBytes("/hidden/")
  }
}

extension Checkout {
  /// A lesson's tests in the given form. The open form has only the behavior tests, scaled to 100 points.
  package func pointsTable(of lesson: Lesson, in form: Form = .guided) throws -> PointsTable {
    var table = PointsTable()
    let folders: KeyValuePairs<String, [PointsTable.Trait]> = [
      "Parts/": [.component], "Parts/Hidden/": [.component, .hidden], "": [], "Hidden/": [.hidden],
    ]
    for (folder, traits) in folders where form == .guided || !traits.contains(.component) {
      let path = "\(lesson.testFolder)/\(folder)\(PointsTable.fileName)"
      guard exists(path) else { continue }
      do {
        try table.add(text(of: path), from: path, withTraits: traits)
      } catch let error as SuiteError {
        throw CommandError.environment(error.description)
      }
    }
    return form == .guided ? table : table.scaledToHundred
  }

  /// The tests that `query` selects, or all graded tests if it is nil. Throws if nothing matches.
  ///
  /// - Parameter own: the student's own tests, which `query` may be a misspelling of.
  package func tests(
    of lesson: Lesson, in form: Form = .guided, matching query: String?, suggesting own: [String] = []
  ) throws -> [String] {
    let tests = try pointsTable(of: lesson, in: form)
    guard let query else { return tests.names }
    let selected = tests.selected(by: query)
    guard selected.isEmpty else { return selected }
    let suggestion = tests.nearest(to: query, including: own).map { "; did you mean \($0)?" } ?? ""
    let list = "`swift run lab test \(lesson.number) --verbose` lists the tests"
    throw CommandError.usage("lesson \(lesson.number) has no test named \(query); \(list)\(suggestion)")
  }
}
