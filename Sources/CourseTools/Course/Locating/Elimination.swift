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
