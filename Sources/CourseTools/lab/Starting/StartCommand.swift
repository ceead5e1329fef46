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
    if checkout.gives(lesson), let first = Lesson.all.first(where: checkout.assigns) {
      throw CommandError.failed(
        "lesson \(lesson.number) is not assigned, and its solution is in \(lesson.sourceFolder); begin with"
          + " `swift run lab start \(first.number)`")
    }
    let shelf = try form.flatMap { try change(to: $0, in: context) }
    try context.requireParts(for: lesson)
    try bringPages(in: context)
    let carried = form == .open ? try carryOver(in: context) : nil
    let files = try LessonFiles(of: lesson, in: checkout)
    guard files.haveCode || checkout.exists(lesson.testFolder) || !checkout.withholds(lesson) else {
      throw CommandError.environment(
        "lesson \(lesson.number) has not been handed out; this repository has"
          + " \(Lesson.all.filter(checkout.holds).inWords)")
    }
    guard files.haveCode else {
      throw CommandError.environment(
        "cannot find the files for lesson \(lesson.number) in \(lesson.labFolder), \(lesson.sourceFolder) or the"
          + " git history; clone the course again")
    }
    try files.bringMissing(to: checkout)
    try createAnswersFile(in: context)
    try context.updateProgress { $0.begin(lesson) }
    let isEditing = EditedLab.isSelected(in: checkout)
    if isEditing { try EditedLab.select(lesson, in: checkout) }
    let beginning = StartSummary(
      lesson: lesson, form: checkout.form(of: lesson), shelf: shelf, carried: carried, files: files.files,
      open: try checkout.openHoles(of: lesson),
      below: try checkout.ownLessons(for: lesson, .labs).dropLast().flatMap { try checkout.openHoles(of: $0) },
      hasHandout: checkout.exists(lesson.handout), hasHints: try !checkout.settings(for: [lesson]).withholdHints,
      isEditing: isEditing,
      next: try LessonStatus(of: lesson, in: checkout).next)
    try context.show(format, text: beginning.text(on: context.terminal), document: beginning.document)
    if builds, format == .text, context.terminal.isInteractive { try buildTests(in: context) }
    return true
  }

  /// Copies the student's latest server into the lab. If that is impossible, the lab still starts, with the starter.
  private func carryOver(in context: Context) throws -> CarryOver? {
    do {
      let carried = try CarryOver.perform(to: lesson, in: context.checkout)
      if carried != nil { try context.updateProgress { $0.beginAnew(lesson) } }
      return carried
    } catch let problem as CommandError where problem.kind == .failed {
      context.terminal.note("Starting with the empty server, because \(problem.message).".wrapped())
      return nil
    }
  }

  private func createAnswersFile(in context: Context) throws {
    let checkout = context.checkout
    let questions = WrittenQuestions(of: lesson, in: checkout)
    let exists = checkout.files(below: lesson.labFolder).contains { $0.lowercased() == lesson.answers.lowercased() }
    guard !exists, !questions.lines.isEmpty else { return }
    try checkout.write(questions.template, to: lesson.answers)
    context.terminal.note("Created \(lesson.answers) for your written answers.")
  }

  /// Builds the tests while the student reads. The lesson has already started, so a failed build is not an error.
  private func buildTests(in context: Context) throws {
    let terminal = context.terminal
    let test = "`swift run lab test \(lesson.number)`"
    terminal.note("\nBuilding the tests while you read. Ctrl-C is safe: the build resumes later.")
    do {
      let build = try SuiteBuild(of: context.checkout, lesson: lesson, source: .labs)
      let errors = try FolderLock.hold(build.scratch, on: terminal) { try build.build(on: terminal) }
      terminal.note(errors == nil ? "The tests are ready for \(test)." : "The build failed; \(test) shows the errors.")
    } catch let problem as CommandError {
      terminal.note("The tests were not built: \(problem.message)")
    }
  }

  /// Replaces the placeholder servers of this lesson and its prerequisites with the real files. A student repository
  /// hides those files because they contain answers to earlier lessons.
  private func bringPages(in context: Context) throws {
    let checkout = context.checkout
    for own in checkout.ownLessons(for: lesson, .labs) {
      let pages = try checkout.pagesToCome(of: own)
      guard !pages.isEmpty else { continue }
      if !isEarly { try requireEarlierLessons(in: context) }
      let standIns = try LessonFiles(of: own, in: checkout).files.filter { pages[$0.path] != nil }
      if let folder = try checkout.keep(standIns, of: own) {
        context.terminal.note("Your edits to lesson \(own.number)'s placeholder file were saved in \(folder).")
      }
      for (path, text) in pages { try checkout.write(text, to: path) }
      context.terminal.note("Unlocked \(listed(pages.keys.sorted())).".wrapped())
    }
  }

  private func requireEarlierLessons(in context: Context) throws {
    let checkout = context.checkout
    for earlier in lesson.prerequisites where checkout.assigns(earlier) {
      var standing = try LessonStatus(of: earlier, in: checkout)
      guard standing.passed.count < standing.testCount else { continue }
      // The progress file stays on one computer, so a solved lesson may have no results here.
      let isWritten = standing.hasBegun && standing.open.isEmpty && standing.missing.isEmpty && !standing.isBroken
      if isWritten, standing.hasChanged || standing.tests.count < standing.testCount {
        context.terminal.note("Testing lesson \(earlier.number) first, because its current files have no results.")
        if try TestRun(TestCommand(lesson: earlier, runsOwnTests: false), in: context).run().isGood { continue }
        standing = try LessonStatus(of: earlier, in: checkout)
      }
      let state =
        standing.isBroken
        ? "it does not compile"
        : standing.tests.isEmpty || standing.hasChanged
          ? "your current files have not been tested"
          : "\(standing.passed.count) of \(counted(standing.testCount, "test")) passed in the last run"
      throw CommandError.failed(
        "finish lesson \(earlier.number) first: \(state). Run `swift run lab test \(earlier.number)`, or add"
          + " --early to start anyway. The files for lesson \(lesson.number) reveal part of the solution to lesson"
          + " \(earlier.number)")
    }
  }

  /// Switches to a form, and returns the folder to which the previous form's files were moved, if any.
  private func change(to form: Form, in context: Context) throws -> String? {
    guard form != context.checkout.form(of: lesson) else { return nil }
    let shelf = try FormChange(lesson: lesson, checkout: context.checkout).make(form)
    try context.updateProgress { $0.beginAnew(lesson) }
    return shelf
  }
}

extension StartCommand {
  init(parsing words: ArraySlice<String>) throws {
    let arguments = try Arguments(
      words, of: Self.name, flags: ["--open", "--guided", "--early", "--no-build"], values: ["--format"])
    lesson = try arguments.lesson(for: Self.name)
    try arguments.refuseOperands(after: 1)
    guard !arguments.has("--open") || !arguments.has("--guided") else {
      throw CommandError.usage("--open and --guided cannot be combined")
    }
    form = arguments.has("--open") ? .open : arguments.has("--guided") ? .guided : nil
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

    In \(Lesson.withRaftServer.inWords), --open copies your latest open-form server and its helper files, and adds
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
