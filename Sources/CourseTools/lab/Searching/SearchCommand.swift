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
  var opensPlayer = false
  var format = OutputFormat.text

  func run(in context: Context) throws -> Bool {
    try context.require(lesson, from: source)
    let presets = try presets(in: context.checkout)
    return try run(presets, on: LessonSelection(onWrittenLabs: lesson, from: source, in: context.checkout), in: context)
  }

  private func run(_ presets: [String], on selection: LessonSelection, in context: Context) throws -> Bool {
    try selection.announce(in: context)
    let runner = try runner(for: selection.own, in: context)
    var errors: CompilerOutput?
    let report = try FolderLock.withLock(runner.build.scratch, on: context.terminal) {
      context.announce(runner.build)
      errors = try runner.build.build(on: context.terminal)
      return errors == nil ? try search(presets, with: runner, in: context) : nil
    }
    if let errors {
      if let fallback = selection.fallback(after: errors, source, in: context) {
        return try run(presets, on: fallback, in: context)
      }
      let outcome = TestRun.Outcome.broken(
        BrokenBuild(output: errors, lesson: lesson, source: source, columns: context.terminal.reportColumns))
      try context.show(format, text: outcome.text, document: outcome.document)
    }
    return try report.map { try show($0, with: runner, in: context) } ?? false
  }

  private func runner(for labs: [Lesson], in context: Context) throws -> SuiteRunner {
    var build = try SuiteBuild(of: context.checkout, lesson: lesson, source: source, labs: labs, release: release)
    build.isSearch = true
    return SuiteRunner(build: build, terminal: context.terminal)
  }

  private func show(_ report: SearchReport, with runner: SuiteRunner, in context: Context) throws -> Bool {
    if opensPlayer, let finding = report.finding, finding.termination == nil, finding.shownFailure?.run != nil {
      var runRequest = self.runRequest(of: finding.test)
      runRequest.options.shrinks = finding.shownFailure?.diagnosis?.shrinking != nil
      try runner.play(runRequest, isFailing: true, verdict: "")
    } else {
      try context.show(format, text: report.text, document: report.document)
      try reportEarlierCause(of: report, in: context)
    }
    return report.finding == nil
  }

  /// Repeats a failed preset on the reference solutions for the earlier labs, and reports it if it then passes.
  private func reportEarlierCause(of report: SearchReport, in context: Context) throws {
    let selection = LessonSelection(lesson: lesson, own: report.own)
    let checkout = context.checkout
    guard let finding = report.finding, finding.verdict == .failed, !selection.substitutes(in: checkout).isEmpty
    else { return }
    context.terminal.printStatus("\nChecking whether an earlier lab is the cause …")
    let runner = try runner(for: checkout.ownLessons(for: lesson, .labs), in: context)
    let passes = try FolderLock.withLock(runner.build.scratch, on: context.terminal) {
      try runner.build.build(on: context.terminal) == nil
        && runner.runProcess(runRequest(of: finding.test)).results.first?.passed == true
    }
    context.terminal.endProgress()
    let verdict = "Lesson \(lesson.number) also fails on the reference solutions, so start with this lab."
    context.terminal.printStatus(
      (passes ? selection.attribution(of: "`\(finding.shortName)`", in: checkout) : verdict).wrapped())
  }

  /// Runs the presets in order, until one fails.
  private func search(_ presets: [String], with runner: SuiteRunner, in context: Context) throws -> SearchReport {
    defer { context.terminal.endProgress() }
    var report = SearchReport(command: self, own: runner.build.own, terminal: context.terminal)
    for (index, preset) in presets.enumerated() where report.finding == nil {
      guard let result = try run(preset, with: runner) else {
        context.terminal.printStatus("Skipped \(preset), which is disabled or was not compiled.")
        continue
      }
      report.results.append(result)
      report.skipped = result.passed ? [] : Array(presets.dropFirst(index + 1))
    }
    guard !report.results.isEmpty else { throw CommandError.usage("no preset of lesson \(lesson.number) ran") }
    guard let finding = report.finding else { return report }
    report.postMortem = try runner.postMortem(of: finding, options: runRequest(of: finding.test).options)
    let page = finding.shownFailure?.recording.flatMap {
      RunPage(title: "Lesson \(lesson.number), \(finding.test): \(finding.title)", recordedIn: URL(filePath: $0))
    }
    try page?.write(in: context.checkout)
    report.hasPage = page != nil
    return report
  }

  /// Runs one preset. Returns nil if a trait disables it, or if `#if` has left it out.
  private func run(_ preset: String, with runner: SuiteRunner) throws -> TestResult? {
    var runRequest = self.runRequest(of: "\(lesson.searchSuite)/\(preset)")
    var process = try runner.runProcess(runRequest)
    if process.terminatedEarly {
      // The code may have trapped only while a finding was being shrunk.
      runRequest.options.shrinks = false
      process = try runner.runProcess(runRequest)
    }
    // Swift Testing exits with 69 if no test matches.
    guard process.results.isEmpty, ![.exited(0), .exited(69)].contains(process.exitStatus) else {
      return process.results.first
    }
    throw CommandError.environment("the search exited before it started. Its last output was:\n\(process.outputTail)")
  }

  private func runRequest(of test: String) -> SuiteRunner.RunRequest {
    var runRequest = SuiteRunner.RunRequest(only: test)
    runRequest.options.maxStates = maxStates
    runRequest.options.maxFaults = maxFaults
    runRequest.options.shrinks = true
    return runRequest
  }

  /// The names of the selected presets.
  private func presets(in checkout: Checkout) throws -> [String] {
    guard lesson.tools.contains(.search) else {
      let supported = Lesson.all(with: .search).filter(checkout.hasLab).map(\.number)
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
    // A name in backticks may contain anything, and a shell would execute it.
    let name = preset.contains("`") ? "'\(preset.replacing("'", with: #"'\''"#))'" : preset
    return "swift run lab search \(lesson.number) --only \(name)\(limits.joined())\(source.option)"
  }
}

