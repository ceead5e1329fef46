import Console
import Course
import Foundation

/// `lab watch`: tests a lesson now, and at every save, until the user interrupts it.
struct WatchCommand: Command {
  static let name = "watch"
  static let example = "watch 1"
  static let purpose = "test lesson 1 whenever you save a file of it"

  /// What is done at every save.
  let test: TestCommand
  /// The page with the servers, which is made again, too.
  var page: PlayCommand?

  /// The time between two looks in microseconds: less than a person notices, more than there is between two saves of
  /// one command.
  private static let interval: UInt32 = 150_000

  func run(in context: Context) throws -> Bool {
    let attempt = try TestRun(test, in: context)
    let checkout = context.checkout
    let lessons = checkout.ownLessons(for: test.lesson, test.source)
    var watch = FolderWatch(look: { checkout.labState(of: lessons) }, wait: { usleep(Self.interval) == 0 })
    var changes: [String]? = []
    var isGood = false
    while let changed = changes {
      isGood = try play(attempt, after: changed, on: context.terminal)
      try tolerate(on: context.terminal) {
        if try page?.run(in: context) == true {
          context.terminal.note("Reload it: the same run goes on with these files.")
        }
      }
      context.terminal.note("\nWaiting for the next save; Ctrl-C ends this.")
      changes = watch.nextChanges()
    }
    return isGood
  }

  private func play(_ attempt: TestRun, after changed: [String], on terminal: Terminal) throws -> Bool {
    terminal.clear()
    if !changed.isEmpty { terminal.note("\(listed(changed.map(fileName))) changed") }
    guard let outcome = try tolerate(on: terminal, attempt.run) else { return false }
    try show(outcome, after: changed, on: terminal)
    return outcome.isGood
  }

  /// Does something that may fail, and says why: the next save may solve the problem.
  @discardableResult
  private func tolerate<Result>(on terminal: Terminal, _ action: () throws -> Result) throws -> Result? {
    do {
      return try action()
    } catch let problem as CommandError {
      terminal.note("lab: \(problem.message)")
      return nil
    }
  }

  private func show(_ outcome: TestRun.Outcome, after changed: [String], on terminal: Terminal) throws {
    guard test.format == .text else {
      return try terminal.say(Document(changed: changed, grade: outcome.document).jsonLine())
    }
    try terminal.say("\n\(outcome.gist)")
    try test.tellEditor(of: outcome, on: terminal)
  }

  private func fileName(of path: String) -> String { path.split(separator: "/").last.map(String.init) ?? path }

  /// What is printed about each attempt, for a program.
  private struct Document: Encodable {
    /// The files that were saved; none the first time.
    let changed: [String]
    let grade: GradeDocument
  }
}

extension WatchCommand {
  init(parsing words: ArraySlice<String>) throws {
    let arguments = try Arguments(
      words, of: Self.name, flags: TestCommand.flags + ["--play"], values: TestCommand.values)
    test = try TestCommand(arguments, of: Self.name)
    page = arguments.has("--play") ? PlayCommand(lesson: test.lesson, source: test.source) : nil
  }

  static let help = """
    swift run lab watch N [--mine] [--only TEST] [--seeds K] [--seed-base S] [--seed S] [--release]
                          [--play] [--problems] [--format text|json]

    Builds and tests lesson N now, and again whenever you save one of its Swift files in Labs/. It shows the first thing
    to do, and the count. Ctrl-C ends it.

      --mine           builds your own files of the earlier lessons, too, and watches them
      --only TEST      runs one test (FirstLeader/isElected) or one group of tests (FirstLeader)
      --seeds K        how many seeds a randomized test takes
      --seed-base S    the first of these seeds
      --seed S         plays every randomized test on this one seed; the result does not count as progress
      --release        builds with optimization: slower to build, faster to run
      --play           makes the page of `lab play` again, too
      --problems       prints open holes and failed tests once more, as editors read them
      --format json    prints one JSON document for each attempt, in a line

    Examples:
      swift run lab watch 1
      swift run lab watch 1 --only Rules
      swift run lab watch 3 --mine
    """
}
