import Foundation

/// Finds the functions that may have caused a failure, in code that can have several bugs.
///
/// A suspect is always a function that the failing run executed. The other tests only help to choose among those.
/// Notes/reference/benchmarks.md has the accuracy.
package struct FaultLocator {
  /// Who wrote a function.
  package enum Origin: String, Codable, Sendable {
    /// The student, in the lesson under test.
    case lesson
    /// The student, in an earlier lesson.
    case earlierLesson
    /// The course.
    case given
  }

  private let isWholeSuite: Bool
  private let map: CounterMap
  private let origins: [SourceFunction: Origin]
  private let coverage: SuiteCoverage

  /// - Parameter results: the results, in the order of the lesson.
  package init(_ results: [TestResult], isWholeSuite: Bool, map: CounterMap, origin: (SourceFunction) -> Origin) {
    self.isWholeSuite = isWholeSuite
    self.map = map
    let origins = Dictionary(uniqueKeysWithValues: map.functions.map { ($0, origin($0)) })
    let passed = Set(results.filter(\.passed).flatMap(\.executed))
    let failed = Set(results.filter(\.hasConclusiveFailure).flatMap { $0.shownFailure?.diagnosis?.executed ?? [] })
    // An earlier lesson has its own tests. Its code is suspect here only if it takes a branch that always fails.
    let unproven = Set(isWholeSuite ? failed.subtracting(passed).compactMap(map.function) : [])
    let observers = SourceFunction.observers(among: map.functions)
    var functions: [Int: SourceFunction] = [:]
    for counter in failed.union(passed) {
      guard let function = map.function(of: counter), origins[function] != .given, !observers.contains(function) else {
        continue
      }
      if origins[function] == .lesson || unproven.contains(function) { functions[counter] = function }
    }
    self.origins = origins
    coverage = SuiteCoverage(results, functions: functions)
  }

  /// Returns the suspects for a failed check.
  package func suspects(of result: TestResult) -> Suspects {
    guard result.hasConclusiveFailure, let test = coverage.tests.first(where: { $0.result.test == result.test }) else {
      return Suspects()
    }
    // A shrunk run executes less than the original one.
    let executed = Set(result.shownFailure?.diagnosis?.executed ?? [])
    let branches = test.branches.mapValues { $0.filter(executed.contains) }.filter { !$1.isEmpty }
    return FailingRun(SuiteCoverage.Test(result: result, branches: branches), in: coverage)
      .suspects(isWholeSuite: isWholeSuite)
  }

  /// Returns the function that trapped or loops forever. If given code trapped, it is the student's nearest caller.
  ///
  /// - Parameter folder: the folder that the paths in the stack are relative to.
  package func suspects(ofTerminated result: TestResult, stack: CallStack, in folder: URL) -> Suspects {
    let functions =
      result.termination?.kind == .trapped
      ? stack.frames.map { map.function(at: $0, in: folder) } : [map.loopingFunction(spinning: result.spinning)]
    let own = functions.compactMap(\.self).filter { origins[$0] != .given }
    return Elimination(Array(own.prefix(1))).suspects { _ in false }
  }
}
