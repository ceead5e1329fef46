import CompilerDriver
import Console
import Course
import Foundation

/// Builds and tests the submissions of one lab. Several jobs can use it at once.
struct LabTester: Sendable {
  /// The result of a lab: the compiler's errors, the reason why it was not tested, or its test results.
  enum LabResult {
    case notCompiled(String)
    case notTested(String)
    case tested(SuiteRunner.Outcome, SystemReferences? = nil)
  }

  /// Tests that run in the same process.
  private typealias Group = (program: LabBuild.Program, tests: [TestResult])

  let target: GradingTarget
  let workspace: Workspace
  let plan: GradingPlan
  /// The limits of one job. They may allow more time than the plan's.
  let limits: Limits
  let suite: PointsTable
  let modules: LabModules
  /// Whether `buildReference` has been called for this target, so that its compiled tests can be reused.
  var hasReferenceBuild = true

  init(of target: GradingTarget, in workspace: Workspace, plan: GradingPlan, limits: Limits) throws {
    self.target = target
    self.workspace = workspace
    self.plan = plan
    self.limits = limits
    suite = try workspace.package.pointsTable(of: target.lesson)
    modules = try LabModules(of: target, in: workspace.shared)
  }

  /// Builds and tests a lab with a submission's files.
  ///
  /// - Parameter seedBase: the first seed of the randomized tests.
  /// - Throws: a `MachineFailure`, if there is no result through no certain fault of the submission.
  func test(_ files: [String: String], from seedBase: UInt64, reference: ReferenceResults) throws -> LabResult {
    let groups = groups(of: reference)
    let programs = LabBuild.Program.allCases.filter(groups.map(\.program).contains)
    return try workspace.withTemporaryFolder { folder in
      var build = LabBuild(of: modules, in: Folder(folder), limits: limits)
      return try workspace.guardingSharedFiles {
        do {
          let sources = workspace.course.addingStarterFiles(files, of: target.submittedLessons)
          try hasReferenceBuild
            ? build.build(programs, from: sources, reference: referenceBuild)
            : build.buildWithoutReuse(programs, from: sources)
        } catch BuildFailure.errors(let output) {
          if hasReferenceBuild { try requireWorkingCompiler(for: programs) }
          return .notCompiled(output)
        } catch BuildFailure.limit(let reason) {
          return .notTested(reason)
        }
        let systemReferences = try SystemReferences(in: build.submittedObjects)
        return .tested(try run(groups, of: build, from: seedBase), systemReferences)
      }
    }
  }

  /// Throws unless the reference solution still builds, so that a broken toolchain gives nobody a zero.
  private func requireWorkingCompiler(for programs: [LabBuild.Program]) throws {
    try workspace.withTemporaryFolder { folder in
      var build = LabBuild(of: modules, in: Folder(folder), limits: limits)
      do {
        try build.build(
          programs, from: workspace.course.solutions(of: target.submittedLessons), reference: referenceBuild)
      } catch is BuildFailure {
        throw MachineFailure("even the reference solution no longer builds; check Swift, and delete \(Workspace.path)")
      }
    }
  }

  /// Assigns each test to the kind of program in which the reference solution passed it. Hidden tests get processes of
  /// their own, so that submitted code cannot carry what it sees there into the report of a public test.
  private func groups(of reference: ReferenceResults) -> [Group] {
    let hidden = suite.hidden
    return [false, true].flatMap { isHidden -> [Group] in
      func chosen(_ tests: [TestResult]) -> [TestResult] { tests.filter { hidden.contains($0.test) == isHidden } }
      return [(.servers, chosen(reference.judged)), (isHidden ? .hiddenTests : .tests, chosen(reference.reported))]
    }.filter { !$0.tests.isEmpty }
  }

  private func run(
    _ groups: [Group], of build: LabBuild, from seedBase: UInt64
  ) throws -> SuiteRunner.Outcome {
    var all = SuiteRunner.Outcome()
    for (program, tests) in groups where all.stopReason == nil {
      guard build.url(of: program) != nil else {
        all.results += tests.map(\.notCompiled)
        continue
      }
      let names = tests.map(\.test)
      let outcome = try run(program, of: build, among: names, from: seedBase)
      all.results += outcome.results.filter { names.contains($0.test) }
      all.stopReason = outcome.stopReason
    }
    return all
  }

  /// Runs the judge against a build's servers, or runs the tests that are linked with the build.
  func run(
    _ program: LabBuild.Program, of build: LabBuild, among tests: [String]?, from seedBase: UInt64
  ) throws -> SuiteRunner.Outcome {
    var request = SuiteRunner.RunRequest(seeds: plan.seeds, seedBase: seedBase)
    request.included = tests
    request.maxHangs = 3
    request.timeBudget = .seconds(limits.seconds)
    // Tests in the sandbox cannot read the package.
    request.options.points = suite.points
    request.options.hiddenTests = suite.hidden
    request.options.sourceOption = target.source.option
    // A run normally takes less than a second. The limit keeps one hanging run from using up the time for all tests.
    request.options.timeLimit = min(20, max(2, plan.limits.seconds / 8))

    let isJudged = program == .servers
    let url = build.url(of: program)
    let executable = isJudged ? workspace.judge.program(target.lesson.testTarget) : url
    return try workspace.withTemporaryFolder { folder in
      let suite = try SuiteBuild(
        ofCopy: workspace.package, lesson: target.lesson, source: isJudged ? .reference : target.source, scratch: folder
      )
      let runner = SuiteRunner(build: suite, terminal: Terminal(), program: executable) { [limits] in
        try Sandbox(in: folder, servers: isJudged ? url : nil, limits: limits)
      }
      let outcome = try runner.run(request)
      try MachineFailure.requireFreeSpace(at: folder)
      return outcome
    }
  }
}

extension TestResult {
  /// The rule of a hidden test that uses a declaration which the submission has changed.
  static let interfaceRule = "Interface"

  /// This test as a failure, because it could not be compiled.
  fileprivate var notCompiled: TestResult {
    var result = self
    let headline = "The hidden component tests do not compile with these files."
    result.failures = [
      Failure(property: Self.interfaceRule, section: section, category: .progress, headline: headline, report: "")
    ]
    return result
  }
}
