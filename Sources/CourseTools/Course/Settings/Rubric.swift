import Console

/// The parameters from which `Mark` computes a lab's mark. `lab` and the grader read them from the same settings.
package struct Rubric: Codable, Equatable, Sendable {
  /// The highest mark of a lab with a safety violation.
  package var safetyCap = 60
  /// The most that all broken conventions together can cost.
  package var maxConventionCost = 15
  /// The factor for the points of component tests, which are all that a half-finished lab can pass.
  package var componentWeight = 2.0
  /// Whether to ignore the tests that run in the submission's own process.
  package var onlyUnforgeable = false
  /// For each lab number, the factors for the points of single tests or suites.
  package var testWeights: [Int: [String: Double]] = [:]

  package init() {}

  /// A test's points, multiplied by the factors that apply to it.
  package func weight(of test: Mark.Test, inLab lab: Int) -> Double {
    Double(test.points) * factor(for: test, inLab: lab)
  }

  /// Whether a test affects the mark, through its weight or only through the cap.
  func counts(_ test: Mark.Test, inLab lab: Int) -> Bool {
    (test.points > 0 || PointsTable.isSafetyTest(test.name)) && factor(for: test, inLab: lab) > 0
  }

  private func factor(for test: Mark.Test, inLab lab: Int) -> Double {
    if onlyUnforgeable, test.traits.isForgeable { return 0 }
    let factor = testWeights[lab]?[test.name] ?? testWeights[lab]?[String(test.name.prefix { $0 != "/" })] ?? 1
    return factor * (test.traits.contains(.component) ? componentWeight : 1)
  }
}

extension Rubric {
  init(_ value: SettingsValue, in course: Checkout) throws {
    try value.accept(["safetyCap", "maxConventionCost", "componentWeight", "onlyUnforgeable", "testWeights"])
    safetyCap = try value["safetyCap"]?.percentage() ?? safetyCap
    maxConventionCost = try value["maxConventionCost"]?.percentage() ?? maxConventionCost
    componentWeight = try value["componentWeight"]?.number() ?? componentWeight
    onlyUnforgeable = try value["onlyUnforgeable"]?.flag() ?? onlyUnforgeable
    for (lab, weights) in try value["testWeights"]?.fields() ?? [] {
      guard let lesson = Lesson.all.first(where: { "\($0.number)" == lab }) else {
        throw Unreadable("the keys of \"testWeights\" must be lab numbers, not \(lab.quoted)")
      }
      for (name, weight) in try weights.fields() {
        testWeights[lesson.number, default: [:]][name] = try weight.number()
      }
      // A student repository may not have the lab yet.
      if course.exists(lesson.testFolder) { try checkWeights(of: lesson, against: course.testNames(of: lesson)) }
    }
  }

  /// Refuses a misspelled name, which would have no effect, and weights that leave nothing to earn.
  private func checkWeights(of lesson: Lesson, against table: PointsTable) throws(Unreadable) {
    let visible = table.markedTests { _ in nil }.filter { !$0.traits.contains(.hidden) }
    for name in testWeights[lesson.number, default: [:]].keys.sorted()
    where Set(table.chosen(by: name)).isDisjoint(with: visible.map(\.name)) {
      let meant = table.nearest(to: name).flatMap { $0 == name ? nil : "; did you mean \($0)?" } ?? ""
      throw Unreadable("lab \(lesson.number) has no public graded test or suite named \(name.quoted)\(meant)")
    }
    guard visible.contains(where: { $0.traits.isEmpty && weight(of: $0, inLab: lesson.number) > 0 }) else {
      throw Unreadable("the weights of lab \(lesson.number) must count some of the tests that run whole servers")
    }
  }
}
