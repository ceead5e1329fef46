import CompilerDriver
import Console
import Course
import Foundation

/// Builds and tests the reference solution. Both results are kept, so a later command need not repeat the work.
extension LabTester {
  var referenceBuild: LabBuild { LabBuild(of: modules, in: workspace.referenceFolder(of: target), limits: Limits()) }

  /// Builds the reference solution like a submission, unless that build is up to date.
  func buildReference(on terminal: Terminal) throws {
    var build = referenceBuild
    let grader = try FileManager.default.attributesOfItem(atPath: Sandbox.currentExecutable.path)
    let inputs = [
      workspace.course.digest, "\(plan.countsParts)", try Toolchain.find().identity, build.folder.root.path,
      "\(grader[.size] ?? 0) \(grader[.modificationDate] ?? 0)",
    ]
    try BuildStamp(in: build.folder, from: inputs).update {
      terminal.printStatus("Preparing \(target.title) with the reference solution …")
      let tests: [LabBuild.Program] = suite.hidden.isEmpty ? [.tests] : [.tests, .hiddenTests]
      do {
        try build.build(
          [.servers] + (plan.countsParts ? tests : []), from: workspace.course.solutions(of: target.submittedLessons),
          reference: nil)
      } catch BuildFailure.errors(let text), BuildFailure.limit(let text) {
        throw CommandError.environment("the reference solution does not compile:\n\(text)")
      }
    }
  }

  /// Returns the reference solution's results under this plan and sandbox, and runs the tests if they are not known.
  func referenceResults(on terminal: Terminal) throws -> ReferenceResults {
    let conditions = [
      "plan": try plan.withoutRevision.json(), "isolation": Isolation.current.description, "user": "\(geteuid())",
    ]
    let folder = referenceBuild.folder
    let file = "results-\(CourseCopy.digest(of: conditions)).json"
    if let cached = try? JSONDecoder().decode(ReferenceResults.self, from: Data(folder.bytes(of: file))) {
      return cached
    }
    terminal.printStatus("Testing the reference solution for \(target.title) …")
    let results = try testReference()
    try folder.write(results.json(), to: file)
    return results
  }

  private func testReference() throws -> ReferenceResults {
    let all = try requirePassing(.servers, among: nil)
    try suite.requireMatch(all, expecting: suite.names, of: target.lesson)
    // Component tests start no simulation in the judge, so they record no cluster sizes.
    let judged = all.filter { !$0.sizes.isEmpty }
    let others = all.filter(\.sizes.isEmpty).map(\.test)
    let unlabeled = others.first { suite.traits[$0]?.isForgeable == false }
    if let unlabeled, plan.rubric?.onlyUnforgeable == true {
      throw CommandError.environment("\(unlabeled) calls the student's code; label it `direct` in its points.txt")
    }
    let program: LabBuild.Program = suite.hidden.isEmpty ? .tests : .hiddenTests
    let reported = plan.countsParts && !others.isEmpty ? try requirePassing(program, among: others) : []
    return ReferenceResults(judged: judged, reported: reported, traits: suite.traits)
  }

  /// Runs tests against the reference solution, and throws unless it passes all of them.
  private func requirePassing(_ program: LabBuild.Program, among tests: [String]?) throws -> [TestResult] {
    let outcome = try run(program, of: referenceBuild, among: tests, from: plan.seedBase)
    let lesson = target.lesson
    guard outcome.stopReason == nil else {
      throw CommandError.usage(
        "the tests of lesson \(lesson.number) take longer than \(limits.seconds) s with the reference solution;"
          + " increase --time-limit")
    }
    let active = outcome.results.filter { plan.rubric?.withdraws($0.test, inLab: lesson.number) != true }
    if let failing = active.first(where: { !$0.passed }) {
      throw CommandError.failed(
        "the reference solution for lesson \(lesson.number) fails \(failing.test) with seed base \(plan.seedBase):"
          + " \(failing.headline ?? ""). Use a different --seed-base, and report this to the course's maintainers")
    }
    guard outcome.results.count >= tests?.count ?? 1 else {
      throw CommandError.environment(
        "the tests of lesson \(lesson.number) did not run: \(outcome.unexplainedFailure ?? "")")
    }
    return lesson.inOrder(outcome.results)
  }
}
