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
  let judge: CourseBuild
  /// The modules that submissions are linked with.
  let shared: CourseBuild
  let compilePlan: CompilePlan
  let folder: Folder

  /// Brings the builds up to date, and removes what an interrupted command has left.
  init(at folder: Folder, for course: CourseCopy, countsParts: Bool, on terminal: Terminal) throws {
    (self.folder, self.course) = (folder, course)
    // A process of that command may still be writing there.
    try? FolderTree(folder.url("temporary")).remove()
    let package = Checkout(root: try folder.makeFolder("package"))
    try course.install(in: package)
    func build(_ program: GradingProgram) throws -> CourseBuild {
      try CourseBuild(program, of: course, in: package, scratch: folder.makeFolder("builds/\(program)"), on: terminal)
    }
    (judge, shared) = (try build(.judge), try build(countsParts ? .together : .submission))
    compilePlan = try shared.plan()
  }

  /// The folder with the reference solution's build and results for a lab.
  func referenceFolder(of target: GradingTarget) -> URL { folder.url("references/\(target.name)") }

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
    let folders = ["package", "builds", "references"].map(folder.url)
    let before = FolderSnapshot(of: folders)
    let result = Swift.Result(catching: body)
    if FolderSnapshot(of: folders) == before { return try result.get() }
    for folder in folders { try? FolderTree(folder).remove() }
    throw Modified()
  }
}
