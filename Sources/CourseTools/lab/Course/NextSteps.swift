import Course

/// What to do when tests of a lesson pass: there is always a next thing.
struct NextSteps {
  let lesson: Lesson
  let checkout: Checkout
  /// Which code passed.
  var source = CodeSource.labs
  /// Whether all tests of the lesson were run.
  let areAll: Bool
  /// Whether they were run with other seeds than their own.
  let areOtherSeeds: Bool
  /// The holes that are still open.
  var openHoles: [OpenHole] = []
  /// What is known to be left to do in the lesson: a hole, or a test that failed when it was run last.
  var unfinished: String?

  /// The steps, in lines.
  var text: String {
    guard areAll else { return "Next: \(unfinished ?? "all tests of the lesson, `\(command)`")" }
    if let hole = openHoles.first {
      return "Next: hole \(hole.number) is still open, \(hole.place); no test reached it"
    }
    let steps = seeds + stack + demo + note + following
    let isLast = lesson == Lesson.all.last
    let title = "Lesson \(lesson.number) is done\(isLast ? ", and you have built Raft. You can also" : ". Next"):"
    return ([title] + steps.map { "  - \($0)" } + questions).joined(separator: "\n")
  }

  /// What the handout asks at its end: a line before them, and the lines of the questions.
  private var questions: [String] {
    guard let handout = try? checkout.text(of: lesson.handout) else { return [] }
    let lines = handout.lines.drop { !$0.hasSuffix("in a few sentences each:") }.dropFirst()
    let asked = lines.prefix { $0.hasPrefix("  ") }.map { String($0) }
    return asked.isEmpty ? [] : ["", "And answer these, in a few sentences each:"] + asked
  }

  private var command: String { "swift run lab test \(lesson.number)\(source.option)" }

  private var seeds: [String] { areOtherSeeds ? [] : ["other seeds: \(command) --seeds 50 --seed-base 1000"] }

  /// The same on the student's own earlier lessons, which the course's own solutions stood in for.
  private var stack: [String] {
    let below = CodeSource.ownStack.ownLessons(for: lesson).dropLast()
    let isWhole = checkout.ownLessons(for: lesson, source) == lesson.stack
    guard !isWhole, below.allSatisfy(checkout.holds), below.allSatisfy(isWritten),
      checkout.ownLessons(for: lesson, .ownStack) == lesson.stack
    else { return [] }
    return ["on your own earlier lessons: \(command)\(CodeSource.ownStack.option)"]
  }

  /// The student's servers at work.
  private var demo: [String] {
    guard Tool.demo.isHere(checkout) else { return [] }
    let servers = "\(lesson.number)\(source.option)"
    return [
      "see your servers at work, and crash them: swift run lab demo \(servers)",
      "the same in a browser: swift run lab play \(servers)",
    ]
  }

  private var isOpen: Bool { checkout.form(of: lesson) == .open }

  private func isWritten(_ lesson: Lesson) -> Bool {
    (try? checkout.openHoles(of: lesson).isEmpty) ?? false
  }

  private var note: [String] {
    let note = checkout.exists(lesson.note) ? ["read \(lesson.note)"] : []
    let comparison =
      isOpen
      ? "compare your design with the course's, in \(lesson.sourceFolder)"
      : "compare your files with the solution: swift run lab diff \(lesson.number)"
    let solution = checkout.exists(lesson.sourceFolder) ? [comparison] : []
    let steps = (note + solution).joined(separator: ", and ")
    return steps.isEmpty ? [] : [steps]
  }

  private var following: [String] {
    guard let next = Lesson.all.first(where: { $0.number == lesson.number + 1 }), !checkout.lacks(next) else {
      return []
    }
    let option = checkout.missingParts(for: next, .labs) == nil ? "" : " --open"
    return ["lesson \(next.number), \(next.title.lowercased()): swift run lab start \(next.number)\(option)"]
  }
}
