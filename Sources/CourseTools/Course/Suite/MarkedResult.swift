/// A test's result, either fresh or stored.
package protocol MarkedResult {
  var test: String { get }
  /// The category of the most severe violation. Reaching an open hole is not one, because only behavior is marked.
  var violation: Failure.Category? { get }
  /// Whether it also failed to do its work, if `violation` is more severe than that.
  var stalls: Bool { get }
  var inconclusive: Failure.Inconclusive? { get }
  /// The open holes that an unsafe run reached, if there was one.
  var limitingHoles: [String]? { get }
}

extension TestResult: MarkedResult {
  package var violation: Failure.Category? { violations.first }

  /// The categories of its violations, the most severe first.
  package var violations: [Failure.Category] {
    let found = failures.filter { !$0.isUnjudged }.map { $0.category ?? .progress }
    let stalls = failures.contains { $0.stalled == true }
    return Failure.Category.allCases.filter((found + terminationCategories + (stalls ? [.progress] : [])).contains)
  }

  package var stalls: Bool { violations.contains(.progress) }

  package var inconclusive: Failure.Inconclusive? {
    let reasons = failures.compactMap(\.inconclusive)
    return hasCrashed || reasons.contains(.crash) ? .crash : reasons.first
  }

  package var limitingHoles: [String]? {
    failures.filter { $0.inconclusive == .hole }.map(\.holes).min { $0.count < $1.count }
  }
}

extension PointsTable {
  /// The graded tests with their results. A test that has no result counts as failed.
  package func markedTests(with results: [some MarkedResult]) -> [Mark.Test] {
    names.map { name in
      let traits = traits[name] ?? []
      guard let result = results.first(where: { $0.test == name }) else {
        return Mark.Test(name, points: points[name] ?? 0, traits: traits, violation: .progress, inconclusive: .notRun)
      }
      return Mark.Test(
        name, points: points[name] ?? 0, traits: traits, violation: result.violation, stalls: result.stalls,
        inconclusive: result.inconclusive, holes: result.limitingHoles ?? [])
    }
  }
}
