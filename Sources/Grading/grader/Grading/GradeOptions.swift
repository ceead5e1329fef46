import Console
import Course

/// The options of `lab grade`.
struct GradeOptions: Equatable, Sendable {
  /// Archives and folders, each of which is one submission or contains many.
  let submissions: [String]
  /// Electives are graded only on request, so that a new one does not lower the totals of an existing course.
  var labs = Lesson.required
  var seeds: Int?
  var seedBase: UInt64?
  /// The number of submissions to grade in parallel; nil for as many as the machine's CPUs and memory allow.
  var jobs: Int?
  var limits = Limits()
  /// Whether the component tests count, which run in the submission's own process.
  var countsParts = false
  /// The rubric from the settings or the grade folder. It decides whether the component tests count.
  var rubric: Rubric?
  /// Whether each lab is also tested on top of the submission's own earlier labs.
  var isCumulative = false
  /// Whether each student is tested with different seeds.
  var hasOwnSeeds = false
  /// The subset of the submissions to grade; nil for all.
  var shard: Shard?
  /// The size limits for archives.
  var archiveLimits = ArchiveLimits()
  /// When Gradescope shows the test results to students.
  var visibility = GradescopeResults.Visibility.visible
  var gradebook = GradebookOptions()
  /// The folder for the grades.
  let output: String
  var format = OutputFormat.text
}

extension GradeOptions {
  private static let flags = ["--cumulative", "--parts", "--own-seeds"]
  private static let values =
    [
      "--labs", "--seeds", "--seed-base", "--jobs", "--time-limit", "--memory-limit", "--archive-limit", "--shard",
      "--visibility", "--output", "--format",
    ] + GradebookOptions.optionNames

  init(parsing commandLine: [String]) throws {
    let arguments = try Arguments(commandLine, of: "grade", flags: Self.flags, values: Self.values)
    guard !arguments.operands.isEmpty else {
      throw CommandError.usage("grade needs submissions, as in `swift run lab grade submissions/ --output grades`")
    }
    guard let output = arguments.text("--output") else {
      throw CommandError.usage("grade needs --output, the folder for the grades")
    }
    submissions = arguments.operands
    self.output = output
    if let text = arguments.text("--labs") { labs = try Lesson.list(text) }
    seeds = try arguments.number("--seeds", atLeast: 1, atMost: SuiteOptions.maxSeeds)
    seedBase = try arguments.number("--seed-base", atLeast: 0)
    jobs = try arguments.number("--jobs", atLeast: 1, atMost: 256)
    // The upper bounds are one day and one tebibyte.
    limits.seconds = try arguments.number("--time-limit", atLeast: 1, atMost: 86_400) ?? limits.seconds
    limits.mebibytes = try arguments.number("--memory-limit", atLeast: 64, atMost: 1 << 20) ?? limits.mebibytes
    archiveLimits =
      try arguments.number("--archive-limit", atLeast: 1, atMost: 4096).map(ArchiveLimits.init) ?? archiveLimits
    countsParts = arguments.has("--parts")
    isCumulative = arguments.has("--cumulative")
    hasOwnSeeds = arguments.has("--own-seeds")
    shard = try arguments.text("--shard").map(Shard.init)
    if shard != nil, seedBase == nil {
      throw CommandError.usage("--shard needs --seed-base, with the same value for all shards")
    }
    visibility =
      try arguments.choice("--visibility", of: GradescopeResults.Visibility.allCases.map(\.rawValue))
      .flatMap(GradescopeResults.Visibility.init) ?? .visible
    gradebook = try GradebookOptions(arguments)
    format = try arguments.format()
  }
}
