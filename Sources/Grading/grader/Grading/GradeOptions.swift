import Console
import Course

/// The options of `lab grade`.
struct GradeOptions: Equatable, Sendable {
  /// Archives and folders, each of which is one submission or contains many.
  let submissions: [String]
  /// Electives are graded only on request, so that a new one does not lower the totals of an existing course.
  var labs: [Lesson] { namedLabs ?? Lesson.required }
  var namedLabs: [Lesson]?
  var seeds: Int?
  var seedBase: UInt64?
  /// The number of submissions to grade in parallel; nil for as many as the machine's CPUs and memory allow.
  var jobs: Int?
  private var seconds: Int?
  private var mebibytes: Int?
  /// The rubric from the settings or the grade folder.
  var rubric = Rubric()
  /// Whether each lab is also tested on top of the submission's own earlier labs.
  var isCumulative = false
  /// Whether each student is tested with different seeds.
  var hasOwnSeeds = false
  /// The subset of the submissions to grade; nil for all.
  var shard: Shard?
  /// The size limits for archives.
  var archiveLimits = ArchiveLimits()
  /// When Gradescope shows the test results to students.
  var visibility: GradescopeResults.Visibility?
  var gradebook = GradebookOptions()
  /// The folder for the grades.
  let output: String
  var format = OutputFormat.text

  var limits: Limits {
    var limits = Limits()
    limits.seconds = seconds ?? limits.seconds
    limits.mebibytes = mebibytes ?? limits.mebibytes
    return limits
  }

  /// Takes the options that were not given from a folder that has grades.
  mutating func inherit(from plan: GradingPlan, visibility stored: GradescopeResults.Visibility?) {
    namedLabs = namedLabs ?? plan.lessons
    seeds = seeds ?? plan.seeds
    seconds = seconds ?? plan.limits.seconds
    mebibytes = mebibytes ?? plan.limits.mebibytes
    isCumulative = isCumulative || plan.isCumulative
    hasOwnSeeds = hasOwnSeeds || plan.hasOwnSeeds
    visibility = visibility ?? stored
  }
}

extension GradeOptions {
  private static let flags = ["--cumulative", "--own-seeds"]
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
    namedLabs = try arguments.text("--labs").map(Lesson.list)
    seeds = try arguments.number("--seeds", atLeast: 1, atMost: SuiteOptions.maxSeeds)
    seedBase = try arguments.number("--seed-base", atLeast: 0)
    jobs = try arguments.number("--jobs", atLeast: 1, atMost: 256)
    // The upper bounds are one day and one tebibyte.
    seconds = try arguments.number("--time-limit", atLeast: 1, atMost: 86_400)
    mebibytes = try arguments.number("--memory-limit", atLeast: 64, atMost: 1 << 20)
    archiveLimits =
      try arguments.number("--archive-limit", atLeast: 1, atMost: 4096).map(ArchiveLimits.init) ?? archiveLimits
    isCumulative = arguments.has("--cumulative")
    hasOwnSeeds = arguments.has("--own-seeds")
    shard = try arguments.text("--shard").map(Shard.init)
    if shard != nil, seedBase == nil {
      throw CommandError.usage("--shard needs --seed-base, with the same value for all shards")
    }
    visibility =
      try arguments.choice("--visibility", of: GradescopeResults.Visibility.allCases.map(\.rawValue))
      .flatMap(GradescopeResults.Visibility.init)
    gradebook = try GradebookOptions(arguments)
    format = try arguments.format()
  }
}
