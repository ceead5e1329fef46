import Console
import Course
import KnownBugs

/// The failing test that catches a bug: the one that calls the bug by its name on most of its seeds.
struct Catch: Equatable, Sendable {
  let test: String
  /// The rule that it names, with the section that says so.
  let property: String
  /// On how many seeds the test fails, of how many that were played. A script is one of one.
  let failing: Int
  let played: Int

  /// Whether the test fails on at least half of its seeds.
  var isOften: Bool { 2 * failing >= played }

  /// The catch among results; nil if no test calls the bug by its name.
  init?(of bug: Bug, in results: [TestResult]) {
    let catches = results.flatMap { Self.all(of: bug, in: $0) }
    guard var best = catches.first else { return nil }
    for one in catches where one.failing * best.played > best.failing * one.played { best = one }
    self = best
  }

  private init(test: String, property: String, failing: Int, played: Int) {
    (self.test, self.property, self.failing, self.played) = (test, property, failing, played)
  }

  private static func all(of bug: Bug, in result: TestResult) -> [Catch] {
    let failures = result.failures.filter { bug.isNamed(by: [$0.property]) }.map { failure in
      let section = failure.section.isEmpty ? "" : " (\(failure.section))"
      return Catch(
        test: result.test, property: failure.property + section, failing: failure.failing, played: failure.played)
    }
    guard let death = result.death, bug.isNamed(by: [death.property]) else { return failures }
    // The process ends with the first seed that does this. Seeds are counted from 1 on.
    let played = result.lastRun.map { Int(clamping: max(1, $0.seed)) } ?? 1
    return failures + [Catch(test: result.test, property: death.property, failing: 1, played: played)]
  }

  /// The catch in words: `Votes/late: Election Safety (§5.2), on 3 of 7 seeds`.
  var text: String {
    let seeds = failing < played ? ", on \(failing) of \(played) seeds" : ""
    return "\(test): \(property)\(seeds)"
  }
}

/// What the suite made of a bug.
enum BugVerdict: Equatable, Sendable {
  /// It was caught, and called by its name. Where all tests were run, `tests` is how many failed.
  case caught(Catch, tests: Int?)
  /// It was caught, but the suite spoke of something else.
  case misnamed(tests: Int, first: String, properties: [String])
  case notCaught
  /// It cannot be told from correct code, for this reason.
  case equivalent(String)
  /// Said to be equivalent, but a test tells it from correct code.
  case caughtThoughEquivalent(first: String)
  case doesNotCompile(String)

  /// Whether the zoo is right about this bug, and the suite catches it.
  var isRight: Bool {
    switch self {
    case .caught, .equivalent: true
    case .misnamed, .notCaught, .caughtThoughEquivalent, .doesNotCompile: false
    }
  }

  /// Whether it was caught by tests that fail on fewer than half of their seeds only.
  var isRare: Bool {
    if case .caught(let best, _) = self { !best.isOften } else { false }
  }

  /// Judges from the results of all tests, or of those that were run until one was enough.
  init(of bug: Bug, from results: [TestResult], areAll: Bool) {
    let failing = results.filter { !$0.passed }
    if let reason = bug.equivalence {
      self = failing.first.map { .caughtThoughEquivalent(first: $0.test) } ?? .equivalent(reason)
    } else if let best = Catch(of: bug, in: failing) {
      self = .caught(best, tests: areAll ? failing.count : nil)
    } else if let first = failing.first {
      var names: [String] = []
      for name in failing.flatMap(\.properties) where !names.contains(name) { names.append(name) }
      self = .misnamed(tests: failing.count, first: first.test, properties: names)
    } else {
      self = .notCaught
    }
  }

  /// The test that catches the bug.
  var catcher: String? {
    if case .caught(let best, _) = self { best.test } else { nil }
  }

  /// The verdict in a line.
  var text: String {
    switch self {
    case .caught(let best, let tests?): "caught by \(counted(tests, "test")), best by \(best.text)"
    case .caught(let best, nil): "caught by \(best.text)"
    case .misnamed(let tests, let first, let properties):
      "caught, but under the name \(properties.joined(separator: ", ")), by \(counted(tests, "test")), first \(first)"
    case .notCaught: "NOT CAUGHT"
    case .equivalent(let reason): "equivalent to correct code: \(reason)"
    case .caughtThoughEquivalent(let first): "said to be equivalent to correct code, but \(first) tells them apart"
    case .doesNotCompile: "does not compile"
    }
  }
}

extension Bug {
  /// Whether a failing test settles the verdict, so that the other tests need not be run.
  func isSettled(by result: TestResult) -> Bool {
    equivalence != nil || Catch(of: self, in: [result])?.isOften == true
  }
}

/// What the suite made of all bugs, for a program to read.
struct BugsDocument: Encodable {
  struct Entry: Encodable {
    let id: String
    let name: String
    let right: Bool
    let verdict: String
    /// The test that catches the bug, and on how many of the seeds played.
    let test: String?
    let failing: Int?
    let played: Int?

    init(_ bug: Bug, _ verdict: BugVerdict) {
      (id, name, right, self.verdict) = (bug.id, bug.name, verdict.isRight, verdict.text)
      if case .caught(let best, _) = verdict {
        (test, failing, played) = (best.test, best.failing, best.played)
      } else {
        (test, failing, played) = (nil, nil, nil)
      }
    }
  }

  let lesson: Int
  let bugs: [Entry]
  let caught: Int
  let of: Int
  /// The bugs that are caught on fewer than half of the seeds.
  let rare: [String]

  init(_ lesson: Lesson, _ verdicts: [(bug: Bug, verdict: BugVerdict)]) {
    self.lesson = lesson.number
    bugs = verdicts.map { Entry($0.bug, $0.verdict) }
    let counting = verdicts.filter { $0.bug.equivalence == nil }
    caught = counting.filter { $0.verdict.isRight }.count
    of = counting.count
    rare = verdicts.filter { $0.verdict.isRare }.map(\.bug.id)
  }
}
