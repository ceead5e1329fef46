/// Ranks failures for display: safety first, and then by how directly they point to their cause.
package struct FailureRank: Comparable {
  /// The run shows harm.
  var isHarm = false
  /// The run shows an earlier step that led to the harm.
  var hasLead = false
  /// The failed check concerns safety.
  var isUnsafe = false
  /// The test wrote input of the run. A run of only the student's servers is more convincing.
  var hasScriptedPeer = false
  /// The test hung, or was skipped after a hang. Another test may identify the violated rule.
  var isHang = false
  /// The run was too slow or too expensive. Many bugs have that symptom, whereas a violated rule identifies a cause.
  var isSymptom = false
  /// The failure occurs on only some seeds.
  let isRare: Bool
  /// The test is randomized. A scripted test fails in the same few steps every time.
  let isRandom: Bool
  var events = 0
  let servers: Int

  private var penalties: [Bool] {
    [!isHarm, !hasLead, !isUnsafe, hasScriptedPeer, isHang, isSymptom, isRare, isRandom]
  }
  private var sortKey: [Int] { penalties.map { $0 ? 1 : 0 } + [events, servers] }

  package static func < (one: FailureRank, other: FailureRank) -> Bool {
    one.sortKey.lexicographicallyPrecedes(other.sortKey)
  }
}

extension Failure {
  /// Whether the run only reached an open hole, without violating an invariant.
  package var isUnjudged: Bool { property == Self.unjudged }

  private static let symptoms = ["Bounded cost", "Liveness", "Coverage"]

  var rank: FailureRank {
    FailureRank(
      isHarm: category == .safety, hasLead: diagnosis?.lead != nil,
      isUnsafe: category == .rule || inconclusive == .hole,
      hasScriptedPeer: scriptedPeer != nil, isHang: seedCount == 0,
      isSymptom: run != nil && Self.symptoms.contains(property),
      isRare: failing < seedCount, isRandom: seedCount > 1,
      events: events, servers: run?.servers ?? 0)
  }
}

extension TestResult {
  /// The failures that no open hole explains.
  private var conclusiveFailures: [Failure] { failures.filter(\.holes.isEmpty) }

  /// Whether the test has a failure that no open hole explains. A crash does not count, because the holes that it
  /// reached are unknown.
  package var hasConclusiveFailure: Bool { !conclusiveFailures.isEmpty }

  /// The most informative failure, preferring those that did not reach an open hole.
  package var shownFailure: Failure? {
    (conclusiveFailures.isEmpty ? failures : conclusiveFailures).min { $0.rank < $1.rank }
  }

  /// The run that shows the failure. There is none if the test simulates nothing, or if no single run is at fault.
  package var failingRun: Run? {
    guard termination == nil else { return lastRun }
    return shownFailure.flatMap { $0.property == "Coverage" ? nil : $0.run }
  }

  /// The rank of the test's failure. A crash in the first run ranks like the failure of a scripted test.
  package var rank: FailureRank {
    if let failure = shownFailure { return failure.rank }
    let isLater = lastRun.map { $0.seed > 1 } ?? false
    let isHang = termination?.kind == .timedOut
    // Prefer a hang in a simulated run, because its trace shows the event that caused it.
    let servers = lastRun?.servers ?? (isHang ? .max : 0)
    return FailureRank(
      hasScriptedPeer: scriptedInput != nil, isHang: isHang, isRare: isLater, isRandom: isLater, servers: servers)
  }
}
