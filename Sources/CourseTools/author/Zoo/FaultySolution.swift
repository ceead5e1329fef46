import Console
import Course
import KnownBugs

/// A solution with three known bugs in different holes, which `lab bugs --hints` repairs as a student would.
struct FaultySolution: Sendable {
  /// What the `Hint:` line of a report points at.
  enum Hint: String, CaseIterable {
    case cause = "the cause of the failure"
    case otherBug = "another bug"
    case correctCode = "correct code"
    case none = "no hole"
  }

  /// One report, and the repair that follows it.
  struct Step: Sendable {
    let hint: Hint
    let text: String
  }

  private static let size = 3
  private static let maxSolutions = 4

  private let zoo: Zoo
  private(set) var bugs: [Bug] = []
  /// The holes that each bug changes, by its ID.
  private var holes: [String: Set<String>] = [:]

  /// Combines bugs in a fixed pseudorandom order. No bug is used twice.
  static func combining(_ bugs: [Bug], in zoo: Zoo) throws -> [FaultySolution] {
    var solutions = Array(repeating: FaultySolution(zoo: zoo), count: maxSolutions)
    for bug in bugs.sorted(by: { CRC32.of(Array($0.name.utf8)) > CRC32.of(Array($1.name.utf8)) }) {
      _ = try solutions.indices.first { try solutions[$0].add(bug) }
    }
    return solutions.filter { $0.bugs.count == size }
  }

  private mutating func add(_ bug: Bug) throws -> Bool {
    guard bugs.count < Self.size, bug.equivalence == nil, zoo.isInLesson(bug), (try? texts(with: bugs + [bug])) != nil,
      case let changed = try holes(changedBy: bug), !changed.isEmpty, holes.values.allSatisfy(changed.isDisjoint)
    else { return false }
    bugs.append(bug)
    holes[bug.id] = changed
    return true
  }

  private func holes(changedBy bug: Bug) throws -> Set<String> {
    try zoo.edited(bug).reduce(into: []) { holes, edited in
      let original = try zoo.checkout.text(of: edited.key)
      let lines = original.lines
      for markedHole in HoleMarkers(in: original).holes
      where !edited.value.containsBytes(lines[markedHole.lines].joined(separator: "\n")) {
        holes.insert(markedHole.hole)
      }
    }
  }

  private func texts(with bugs: [Bug]) throws -> [String: String] {
    try bugs.reduce([:]) { try zoo.edited($1, after: $0) }
  }

  /// Fixes the cause of the reported failure until all tests pass, and rates the hint of each report.
  func repair(with runner: inout BugRunner) throws -> [Step] {
    runner.compiler.allowsWarnings = true
    var remaining = bugs
    var steps = [Step]()
    while !remaining.isEmpty {
      let results = try results(with: remaining, &runner)
      guard let shown = try ShownFailure(of: remaining, in: zoo, from: results, runner: runner) else { break }
      let causes = try remaining.count == 1 ? remaining : causes(of: shown.result, among: remaining, &runner)
      let hinted = shown.hint.flatMap { hole in remaining.first { holes[$0.id]?.contains(hole) == true } }
      let fixed = causes.first { $0 == hinted } ?? causes[0]
      let hint: Hint =
        if shown.hint == nil {
          .none
        } else if hinted == nil {
          .correctCode
        } else {
          hinted == fixed ? .cause : .otherBug
        }
      let cause = "\(fixed.id) in \(listed(holes[fixed.id, default: []].sorted()))"
      let target = (shown.hint.map { "\($0), " } ?? "") + hint.rawValue
      steps.append(Step(hint: hint, text: "\(shown.result.test) (\(cause)): \(target)"))
      remaining.removeAll { $0 == fixed }
    }
    return steps
  }

  /// Returns the bugs that produce a failure alone, or else those without which it does not occur.
  private func causes(of failure: TestResult, among bugs: [Bug], _ runner: inout BugRunner) throws -> [Bug] {
    func occurs(with bugs: [Bug]) throws -> Bool {
      try results(with: bugs, on: .only(failure.test), &runner).contains { result in
        guard failure.termination == nil else { return result.termination?.kind == failure.termination?.kind }
        return result.failures.contains { $0.headline == failure.headline }
      }
    }
    let sufficient = try bugs.filter { try occurs(with: [$0]) }
    guard sufficient.isEmpty else { return sufficient }
    let necessary = try bugs.filter { bug in try !occurs(with: bugs.filter { $0 != bug }) }
    return necessary.isEmpty ? bugs : necessary
  }

  private func results(
    with bugs: [Bug], on scope: BugRunner.TestScope = .allScripts, _ runner: inout BugRunner
  ) throws -> [TestResult] {
    switch try runner.runTests(texts(with: bugs), on: scope, until: { _ in false }) {
    case .completed(let results): return results
    case .doesNotCompile(let output):
      throw CommandError.failed("\(listed(bugs.map(\.id))) do not compile together:\n\(output)")
    }
  }
}
