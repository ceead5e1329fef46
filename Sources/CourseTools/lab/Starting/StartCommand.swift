import Console
import Course

/// `lab start`: brings the files of a lesson, and says where to begin.
struct StartCommand: Command {
  static let name = "start"
  static let example = "start 1"
  static let purpose = "begin lesson 1, or restore its files"

  let lesson: Lesson
  /// The form in which the lesson is to be solved; nil leaves it as it is.
  var form: Form?
  /// Whether a lesson is begun although earlier ones are not done.
  var isEarly = false
  var format = OutputFormat.text

  func run(in context: Context) throws -> Bool {
    let checkout = context.checkout
    // A progress file of a newer version is refused before any file changes.
    _ = try checkout.progress
    if checkout.gives(lesson), let first = Lesson.all.first(where: checkout.withholds) {
      throw CommandError.failed(
        "lesson \(lesson.number) is given, with its solution in \(lesson.sourceFolder); the first that you solve is"
          + " lesson \(first.number): `swift run lab start \(first.number)`")
    }
    let shelf = try form.flatMap { try change(to: $0, in: context) }
    try context.requireParts(for: lesson)
    try bringPages(in: context)
    let files = try LessonFiles(of: lesson, in: checkout)
    guard files.haveCode else {
      throw CommandError.environment(
        "the files of lesson \(lesson.number) are not in \(lesson.labFolder), not in git, and \(lesson.sourceFolder) is"
          + " not here; clone the course again")
    }
    try files.bringMissing(to: checkout)
    try context.updateProgress { $0.begin(lesson) }
    let beginning = StartSummary(
      lesson: lesson, form: checkout.form(of: lesson), shelf: shelf, files: files.files,
      open: try checkout.openHoles(of: lesson),
      below: try checkout.ownLessons(for: lesson, .labs).dropLast().flatMap { try checkout.openHoles(of: $0) },
      hasHandout: checkout.exists(lesson.handout), next: try LessonStatus(of: lesson, in: checkout).next)
    try context.show(format, text: beginning.text(on: context.terminal), document: beginning.document)
    return true
  }

  /// Brings the servers that a handout hides because they repeat what earlier lessons ask for: that of this lesson, and
  /// those that it builds on.
  private func bringPages(in context: Context) throws {
    let checkout = context.checkout
    for own in checkout.ownLessons(for: lesson, .labs) {
      let pages = try checkout.pagesToCome(of: own)
      guard !pages.isEmpty else { continue }
      if !isEarly { try requireEarlierLessons(in: context) }
      let standIns = try LessonFiles(of: own, in: checkout).files.filter { pages[$0.path] != nil }
      if let folder = try checkout.keep(standIns, of: own) {
        context.terminal.note("What you wrote into the empty server of lesson \(own.number) is in \(folder).")
      }
      for (path, text) in pages { try checkout.write(text, to: path) }
      context.terminal.note("New, with holes to fill: \(listed(pages.keys.sorted())).".wrapped())
    }
  }

  private func requireEarlierLessons(in context: Context) throws {
    let checkout = context.checkout
    for earlier in lesson.stack.dropLast() where checkout.withholds(earlier) && checkout.holds(earlier) {
      var standing = try LessonStatus(of: earlier, in: checkout)
      guard standing.passed.count < standing.testCount else { continue }
      // The progress file stays on one computer, so a solved lesson may have no results here.
      let isWritten = standing.hasBegun && standing.open.isEmpty && standing.missing.isEmpty && !standing.isBroken
      if isWritten, standing.hasChanged || standing.tests.count < standing.testCount {
        context.terminal.note("Lesson \(earlier.number) has no results for your present files, so its tests run first.")
        if try TestRun(TestCommand(lesson: earlier), in: context).run().isGood { continue }
        standing = try LessonStatus(of: earlier, in: checkout)
      }
      let state =
        standing.isBroken
        ? "it does not compile"
        : standing.tests.isEmpty || standing.hasChanged
          ? "your present files are not tested yet"
          : "\(standing.passed.count) of \(counted(standing.testCount, "test")) passed in the last run"
      throw CommandError.failed(
        "lesson \(earlier.number) comes first: \(state) (`swift run lab test \(earlier.number)`). The files of lesson"
          + " \(lesson.number) show parts of its solution; --early brings them now")
    }
  }

  /// Changes the form, and returns the folder with the files of the other one, if there are any.
  private func change(to form: Form, in context: Context) throws -> String? {
    guard form != context.checkout.form(of: lesson) else { return nil }
    let shelf = try FormChange(lesson: lesson, checkout: context.checkout).make(form)
    try context.updateProgress { $0.beginAnew(lesson) }
    return shelf
  }
}

extension StartCommand {
  init(parsing words: ArraySlice<String>) throws {
    let arguments = try Arguments(words, of: Self.name, flags: ["--open", "--guided", "--early"], values: ["--format"])
    lesson = try arguments.lesson(for: Self.name)
    try arguments.refuseOperands(after: 1)
    guard !arguments.has("--open") || !arguments.has("--guided") else {
      throw CommandError.usage("a lesson is solved in one form at a time: give --open or --guided")
    }
    form = arguments.has("--open") ? .open : arguments.has("--guided") ? .guided : nil
    isEarly = arguments.has("--early")
    format = try arguments.format()
  }

  static let help = """
    swift run lab start N [--open | --guided] [--early] [--format text|json]

    Puts the files of lesson N into Labs/, and says what the lesson teaches, what to read, and where to begin. A file
    that is there stays as it is; a file that you deleted comes back as it was at first.

    A lesson has two forms. In guided form, the first one, you fill holes in the course's design. In open form you get
    an empty server, and design the rest; the tests see only what the server does. Each form keeps its files when you
    go to the other one.

      --open           goes to the open form
      --guided         goes back to the guided form
      --early          begins the lesson although earlier ones are not done: its files show parts of their solutions
      --format json    prints one JSON document

    Examples:
      swift run lab start 1
      swift run lab start 1 --open
      swift run lab start 2 --format json
    """
}
