import Console
import Course

/// `lab hint`: reveals the hints for a hole, one per invocation.
struct HintCommand: Command {
  static let name = "hint"
  static let example = "hint 1.3"
  static let purpose = "show the next hint for hole 1.3"

  /// The hole or lesson that the user selected.
  enum HintTarget: Equatable {
    /// The hole to fill next.
    case next
    /// Lists the holes in a lesson.
    case lesson(Lesson)
    case hole(String, of: Lesson)
  }

  /// How many hints are shown.
  enum RevealMode: Equatable {
    /// One more hint than last time.
    case oneMore
    /// The same hints as last time.
    case again
    case all

    /// The number of hints to show to a user who has already seen `seen` of them.
    func shown(after seen: Int) -> Int {
      switch self {
      case .oneMore: min(seen + 1, Hints.count)
      case .again: min(seen, Hints.count)
      case .all: Hints.count
      }
    }
  }

  var target = HintTarget.next
  var mode = RevealMode.oneMore
  var format = OutputFormat.text

  func run(in context: Context) throws -> Bool {
    switch target {
    case .lesson(let lesson): try list(lesson, in: context)
    case .hole(let hole, let lesson): try show(hole, of: lesson, in: context)
    case .next:
      let (hole, lesson) = try nextHole(in: context.checkout)
      try show(hole, of: lesson, in: context)
    }
    return true
  }

  /// The next hole to fill, according to the course map.
  private func nextHole(in checkout: Checkout) throws -> (String, Lesson) {
    guard let status = try CourseMap(of: checkout).current else {
      throw CommandError.failed(
        "all lessons are complete; to reread hints, name a lesson, as in `swift run lab hint 1`")
    }
    if status.form == .open, status.open.isEmpty {
      throw CommandError.failed(
        "you are solving lesson \(status.lesson.number) with your own design (--open), which has no holes."
          + " The hints for the guided form explain the same rules; list them with"
          + " `swift run lab hint \(status.lesson.number)`")
    }
    guard let hole = status.open.first else {
      throw CommandError.failed(
        "you have filled every hole in lesson \(status.lesson.number); to choose a hole anyway, list them with"
          + " `swift run lab hint \(status.lesson.number)`")
    }
    return (hole.number, status.lesson)
  }

  // MARK: One hole

  private func show(_ hole: String, of lesson: Lesson, in context: Context) throws {
    let checkout = context.checkout
    let file = try checkout.hints(of: lesson)
    guard let hints = file.hints(for: hole) else {
      guard lesson.hasRetired(hole) else {
        throw CommandError.usage("there is no hole \(hole); `swift run lab hint \(lesson.number)` lists the holes")
      }
      throw CommandError.failed(
        "this version of the course gives you the code for hole \(hole), so it has no hints. If your files still have"
          + " the hole, fill it as its doc comment says, or read its hints in the Git history of \(lesson.hints)")
    }
    let shown = mode.shown(after: try checkout.progress.hintsShown(for: hole))
    guard shown > 0 else {
      throw CommandError.failed("you have not seen any hints for hole \(hole) yet; omit --again to see the first one")
    }
    if try !checkout.lockedServerFiles(of: lesson).isEmpty { try context.require(lesson, from: .labs) }
    record(shown, for: hole, in: context)
    let report = HintReport(
      hints: hints, shown: shown, lesson: lesson,
      openHole: try checkout.openHoles(of: lesson).first { $0.number == hole },
      hasSolution: checkout.exists(lesson.sourceFolder),
      hasMissingFiles: try !LessonFiles(of: lesson, in: checkout).missing.isEmpty,
      form: checkout.form(of: lesson), hasNote: checkout.exists(lesson.note))
    let text = report.text(on: context.terminal).reflowed(to: context.terminal.reportColumns)
    try context.show(format, text: text, document: report.document)
  }

  /// Records how many hints were shown. A failed write only prints a warning, so hints work in a read-only checkout.
  private func record(_ shown: Int, for hole: String, in context: Context) {
    do {
      try context.updateProgress { $0.recordHints(shown: shown, for: hole) }
    } catch {
      let reason = (error as? CommandError)?.message ?? error.localizedDescription
      context.terminal.printStatus(
        "lab: \(reason); this hint was not recorded, so use --all to see the remaining hints")
    }
  }

  // MARK: All holes of a lesson

  private func list(_ lesson: Lesson, in context: Context) throws {
    let isGuided = context.checkout.form(of: lesson) == .guided
    let open = Set(try context.checkout.openHoles(of: lesson).map(\.number))
    let progress = try context.checkout.progress
    let list = HintList(
      lesson: lesson,
      rows: try context.checkout.hints(of: lesson).holes.sorted { OpenHole.precedes($0.hole, $1.hole) }.map {
        HintList.Row(
          hole: $0.hole, about: $0.topic, isOpen: isGuided ? open.contains($0.hole) : nil,
          shown: min(progress.hintsShown(for: $0.hole), Hints.count))
      })
    try context.show(format, text: list.text(on: context.terminal), document: list)
  }
}

extension HintCommand {
  init(parsing rawArguments: ArraySlice<String>) throws {
    let arguments = try Arguments(rawArguments, of: Self.name, flags: ["--again", "--all"], values: ["--format"])
    try arguments.rejectOperands(after: 1)
    target = try arguments.operands.first.map(HintTarget.init(naming:)) ?? .next
    format = try arguments.format()
    switch (arguments.has("--again"), arguments.has("--all")) {
    case (true, true):
      throw CommandError.usage("--again and --all cannot be combined")
    case (true, false): mode = .again
    case (false, true): mode = .all
    case (false, false): mode = .oneMore
    }
    if case .lesson(let lesson) = target, mode != .oneMore {
      throw CommandError.usage(
        "--again and --all require a single hole, as in `swift run lab hint \(lesson.number).1 --all`")
    }
  }

  static let help = """
    swift run lab hint [N.H | N] [--again | --all] [--format text|json]

    Shows the hints for hole H in lesson N. A hole is a function body that you fill in. Each hole has three hints: a
    question, a pointer to the paper, and an outline of the answer. Each invocation reveals one more, and .progress.json
    records how many you have seen.

    Without an argument, shows a hint for the next hole to fill. With only a lesson number, lists that lesson's
    holes in the order in which to fill them.

      --again          repeat the hints that you have seen, without revealing another
      --all            show all three hints
      --format json    print the result as JSON

    Examples:
      swift run lab hint 1.3
      swift run lab hint 1.3 --again
      swift run lab hint 1
    """
}

extension HintCommand.HintTarget {
  /// Parses a hole number or a lesson number.
  init(naming argument: String) throws {
    let numbers = argument.split(separator: ".", omittingEmptySubsequences: false)
    guard numbers.count == 2, let hole = Int(numbers[1]), hole > 0 else {
      guard numbers.count == 1, Int(argument) != nil else {
        throw CommandError.usage("expected a hole number such as 1.3 or a lesson number such as 1, not \"\(argument)\"")
      }
      self = .lesson(try .named(argument))
      return
    }
    let lesson = try Lesson.named(String(numbers[0]))
    self = .hole("\(lesson.number).\(hole)", of: lesson)
  }
}
