import Console
import Course

/// What `lab grade` is asked for.
struct GradeOptions: Equatable, Sendable {
  /// Archives and folders, each of which is a submission or holds many.
  let submissions: [String]
  var labs = Lesson.all
  var seeds: Int?
  var seedBase: UInt64?
  /// How many submissions are graded at a time; nil for as many as the machine has room for.
  var jobs: Int?
  var limits = Limits()
  /// Whether tests count that run in the submission's own process.
  var countsParts = false
  /// Whether each lab is also tested on the submission's own labs before it.
  var isCumulative = false
  /// Whether each student's submission is tested on seeds of its own.
  var hasOwnSeeds = false
  /// The part of the submissions that is graded; nil for all.
  var shard: Shard?
  /// The largest archives that are read.
  var archives = ArchiveLimits()
  /// When students see the tests at Gradescope.
  var visibility = GradescopeResults.Visibility.visible
  var book = BookOptions()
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
    ] + BookOptions.values

  init(parsing words: [String]) throws {
    let arguments = try Arguments(words, of: "grade", flags: Self.flags, values: Self.values)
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
    // A day, and a tebibyte.
    limits.seconds = try arguments.number("--time-limit", atLeast: 1, atMost: 86_400) ?? limits.seconds
    limits.mebibytes = try arguments.number("--memory-limit", atLeast: 64, atMost: 1 << 20) ?? limits.mebibytes
    archives = try arguments.number("--archive-limit", atLeast: 1, atMost: 4096).map(ArchiveLimits.init) ?? archives
    countsParts = arguments.has("--parts")
    isCumulative = arguments.has("--cumulative")
    hasOwnSeeds = arguments.has("--own-seeds")
    shard = try arguments.text("--shard").map(Shard.init)
    if shard != nil, seedBase == nil { throw CommandError.usage("--shard needs --seed-base, the same for all parts") }
    visibility =
      try arguments.choice("--visibility", of: GradescopeResults.Visibility.allCases.map(\.rawValue))
      .flatMap(GradescopeResults.Visibility.init) ?? .visible
    book = try BookOptions(arguments)
    format = try arguments.format()
  }
}

extension Lesson {
  /// The lessons that a list such as `1,3-5` names, lowest first.
  static func list(_ text: String) throws -> [Lesson] {
    let numbers = try text.split(separator: ",", omittingEmptySubsequences: false).flatMap { part in
      let ends = part.split(separator: "-", omittingEmptySubsequences: false).map { Int($0) }
      guard (1...2).contains(ends.count), let first = ends[0], let last = ends[ends.count - 1], first <= last,
        first >= 1, last <= all.count
      else {
        throw CommandError.usage("--labs is a list of lessons from 1 to \(all.count), like 1,3-5, not \"\(text)\"")
      }
      return Array(first...last)
    }
    return all.filter { numbers.contains($0.number) }
  }
}
