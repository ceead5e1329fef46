/// The functions that may have caused one failure.
package struct Suspects: Sendable {
  /// The functions, the most likely first. There are none if the evidence is weak.
  package var functions: [SourceFunction] = []
  /// The first of them, between which the evidence does not decide.
  package var prime: [SourceFunction] = []

  package init() {}

  /// Returns the hole to suggest hints for, if the prime suspects have exactly one. A student's helper has none.
  package func hole(_ hole: (SourceFunction) -> String?) -> String? {
    let holes = Set(prime.compactMap(hole))
    return holes.count == 1 ? holes.first : nil
  }
}

/// Narrows down the functions that a failing run executed. A criterion that none of them meets has no effect.
struct Elimination {
  private static let maxSuspects = 3

  private var remaining: [SourceFunction]
  /// The functions that each criterion eliminated, latest first.
  private var eliminated: [[SourceFunction]] = []

  init(_ functions: [SourceFunction]) { remaining = functions }

  /// Keeps the functions that meet a criterion.
  mutating func keep(_ criterion: (SourceFunction) -> Bool) {
    let kept = remaining.filter(criterion)
    guard !kept.isEmpty else { return }
    eliminated.insert(remaining.filter { !kept.contains($0) }, at: 0)
    remaining = kept
  }

  /// Keeps the functions whose score is at least `fraction` of the highest one.
  mutating func keepHighest(within fraction: Double, _ score: (SourceFunction) -> Double) {
    let threshold = fraction * (remaining.map(score).max() ?? 0)
    keep { score($0) >= threshold }
  }

  /// Returns the remaining functions, followed by the last `plausible` ones to be eliminated, as far as there is room.
  func suspects(adding plausible: (SourceFunction) -> Bool) -> Suspects {
    var suspects = Suspects()
    guard remaining.count <= Self.maxSuspects else { return suspects }
    suspects.prime = remaining
    suspects.functions = Array((remaining + eliminated.joined().filter(plausible)).prefix(Self.maxSuspects))
    return suspects
  }
}
