import Console
import Course
import KnownBugs

/// `lab steps`: fills a lab's holes in order, as a student would, and checks that each one makes a test pass and
/// earns a fair mark.
struct StepsCommand {
  static let name = "steps"

  let lessons: [Lesson]

  func run(in context: Context) throws -> Bool {
    let interrupts = Interrupts.block()
    defer { interrupts.unblock() }
    for lesson in lessons { try context.require(lesson, from: .reference) }
    let labs = try FolderLock.withLock(context.checkout.makeFolder(".build/lab/zoo"), on: context.terminal) {
      try lessons.map { try runSteps($0, in: context) }
    }
    let steps = labs.flatMap(\.steps)
    let passed = steps.count(where: \.isSuccess)
    try context.terminal.printLine(
      "\n\(passed) of \(counted(steps.count, "hole")) can be tested without filling a later hole")
    let unfair = labs.flatMap(\.marks.problems).count
    if unfair > 0 { try context.terminal.printLine("\(counted(unfair, "mark is", "marks are")) unfair; see above") }
    return passed == steps.count && unfair == 0 && labs.compactMap(\.firstRun).allSatisfy(\.problems.isEmpty)
  }

  private func runSteps(
    _ lesson: Lesson, in context: Context
  ) throws -> (steps: [LabStep], marks: MarkProgression, firstRun: FirstRunCheck?) {
    let checkout = context.checkout
    let terminal = context.terminal
    let table = try checkout.pointsTable(of: lesson)
    let rubric = try checkout.settings(for: [lesson]).rubric
    terminal.printStatus("Building the package for lesson \(lesson.number) …")
    let baseline = try BaselineBuild(Zoo(lesson: lesson, checkout: checkout), on: terminal)
    let runners = try baseline.runners(BugsRequest.processors, terminal)
    let paths = checkout.swiftFiles(in: lesson.sourceFolder).map { "\(lesson.sourceFolder)/\($0)" }
    let sources = Dictionary(uniqueKeysWithValues: try paths.map { ($0, try checkout.text(of: $0)) })
    let holes = sources.values.flatMap { HoleMarkers(in: $0).holes.map(\.hole) }.sorted(by: OpenHole.precedes)
    let handout = try checkout.text(of: lesson.handout)
    func run(filling sets: [[String]]) throws -> [[TestResult]] {
      defer { terminal.endProgress() }
      let queue = WorkQueue<[String], [TestResult]>(sets) { filled, _ in
        terminal.progress("\(filled.count) of \(holes.count) holes filled")
      }
      return try queue.run(with: runners) { runner, filled in
        runner.compiler.allowsWarnings = true
        let changed = sources.mapValues { Cutter.cut($0, filling: filled) }.filter { $0.value != sources[$0.key] }
        switch try runner.runTests(changed, on: .allScripts, until: { _ in false }) {
        case .completed(let results): return results
        case .doesNotCompile(let output):
          throw CommandError.failed(
            "the lab does not compile with \(counted(filled.count, "hole")) filled:\n\(output)")
        }
      }
    }
    let results = try run(filling: (0...holes.count).map { Array(holes.prefix($0)) })
    let firstRun = lesson.firstRun.map { firstRun in
      let passes = results.map { $0.contains { $0.test == firstRun.test && $0.passed } }
      return FirstRunCheck(test: firstRun.test, holes: lesson.firstRunHoles, passes: passes)
    }
    let steps = holes.enumerated().map { index, hole in
      LabStep(filling: hole, from: results[index], to: results[index + 1], in: handout)
    }
    let marks = MarkProgression(holes: holes, results: results) {
      Mark(of: table.markedTests(with: $0), inLab: lesson.number, by: rubric).value
    }
    try terminal.printLine(
      (steps.map(\.text) + [marks.text, firstRun?.text].compactMap(\.self)).joined(separator: "\n"))
    return (steps, marks, firstRun)
  }
}

extension StepsCommand {
  init(parsing rawArguments: ArraySlice<String>) throws {
    let arguments = try Arguments(rawArguments, of: Self.name)
    try arguments.rejectOperands(after: 1)
    lessons = try arguments.operands.first.map { [try Lesson.named($0)] } ?? Lesson.all
  }
}
