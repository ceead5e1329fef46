import Console

/// A lab's mark out of 100. `lab`, the grader and `lab steps` all compute it here, from test results alone.
///
/// `Notes/reference/marks.md` explains the rules to students.
package struct Mark: Equatable, Sendable {
  /// What the mark needs to know about a test.
  package struct Test: Equatable, Sendable {
    package let name: String
    package let points: Int
    package let traits: [PointsTable.Trait]
    /// The category of its most severe violation; nil if there was none.
    package let violation: Failure.Category?

    package init(_ name: String, points: Int, traits: [PointsTable.Trait], violation: Failure.Category?) {
      (self.name, self.points, self.traits, self.violation) = (name, points, traits, violation)
    }
  }

  private let tests: [Test]
  private let lab: Int
  package let rubric: Rubric

  package init(of tests: [Test], inLab lab: Int, by rubric: Rubric) {
    (self.tests, self.lab, self.rubric) = (tests.filter { rubric.counts($0, inLab: lab) }, lab, rubric)
  }

  package var value: Int { unsafeTest == nil ? uncapped : min(uncapped, rubric.safetyCap) }

  /// Whether a safety violation lowered the mark to the cap.
  package var isCapped: Bool { value < uncapped }

  /// The mark that the student sees, who does not have the hidden tests.
  package var withoutHiddenTests: Mark {
    Mark(of: tests.filter { !$0.traits.contains(.hidden) }, inLab: lab, by: rubric)
  }

  /// The sentence that explains the cap; nil if no test found a safety violation.
  package var capNotice: String? {
    unsafeTest.map { "A safety violation (\($0.name)) caps the mark at \(rubric.safetyCap)." }
  }

  private var unsafeTest: Test? { tests.first { $0.violation == .safety } }

  /// The tests that broke only a convention cost their share of 100, up to a limit. The others divide the rest.
  private var uncapped: Int {
    let others = tests.filter { $0.violation != .convention }
    guard weight(of: others) > 0 else { return 0 }
    let available = max(100 * weight(of: others) / weight(of: tests), Double(100 - rubric.maxConventionCost))
    let earned = earned(by: others.filter(\.traits.isForgeable)) + earned(by: others.filter { !$0.traits.isForgeable })
    let exact = available * earned / weight(of: others)
    // Rounding must not turn a failure into full marks. The margin absorbs floating-point error.
    return exact > 100 - 1e-9 ? 100 : min(99, Int(exact + 0.5 + 1e-9))
  }

  /// The starter code already passes the baseline tests, so they earn only in proportion to the rest of their group.
  private func earned(by group: [Test]) -> Double {
    let passed = group.filter { $0.violation == nil }
    let achieved = weight(of: passed.filter { !$0.traits.contains(.baseline) })
    let failed = weight(of: group.filter { $0.violation != nil })
    return achieved > 0 ? weight(of: group) * achieved / (achieved + failed) : 0
  }

  private func weight(of tests: [Test]) -> Double { tests.reduce(0) { $0 + rubric.weight(of: $1, inLab: lab) } }
}

extension PointsTable {
  /// The graded tests, each with the violation that the closure returns for its name.
  package func markedTests(_ violation: (String) -> Failure.Category?) -> [Mark.Test] {
    names.map { Mark.Test($0, points: points[$0] ?? 0, traits: traits[$0] ?? [], violation: violation($0)) }
  }

  /// The graded tests with their results. A test that has no result counts as failed.
  package func markedTests(with results: [some MarkedResult]) -> [Mark.Test] {
    // A test that was written for version 2 states its points itself.
    let unlisted = results.filter { points[$0.test] == nil }
    return markedTests { name in results.first { $0.test == name }.map(\.violation) ?? .some(.progress) }
      + unlisted.map { Mark.Test($0.test, points: $0.points, traits: [], violation: $0.violation) }
  }
}

/// A test's result, either fresh or stored.
package protocol MarkedResult {
  var test: String { get }
  var points: Int { get }
  /// The category of the most severe violation. Reaching an open hole is not one, because only behavior is marked.
  var violation: Failure.Category? { get }
}

extension TestResult: MarkedResult {
  package var violation: Failure.Category? { violations.first }

  /// The categories of its violations, the most severe first.
  package var violations: [Failure.Category] {
    let found = failures.filter { !$0.isUnjudged }.map { $0.category ?? .progress } + (death == nil ? [] : [.progress])
    return Failure.Category.allCases.filter(found.contains)
  }
}
