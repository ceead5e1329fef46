import Console
import Course
import Foundation

/// `lab grade`: builds and tests submissions, and writes their grades.
struct GradeCommand {
  var options: GradeOptions
  let context: Context

  private var terminal: Terminal { context.terminal }

  func run() throws -> Bool {
    // On an interrupt, terminate the child processes of all jobs before the command exits.
    let interrupts = Interrupts.block()
    defer { interrupts.unblock() }
    do {
      var command = self
      try command.grade()
      return true
    } catch is Interrupted {
      terminal.printStatus("lab: interrupted; rerun the command to resume")
      return false
    }
  }

  private mutating func grade() throws {
    let reports = GradeReports(in: URL(filePath: options.output))
    let stored = try reports.readPlan().flatMap { reports.gradeFiles.isEmpty ? nil : $0 }
    try stored?.requireCurrentTests(in: options.output)
    let earlier = reports.readAbridgedGrades()
    if let stored { options.inherit(from: stored, visibility: earlier.first?.visibility) }
    let given = options.gradebook
    options.gradebook = try options.gradebook.inheriting(from: reports, on: terminal)
    try options.gradebook.useCourseSettings(
      isNewFolder: stored == nil || reports.readGradebookOptions() == nil, in: context)
    let choice = RubricChoice(given: given, inherited: options.gradebook, in: context)
    options.rubric = try stored.flatMap(choice.rubric) ?? choice.rubric(for: options.labs)
    let writer = try GradebookWriter(
      options.gradebook, labs: options.labs, reports: reports, parts: nil, course: context.checkout)
    let scratch = FileManager.default.temporaryDirectory.appending(path: "downloads-\(UUID().uuidString)")
    defer { try? FileManager.default.removeItem(at: scratch) }
    let ungraded = try reports.readUngraded(counting: options.gradebook.rule)
    let listed = try listSubmissions(options.gradebook, of: writer.studentNames(with: earlier), unpackingInto: scratch)
    let all = recordingArrival(of: listed, resuming: ungraded)
    let entries = options.shard?.part(of: all) ?? all
    try requireSolutions()
    let course = try CourseCopy(of: context.checkout, for: options.labs)
    try AssignmentCheck(labs: options.labs, ignoredLabs: writer.settings.ignoredLabs, earlier: earlier).check(all) {
      let submission = try Submission(
        at: $0.url, and: $0.otherFiles, of: context.checkout, limits: options.archiveLimits)
      return AssignmentCheck.Contents(of: submission, in: course, checkout: context.checkout)
    }
    let names = Set(all.map(\.name))
    let received =
      ungraded.filter { !names.contains($0.submission) }
      + all.map { ReceivedSubmission($0, isInThisShard: entries.contains($0)) }
    // Refuse an unusable roster now, not after hours of grading.
    try writer.makeGradebook(earlier, received: received, isShard: options.shard != nil, on: terminal)

    try lock(reports.makeFolder())
    let folder = Folder(try context.checkout.makeFolder(Workspace.path))
    try lock(folder.root)
    try FolderAccess.require(toReach: context.checkout.root)
    warnAboutIsolation()
    var plan = try GradingPlan(
      for: options, course: try course.behaviorDigest(with: context.checkout, cache: folder), tools: try .current(),
      stored: reports.gradeFiles.isEmpty ? nil : try reports.readPlan())
    try plan.recordRevision(of: context.checkout)
    warnAboutCompiler(of: plan)
    try reports.write(plan)
    try reports.write(received)
    // Grading can replace the attempts that the entries were made for.
    try reports.write(writer.records)
    // With few submissions and many shards, some shards are empty.
    guard !entries.isEmpty else { return try finish(after: 0, writer, reports) }

    let batch = Batch(entries: entries, options: options, reports: reports, context: context)
    let workspace = try Workspace(at: folder, for: course, countsParts: plan.countsParts, on: terminal)
    try grade(batch, by: plan, in: workspace, writer, reports)
  }

