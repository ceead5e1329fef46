import Console
import Course
import Foundation
import KnownBugs

/// The package without any edit, built for the suite of one lesson: what all edits of the lesson are compiled against.
struct ZooBase: Sendable {
  let build: SuiteBuild
  let plan: CompilePlan
  private let checkout: Checkout
  /// The copy of the package, which does not change while the edits are played.
  private let package: URL

  /// Brings the copy up to date, and builds it.
  init(_ zoo: Zoo, on terminal: Terminal) throws {
    checkout = zoo.checkout
    package = try zoo.copy().root.resolvingSymlinksInPath()
    build = try SuiteBuild(
      ofCopy: package, lesson: zoo.lesson, scratch: try checkout.makeFolder(".build/lab/zoo/build"))
    if let output = try build.build(on: terminal) {
      throw CommandError.failed("the solution does not compile:\n\(output.summary)")
    }
    plan = try CompilePlan(parsing: try build.folder.plan())
  }

  /// A compiler with a folder of its own, so that several can work at a time.
  func compiler(number: Int) throws -> ModuleCompiler {
    ModuleCompiler(
      plan: plan, package: package, folder: try checkout.makeFolder(".build/lab/zoo/worker-\(number)"))
  }

  /// Runs the suite on the solution: a suite that fails it says nothing about edits. Returns players of edits, as many
  /// as are to work at a time. Where the package itself has to be built for each edit, it is one.
  func players(_ jobs: Int, _ terminal: Terminal) throws -> [BugRunner] {
    let results = try SuiteRunner(build: build, terminal: terminal).run(SuiteRunner.Choice()).results
    guard !results.isEmpty else { throw CommandError.environment("the suite ran no test") }
    if let failing = results.first(where: { !$0.passed }) {
      throw CommandError.failed("the suite fails without any bug: \(failing.test): \(failing.headline ?? "")")
    }
    let linker = build.testProgram == nil ? nil : try Linker(of: plan, in: build.scratch)
    return try (1...(linker == nil ? 1 : jobs)).map { number in
      BugRunner(
        base: self, linker: linker, tests: Dictionary(uniqueKeysWithValues: results.map { ($0.test, $0.kind) }),
        quickTests: Self.quick(results),
        compiler: try compiler(number: number))
    }
  }

  /// The quickest tests, which take a tenth of the time of all tests together.
  private static func quick(_ results: [TestResult]) -> [String] {
    var left = results.reduce(0) { $0 + $1.seconds } / 10
    return results.sorted { $0.seconds < $1.seconds }.prefix { result in
      left -= result.seconds
      return left >= 0
    }.map(\.test)
  }
}
