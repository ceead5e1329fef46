import Console
import Course
import Digest
import Foundation

/// Everything that a grade depends on besides the submission. The plan is stored with the grades, so that an
/// interrupted run resumes with the same settings.
struct GradingPlan: Codable, Equatable {
  /// The version of the folder's format.
  let courseVersion = CourseVersion.current
  /// The version that the folder was graded with. It stays the same when a later version merges the folder.
  let testsVersion: CourseVersion
  /// The numbers of the labs.
  let labs: [Int]
  let isCumulative: Bool
  /// Whether the component tests count, which run in the submission's own process.
  let countsParts: Bool
  /// The number of seeds for each randomized test; nil for the test's default.
  let seeds: Int?
  /// The first seed.
  let seedBase: UInt64
  /// Whether each student is tested with different seeds.
  let hasOwnSeeds: Bool
  let limits: Limits
  /// The `behaviorDigest` of the labs' tests and solutions, and of their dependencies.
  let course: String
  /// The tools that build and test the submissions.
  let tools: Tools
  /// Nil in a folder that a version before 7 graded without one.
  var rubric: Rubric?
  /// Where the folder was graded. Plans that differ only in this give the same results.
  var revision: CourseRevision?

  /// The compiler, and the sandbox.
  struct Tools: Codable, Equatable {
    let compiler: String
    /// The version of Landlock, 0 for no sandbox.
    let sandbox: Int

    static func current() throws -> Tools {
      Tools(compiler: try Toolchain.find().versionDescription(), sandbox: Landlock.version)
    }
  }

  var lessons: [Lesson] { Lesson.all.filter { labs.contains($0.number) } }

  /// Each lab, with each set of earlier lessons that it is graded on.
  var targets: [GradingTarget] {
    // Lab 1 has no earlier lessons.
    let laterLessons = lessons.dropFirst(lessons.first?.number == 1 ? 1 : 0)
    let cumulative = isCumulative ? laterLessons : []
    return lessons.map { GradingTarget(lesson: $0, stack: .reference) }
      + cumulative.map { GradingTarget(lesson: $0, stack: .own) }
  }
}

extension GradingPlan {
  static let file = "plan.json"

  static func randomSeedBase() -> UInt64 { .random(in: 1_000_000..<1_000_000_000_000) }

  /// Creates the plan for these options. If the folder already has a plan, the two must be equal.
  init(for options: GradeOptions, course: String, tools: Tools, stored: GradingPlan?) throws {
    testsVersion = .current
    labs = options.labs.map(\.number)
    isCumulative = options.isCumulative
    rubric = options.rubric
    countsParts = !options.rubric.onlyUnforgeable
    seeds = options.seeds
    hasOwnSeeds = options.hasOwnSeeds
    // A higher --time-limit only lets submissions finish that have no mark yet, so the stored grades remain valid.
    var limits = options.limits
    limits.seconds = min(limits.seconds, stored?.limits.seconds ?? .max)
    self.limits = limits
    self.course = course
    self.tools = tools
    seedBase = options.seedBase ?? stored?.seedBase ?? Self.randomSeedBase()
    revision = stored?.revision
    guard let stored, let difference = stored.difference(from: self) else { return }
    let problem =
      "\(options.output) contains grades that were produced with a different \(difference) (see its \(Self.file))"
    guard stored.course == course || stored.labs != labs else {
      throw CommandError.usage(
        "\(problem).\(stored.revisionNote)\n\(stored.adviceForOtherTests)\nIf you removed a faulty test, restore it and"
          + " give it 0 in the rubric.")
    }
    let canReuseResults = difference == "rubric" && stored.rubric?.onlyUnforgeable == rubric?.onlyUnforgeable
    let remedy =
      canReuseResults
      ? "apply the new one with `lab grade merge`, using --settings and a new --output"
      : "grade into a new folder, and compare the two with `lab grade compare`"
    throw CommandError.usage("\(problem); \(remedy).\(stored.revisionNote)")
  }

  /// Whether another rubric gives the same marks in this plan's labs.
  func agrees(with other: Rubric?) -> Bool { rubric?.restricted(to: lessons) == other?.restricted(to: lessons) }

  /// The first difference between two plans, as a noun that follows "a different"; nil if they are equal.
  func difference(from other: GradingPlan) -> String? {
    let parts: [(name: String, isEqual: Bool)] = [
      ("version of the course (\(other.testsVersion), not \(testsVersion))", testsVersion == other.testsVersion),
      ("--labs", labs == other.labs), ("version of the course", course == other.course),
      ("compiler", tools.compiler == other.tools.compiler), ("sandbox", tools.sandbox == other.tools.sandbox),
      ("rubric", agrees(with: other.rubric) && countsParts == other.countsParts), ("--seeds", seeds == other.seeds),
      ("--seed-base", seedBase == other.seedBase), ("--own-seeds", hasOwnSeeds == other.hasOwnSeeds),
      ("--cumulative", isCumulative == other.isCumulative), ("--time-limit", limits.seconds == other.limits.seconds),
      ("--memory-limit", limits.mebibytes == other.limits.mebibytes), ("set of limits", limits == other.limits),
    ]
    return parts.first { !$0.isEqual }?.name
  }

  /// The first seed for a student's submission.
  func seedBase(for attempt: Attempt) -> UInt64 {
    guard hasOwnSeeds else { return seedBase }
    let name = "\(seedBase) \(attempt.student) \(attempt.account ?? "")"
    let digest = SHA256.hexadecimal(of: Array(name.utf8)).prefix(15)
    return 1_000_000 + (UInt64(digest, radix: 16) ?? 0) % 1_000_000_000_000
  }

  /// The part of the plan that results depend on.
  var withoutRevision: GradingPlan {
    var plan = self
    plan.revision = nil
    return plan
  }

  /// A digest of a submission and this plan. Equal digests produce equal test results.
  func digest(of submission: Submission) throws -> String {
    // Other weights need no new test run, so a folder that was marked again keeps its results.
    var plan = withoutRevision
    plan.rubric = Rubric()
    return SHA256.hexadecimal(of: Array((submission.digest + (try plan.json())).utf8))
  }
}