  private func listSubmissions(_ gradebook: GradebookOptions, of students: StudentNames, unpackingInto scratch: URL)
    throws -> [SubmissionList.Entry]
  {
    let list = try SubmissionList(
      options.submissions, output: options.output, ignoring: [gradebook.roster, gradebook.settings].compactMap(\.self),
      counting: gradebook.rule, students: students, scratch: scratch)
    guard !list.entries.isEmpty else {
      throw CommandError.usage("there are no submissions in \(options.submissions[0])")
    }
    if !list.downloads.isEmpty {
      let names = shortList(list.downloads.map(\.lastPathComponent))
      terminal.printStatus("Found \(counted(list.entries.count, "submission")) in the class download \(names).")
    }
    return list.entries
  }

  /// Records when the submissions arrived. Those that an interrupted command left ungraded keep that command's time.
  private func recordingArrival(of entries: [SubmissionList.Entry], resuming ungraded: [ReceivedSubmission])
    -> [SubmissionList.Entry]
  {
    guard options.shard == nil else { return entries }
    let now = Int(Date.now.timeIntervalSince1970)
    return entries.map { entry in
      var entry = entry
      entry.attempt.received = ungraded.first { $0.submission == entry.name }?.attempt.received ?? now
      return entry
    }
  }

  private func warnAboutCompiler(of plan: GradingPlan) {
    guard let swift = CompilerVersion(parsing: plan.tools.compiler), swift.mismatchNotice != nil else { return }
    terminal.printStatus(
      "This is Swift \(swift.version), but students are told that the course is graded with \(Toolchain.pinnedVersion)."
    )
  }

  private func warnAboutIsolation() {
    let isolation = Isolation.current
    if let weakness = isolation.weakness { terminal.printStatus("\(weakness); see Notes/guides/grading.md.") }
    if !isolation.controlGroups {
      terminal.printStatus(
        "This system has no cgroups available to the grader, so memory and process limits are enforced by polling.")
    }
  }

  private func grade(
    _ batch: Batch, by plan: GradingPlan, in workspace: Workspace, _ writer: GradebookWriter, _ reports: GradeReports
  ) throws {
    // The judge and a submission's servers alternate, so each job uses one CPU.
    let machine = ProcessInfo.processInfo
    let mebibytes = Int(machine.physicalMemory >> 20)
    let capacity = min(machine.activeProcessorCount, max(1, mebibytes / Limits.minBuildMebibytes))
    let jobs = min(batch.entries.count, options.jobs ?? capacity)
    let submissionGrader = try SubmissionGrader(
      plan: plan, in: workspace, limits: options.limits.fitting(mebibytes: mebibytes / jobs), context: context)
    let result = Result { try batch.grade(with: submissionGrader, jobs: jobs) }
    if Isolation.current.landlock == 0 { try batch.discardAlteredGrades() }
    if case .failure(let error) = result {
      // The grades so far are useful, and the same command continues from here.
      _ = try? writer.write(gradebook(writer, reports))
      throw error
    }
    try finish(after: batch.grades.count, writer, reports)
    try batch.requireAllGraded()
  }

  private func requireSolutions() throws {
    for lesson in options.labs where !context.checkout.exists(lesson.sourceFolder) {
      throw CommandError.environment(
        "the reference solution for lesson \(lesson.number) is not in this checkout (\(lesson.sourceFolder) is missing)"
      )
    }
  }

  /// Locks a folder until this process ends.
  private func lock(_ folder: URL) throws {
    guard try FolderLock(folder) != nil else {
      throw CommandError.environment("another `lab grade` is using \(folder.path); wait for it to finish, or stop it")
    }
  }

  private func finish(after count: Int, _ writer: GradebookWriter, _ reports: GradeReports) throws {
    let earlier = reports.gradeFiles.count - count
    if earlier > 0 { terminal.printStatus("\(options.output) also contains \(counted(earlier, "earlier grade")).") }
    try writer.publish(gradebook(writer, reports), options.format, in: context)
  }

  private func gradebook(_ writer: GradebookWriter, _ reports: GradeReports) throws -> Gradebook {
    if writer.options.missing == .zero { try reports.requireReadableGrades() }
    return try writer.makeGradebook(
      reports.readAbridgedGrades(), received: reports.readUngraded(counting: writer.options.rule),
      isShard: options.shard != nil, on: terminal)
  }
}
