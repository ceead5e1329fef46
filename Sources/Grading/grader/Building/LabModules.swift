import CompilerDriver
import Course
import Foundation

/// The modules from which a lab's programs are made.
struct LabModules: Sendable {
  let target: GradingTarget
  /// The build with the reference solutions, which all submissions share.
  let shared: ModuleBuild
  /// The modules that a submission replaces, in dependency order.
  let submitted: [(lesson: Lesson, module: Module)]
  /// The main module of the program that hosts the servers.
  let host: Module
  /// The lab's tests; nil if only the judge runs tests.
  let tests: Module?

  init(of target: GradingTarget, in shared: ModuleBuild) throws {
    self.target = target
    self.shared = shared
    submitted = try target.submittedLessons.map { ($0, try shared.module($0.name)) }
    host = try shared.module(target.lesson.submissionTarget)
    tests = try? shared.module(target.lesson.testTarget)
  }

  /// The course's modules that `main` imports, and that import a submitted module themselves.
  func dependents(below main: Module) -> [Module] {
    let names = Set(submitted.map(\.module.name))
    return shared.dependencies(of: main).filter { !names.contains($0.name) && !$0.imports.isDisjoint(with: names) }
  }

  /// The tests for a lab in this form.
  func tests(for form: Form, withHidden: Bool) throws -> Module {
    let folder = target.lesson.testFolder
    var module = try shared.module(target.lesson.testTarget)
    module.sources = module.sources.filter { source in
      let path = String(source[(source.ranges(of: folder + "/").last?.lowerBound ?? source.startIndex)...])
      return (withHidden || !target.lesson.isHiddenTest(path))
        && (form == .guided || !path.hasPrefix(folder + "/Parts/"))
    }
    return module
  }

  /// The text of all files of the course that use the submitted modules.
  func clientCode() throws -> String {
    let clients = [host, tests].compactMap(\.self).flatMap { dependents(below: $0) + [$0] }
    return try clients.flatMap(\.sources).map { try String(contentsOfFile: $0, encoding: .utf8) }.joined()
  }
}
