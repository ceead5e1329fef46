import Console
import Course

/// `lab start`: sets up a lesson's files and explains where to begin.
struct StartCommand: Command {
  static let name = "start"
  static let example = "start 1"
  static let purpose = "start lesson 1, or restore its missing files"

  let lesson: Lesson
  /// The form to switch to; nil to keep the current one.
  var form: Form?
  /// Whether to start the lesson even if earlier lessons are unfinished.
  var isEarly = false
  var format = OutputFormat.text
  /// Whether to build the tests afterward, if the command runs in a terminal.
  var builds = true

  func run(in context: Context) throws -> Bool {
    let checkout = context.checkout
    // A progress file of a newer version is refused before any file changes.
    _ = try checkout.progress
    if checkout.providesSolution(lesson), let first = Lesson.all.first(where: checkout.assigns) {
      throw CommandError.failed(
        "lesson \(lesson.number) is not assigned, and its solution is in \(lesson.sourceFolder); begin with"
          + " `swift run lab start \(first.number)`")
    }
    let stashFolder = try form.flatMap { try change(to: $0, in: context) }
    try context.requireComponents(for: lesson)
    try unlockServerFiles(in: context)
    let carried = form == .open ? try carryOver(in: context) : nil
    let files = try LessonFiles(of: lesson, in: checkout)
    guard files.hasCode || checkout.exists(lesson.testFolder) || !checkout.withholdsSolution(lesson) else {
      throw CommandError.environment(
        "lesson \(lesson.number) has not been handed out; this repository has"
          + " \(Lesson.all.filter(checkout.hasLab).phrase)")
    }
    guard files.hasCode else {
      throw CommandError.environment(
        "cannot find the files for lesson \(lesson.number) in \(lesson.labFolder), \(lesson.sourceFolder) or the"
          + " git history; clone the course again")
    }
    try files.restoreMissing(to: checkout)
    try createAnswersFile(in: context)
    try context.updateProgress { $0.start(lesson) }
    let isEditing = EditedLab.isSelected(in: checkout)
    if isEditing { try EditedLab.select(lesson, in: checkout) }
    let summary = StartSummary(
      lesson: lesson, form: checkout.form(of: lesson), stashFolder: stashFolder, carried: carried, files: files.files,
      open: try checkout.openHoles(of: lesson),
      prerequisiteHoles: try checkout.ownLessons(for: lesson, .labs).dropLast().flatMap {
        try checkout.openHoles(of: $0)
      },
      hasHandout: checkout.exists(lesson.handout), hasHints: try !checkout.settings(for: [lesson]).withholdHints,
      isEditing: isEditing,
      next: try LessonStatus(of: lesson, in: checkout).next)
    try context.show(format, text: summary.text(on: context.terminal), document: summary.document)
    if builds, format == .text, context.terminal.isInteractive { try buildTests(in: context) }
    return true
  }

  /// Copies the student's latest server into the lab. If that is impossible, the lab still starts, with the starter.
  private func carryOver(in context: Context) throws -> CarryOver? {
    do {
      let carried = try CarryOver.perform(to: lesson, in: context.checkout)
      if carried != nil { try context.updateProgress { $0.restart(lesson) } }
      return carried
    } catch let error as CommandError where error.kind == .failed {
      context.terminal.printStatus("Starting with the empty server, because \(error.message).".wrapped())
      return nil
    }
  }

  private func createAnswersFile(in context: Context) throws {
    let checkout = context.checkout
    let questions = WrittenQuestions(of: lesson, in: checkout)
    let exists = checkout.files(below: lesson.labFolder).contains { $0.lowercased() == lesson.answers.lowercased() }
    guard !exists, !questions.lines.isEmpty else { return }
    try checkout.write(questions.template, to: lesson.answers)
    context.terminal.printStatus("Created \(lesson.answers) for your written answers.")
  }

  /// Builds the tests while the student reads. The lesson has already started, so a failed build is not an error.
  private func buildTests(in context: Context) throws {
    let terminal = context.terminal
    let test = "`swift run lab test \(lesson.number)`"
    terminal.printStatus("\nBuilding the tests while you read. Ctrl-C is safe: the build resumes later.")
    do {
      let build = try SuiteBuild(of: context.checkout, lesson: lesson, source: .labs)
      let errors = try FolderLock.withLock(build.scratch, on: terminal) { try build.build(on: terminal) }
      terminal.printStatus(
        errors == nil ? "The tests are ready for \(test)." : "The build failed; \(test) shows the errors.")
    } catch let error as CommandError {
      terminal.printStatus("The tests were not built: \(error.message)")
    }
  }

