/// An invariant that did not hold in a run. Its encoding is part of `lab test --format json`.
package struct Failure: Codable, Equatable, Sendable {
  /// What a failure means, from the most severe to the least. It mirrors `Check.Category`, which `lab` cannot import.
  package enum Category: String, Codable, CaseIterable, Sendable {
    /// Harm in an honest run.
    case safety
    /// A rule that safety depends on was broken, but no harm was found.
    case rule
    case progress, convention
  }

  /// Why a test cannot tell whether the student's code is safe.
  package enum Inconclusive: String, Codable, Sendable {
    /// The run was unsafe, but the placeholder of an open hole may be the cause.
    case hole
    /// The code trapped, exited, or exceeded a limit.
    case crash
    case notRun
  }

  /// The `property` of a test that broke no invariant, but reached an open hole.
  package static let unjudged = "Not judged yet"
  /// The `property` of a failed `#expect` or `#require` in a student's own test.
  package static let expectation = "Expectation"

  /// The run; nil if the test calls the code directly.
  package var run: Run?
  /// The test failed on `failing` of `seedCount` seeds.
  package var failing: Int
  package var seedCount: Int
  /// The name of the invariant, such as `Election Safety`.
  package let property: String
  package let section: String
  /// Nil for an `expectation`.
  package let category: Category?
  /// The holes that the run reached, lowest first.
  package var holes: [String]
  package let headline: String
  package let report: String
  /// The path of the run's recording, if there is one.
  package var recording: String?
  /// The number of events before the failure.
  package var events: Int
  /// The location of the failed check, such as `Tests/1-LeaderElection/Votes.swift:33`.
  package var check: String?
  /// What the failed check covers, if the test's title does not describe it.
  package var title: String?
  package var inconclusive: Inconclusive?
  /// The input that the test wrote itself before the failure, which makes it a convention.
  package var scriptedPeer: String?
  /// For harm, the name of the first rule that the run broke.
  package var brokenRule: String?
  /// For a broken rule, true if the cluster went on to stall.
  package var stalled: Bool?
  /// The parts of the report. They are passed in the event stream, but are not part of this type's encoding.
  package var diagnosis: Diagnosis?

  private enum CodingKeys: String, CodingKey {
    case run, failing, property, section, category, holes, headline, report, recording, events, check, title
    case seedCount = "played"
    case inconclusive, scriptedPeer, brokenRule, stalled
  }

  package init(
    run: Run? = nil, failing: Int = 1, seedCount: Int = 1, property: String, section: String, category: Category? = nil,
    holes: [String] = [],
    headline: String, report: String, recording: String? = nil, events: Int = 0
  ) {
    self.run = run
    self.failing = failing
    self.seedCount = seedCount
    self.property = property
    self.section = section
    self.holes = holes
    self.headline = headline
    self.report = report
    self.category = category
    self.recording = recording
    self.events = events
  }
}
