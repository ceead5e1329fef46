import Foundation
import Holes
import SuiteProtocol
import Synchronization
import Testing

/// A trait that reports a test to the event stream, with its points and the section of the paper that it covers.
public struct Graded: TestTrait, TestScoping {
  let section: String
  /// The path of the test's source file.
  var file: String?
  /// The test's points if no table lists it.
  var defaultPoints: Int?

  /// Whether this process has claimed each test that it has visited. The claim applies to all cases of the test.
  private static let claims = Mutex<[String: Bool]>([:])
  /// Lets one test run at a time.
  private static let gate = TestGate()

  /// Runs a test case, unless another process does.
  public func provideScope(
    for test: Test, testCase: Test.Case?, performing body: @Sendable () async throws -> Void
  ) async throws {
    guard SuiteOptions.current.isOwnTest != true else { return try await body() }
    guard Self.claim(test.shortName) else { return }
    guard !CodeOrigin.isReference else { return try await report(test, body) }
    // An editor runs tests concurrently, but the holes that they reach are recorded for the whole process.
    try await Self.gate.run { try await report(test, body) }
  }

  /// Returns whether this process should run a test. Processes that share a suite claim its tests from a queue.
  private static func claim(_ test: String) -> Bool {
    guard let queue = SuiteOptions.current.queue else { return true }
    return claims.withLock { claims in
      if claims[test] == nil { claims[test] = queue.claim(test) }
      return claims[test] == true
    }
  }

  /// Reports the start and end of a test case.
  private func report(_ test: Test, _ body: @Sendable () async throws -> Void) async throws {
    let start = ContinuousClock.now
    let location = "\(test.sourceLocation.fileName):\(test.sourceLocation.line)"
    let points = try allPoints()[test.shortName] ?? defaultPoints
    if points == nil, CodeOrigin.isReference || EventStream.isEnabled {
      let message = "\(test.shortName) has no points. Add it to the \(PointsTable.fileName) in its folder."
      Issue.record("\(message)", sourceLocation: test.sourceLocation)
    }
    EventStream.write(
      .began(title: test.title, points: points ?? 0, section: section, location: location), of: test.shortName)
    saveReachedHoles()
    try await IssueReporter.collecting(body)
    EventStream.write(.ended(seconds: (ContinuousClock.now - start) / .seconds(1)), of: test.shortName)
  }

  /// When `lab` repeats a test that crashed (a *post-mortem*), saves the holes that it reaches next to its trace.
  private func saveReachedHoles() {
    guard SuiteOptions.current.isPostMortem == true, let trace = SuiteOptions.current.trace else { return }
    Holes.onReach = { try? Data(Holes.reached.joined(separator: "\n").utf8).write(to: URL(filePath: trace + ".holes")) }
  }

  private func allPoints() throws -> [String: Int] {
    if let points = SuiteOptions.current.points { return points }
    guard let file else { return [:] }
    let url = URL(filePath: file).deletingLastPathComponent().appending(path: PointsTable.fileName)
    var table = PointsTable()
    try table.add(String(contentsOf: url, encoding: .utf8), from: url.path)
    return table.points
  }
}

extension Trait where Self == Graded {
  /// Declares a graded test that covers this section of the paper. Its points are in its folder's `points.txt`.
  public static func graded(_ section: String, file: String = #filePath) -> Graded {
    Graded(section: section, file: file)
  }

  /// Declares a test for an optional exercise. It has 0 points in `points.txt` and runs only when selected by name
  /// (`onlyByName`).
  public static func exercise(_ section: String) -> Graded { Graded(section: section, defaultPoints: 0) }
}

extension Trait where Self == ConditionTrait {
  /// Enables the tests only when `lab test --only` selects them.
  public static var onlyByName: Self {
    .enabled(if: SuiteOptions.current.runsExercises, "this is an optional exercise; run it with `lab test --only`")
  }

  /// Enables tests that have 0 points because they cover code that students do not write. They run when `swift test`
  /// tests the reference solution, and when `lab test --only` selects them.
  package static var ungraded: Self {
    .enabled(
      if: SuiteOptions.current.runsExercises || !EventStream.isEnabled && CodeOrigin.isReference,
      "this test is not graded; run it with `lab test --only`")
  }
}

extension Test {
  /// The suite and function name, such as `FirstLeader/isElected`, as accepted by `--only` and `lab replay`.
  package var shortName: String {
    let path = id.nameComponents.joined(separator: "/")
    return String(path[..<(path.lastIndex(of: "(") ?? path.endIndex)])
  }

  fileprivate var title: String { displayName ?? name }
}
