import Console
import Course
import Foundation

/// `lab search`: explores all schedules of a small cluster within the bounds of the lesson's presets.
struct SearchCommand: Command {
  static let name = "search"
  static let example = "search 2"
  static let purpose = "try every schedule of a small cluster on lesson 2"

  let lesson: Lesson
  var source = CodeSource.labs
  /// The only preset to run.
  var only: String?
  var maxFaults: Int?
  var maxStates: Int?
  var release = false
  /// Whether to open a finding in the interactive player.
  var isPlayed = false
  var format = OutputFormat.text

  func run(in context: Context) throws -> Bool {
    try context.require(lesson, from: source)
    let presets = try presets(in: context.checkout)
    var build = try SuiteBuild(of: context.checkout, lesson: lesson, source: source, release: release)
    build.isSearch = true
    let runner = SuiteRunner(build: build, terminal: context.terminal)
    let report = try FolderLock.hold(build.scratch, on: context.terminal) { () -> SearchReport? in
      context.announce(build)
      guard let output = try build.build(on: context.terminal) else {
        return try search(presets, with: runner, in: context)
      }
      let outcome = TestRun.Outcome.broken(
        BrokenBuild(output: output, lesson: lesson, source: source, columns: context.terminal.reportColumns))
      try context.show(format, text: outcome.text, document: outcome.document)
      return nil
    }
    guard let report else { return false }
    if isPlayed, let finding = report.finding, finding.death == nil, finding.shownFailure?.run != nil {
      var choice = self.choice(of: finding.test)
      choice.options.shrinks = finding.shownFailure?.diagnosis?.shrinking != nil
      try runner.play(choice, isFailing: true, verdict: "")
    } else {
      try context.show(format, text: report.text, document: report.document)
    }
    return report.finding == nil
  }

  /// Runs the presets in order, until one fails.
  private func search(_ presets: [String], with runner: SuiteRunner, in context: Context) throws -> SearchReport {
    defer { context.terminal.endProgress() }
    var report = SearchReport(command: self, own: runner.build.own, terminal: context.terminal)
    for preset in presets where report.finding == nil {
      var choice = self.choice(of: "\(lesson.searchSuite)/\(preset)")
      var process = try runner.runProcess(choice)
      if process.died {
        // The code may have trapped only while a finding was being shrunk.
        choice.options.shrinks = false
        process = try runner.runProcess(choice)
      }
      guard let result = process.results.first else {
        throw CommandError.environment(
          "the search exited before it started. Its last output was:\n\(process.lastWords)")
      }
      report.results.append(result)
    }
    report.skipped = Array(presets.dropFirst(report.results.count))
    guard let finding = report.finding else { return report }
    report.postMortem = try runner.postMortem(of: finding, options: choice(of: finding.test).options)
    let page = finding.shownFailure?.recording.flatMap {
      RunPage(title: "Lesson \(lesson.number), \(finding.test): \(finding.title)", recordedIn: URL(filePath: $0))
    }
    try page?.write(in: context.checkout)
    report.hasPage = page != nil
    return report
  }

  private func choice(of test: String) -> SuiteRunner.Choice {
    var choice = SuiteRunner.Choice(only: test)
    (choice.options.maxStates, choice.options.maxFaults, choice.options.shrinks) = (maxStates, maxFaults, true)
    return choice
  }

  /// The names of the selected presets.
  private func presets(in checkout: Checkout) throws -> [String] {
    guard lesson.tools.contains(.search) else {
      let supported = Lesson.all(with: .search).filter(checkout.holds).map(\.number)
      throw CommandError.usage(
        "lesson \(lesson.number) has no search presets; the lessons that do are \(listed(supported))")
    }
    let all = try checkout.presets(of: lesson)
    guard let only else { return all }
    guard all.contains(only) else {
      throw CommandError.usage("lesson \(lesson.number) has no preset named \(only); its presets are \(listed(all))")
    }
    return [only]
  }

  /// The command line that repeats one preset with the same options.
  func commandLine(for preset: String) -> String {
    let limits = [maxFaults.map { " --faults \($0)" }, maxStates.map { " --states \($0)" }].compactMap(\.self)
    return "swift run lab search \(lesson.number) --only \(preset)\(limits.joined())\(source.option)"
  }
}

extension Checkout {
  /// The names of a lesson's search presets, which are the tests in its file.
  func presets(of lesson: Lesson) throws -> [String] {
    try text(of: lesson.searchPresets).matches(of: /(?s)@Test\(.*?\bfunc (\w+)\(\)/).map { String($0.1) }
  }
}

extension SearchCommand {
  init(parsing words: ArraySlice<String>) throws {
    let arguments = try Arguments(
      words, of: Self.name, flags: ["--mine", "--reference", "--release", "--play"],
      values: ["--only", "--faults", "--states", "--format"])
    lesson = try arguments.lesson(for: Self.name)
    try arguments.refuseOperands(after: 1)
    source = try arguments.source()
    only = arguments.text("--only")
    maxFaults = try arguments.number("--faults", atLeast: 0, atMost: 100)
    maxStates = try arguments.number("--states", atLeast: 1, atMost: 15_000_000)
    (release, isPlayed) = (arguments.has("--release"), arguments.has("--play"))
    format = try arguments.format()
    guard !isPlayed || format == .text else {
      throw CommandError.usage("--play is interactive, so it cannot be combined with --format json")
    }
  }

  static let help = """
    swift run lab search N [--mine | --reference] [--only PRESET] [--faults K] [--states K] [--release]
                           [--play] [--format text|json]

    Runs your servers for lesson N through every schedule within a few small bounds, and checks the same rules as the
    tests. Each preset injects one kind of fault. A violation is shrunk and reported like a test failure; otherwise the
    command states what it covered. It supports \(Lesson.all(with: .search).inWords), and is not graded.
    See Notes/guides/search.md.

      --mine           use your own code for the earlier lessons too, instead of the reference solutions
      --reference      search the reference solution in Sources/ instead of your code
      --only PRESET    run one preset, such as losses or crashes
      --faults K       allow up to K faults in a schedule, instead of the preset's number
      --states K       stop each preset after K states; a million states need about 100 MB
      --release        build with optimizations (slower to build, faster to run)
      --play           open the violation in the interactive player
      --format json    print the result as JSON

    Examples:
      swift run lab search 2
      swift run lab search 2 --only figure8 --play
      swift run lab search 1 --only races --faults 6 --states 5000000
    """
}
