import Console
import Course

// The programs that run servers, and whose servers these are.

extension Tool {
  private static let sourceFlags = ["--mine", "--reference"]
  /// The lesson whose servers play the demo's story.
  private static let lessonOfStory = Lesson.all[5]

  /// Runs a program that is built with lessons. The options that say whose code is built are not for the program.
  func runWithLessons(_ words: [String], in context: Context) throws -> ExitCode {
    let source = try Arguments(words.filter(Self.sourceFlags.contains), of: name, flags: Self.sourceFlags).source()
    let words = words.filter { !Self.sourceFlags.contains($0) }
    if self == .demo { return try playDemo(words, from: source, in: context) }
    // The quiz takes its answers from the servers, and a cluster stores data with them: they have to be complete.
    let selection = try self == .cluster ? ofCluster(words, source, context) : ofQuiz(words, source, context)
    if let gap = try selection.gap(in: context.checkout) {
      throw CommandError.failed("the \(name) needs servers that are complete, and \(gap)")
    }
    return try launch(words, with: selection, in: context)
  }

  private func playDemo(_ words: [String], from source: CodeSource, in context: Context) throws -> ExitCode {
    let named = try Self.operand(in: words).map(Lesson.named)
    let lesson = named ?? Self.lessonOfStory
    // Only the story's own servers can play a part of it.
    let mayBeEarlier = named == nil && !words.contains { $0.hasPrefix("--story") }
    guard let selection = try Self.ofDemo(lesson, orEarlier: mayBeEarlier, source, context) else {
      let missing = mayBeEarlier ? Lesson.all[0] : lesson
      return try RecordedRun(context).play(because: "your server of lesson \(missing.number) is not written yet")
    }
    let gap = try selection.gap(in: context.checkout).map { " They play as far as they can: \($0)." }
    context.terminal.note((selection.words + (gap ?? "")).wrapped())
    let operand = selection.lesson == lesson ? [] : ["\(selection.lesson.number)"]
    return try launch(operand + words, with: selection, from: source, in: context)
  }

  private static func ofDemo(
    _ lesson: Lesson, orEarlier: Bool, _ source: CodeSource, _ context: Context
  ) throws -> LessonSelection? {
    guard source == .labs else {
      try context.require(lesson, from: source)
      return LessonSelection(of: lesson, from: source, in: context.checkout)
    }
    if orEarlier { return try .furthest(upTo: lesson, in: context.checkout) }
    return try LessonSelection(asFarAsWritten: lesson, in: context.checkout)
  }

  private func ofQuiz(_ words: [String], _ source: CodeSource, _ context: Context) throws -> LessonSelection {
    guard let lesson = try Self.operand(in: words).map(Lesson.named) else {
      throw CommandError.usage("name the lesson, as in `swift run lab quiz 1`")
    }
    let source = source == .labs && context.checkout.exists(lesson.sourceFolder) ? .reference : source
    try context.require(lesson, from: source)
    return LessonSelection(of: lesson, from: source, in: context.checkout)
  }

  /// A cluster is built with all lessons, whichever it runs.
  private func ofCluster(_ words: [String], _ source: CodeSource, _ context: Context) throws -> LessonSelection {
    let words = words.flatMap { $0.split(separator: "=", maxSplits: 1).map(String.init) }
    let last = Lesson.all[Lesson.all.count - 1]
    let lesson = try zip(words, words.dropFirst()).first { $0.0 == "--lesson" }.map { try Lesson.named($1) } ?? last
    let own = source == .ownStack ? Array(Lesson.all.prefix(lesson.number)) : []
    if let open = own.first(where: { context.checkout.form(of: $0) == .open }) {
      throw CommandError.failed(
        "the cluster is built with the parts of the guided form, and you solve lesson \(open.number) in open form;"
          + " without --mine it runs the course's own servers")
    }
    return LessonSelection(lesson: last, own: own)
  }

  /// The first of the words that is neither an option nor the value of one.
  private static func operand(in words: [String]) -> String? {
    zip([""] + words, words).first { before, word in
      !word.hasPrefix("--") && (!before.hasPrefix("--") || before == "--plain" || before.contains("="))
    }?.1
  }
}