  /// Replaces the placeholder servers of this lesson and its prerequisites with the real files. A student repository
  /// hides those files because they contain answers to earlier lessons.
  private func unlockServerFiles(in context: Context) throws {
    let checkout = context.checkout
    for lab in checkout.ownLessons(for: lesson, .labs) {
      let lockedFiles = try checkout.lockedServerFiles(of: lab)
      guard !lockedFiles.isEmpty else { continue }
      if !isEarly { try requireEarlierLessons(in: context) }
      let placeholders = try LessonFiles(of: lab, in: checkout).files.filter { lockedFiles[$0.path] != nil }
      if let folder = try checkout.backUp(placeholders, of: lab) {
        context.terminal.printStatus("Your edits to lesson \(lab.number)'s placeholder file were saved in \(folder).")
      }
      for (path, text) in lockedFiles { try checkout.write(text, to: path) }
      context.terminal.printStatus("Unlocked \(listed(lockedFiles.keys.sorted())).".wrapped())
    }
  }

  private func requireEarlierLessons(in context: Context) throws {
    let checkout = context.checkout
    for earlier in lesson.prerequisites where checkout.assigns(earlier) {
      var status = try LessonStatus(of: earlier, in: checkout)
      guard status.passed.count < status.testCount else { continue }
      // The progress file stays on one computer, so a solved lesson may have no results here.
      let isWritten = status.hasStarted && status.open.isEmpty && status.missing.isEmpty && !status.isBroken
      if isWritten, status.hasChanged || status.tests.count < status.testCount {
        context.terminal.printStatus(
          "Testing lesson \(earlier.number) first, because its current files have no results.")
        if try TestRun(TestCommand(lesson: earlier, runsOwnTests: false), in: context).run().isSuccess { continue }
        status = try LessonStatus(of: earlier, in: checkout)
      }
      let state =
        if status.isBroken {
          "it does not compile"
        } else if status.tests.isEmpty || status.hasChanged {
          "your current files have not been tested"
        } else {
          "\(status.passed.count) of \(counted(status.testCount, "test")) passed in the last run"
        }
      throw CommandError.failed(
        "finish lesson \(earlier.number) first: \(state). Run `swift run lab test \(earlier.number)`, or add"
          + " --early to start anyway. The files for lesson \(lesson.number) reveal part of the solution to lesson"
          + " \(earlier.number)")
    }
  }

  /// Switches to a form, and returns the folder to which the previous form's files were moved, if any.
  private func change(to form: Form, in context: Context) throws -> String? {
    guard form != context.checkout.form(of: lesson) else { return nil }
    let stashFolder = try FormChange(lesson: lesson, checkout: context.checkout).switchTo(form)
    try context.updateProgress { $0.restart(lesson) }
    return stashFolder
  }
}

extension StartCommand {
  init(parsing rawArguments: ArraySlice<String>) throws {
    let arguments = try Arguments(
      rawArguments, of: Self.name, flags: ["--open", "--guided", "--early", "--no-build"], values: ["--format"])
    lesson = try arguments.lesson(for: Self.name)
    try arguments.rejectOperands(after: 1)
    guard !arguments.has("--open") || !arguments.has("--guided") else {
      throw CommandError.usage("--open and --guided cannot be combined")
    }
    if arguments.has("--open") { form = .open }
    if arguments.has("--guided") { form = .guided }
    isEarly = arguments.has("--early")
    builds = !arguments.has("--no-build")
    format = try arguments.format()
  }

  static let help = """
    swift run lab start N [--open | --guided] [--early] [--no-build] [--format text|json]

    Sets up lesson N in Labs/, and shows its topic, the required reading and the first step. Your existing work is not
    changed. Files that you deleted are restored to their original versions. The lab's written questions are copied
    to answers.md. In a terminal, it then builds the tests while you read.

    You can solve a lesson in two forms. In the guided form (the default), you fill in missing function bodies, called
    holes. In the open form, you design the whole server, and the tests check only its behavior. You can switch at any
    time without losing your work in either form.

    In \(Lesson.withRaftServer.phrase), --open copies your latest open-form server and its helper files, and adds
    stubs for what is new, unless you have already edited this lab's starter. `lab reset N` gives you the empty starter.

      --open           switch to the open form
      --guided         switch back to the guided form
      --early          start before finishing the earlier lessons; the new files reveal part of their solutions
      --no-build       do not build the tests
      --format json    print the result as JSON

    Examples:
      swift run lab start 1
      swift run lab start 1 --open
      swift run lab start 2 --format json
    """
}
