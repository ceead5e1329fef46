import Console
import Course
import Foundation
import Synchronization

/// Grades labs that were written for version 1 with the grader and the tests of that release.
///
/// The release is extracted from the checkout's Git history, patched to use the current sandbox, and built once.
final class FirstRelease: Sendable {
  static let commit = "a69725d2abe144fef7794cac150c95983b146e33"

  private let checkout: Checkout
  private let terminal: Terminal
  /// The release's `lab` program, or the reason why there is none. The lock is held while the program runs, because it
  /// has one build folder for each lab.
  private let program = Mutex<Result<URL, CommandError>?>(nil)

  init(in checkout: Checkout, on terminal: Terminal) {
    self.checkout = checkout
    self.terminal = terminal
  }

  private var cache: Folder { checkout.subfolder(".build/lab/grade/version-1") }
  private var package: Folder { cache.subfolder("package") }

  /// Grades these labs of a submission with the options of a plan.
  ///
  /// - Throws: a `CommandError` that tells the instructor what to do, or `Interrupted`.
  func grade(
    _ lessons: [Lesson], of submission: Submission, by plan: GradingPlan, from seedBase: UInt64
  ) throws -> [LabGrade] {
    try program.withLock { program in
      do {
        if program == nil { program = .success(try prepare(for: plan)) }
      } catch let problem as CommandError {
        program = .failure(problem)
      }
      guard let lab = try program?.get() else { return [] }
      let options =
        ["--labs", lessons.map { "\($0.number)" }.joined(separator: ","), "--seed-base", "\(seedBase)"]
        + ["--time-limit", "\(plan.limits.seconds)", "--memory-limit", "\(plan.limits.mebibytes)"]
      let seeds = plan.seeds.map { ["--seeds", "\($0)"] } ?? []
      return try Self.confirmingTimeouts {
        try run(lab, options + seeds + (plan.isCumulative ? ["--cumulative"] : []), on: submission, plan.limits)
      }
    }
  }

  /// That release measures wall time, so a timeout counts only if a second grading has the same ones.
  static func confirmingTimeouts(_ grade: () throws -> [LabGrade]) throws -> [LabGrade] {
    func timeouts(_ labs: [LabGrade]) -> [String] {
      // Its grades record a timeout only in words, which can no longer change.
      labs.flatMap(\.tests).filter { $0.headline?.contains("did not come to an end") == true }.map(\.test)
    }
    let first = try grade()
    guard !timeouts(first).isEmpty else { return first }
    let second = try grade()
    guard timeouts(second).isEmpty || timeouts(second) == timeouts(first) else {
      throw CommandError.environment("different tests timed out in two attempts. Rerun the command on an idle machine")
    }
    return second
  }

  private func run(_ lab: URL, _ options: [String], on submission: Submission, _ limits: Limits) throws -> [LabGrade] {
    let work = cache.subfolder("work")
    try FolderTree(work.root).remove()
    for lesson in Lesson.all {
      for (path, text) in submission.files(of: lesson) { try work.write(text, to: "submission/\(path)") }
    }
    let grades = work.url("grades")
    let log = work.url("log.txt")
    // The program looks for the course in its working directory.
    let shell = ["-c", #"cd "$0" && exec "$@""#, package.root.path, lab.path]
    let child = ChildProcess(
      program: URL(filePath: "/bin/sh"),
      arguments: shell + ["grade", work.url("submission").path, "--output", grades.path] + options,
      environment: try Self.environment(within: limits), output: .file(log))
    let exitStatus = try child.run(terminatingWith: { ProcessTree.terminateGracefully($0, within: 5) })
    guard exitStatus == .exited(0), let grade = GradeReports(in: grades).readGrades().first else {
      let output = String(decoding: try work.bytes(of: "log.txt"), as: UTF8.self).trimmed.lines
      let message = output.drop { !$0.hasPrefix("lab: ") }.joined(separator: " ").excerpt(of: 500)
      throw CommandError.environment(
        "that version's grader failed (\(exitStatus); \(message)). Rerun the command to retry")
    }
    return grade.labs.map { lab in
      var lab = lab
      lab.remarks += grade.remarks
      return lab
    }
  }

  // MARK: Building it

  private func prepare(for plan: GradingPlan) throws -> URL {
    // The tests need a folder to write to, and seccomp alone can't restrict them to one. `--parts` accepts that risk.
    guard Isolation.current.landlock > 0 || !Isolation.current.filtersSystemCalls || plan.countsParts else {
      throw CommandError.environment(
        "without Landlock, that version's tests would let the submission write files. Grade it on a system with"
          + " Landlock, or in its own container with --parts")
    }
    let folder = BuildFolder(cache.url("build"), configuration: .debug, system: .native)
    let patches = Self.patches.flatMap { [$0.old, $0.new] }
    let fingerprint = "\(Self.commit) \(try Toolchain.find().identity) \(cache.root.path) \(patches)"
    if (try? cache.text(of: "built-from.txt")) != fingerprint {
      try extract()
      terminal.endProgress()
      terminal.printStatus("Building version 1 of the course, for the submissions that were written for it …")
      let build = try PackageBuild(of: package.root, in: folder, environment: PackageBuild.inheritedEnvironment)
      if let output = try build.run(["--product", "lab"], on: .silent) {
        throw CommandError.environment(
          "that version does not build (\(output.summary.singleLine.excerpt(of: 500))). Grade it with Swift 6.3")
      }
      try cache.write(fingerprint, to: "built-from.txt")
    }
    return folder.program("lab")
  }

  private func extract() throws {
    try FolderTree(cache.root).remove()
    try package.create()
    let archive = cache.url("release.tar").path
    guard try Git(of: checkout)?.output(of: ["archive", "--output", archive, Self.commit]) != nil else {
      throw CommandError.environment(
        "this checkout's Git history lacks that release (\(Self.commit.prefix(7))). Run `git fetch --unshallow` if it"
          + " is a shallow clone, or else use a full `git clone` of the course; then run `lab grade` there again")
    }
    guard let tar = Toolchain.onPath("tar"),
      try ChildProcess.output(of: tar, ["-xf", archive, "-C", package.root.path]) != nil
    else { throw CommandError.environment("`tar` cannot unpack \(archive). Install it, or free some disk space") }
    for patch in Self.patches { try patch.apply(in: package) }
  }
}
