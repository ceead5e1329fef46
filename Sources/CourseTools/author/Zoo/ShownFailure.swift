import Console
import Course
import Foundation
import KnownBugs

/// The failure and the suspects that `lab test` would show a student who has filled every hole, but has known bugs.
struct ShownFailure: Sendable {
  let result: TestResult
  private(set) var suspects = Suspects()
  private let zoo: Zoo
  /// The student's lessons. The earlier ones count as theirs only if a bug is in one.
  private let lessons: [Lesson]

  /// Diagnoses the tests that the runner has just run. Nil if none failed.
  init?(of bugs: [Bug], in zoo: Zoo, from results: [TestResult], runner: BugRunner) throws {
    guard let first = results.reportedFailure else { return nil }
    result = first
    self.zoo = zoo
    lessons = bugs.allSatisfy(zoo.isInLesson) ? [zoo.lesson] : zoo.lesson.stack
    guard let map = try runner.counterMap() else { return }
    let locator = FaultLocator(results, isWholeSuite: true, map: map, origin: origin)
    guard result.termination != nil else {
      suspects = locator.suspects(of: result)
      return
    }
    // Only a traced run prints a backtrace. Its files are in the copy of the package and in the worker's folder.
    let trace = runner.compiler.folder.url("trace.txt")
    let folder = zoo.checkout.root
    let process = try runner.suiteRunner().runProcess(.init(only: result.test, run: result.lastRun, trace: trace))
    suspects = locator.suspects(ofTerminated: result, stack: CallStack(in: process.output, of: folder), in: folder)
  }

  /// The hole in the report's `Hint:` line.
  var hint: String? { suspects.hole { text(around: $0, in: \.labFolder).flatMap($0.hole) } }

  /// Whether a function differs from the reference solution's.
  func isFaulty(_ function: SourceFunction) -> Bool {
    text(around: function, in: \.sourceFolder).map(function.isUnchanged) == false
  }

  private func origin(of function: SourceFunction) -> FaultLocator.Origin {
    guard text(around: function, in: \.labFolder).map(function.isUnchanged) == false else { return .given }
    return function.path.containsBytes("/\(zoo.lesson.sourceFolder)/") ? .lesson : .earlierLesson
  }

  /// Returns another version of the function's file, if that belongs to the student's lessons.
  private func text(around function: SourceFunction, in folder: (Lesson) -> String) -> String? {
    for lesson in lessons {
      guard let end = function.path.byteRanges(of: "/\(lesson.sourceFolder)/").last?.upperBound else { continue }
      return (try? zoo.checkout.text(of: "\(folder(lesson))/\(function.path[end...])")) ?? ""
    }
    return nil
  }
}

extension Zoo {
  /// Whether a bug changes only the lesson's own files.
  func isInLesson(_ bug: Bug) -> Bool {
    bug.edits.allSatisfy { path(of: $0.file).hasPrefix(lesson.sourceFolder + "/") }
  }
}
