import Course

/// What a submission has earned in one test.
struct TestGrade: Codable, Equatable {
  /// The name of the test, as in `FirstLeader/isElected`.
  let test: String
  let title: String
  /// The part of the paper that it is about.
  let section: String
  let passed: Bool
  let of: Int
  /// The number of seeds that it ran with.
  let seeds: Int
  let seconds: Double
  /// Whether the submission's own process reported the result, as it does for component tests.
  var isReported = false
  /// A one-line summary of the failure; nil if there is none.
  var headline: String?
  /// The full failure report.
  var report: String?
  /// The runs that failed before the test stopped.
  var failedRuns: [Run] = []
  /// The command that replays the first failed run.
  var replay: String?
  /// The category of the most severe failure. Older grades may not record it.
  var category: Failure.Category?
  /// True if it broke a rule, and also failed to do its work.
  var stalls: Bool?
  /// The rule that the reported failure violates.
  var rule: String?
  /// The open holes that the reported failure reached.
  var holes: [String] = []
  var traits: [PointsTable.Trait] = []
  /// Grades before version 5 do not record it, and so keep their marks.
  var inconclusive: Failure.Inconclusive?
  /// See `Failure.scriptedPeer`.
  var scriptedPeer: String?

  var points: Int { passed ? of : 0 }
}
