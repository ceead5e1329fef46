import Console
import Course

/// `lab hint`: shows the hints for a hole, one more each time.
struct HintCommand: Command {
  static let name = "hint"
  static let example = "hint 1.3"
  static let purpose = "help with hole 1.3, one more hint each time"

  /// What the hints are about.
  enum Subject: Equatable {
    /// The hole to fill next.
    case next
    /// All holes of a lesson: a list of them.
    case lesson(Lesson)
    case hole(String, of: Lesson)
  }

  /// How many hints are shown.
  enum Extent: Equatable {
    /// One more than the last time.
    case further
    /// As many as the last time.
    case again
    case all

    /// How many hints are shown to a reader who has seen `seen` of them.
    func shown(after seen: Int) -> Int {
      switch self {
      case .further: min(seen + 1, Hints.count)
      case .again: min(seen, Hints.count)
      case .all: Hints.count
      }
    }
  }

  var subject = Subject.next
  var extent = Extent.further
  var format = OutputFormat.text

  func run(in context: Context) throws -> Bool {
    switch subject {
    case .lesson(let lesson): try list(lesson, in: context)
    case .hole(let hole, let lesson): try show(hole, of: lesson, in: context)
    case .next:
      let (hole, lesson) = try nextHole(in: context.checkout)
      try show(hole, of: lesson, in: context)
    }
    return true
  }

  /// The hole that the map says to fill next.
  private func nextHole(in checkout: Checkout) throws -> (String, Lesson) {
    guard let standing = try CourseMap(of: checkout).current else {
      throw CommandError.failed("all lessons are done; `swift run lab hint 1` lists the holes of lesson 1")
    }
    if standing.form == .open, standing.open.isEmpty {
      throw CommandError.failed(
        "you solve lesson \(standing.lesson.number) in open form, which has no holes; what the hints of the guided form"
          + " say about the rules is true all the same: `swift run lab hint \(standing.lesson.number)` lists them")
    }
    guard let hole = standing.open.first else {
      throw CommandError.failed(
        "all holes of lesson \(standing.lesson.number) are filled, and hints are about holes;"
          + " `swift run lab hint \(standing.lesson.number)` lists them")
    }
    return (hole.number, standing.lesson)
  }

  // MARK: One hole

  private func show(_ hole: String, of lesson: Lesson, in context: Context) throws {
    let checkout = context.checkout
    let page = try checkout.hints(of: lesson)
    guard let hints = page.hints(for: hole) else {
      let last = page.holes.last?.hole ?? ""
      throw CommandError.usage("lesson \(lesson.number) has the holes \(lesson.number).1 to \(last), not \(hole)")
    }
    let shown = extent.shown(after: try checkout.progress.hintsShown(for: hole))
    guard shown > 0 else {
      throw CommandError.failed("you have seen no hint for hole \(hole) yet; without --again you see the first")
    }
    if try !checkout.pagesToCome(of: lesson).isEmpty { try context.require(lesson, from: .labs) }
    record(shown, for: hole, in: context)
    let answer = HintAnswer(
      hints: hints, shown: shown, lesson: lesson, place: try checkout.openHoles(of: lesson).first { $0.number == hole },
      hasSolution: checkout.exists(lesson.sourceFolder), isLost: try !checkout.missingFiles(of: lesson).isEmpty,
      form: checkout.form(of: lesson))
    let text = answer.text(on: context.terminal).reflowed(to: context.terminal.reportColumns)
    try context.show(format, text: text, document: answer.document)
  }

  /// Records the hints that are shown. Where nothing can be written, the reader still sees them.
  private func record(_ shown: Int, for hole: String, in context: Context) {
    do {
      try context.updateProgress { $0.recordHints(shown: shown, for: hole) }
    } catch {
      let reason = (error as? CommandError)?.message ?? error.localizedDescription
      context.terminal.note("lab: \(reason); this hint is not recorded, so give --all to see more")
    }
  }

  // MARK: All holes of a lesson

  private func list(_ lesson: Lesson, in context: Context) throws {
    let isGuided = context.checkout.form(of: lesson) == .guided
    let open = Set(try context.checkout.openHoles(of: lesson).map(\.number))
    let progress = try context.checkout.progress
    let list = HintList(
      lesson: lesson,
      rows: try context.checkout.hints(of: lesson).holes.map {
        HintList.Row(
          hole: $0.hole, about: $0.about, isOpen: isGuided ? open.contains($0.hole) : nil,
          shown: min(progress.hintsShown(for: $0.hole), Hints.count))
      })
    try context.show(format, text: list.text(on: context.terminal), document: list)
  }
}

extension HintCommand {
  init(parsing words: ArraySlice<String>) throws {
    let arguments = try Arguments(words, of: Self.name, flags: ["--again", "--all"], values: ["--format"])
    try arguments.refuseOperands(after: 1)
    subject = try arguments.operands.first.map(Subject.init(naming:)) ?? .next
    format = try arguments.format()
    switch (arguments.has("--again"), arguments.has("--all")) {
    case (true, true):
      throw CommandError.usage(
        "--again shows the hints that you have seen, --all shows all of them; give one of the two")
    case (true, false): extent = .again
    case (false, true): extent = .all
    case (false, false): extent = .further
    }
    if case .lesson(let lesson) = subject, extent != .further {
      throw CommandError.usage(
        "--again and --all are for one hole, as in `swift run lab hint \(lesson.number).1 --all`")
    }
  }

  static let help = """
    swift run lab hint [N.H | N] [--again | --all] [--format text|json]

    Helps with hole H of lesson N, one step at a time: first a question, then a pointer into the paper, then nearly the
    answer. Without a number it is about the hole to fill next; the number of a lesson lists its holes. The file
    .progress.json keeps how many hints you have seen.

      --again          shows only the hints that you have seen
      --all            shows all three
      --format json    prints one JSON document

    Examples:
      swift run lab hint 1.3
      swift run lab hint 1.3 --again
      swift run lab hint 1
    """
}

extension HintCommand.Subject {
  /// What a word of the command line names.
  init(naming word: String) throws {
    let numbers = word.split(separator: ".", omittingEmptySubsequences: false)
    guard numbers.count == 2, let hole = Int(numbers[1]), hole > 0 else {
      guard numbers.count == 1, Int(word) != nil else {
        throw CommandError.usage("hint takes a hole such as 1.3, or a lesson such as 1, not \"\(word)\"")
      }
      self = .lesson(try .named(word))
      return
    }
    let lesson = try Lesson.named(String(numbers[0]))
    self = .hole("\(lesson.number).\(hole)", of: lesson)
  }
}
