import Console

/// The parameters from which `Mark` computes a lab's mark. `lab` and the grader read them from the same settings.
package struct Rubric: Codable, Equatable, Sendable {
  /// The highest mark of a lab that did harm, or whose tests could not tell.
  package var safetyCap = 60
  /// The highest mark of a lab that broke a rule without doing harm.
  package var ruleLimit = 85
  /// The most that all broken conventions together can cost.
  package var maxConventionCost = 15
  /// The factor for the points of component tests, which are all that a half-finished lab can pass.
  package var componentWeight = 2.0
  /// Whether to ignore the tests that run in the submission's own process.
  package var onlyUnforgeable = false
  /// For each lab number, the factors for the points of single tests or suites.
  package var testWeights: [Int: [String: Double]] = [:]

  package init() {}

  /// Decodes a stored rubric. One from before version 7 has no `ruleLimit`.
  package init(from decoder: any Decoder) throws {
    let values = try decoder.container(keyedBy: CodingKeys.self)
    safetyCap = try values.decode(Int.self, forKey: .safetyCap)
    ruleLimit = try values.decodeIfPresent(Int.self, forKey: .ruleLimit) ?? ruleLimit
    maxConventionCost = try values.decode(Int.self, forKey: .maxConventionCost)
    componentWeight = try values.decode(Double.self, forKey: .componentWeight)
    onlyUnforgeable = try values.decode(Bool.self, forKey: .onlyUnforgeable)
    testWeights = try values.decode([Int: [String: Double]].self, forKey: .testWeights)
  }

  /// A test's points, multiplied by the factors that apply to it.
  package func weight(of test: Mark.Test, inLab lab: Int) -> Double {
    Double(test.points) * factor(for: test, inLab: lab)
  }

  /// Whether the instructor gave a test the factor 0, so that its failure is not reported as a mistake.
  package func withdraws(_ test: String, inLab lab: Int) -> Bool { factor(named: test, inLab: lab) == 0 }

  /// The rubric without the test weights of other labs.
  package func restricted(to lessons: [Lesson]) -> Rubric {
    var rubric = self
    rubric.testWeights = testWeights.filter { lessons.map(\.number).contains($0.key) }
    return rubric
  }

  /// Describes each key in which this rubric treats some tests of a lab differently than another rubric does.
  package func differences(from other: Rubric, for tests: [String], inLab lab: Int) -> [String] {
    func difference(_ key: String, _ value: KeyPath<Rubric, some Equatable>) -> String? {
      self[keyPath: value] == other[keyPath: value]
        ? nil : "\(key) \(self[keyPath: value]), not \(other[keyPath: value])"
    }
    let reweighted = tests.first { factor(named: $0, inLab: lab) != other.factor(named: $0, inLab: lab) }
    return [
      difference("safetyCap", \.safetyCap), difference("ruleLimit", \.ruleLimit),
      difference("maxConventionCost", \.maxConventionCost),
      difference("componentWeight", \.componentWeight), difference("onlyUnforgeable", \.onlyUnforgeable),
      reweighted.map { "the weight of \($0)" },
    ].compactMap(\.self)
  }

  /// Whether a test affects the mark, through its weight or only through the cap.
  func counts(_ test: Mark.Test, inLab lab: Int) -> Bool {
    (test.points > 0 || PointsTable.isSafetyTest(test.name)) && factor(for: test, inLab: lab) > 0
  }

  private func factor(for test: Mark.Test, inLab lab: Int) -> Double {
    if onlyUnforgeable, test.traits.isForgeable { return 0 }
    return factor(named: test.name, inLab: lab) * (test.traits.contains(.component) ? componentWeight : 1)
  }

  private func factor(named test: String, inLab lab: Int) -> Double {
    testWeights[lab]?[test] ?? testWeights[lab]?[String(test.prefix { $0 != "/" })] ?? 1
  }
}

extension Rubric {
  /// The keys that make a rubric complete. It need not have `ruleLimit`, which came later.
  private static let keys = ["safetyCap", "maxConventionCost", "componentWeight", "onlyUnforgeable", "testWeights"]

  /// Reads a rubric. Unless it has every key, it changes only the keys and the test weights of `base` that it names.
  /// Only the weights of `lessons` are checked against their tests.
  init(_ value: SettingsValue, over base: Rubric, for lessons: [Lesson], in course: Checkout) throws {
    try value.requireKnownKeys(Self.keys + ["ruleLimit"])
    self = try Set(value.fields().map(\.key)).isSuperset(of: Self.keys) ? Rubric() : base
    safetyCap = try value["safetyCap"]?.percentage() ?? safetyCap
    ruleLimit = try value["ruleLimit"]?.percentage() ?? ruleLimit
    maxConventionCost = try value["maxConventionCost"]?.percentage() ?? maxConventionCost
    componentWeight = try value["componentWeight"]?.number() ?? componentWeight
    onlyUnforgeable = try value["onlyUnforgeable"]?.flag() ?? onlyUnforgeable
    if try value["testWeights"]?.fields().isEmpty == true { testWeights = [:] }
    for (lab, weights) in try value["testWeights"]?.fields() ?? [] {
      guard let lesson = Lesson.all.first(where: { "\($0.number)" == lab }) else {
        throw Unreadable("the keys of \"testWeights\" must be lab numbers, not \(lab.quoted)")
      }
      let factors = try weights.fields().map { (name: $0.key, factor: try $0.value.number()) }
      setWeights(factors, inLab: lesson.number)
      // A student repository may not have the lab yet.
      guard lessons.contains(lesson), course.exists(lesson.testFolder) else { continue }
      try checkWeights(factors.map(\.name), of: lesson, against: course.pointsTable(of: lesson))
    }
  }

  /// An empty list removes the lab's weights. Withdrawing a suite also removes the inherited weights of its tests.
  private mutating func setWeights(_ factors: [(name: String, factor: Double)], inLab lab: Int) {
    let withdrawn = factors.filter { $0.factor == 0 }.map { "\($0.name)/" }
    let inherited = testWeights[lab, default: [:]].filter { !withdrawn.contains(where: $0.key.hasPrefix) }
    testWeights[lab] = factors.isEmpty ? nil : inherited.merging(factors.map { ($0.name, $0.factor) }) { $1 }
  }

  /// Refuses a misspelled name, which would have no effect, and weights that leave nothing to earn.
  private func checkWeights(_ names: [String], of lesson: Lesson, against table: PointsTable) throws(Unreadable) {
    let tests = table.markedTests(with: [TestResult]())
    for name in names where Set(table.selected(by: name)).isDisjoint(with: table.names) {
      let suggestion = table.nearest(to: name).flatMap { $0 == name ? nil : "; did you mean \($0)?" } ?? ""
      throw Unreadable("lab \(lesson.number) has no graded test or suite named \(name.quoted)\(suggestion)")
    }
    guard tests.contains(where: { $0.traits.isEmpty && weight(of: $0, inLab: lesson.number) > 0 }) else {
      throw Unreadable("the weights of lab \(lesson.number) must count some of the tests that run whole servers")
    }
  }
}
