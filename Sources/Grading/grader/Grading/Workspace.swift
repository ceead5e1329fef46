import CompilerDriver
import Console
import Course
import Foundation

/// The grader's files in `.build`: a copy of the course, the builds that all submissions share, and a temporary folder
/// for each lab that is being graded.
struct Workspace: Sendable {
  static let path = ".build/lab/grade"

  let course: CourseCopy
  /// The tests in a program that contains no submitted code. The submitted servers run in processes of their own, where
  /// they receive events and return effects, so they learn nothing about a test and write no result.
  let judge: ModuleBuild
  /// The modules that submissions are linked with.
  let shared: ModuleBuild
  let package: Checkout
  let folder: Folder

  /// Brings the builds up to date, and removes what an interrupted command has left.
  init(at folder: Folder, for course: CourseCopy, countsParts: Bool, on terminal: Terminal) throws {
    self.folder = folder
    self.course = course
    // A process of that command may still be writing there.
    try? FolderTree(folder.url("temporary")).remove()
    package = Checkout(root: try folder.makeFolder("package"))
    try course.install(in: package)
    var environment = PackageBuild.inheritedEnvironment.merging(["RAFTLABS_MINE": ""]) { $1 }
    environment["RAFTLABS_STRICT"] = nil
    let suites = course.lessons.map(\.testTarget)
    let programs = course.lessons.map(\.submissionTarget) + (countsParts ? suites : [])
    shared = try ModuleBuild(programs, of: package, environment: environment, in: folder.subfolder("modules/shared"))
    environment["RAFTLABS_VARIANT"] = "judge"
    // One judge runs the tests for all submissions, so it is worth optimizing.
    judge = try ModuleBuild(
      suites, of: package, environment: environment, configuration: .release, in: folder.subfolder("modules/judge"))
    // The judge's modules form a chain, and each compiles on one core, so the two builds run at once.
    let jobs = try judge.jobs() + shared.jobs(includingPrograms: false)
    if !jobs.isEmpty { terminal.printStatus("Building the tests, and the modules that all submissions share …") }
    try ModuleBuild.run(jobs, on: terminal, failure: Self.failure)
  }

  private static func failure(_ errors: String) -> CommandError {
    .environment("the course does not compile:\n\(errors)")
  }

  /// The folder with the reference solution's build and results for a lab.
  func referenceFolder(of target: GradingTarget) -> Folder { folder.subfolder("references/\(target.name)") }

  /// Runs `body` with a new folder, which is removed afterwards.
  func withTemporaryFolder<Result>(_ body: (URL) throws -> Result) throws -> Result {
    let temporary = try folder.makeFolder("temporary/\(UUID().uuidString)")
    defer { try? FolderTree(temporary).remove() }
    return try body(temporary)
  }

  // MARK: Systems without Landlock

  /// Thrown if submitted code has changed the files that all submissions share. No later result could be trusted.
  struct Modified: Error {}

  /// Runs submitted code. If the sandbox cannot protect the shared files and they change, they are discarded.
  func guardingSharedFiles<Result>(_ body: () throws -> Result) throws -> Result {
    guard Isolation.current.landlock == 0 else { return try body() }
    let folders = ["package", "modules", "references"].map(folder.url)
    let before = FolderSnapshot(of: folders)
    let result = Swift.Result(catching: body)
    if FolderSnapshot(of: folders) == before { return try result.get() }
    for folder in folders { try? FolderTree(folder).remove() }
    throw Modified()
  }
}