extension Checkout {
  /// The names of a lesson's search presets, which are the tests in its suite.
  func presets(of lesson: Lesson) throws -> [String] {
    let others = try sources(in: "Tests/Search").filter { $0.path != lesson.searchPresets }.map(\.text)
    let tests = try ([text(of: lesson.searchPresets)] + others).flatMap(Declaration.all).compactMap(\.testName)
    let prefix = lesson.searchSuite + "/"
    // Each branch of an `#if` may declare the same test.
    var seen: Set<String> = []
    return tests.filter { $0.hasPrefix(prefix) && seen.insert($0).inserted }.map { String($0.trimmingPrefix(prefix)) }
  }
}

extension SearchCommand {
  init(parsing rawArguments: ArraySlice<String>) throws {
    let arguments = try Arguments(
      rawArguments, of: Self.name, flags: ["--mine", "--reference", "--release", "--play"],
      values: ["--only", "--faults", "--states", "--format"])
    lesson = try arguments.lesson(for: Self.name)
    try arguments.rejectOperands(after: 1)
    source = try arguments.source()
    only = arguments.text("--only")
    maxFaults = try arguments.number("--faults", atLeast: 0, atMost: 100)
    maxStates = try arguments.number("--states", atLeast: 1, atMost: 15_000_000)
    release = arguments.has("--release")
    opensPlayer = arguments.has("--play")
    format = try arguments.format()
    guard !opensPlayer || format == .text else {
      throw CommandError.usage("--play is interactive, so it cannot be combined with --format json")
    }
  }

  static let help = """
    swift run lab search N [--mine | --reference] [--only PRESET] [--faults K] [--states K] [--release]
                           [--play] [--format text|json]

    Runs your servers for lesson N through every schedule within a few small bounds, and checks the same rules as the
    tests. Each preset injects one kind of fault. A violation is shrunk and reported like a test failure; otherwise the
    command states what it covered. It supports \(Lesson.all(with: .search).phrase), and is not graded.
    See Notes/guides/search.md.

      --mine           use your own code for all earlier lessons, and not just for those that you have written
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
