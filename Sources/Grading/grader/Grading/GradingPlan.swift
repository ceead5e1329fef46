import Console
import Course
import Digest
import Foundation

/// Everything that a grade depends on besides the submission. A file beside the grades keeps it, so that an interrupted
/// grading continues in the same way.
struct GradingPlan: Codable, Equatable {
  /// The version of the folder's format.
  let courseVersion = CourseVersion.current
  /// The version that the folder was graded with. It stays the same when a later version merges the folder.
  let testsVersion: CourseVersion
  /// The numbers of the labs.
  let labs: [Int]
  let isCumulative: Bool
  /// Whether tests count that run in the submission's own process.
  let countsParts: Bool
  /// How many seeds a randomized test takes; nil for its own number.
  let seeds: Int?
  /// The first seed.
  let seedBase: UInt64
  /// Whether each student's submission is tested on seeds of its own.
  let hasOwnSeeds: Bool
  let limits: Limits
  /// A digest of the course: of its tests, its solutions, and what they stand on.
  let course: String
  /// What the submissions are built and tested with.
  let tools: Tools

  /// The compiler, and the sandbox.
  struct Tools: Codable, Equatable {
    let compiler: String
    /// The version of Landlock, 0 for no sandbox.
    let sandbox: Int

    static func current() throws -> Tools {
      Tools(compiler: try Toolchain.find().version(), sandbox: Landlock.version)
    }
  }

  var lessons: [Lesson] { Lesson.all.filter { labs.contains($0.number) } }

  /// What each lab is graded on.
  var exams: [Exam] {
    let own = isCumulative ? lessons.dropFirst(lessons.first?.number == 1 ? 1 : 0) : []
    return lessons.map { Exam(lesson: $0, stack: .reference) } + own.map { Exam(lesson: $0, stack: .own) }
  }
}

/// A lab, and what it stands on.
struct Exam: Hashable {
  let lesson: Lesson
  let stack: LabGrade.Stack

  /// A short name, for a folder.
  var name: String { "\(lesson.number)-\(stack.rawValue)" }

  /// A name for progress messages.
  var title: String { "lab \(lesson.number)\(stack == .own ? " (cumulative)" : "")" }

  var source: CodeSource { stack == .own ? .ownStack : .labs }

  /// The lessons of which the submission's files are needed.
  var own: [Lesson] { source.ownLessons(for: lesson) }
}

extension GradingPlan {
  static let file = "plan.json"

  /// The plan of the options: the kept one, if the grading was begun before.
  init(for options: GradeOptions, course: String, tools: Tools, kept: GradingPlan?) throws {
    testsVersion = .current
    labs = options.labs.map(\.number)
    isCumulative = options.isCumulative
    countsParts = options.countsParts
    seeds = options.seeds
    hasOwnSeeds = options.hasOwnSeeds
    limits = options.limits
    self.course = course
    self.tools = tools
    seedBase = options.seedBase ?? kept?.seedBase ?? UInt64.random(in: 1_000_000..<1_000_000_000_000)
    guard let difference = kept?.difference(from: self) else { return }
    throw CommandError.usage(
      "\(options.output) holds grades that were made with another \(difference) (\(Self.file) there says which); take"
        + " another folder, and compare the two with `lab grade compare`")
  }

  /// What differs between two plans, to follow "another"; nil if nothing does.
  func difference(from other: GradingPlan) -> String? {
    let parts: [(String, Bool)] = [
      ("version of the course (\(other.testsVersion), not \(testsVersion))", testsVersion == other.testsVersion),
      ("version of the course", course == other.course), ("compiler", tools.compiler == other.tools.compiler),
      ("sandbox", tools.sandbox == other.tools.sandbox), ("--labs", labs == other.labs),
      ("--seeds", seeds == other.seeds), ("--seed-base", seedBase == other.seedBase),
      ("--own-seeds", hasOwnSeeds == other.hasOwnSeeds), ("--parts", countsParts == other.countsParts),
      ("--cumulative", isCumulative == other.isCumulative), ("--time-limit", limits.seconds == other.limits.seconds),
      ("--memory-limit", limits.mebibytes == other.limits.mebibytes), ("set of limits", limits == other.limits),
    ]
    return parts.first { !$0.1 }?.0
  }

  /// The first seed for the submission of a student.
  func seedBase(for attempt: Attempt) -> UInt64 {
    guard hasOwnSeeds else { return seedBase }
    let name = "\(seedBase) \(attempt.student) \(attempt.account ?? "")"
    let digest = SHA256.hexadecimal(of: Array(name.utf8)).prefix(15)
    return 1_000_000 + (UInt64(digest, radix: 16) ?? 0) % 1_000_000_000_000
  }

  /// A digest of a submission and of this plan: with the same digest the grade is the same.
  func digest(of submission: Submission) throws -> String {
    SHA256.hexadecimal(of: Array((submission.digest + (try json())).utf8))
  }
}

extension Toolchain {
  /// What the compiler says about itself.
  fileprivate func version() throws -> String {
    guard let version = try Child.output(of: swift, ["--version"]) else {
      throw CommandError.environment("`swift --version` fails")
    }
    return version.trimmed
  }
}
