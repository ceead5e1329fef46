/// How closely a failure points at what is wrong: the closest comes first.
package struct Closeness: Comparable {
  /// The test did not come to its end: another one may name the rule that is broken.
  var isEndless = false
  /// A run was too slow or too costly. That is a symptom of many mistakes, and a broken rule is a cause.
  var isSymptom = false
  /// It does not occur on every seed.
  let isRare: Bool
  /// It depends on the seed; a script fails in the same few steps each time.
  let isRandom: Bool
  var events = 0
  let servers: Int

  private var ranks: [Int] { [isEndless, isSymptom, isRare, isRandom].map { $0 ? 1 : 0 } + [events, servers] }

  package static func < (one: Closeness, other: Closeness) -> Bool { one.ranks.lexicographicallyPrecedes(other.ranks) }
}

extension Failure {
  /// Whether nothing is wrong except that a hole was reached: then the suite names no invariant.
  package var isUnjudged: Bool { property == Self.unjudged }

  private static let symptoms = ["Bounded cost", "Liveness", "Coverage"]

  var closeness: Closeness {
    Closeness(
      isSymptom: run != nil && Self.symptoms.contains(property), isRare: failing < played, isRandom: played > 1,
      events: events, servers: run?.servers ?? 0)
  }
}

extension TestResult {
  /// The failures that no open hole explains.
  private var judged: [Failure] { failures.filter(\.holes.isEmpty) }

  /// Whether something is wrong besides the open holes. For a process that ended, it is unknown which holes led to
  /// that.
  package var isJudged: Bool { !judged.isEmpty }

  /// The failure to show: one without open holes, if there is one, that points most closely at what is wrong.
  package var shownFailure: Failure? {
    (judged.isEmpty ? failures : judged).min { $0.closeness < $1.closeness }
  }

  /// How closely the test points at what is wrong. A test that ends its process in the first run points as closely as a
  /// script.
  package var closeness: Closeness {
    if let failure = shownFailure { return failure.closeness }
    let isLater = lastRun.map { $0.seed > 1 } ?? false
    let isEndless = death?.kind == .endless
    // Of a hang in a run there is a trace, which shows the event.
    let servers = lastRun?.servers ?? (isEndless ? .max : 0)
    return Closeness(isEndless: isEndless, isRare: isLater, isRandom: isLater, servers: servers)
  }
}
