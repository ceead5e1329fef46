import Course
import KnownBugs

/// The JSON output of `lab bugs` for one lesson.
struct BugsDocument: Encodable {
  struct Entry: Encodable {
    let id: String
    let name: String
    let category: Failure.Category?
    /// Whether the verdict is the one that the bug file expects.
    let isExpected: Bool
    let verdict: String
    /// The test that catches the bug. It fails on `failing` of `seedCount` seeds.
    let test: String?
    let failing: Int?
    let seedCount: Int?

    private enum CodingKeys: String, CodingKey {
      case id, name, category
      case isExpected = "right"
      case verdict, test, failing
      case seedCount = "played"
    }

    init(_ bug: Bug, _ verdict: BugVerdict) {
      id = bug.id
      name = bug.name
      isExpected = verdict.isExpected
      self.verdict = verdict.text
      category = bug.category
      if case .caught(let best, _) = verdict {
        test = best.test
        failing = best.failing
        seedCount = best.seedCount
      } else {
        test = nil
        failing = nil
        seedCount = nil
      }
    }
  }

  let lesson: Int
  let bugs: [Entry]
  let caught: Int
  /// The number of bugs, excluding equivalent edits.
  let of: Int
  /// The bugs that are caught on fewer than half of the seeds. Safety bugs are caught on a fixed one.
  let rare: [String]

  init(_ lesson: Lesson, _ verdicts: [(bug: Bug, verdict: BugVerdict)]) {
    self.lesson = lesson.number
    bugs = verdicts.map { Entry($0.bug, $0.verdict) }
    let nonEquivalent = verdicts.filter { $0.bug.equivalence == nil }
    caught = nonEquivalent.filter { $0.verdict.isExpected }.count
    of = nonEquivalent.count
    rare = verdicts.filter { $0.verdict.isRare && !$0.bug.limitsMark }.map(\.bug.id)
  }
}
