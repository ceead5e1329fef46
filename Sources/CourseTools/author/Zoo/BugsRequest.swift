import Console
import Course
import Foundation
import KnownBugs

/// The parsed command line of `lab bugs`.
struct BugsRequest: Equatable {
  static let name = "bugs"

  /// The lessons whose bugs are tested.
  let lessons: [Lesson]
  /// The IDs of the selected bugs; empty for all.
  var only: [String] = []
  var sample: Sample?
  /// Whether the bugs are only compiled.
  var isCheck = false
  /// Whether tests continue to run after one has caught the bug.
  var runsAll = false
  /// What to measure instead of running the suites, if anything.
  var survey: BugSurvey.Metric?
  /// Whether to update the table in `BugStatistics.file`.
  var writes = false
  /// The number of bugs to compile and test in parallel.
  var jobs = BugsRequest.processors
  var format = OutputFormat.text
}

extension BugsRequest {
  static var processors: Int { max(1, ProcessInfo.processInfo.activeProcessorCount) }

  init(parsing rawArguments: ArraySlice<String>) throws {
    let arguments = try Arguments(
      rawArguments, of: Self.name, flags: ["--check", "--all", "--write", "--shrink", "--search"],
      values: ["--sample", "--jobs", "--format"])
    lessons = try arguments.operands.first.map { [try Lesson.named($0)] } ?? Lesson.all
    only = Array(arguments.operands.dropFirst())
    sample = try arguments.sample(of: "bug")
    guard only.isEmpty || sample == nil else {
      throw CommandError.usage("--sample cannot be combined with bug IDs")
    }
    isCheck = arguments.has("--check")
    runsAll = arguments.has("--all")
    guard !isCheck || !runsAll else {
      throw CommandError.usage("--check runs no tests, so it cannot be combined with --all")
    }
    writes = arguments.has("--write")
    guard !writes || !isCheck && only.isEmpty && sample == nil else {
      throw CommandError.usage(
        "--write needs the results of all bugs, so it cannot be combined with bug IDs, --sample or --check")
    }
    jobs = try arguments.number("--jobs", atLeast: 1, atMost: 64) ?? Self.processors
    format = try arguments.format()
    let surveys = BugSurvey.Metric.allCases.filter { arguments.has($0.rawValue) }
    survey = surveys.first
    guard surveys.isEmpty || surveys.count == 1 && !isCheck && !runsAll && !writes && format == .text else {
      throw CommandError.usage("\(surveys[0].rawValue) can only be combined with bug IDs, --sample and --jobs")
    }
  }

  func run(in context: Context) throws -> Bool {
    // On an interrupt, terminate the workers' child processes before exiting.
    let interrupts = Interrupts.block()
    defer { interrupts.unblock() }
    for lesson in lessons { try context.require(lesson, from: .reference) }
    return try FolderLock.withLock(context.checkout.makeFolder(".build/lab/zoo"), on: context.terminal) {
      if let survey { return try BugSurvey(metric: survey, request: self, context: context).run() }
      return isCheck
        ? try BugsCheck(request: self, context: context).run()
        : try BugsCommand(request: self, context: context).run()
    }
  }
}

extension BugsRequest {
  /// Selects the requested bugs. The ID of an unparsable file is taken from its name.
  func selected(from entries: [Zoo.Entry], of lesson: Lesson) throws -> [Zoo.Entry] {
    let names = entries.map(\.id)
    for id in only where !names.contains(id) {
      let suggestion = Spelling.nearest(to: id, among: names).map { "did you mean \($0)?" }
      let known = "the bugs are \(names.joined(separator: ", "))"
      throw CommandError.usage("lesson \(lesson.number) has no bug \"\(id)\"; \(suggestion ?? known)")
    }
    if !only.isEmpty { return entries.filter { only.contains($0.id) } }
    guard let sample else { return entries }
    let selected = sample.select(entries)
    guard !selected.isEmpty else {
      throw CommandError.usage(
        "the sample is empty: it starts at offset \(sample.from), but the lesson has only"
          + " \(counted(entries.count, "bug"))")
    }
    return selected
  }
}
