import Console
import Course
import Foundation

/// The modules of a `CourseBuild` from which a lab's programs are made.
struct LabModules: Sendable {
  let target: GradingTarget
  let plan: CompilePlan
  let package: Checkout
  /// The modules that a submission replaces, in dependency order.
  let submitted: [(lesson: Lesson, module: CompilePlan.Module)]
  /// The main module of the program that hosts the servers.
  let host: CompilePlan.Module
  /// The lab's tests; nil if only the judge runs tests.
  let tests: CompilePlan.Module?

  init(of target: GradingTarget, in plan: CompilePlan, package: Checkout) throws {
    func module(_ name: String) throws -> CompilePlan.Module {
      guard let module = plan.modules.first(where: { $0.name == name }) else {
        throw CommandError.environment("the build plan has no module \(name)")
      }
      return module
    }
    (self.target, self.plan, self.package) = (target, plan, package)
    submitted = try target.submittedLessons.map { ($0, try module($0.name)) }
    host = try module(target.lesson.submissionTarget.replacing("-", with: "_"))
    tests = try? module(target.lesson.testTarget)
  }

  /// The course's modules that `main` imports, and that import a submitted module themselves.
  func dependents(below main: CompilePlan.Module) -> [CompilePlan.Module] {
    let names = Set(submitted.map(\.module.name))
    return plan.modules.filter {
      main.imports.contains($0.name) && !names.contains($0.name) && !$0.imports.isDisjoint(with: names)
    }
  }

  /// The test files for a lab in this form.
  func testSources(for form: Form, withHidden: Bool) -> [String] {
    let folder = target.lesson.testFolder
    return (tests?.sources ?? []).filter { source in
      let path = String(source[(source.ranges(of: folder + "/").last?.lowerBound ?? source.startIndex)...])
      return (withHidden || !target.lesson.isHiddenTest(path))
        && (form == .guided || !path.hasPrefix(folder + "/Parts/"))
    }
  }

  /// The text of all files of the course that use the submitted modules.
  func clientCode() throws -> String {
    let clients = [host, tests].compactMap(\.self).flatMap { dependents(below: $0) + [$0] }
    return try clients.flatMap(\.sources).map { try String(contentsOfFile: $0, encoding: .utf8) }.joined()
  }
}
