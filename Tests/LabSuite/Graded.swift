import SuiteProtocol
import Testing

/// What a test is worth, and which part of the paper it is about.
public struct Graded: TestTrait, TestScoping {
  let points: Int
  let section: String

  /// Writes down that the test begins and ends, around every one of its cases.
  public func provideScope(
    for test: Test, testCase: Test.Case?, performing body: @Sendable () async throws -> Void
  ) async throws {
    let began = ContinuousClock.now
    let place = "\(test.sourceLocation.fileName):\(test.sourceLocation.line)"
    Ledger.current.write(.began(title: test.title, points: points, section: section, place: place), of: test.shortName)
    try await body()
    let time = ContinuousClock.now - began
    let seconds = Double(time.components.seconds) + Double(time.components.attoseconds) / 1e18
    Ledger.current.write(.ended(seconds: seconds), of: test.shortName)
  }
}

extension Trait where Self == Graded {
  /// The test is worth this many points, and is about this part of the paper.
  public static func graded(_ points: Int, _ section: String) -> Graded {
    Graded(points: points, section: section)
  }

  /// The test belongs to an exercise that goes further than the lesson, and is worth no points. It runs only if it is
  /// chosen by name (`onlyByName`).
  public static func exercise(_ section: String) -> Graded { Graded(points: 0, section: section) }
}

extension Trait where Self == ConditionTrait {
  /// These tests run only if `lab test --only` chooses them.
  public static var onlyByName: Self {
    .enabled(if: SuiteOptions.current.runsExercises, "it is an exercise: `lab test --only` runs it")
  }
}

extension Test {
  /// The suite and the function, as in `FirstLeader/isElected`: what `--only` and `replay` take.
  var shortName: String {
    let path = String(describing: id).split(separator: "/").prefix(2).joined(separator: "/")
    let withoutModule = path.drop { $0 != "." }.dropFirst()
    return String((withoutModule.isEmpty ? path[...] : withoutModule).prefix { $0 != "(" })
  }

  fileprivate var title: String { displayName ?? name }
}
