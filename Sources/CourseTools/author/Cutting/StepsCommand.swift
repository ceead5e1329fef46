import Console
import Course
import KnownBugs

/// `lab steps`: fills a lab's holes in order, as a student would, and checks that each one makes a test pass.
struct StepsCommand {
  static let name = "steps"

  let lessons: [Lesson]

  func run(in context: Context) throws -> Bool {
    let interrupts = Interrupts.hold()
    defer { interrupts.release() }
    for lesson in lessons { try context.require(lesson, from: .reference) }
    let steps = try FolderLock.hold(context.checkout.makeFolder(".build/lab/zoo"), on: context.terminal) {
      try lessons.flatMap { try runSteps($0, in: context) }
    }
    let good = steps.count(where: \.isGood)
    try context.terminal.say("\n\(good) of \(counted(steps.count, "hole")) can be tested without filling a later hole")
    return good == steps.count
  }

  private func runSteps(_ lesson: Lesson, in context: Context) throws -> [LabStep] {
    let (checkout, terminal) = (context.checkout, context.terminal)
    terminal.note("Building the package for lesson \(lesson.number) …")
    let base = try ZooBase(Zoo(lesson: lesson, checkout: checkout), on: terminal)
    let runners = try base.runners(BugsRequest.processors, terminal)
    let paths = checkout.files(in: lesson.sourceFolder, endingIn: ".swift").map { "\(lesson.sourceFolder)/\($0)" }
    let sources = Dictionary(uniqueKeysWithValues: try paths.map { ($0, try checkout.text(of: $0)) })
    let holes = sources.values.flatMap { Marks(in: $0).marks.map(\.hole) }.sorted(by: OpenHole.precedes)
    let handout = try checkout.text(of: lesson.handout)
    let promised = holes.flatMap { LabStep.tests(for: $0, in: handout) }
    let queue = WorkQueue<Int, [TestResult]>(Array(0...holes.count)) { count, _ in
      terminal.progress("\(count) of \(holes.count) holes filled")
    }
    let results = try queue.run(with: runners) { runner, count in
      runner.compiler.allowsWarnings = true
      let texts = sources.mapValues { Cutter.cut($0, filling: Array(holes.prefix(count))) }
      let changed = texts.filter { $0.value != sources[$0.key] }
      switch try runner.runTests(changed, on: .allScripts, likely: promised, until: { _ in true }) {
      case .played(let results): return results
      case .doesNotCompile(let output):
        throw CommandError.failed("the lab does not compile with \(counted(count, "hole")) filled:\n\(output.summary)")
      }
    }
    terminal.endProgress()
    let steps = holes.enumerated().map { place, hole in
      LabStep(filling: hole, from: results[place], to: results[place + 1], in: handout)
    }
    try terminal.say(steps.map(\.text).joined(separator: "\n"))
    return steps
  }
}

extension StepsCommand {
  init(parsing words: ArraySlice<String>) throws {
    let arguments = try Arguments(words, of: Self.name)
    try arguments.refuseOperands(after: 1)
    lessons = try arguments.operands.first.map { [try Lesson.named($0)] } ?? Lesson.all
  }
}
