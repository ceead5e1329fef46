import Course

/// Suggests what to do after a test run in which every test passed.
struct NextSteps {
  let lesson: Lesson
  let checkout: Checkout
  /// The code that was tested.
  var source = CodeSource.labs
  /// Whether the lesson's full suite ran.
  let isFullSuite: Bool
  /// Whether the run used seeds other than the default ones.
  let usesCustomSeeds: Bool
  /// The holes that are still open.
  var openHoles: [OpenHole] = []
  /// The remaining work in the lesson, if any is known: an open hole, or a test that failed in its last run.
  var unfinished: String?

  /// The suggestions, one per line.
  var text: String {
    if source == .latest { return "To hand in this server, run `swift run lab submit \(lesson.number) --latest`." }
    guard isFullSuite else { return "Next: \(unfinished ?? "run the full test suite with `\(command)`")" }
    if let hole = openHoles.first {
      return "Next: \(hole.task). No test reached it, but it is still open."
    }
    let steps = seedSteps + allLabsSteps + demoSteps + clusterSteps + readingSteps + questionSteps + nextLessonSteps
    let isLast = lesson == Lesson.required.last
    let title = "Lesson \(lesson.number) is done\(isLast ? ", and you have built Raft. You can also" : ". Next steps"):"
    return ([title] + steps.map { "  - \($0)" }).joined(separator: "\n")
  }

  /// Points to the closing questions of the handout, until the student has begun to answer.
  private var questionSteps: [String] {
    let questions = WrittenQuestions(of: lesson, in: checkout)
    guard !questions.lines.isEmpty, !questions.areAnswered(in: (try? checkout.text(of: lesson.answers)) ?? "") else {
      return []
    }
    return ["Answer the handout's closing questions in \(lesson.answers)"]
  }

  private var command: String { "swift run lab test \(lesson.number)\(source.option)" }

  private var seedSteps: [String] {
    usesCustomSeeds ? [] : ["Test with more random seeds: \(command) --seeds 50 --seed-base 1000"]
  }

  /// Suggests `--mine` if the run used the reference solutions for earlier lessons that the student has finished.
  private var allLabsSteps: [String] {
    let earlier = CodeSource.allLabs.ownLessons(for: lesson).dropLast()
    let usesOwnStack = checkout.ownLessons(for: lesson, source) == lesson.stack
    guard !usesOwnStack, earlier.allSatisfy(checkout.hasLab), earlier.allSatisfy(isWritten),
      checkout.ownLessons(for: lesson, .allLabs) == lesson.stack
    else { return [] }
    return ["Test on top of your own earlier lessons: \(command)\(CodeSource.allLabs.option)"]
  }

  /// Suggests ways to watch the student's servers run.
  private var demoSteps: [String] {
    guard Tool.demo.isAvailable(checkout) else { return [] }
    let servers = "\(lesson.number)\(source.option)"
    guard lesson.tools.contains(.demo) else {
      return ["Explore your servers in a browser: swift run lab play \(servers)"]
    }
    return [
      "Watch your servers run, and try crashing them: swift run lab demo \(servers)",
      "Explore them in a browser: swift run lab play \(servers)",
    ]
  }

  /// Suggests the real cluster from the lesson on that has all of its layers.
  private var clusterSteps: [String] {
    let hasService = Lesson.all.contains { $0.layer == .service && lesson.stack.contains($0) }
    guard hasService, lesson.tools.contains(.cluster), Tool.cluster.isAvailable(checkout) else { return [] }
    return ["Run them on real sockets and disks: swift run lab cluster --mine"]
  }

  private var isOpen: Bool { checkout.form(of: lesson) == .open }

  private func isWritten(_ lesson: Lesson) -> Bool {
    (try? checkout.openHoles(of: lesson).isEmpty) ?? false
  }

  private var readingSteps: [String] {
    let note = checkout.exists(lesson.note) ? ["Read the lecture note, \(lesson.note)"] : []
    let comparison =
      isOpen
      ? "Compare your design with the reference solution in \(lesson.sourceFolder)"
      : "Compare your code with the reference solution: swift run lab diff \(lesson.number)"
    let solution = checkout.exists(lesson.sourceFolder) ? [comparison] : []
    return note + solution
  }

  /// Suggests the next required lesson, and the optional lessons that build on this one. After the last required
  /// lesson, it suggests all optional ones.
  private var nextLessonSteps: [String] {
    let available = Lesson.all.filter(checkout.hasLab)
    let later = Lesson.all.drop { $0 != lesson }.dropFirst().filter {
      available.contains($0) && !checkout.providesSolution($0)
    }
    let next = lesson.isOptional ? nil : later.first { !$0.isOptional }
    let isEnd = !lesson.isOptional && next == nil
    let suggested = later.filter { $0 == next || ($0.isOptional && (isEnd || $0.requires.contains(lesson.number))) }
    return suggested.map { next in
      let option = !isOpen && checkout.lessonLackingComponents(for: next, .labs) == nil ? "" : " --open"
      let title = next.title.lowercased() + (next.isOptional(among: available) ? ", optional" : "")
      return "Start lesson \(next.number) (\(title)): swift run lab start \(next.number)\(option)"
    }
  }
}
