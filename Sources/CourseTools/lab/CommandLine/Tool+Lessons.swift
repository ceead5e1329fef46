import Console
import Course

// Selects the lessons that the demo, the quiz and the cluster are built with.

extension Tool {
  private static let sourceFlags = ["--mine", "--reference"]
  /// The lesson whose servers the full demo runs.
  private static let fullDemoLesson = Lesson.all(with: .fullDemo)[0]

  /// Runs a program that is built with lessons. `--mine` and `--reference` select the code and are not passed on.
  func runWithLessons(_ arguments: [String], in context: Context) throws -> ExitCode {
    let source = try Arguments(arguments.filter(Self.sourceFlags.contains), of: name, flags: Self.sourceFlags).source()
    let arguments = arguments.filter { !Self.sourceFlags.contains($0) }
    if self == .demo { return try runDemo(arguments, from: source, in: context) }
    // The quiz takes its answers from the servers, and a cluster stores data with them: they have to be complete.
    let selection =
      try self == .cluster ? clusterSelection(arguments, source, context) : quizSelection(arguments, source, context)
    if let unfinished = try selection.unfinishedWork(in: context.checkout) {
      throw CommandError.failed("the \(name) needs complete servers, but \(unfinished)")
    }
    if self == .cluster, !selection.own.isEmpty { try selection.announce(in: context) }
    return try launch(arguments, with: selection, in: context)
  }

  private func runDemo(_ arguments: [String], from source: CodeSource, in context: Context) throws -> ExitCode {
    let named = try Self.operand(in: arguments).map(Lesson.named)
    let lesson = named ?? Self.fullDemoLesson
    let hasScript = arguments.contains { $0.hasPrefix("--script") }
    if !hasScript { try lesson.require(.demo) }
    // The scenarios that --story selects need the servers of the full demo.
    let mayBeEarlier = named == nil && !arguments.contains { $0.hasPrefix("--story") }
    guard let selection = try Self.demoSelection(lesson, orEarlier: mayBeEarlier, source, context) else {
      let missing = mayBeEarlier ? Lesson.all[0] : lesson
      let reason = "you have not written the server for lesson \(missing.number) yet"
      guard hasScript else { return try RecordedRun(context).play(because: reason) }
      if try RecordedRun(context).printScenario(namedIn: arguments, of: lesson, because: reason) {
        return ExitCode(isSuccess: true)
      }
      throw CommandError.failed("--script needs the servers of lesson \(missing.number); finish that lab first")
    }
    try selection.announce(in: context)
    if let unfinished = try selection.unfinishedWork(in: context.checkout) {
      context.terminal.printStatus("They are incomplete: \(unfinished).".wrapped())
    }
    let operand = selection.lesson == lesson ? [] : ["\(selection.lesson.number)"]
    return try launch(operand + arguments, with: selection, from: source, in: context)
  }

  private static func demoSelection(
    _ lesson: Lesson, orEarlier: Bool, _ source: CodeSource, _ context: Context
  ) throws -> LessonSelection? {
    guard source == .labs else {
      try context.require(lesson, from: source)
      return LessonSelection(of: lesson, from: source, in: context.checkout)
    }
    if orEarlier { return try .furthest(upTo: lesson, in: context.checkout) }
    return try LessonSelection(asFarAsWritten: lesson, in: context.checkout)
  }

  private func quizSelection(_ arguments: [String], _ source: CodeSource, _ context: Context) throws -> LessonSelection
  {
    guard let lesson = try Self.operand(in: arguments).map(Lesson.named) else {
      throw CommandError.usage("name the lesson, as in `swift run lab quiz 1`")
    }
    try lesson.require(.quiz)
    let source = source == .labs && context.checkout.exists(lesson.sourceFolder) ? .reference : source
    try context.require(lesson, from: source)
    return LessonSelection(of: lesson, from: source, in: context.checkout)
  }

  private func clusterSelection(_ arguments: [String], _ source: CodeSource, _ context: Context) throws
    -> LessonSelection
  {
    let arguments = arguments.flatMap { $0.split(separator: "=", maxSplits: 1).map(String.init) }
    let lessonOption = zip(arguments, arguments.dropFirst()).first { name, _ in name == "--lesson" }
    let named = try lessonOption.map { _, value in try Lesson.named(value) }
    try named?.require(.cluster)
    return try .forCluster(named, from: source, in: context)
  }

  /// The first argument that is neither an option nor the value of one.
  private static func operand(in arguments: [String]) -> String? {
    for (previous, argument) in zip([""] + arguments, arguments) {
      let isOptionValue = previous.hasPrefix("--") && previous != "--plain" && !previous.contains("=")
      if !argument.hasPrefix("--"), !isOptionValue { return argument }
    }
    return nil
  }
}
