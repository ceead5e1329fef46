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
    /// Whether it also failed to do its work, if `violation` is more severe than that.
    let stalls: Bool
    let inconclusive: Failure.Inconclusive?
    /// The open holes that made it inconclusive.
    let holes: [String]
    /// Whether it called the code directly, and broke a rule after it reached an open hole. Without a run it cannot
    /// cap the mark, but it limits the mark as wrong code in that hole would.
    let hasOpenRule: Bool

    package init(
      _ name: String, points: Int, traits: [PointsTable.Trait], violation: Failure.Category?, stalls: Bool = false,
      inconclusive: Failure.Inconclusive? = nil, holes: [String] = []
    ) {
      self.name = name
      self.points = points
      self.traits = traits
      self.violation = violation == .rule && traits.contains(.robustness) ? .progress : violation
      self.stalls = stalls
      hasOpenRule = inconclusive == .hole && traits.isForgeable && !traits.contains(.robustness)
      self.inconclusive = traits.contains(.robustness) || hasOpenRule ? nil : inconclusive
      self.holes = holes
    }
  }

  private let tests: [Test]
  private let lab: Int
  package let rubric: Rubric

  package init(of tests: [Test], inLab lab: Int, by rubric: Rubric) {
    self.tests = tests.filter { rubric.counts($0, inLab: lab) }
    self.lab = lab
    self.rubric = rubric
  }

  /// A mark above the cap requires every test to conclude without harm.
  package var value: Int {
    let isHarmless = tests.allSatisfy { $0.violation != .safety && $0.inconclusive == nil }
    return isHarmless ? uncapped : min(uncapped, rubric.safetyCap)
  }

  /// Whether the cap lowered the mark.
  package var isCapped: Bool { value < uncapped }

  /// A broken rule never costs more than harm does.
  private var ruleLimit: Int { max(rubric.ruleLimit, rubric.safetyCap) }

  /// The mark that the student sees, who does not have the hidden tests.
  package var withoutHiddenTests: Mark {
    Mark(of: tests.filter { !$0.traits.contains(.hidden) }, inLab: lab, by: rubric)
  }

  /// The tests that are the gravest reason for the cap. An inconclusive test counts only if it lowers the mark.
  package var cappingTests: [Test] {
    let unsafe = tests.filter { $0.violation == .safety }
    guard unsafe.isEmpty, isCapped else { return unsafe }
    let crashed = tests.filter { $0.inconclusive == .crash }
    let unfinished = tests.filter { $0.inconclusive == .hole }
    let fewestHoles = unfinished.map(\.holes.count).min()
    return crashed.isEmpty ? unfinished.filter { $0.holes.count == fewestHoles } : crashed
  }

  /// The sentence that explains the cap.
  package var capNotice: String? { capNotice(citing: nil) }

  /// Returns the same sentence about a particular one of `cappingTests`.
  package func capNotice(citing name: String?) -> String? {
    let cap = rubric.safetyCap
    guard let test = cappingTests.first(where: { $0.name == name }) ?? cappingTests.first else {
      return isCapped ? "The mark is limited to \(cap), because not all tests have run." : ruleNotice(citing: name)
    }
    if test.violation == .safety { return "Harm (\(test.name)) caps the mark at \(cap)." }
    if test.inconclusive == .crash { return "A crash or a hang (\(test.name)) caps the mark at \(cap)." }
    return "An unsafe run (\(test.name)) caps the mark at \(cap). Its cause may be unfilled"
      + " \(test.holes.count == 1 ? "hole" : "holes") \(listed(test.holes)), or code that is already written."
  }

  private func ruleNotice(citing name: String?) -> String? {
    let broken = tests.filter { $0.violation == .rule }
    guard let test = broken.first(where: { $0.name == name }) ?? broken.first, ruleLimit < 100 else { return nil }
    return "A broken rule (\(test.name)) limits the mark to \(ruleLimit). No harm was found."
  }

  /// Broken rules are charged once, by the limit, so the tests that found nothing else are left out of the points.
  private var uncapped: Int {
    let points = points(for: tests.filter { $0.violation != .rule || $0.stalls })
    return tests.contains { $0.violation == .rule || $0.hasOpenRule } ? min(points, ruleLimit) : points
  }

  /// The tests that broke only a convention cost their share of 100, up to a limit. The others divide the rest.
  private func points(for tests: [Test]) -> Int {
    let others = tests.filter { $0.violation != .convention }
    guard weight(of: others) > 0 else { return 0 }
    // A crash also ends scripted tests, as broken conventions. With the limit, it could earn more than an open hole.
    let maxCost = tests.contains { $0.inconclusive == .crash } ? 100 : rubric.maxConventionCost
    let available = max(100 * weight(of: others) / weight(of: tests), Double(100 - maxCost))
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
