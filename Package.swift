// swift-tools-version: 6.2

import Foundation
import PackageDescription

/// The lab that editors and `swift test` use instead of the whole package. Set by `lab edit`.
let editing: (lesson: Int, isOpen: Bool)? = nil

/// The lessons to build from your files in `Labs/` instead of the solutions in `Sources/`, such as `[1, 2]`. The
/// environment variable `RAFTLABS_MINE`, such as `1,2`, overrides this setting.
let mine: Set<Int> = []

/// The number of solutions and labs in a student repository, or nil in the full repository. Set by `lab handout`.
let handout: (solutions: Int, labs: Int)? = nil

/// Must equal `CourseVersion.current`. An installed `lab` reads it to detect a version mismatch.
let courseVersion = 4

// MARK: Targets

// Each target lists its dependencies in one string, separated by spaces.

/// The lessons and their dependencies, apart from `Vocabulary` and `Holes`.
let course: [(name: String, uses: String)] = [
  ("LeaderElection", ""),
  ("LogReplication", "LeaderElection"),
  ("Persistence", "LogReplication Bytes"),
  ("Snapshots", "LeaderElection LogReplication Persistence"),
  ("Membership", "LeaderElection LogReplication Persistence Snapshots"),
  ("KeyValue", "LeaderElection LogReplication Persistence Snapshots Membership Bytes"),
  ("Availability", "LeaderElection LogReplication Persistence Snapshots Membership"),
  ("Reads", "LeaderElection Persistence Membership KeyValue Availability Bytes"),
  ("QuorumJournal", "LeaderElection Persistence JournalProtocol Bytes"),
]

/// The lessons that implement Raft. The later ones are electives.
let lessons = course.prefix(8).map(\.name).joined(separator: " ")
let simulation = "Checkers Simulator Vocabulary"
let tooling = "Course Console"
let toolTests = "CourseTestSupport TestTraits Course Console"

/// A build that selects its own lessons, as those of `lab` do, ignores `editing`.
let edited = numbers(in: "RAFTLABS_MINE") == nil && numbers(in: "RAFTLABS_SUITES") == nil ? editing : nil
/// The lessons whose suites are built, or nil to build the whole package.
let suites = numbers(in: "RAFTLABS_SUITES") ?? edited.map { [$0.lesson] }

/// The lessons to compile into the demo and the quiz. Limiting them lets `lab demo 1` build without later lessons.
let played = numbers(in: "RAFTLABS_PLAYED") ?? Array(1...(handout?.labs ?? course.count))
let playedLessons = played.map { course[$0 - 1].name }.joined(separator: " ")
let playedStore = played.contains(6) ? "KeyValue StoreHistory" : ""
let playedJournal = played.contains(9) ? "JournalProtocol JournalRules" : ""
let unplayed = (1...course.count).filter { !played.contains($0) }.map { "Lesson\($0).swift" }

/// The lessons that `lab search` supports, and those whose presets are compiled.
let searchable = [1, 2, 3, 4, 5, 7].filter { $0 <= handout?.labs ?? course.count }
let searched = searchable.filter { suites?.contains($0) ?? true }
let searchedLessons = Set(searched.flatMap { "\(course[$0 - 1].name) \(course[$0 - 1].uses)".split(separator: " ") })
  .sorted().joined(separator: " ")

let folders: [String: [Target]] = [
  "Sources": [
    library("Vocabulary", "", path: "0-Vocabulary", Build.optimized),
    library("Classroom", "Vocabulary"),
  ],
  "Sources/Support": [
    library("Bytes", "", Build.optimized),
    library("Holes", "", Build.optimized),
    library("Wire", "Vocabulary Bytes", Build.optimized),
    library("JournalProtocol", "Vocabulary Bytes", Build.optimized),
    library("Console", ""),
    library("Digest", ""),
    library("SuiteProtocol", ""),
  ],
  "Sources/Simulation": [
    library("Simulator", "Vocabulary", Build.optimized),
    library("Linearizability", "", Build.optimized(ifRunning: "KeyValue")),
    library("Checkers", "Linearizability Simulator Vocabulary", Build.optimized),
    library("AuditRules", simulation, Build.optimized(ifRunning: "Membership")),
    library("JournalRules", "\(simulation) JournalProtocol", Build.optimized),
    library("Schedules", simulation, Build.optimized),
    library("ScheduleSearch", "\(simulation) Schedules", Build.optimized),
    library("StoreHistory", "KeyValue Linearizability"),
    library("Playground", "\(simulation) Holes"),
    library(
      "LessonPlaygrounds", "\(playedLessons) \(playedJournal) \(simulation) Playground Console",
      exclude: ["WebAssembly"] + unplayed, Build.playing(played)),
  ],
  "Sources/Runtime": [
    library("FileDisk", "Vocabulary"),
    library("Cluster", "Persistence KeyValue Availability Reads FileDisk Wire Digest Vocabulary Bytes"),
    program("raft", "\(lessons) Cluster FileDisk Linearizability Vocabulary Console"),
    program("visits", "Cluster", embed: []),
  ],
  "Sources/CourseTools": [
    library("Course", "SuiteProtocol Console"),
    library("KnownBugs", tooling),
    program("lab", "\(tooling) Digest", embed: []),
    program("author", "\(tooling) KnownBugs", embed: [], exclude: ["Help"]),
  ],
  "Sources/Grading": [
    library("ServerHost", "Wire Vocabulary Bytes Holes", Build.optimized),
    library("RemoteServer", "ServerHost SuiteProtocol Wire Vocabulary Bytes Holes"),
    program("grader", "\(tooling) Digest"),
  ],
  "Sources/Visualization": [
    library("ServerTable", "\(simulation) Console"),
    library("TerminalPlayer", "Playground ServerTable Console"),
    program(
      "demo",
      "\(simulation) \(tooling) \(playedStore) LessonPlaygrounds Playground TerminalPlayer ServerTable Linearizability",
      Build.playing(played)),
    program("quiz", "\(simulation) \(tooling) LessonPlaygrounds Playground"),
    program("book", "\(tooling) Checkers KnownBugs", embed: ["help.txt", "hunt.js"], exclude: ["Assets"]),
  ],
  "Sources/Analysis": [
    program("bench", "\(lessons) \(simulation) Linearizability Console"),
    program("fuzz", "Cluster Wire Persistence Simulator Vocabulary Console"),
    program("history", "\(tooling) Linearizability"),
  ],

  "Tests": [
    library(
      "LabSuite",
      "\(simulation) AuditRules Linearizability Schedules SuiteProtocol Playground TerminalPlayer ServerTable Holes"
        + (Build.isJudge ? " RemoteServer" : ""),
      Build.isJudge ? Build.standard + [.define("JUDGE")] : Build.standard),
    tests(
      "Search", "\(searchedLessons) \(simulation) AuditRules LabSuite Schedules ScheduleSearch SuiteProtocol",
      exclude: searchable.filter { !searched.contains($0) }.map { "Search\($0).swift" }),
  ],
  "Tests/Support": [
    library("CourseTestSupport", tooling),
    library("TestTraits", ""),
    library("HostConformance", "Vocabulary"),
    tests("WireTests", "Wire Simulator Vocabulary Bytes"),
  ],
  "Tests/Simulation": [
    tests(
      "ClassroomTests",
      "\(lessons) \(simulation) LabSuite HostConformance Topologies LessonPlaygrounds Playground Holes"
        + " AuditRules Schedules ScheduleSearch StoreHistory Linearizability SuiteProtocol"
        + " QuorumJournal JournalProtocol JournalRules Classroom"),
    tests("LinearizabilityTests", "Linearizability Checkers Simulator TestTraits"),
  ],
  "Tests/Runtime": [
    library("SimulatedSystem", "FileDisk"),
    tests("FileDiskTests", "\(lessons) SimulatedSystem FileDisk Simulator Vocabulary TestTraits"),
    tests(
      "ClusterTests",
      "\(lessons) \(simulation) \(toolTests) Cluster raft HostConformance SimulatedSystem FileDisk Bytes"
        + " Linearizability Digest",
      exclude: ["full-disk", "redis", "redis_compatibility.py", "Fixtures"]),
  ],
  "Tests/CourseTools": [
    tests("CourseTests", "\(toolTests) lab", exclude: ["Fixtures"]),
    tests("AuthorTests", "\(toolTests) author KnownBugs lab", exclude: ["Fixtures"]),
  ],
  "Tests/Grading": [
    program(
      "strange-submission", "ServerHost LeaderElection LogReplication Vocabulary", path: "StrangeSubmission", embed: []),
    tests(
      "RemoteServerTests",
      "\(simulation) CourseTestSupport RemoteServer ServerHost submission-1 strange-submission"
        + " LeaderElection LogReplication Persistence"),
    tests("GraderTests", "\(toolTests) grader Digest", exclude: ["Fixtures", "teach-one-term.sh"]),
  ],
  "Tests/Visualization": [
    tests(
      "DemoTests",
      "\(simulation) \(toolTests) demo LabSuite SuiteProtocol TerminalPlayer KeyValue StoreHistory Linearizability"),
    tests("QuizTests", "\(toolTests) quiz"),
    tests("BookTests", "\(simulation) \(toolTests) book author LessonPlaygrounds Playground LogReplication KnownBugs"),
    tests("ViewerTests", "\(simulation) \(toolTests) lab book LessonPlaygrounds Playground KeyValue LogReplication"),
  ],
  "Tests/Analysis": [
    library("Topologies", "LogReplication Simulator Vocabulary"),
    library("SeededRun", "Persistence Membership KeyValue Simulator Vocabulary", exclude: ["WebAssembly"]),
    program("embedded", "SeededRun Simulator", path: "Embedded", embed: [], exclude: ["check"]),
    tests("HistoryTests", "\(toolTests) history Linearizability"),
  ],
]

/// Returns a lesson's module, its test suite, and the program that hosts its servers for the grader.
func targets(ofLesson number: Int) -> [Target] {
  let (name, uses) = course[number - 1]
  let folder = "\(number)-\(name)"
  let isMine = numbers(in: "RAFTLABS_MINE")?.contains(number) ?? (mine.contains(number) || edited?.lesson == number)
  let isOpen = Build.variant.contains("open-\(number)") || edited?.lesson == number && edited?.isOpen == true
  let histories = "\(name) \(uses)".contains("KeyValue") ? "StoreHistory Linearizability" : ""
  let rules = uses.contains("JournalProtocol") ? "JournalRules" : ""
  let coverage = Build.variant.contains("coverage-\(number)") ? [Build.coverage] : []
  let documents = ["README.md"] + ["answers.md"].filter { exists("Labs/\(folder)/\($0)") }
  let hiddenPoints = ["Hidden/points.txt", "Parts/Hidden/points.txt"].filter { exists("Tests/\(folder)/\($0)") }
  return [
    // Student code is neither optimized nor strict, so a debugger can show its variables and warnings are allowed.
    isMine || (handout != nil && !exists("Sources/\(folder)"))
      ? library(name, "\(uses) Vocabulary Holes", path: "Labs/\(folder)", exclude: documents, coverage)
      : library(name, "\(uses) Vocabulary Holes", path: "Sources/\(folder)", Build.optimized + coverage),
    // The component tests in `Parts` call functions that exist only in the guided form of a lab.
    tests(
      "\(name)Lab", "\(name) \(uses) \(simulation) \(histories) \(rules) LabSuite", path: "Tests/\(folder)",
      exclude: ["points.txt", isOpen ? "Parts" : "Parts/points.txt"] + hiddenPoints),
    program(
      "submission-\(number)", "\(name) \(uses) ServerHost", path: "Sources/Grading/submissions/\(number)", embed: []),
  ]
}

// MARK: Package

var all = (1...course.count).flatMap(targets(ofLesson:))
for (folder, targets) in folders.sorted(by: { $0.key < $1.key }) {
  for target in targets { target.path = "\(folder)/\(target.path ?? target.name)" }
  all += targets
}

// Instrumented lessons need the profiling runtime, and the tests find its hook by name.
if Build.variant.contains(where: { $0.hasPrefix("coverage-") }) {
  let hook = library("CoverageHook", "", path: "Tests/CoverageHook")
  hook.linkerSettings = [
    .unsafeFlags(["-profile-generate"]), .unsafeFlags(["-Xlinker", "--export-dynamic"], .when(platforms: [.linux])),
  ]
  for target in all where target.isTest { target.dependencies.append("CoverageHook") }
  all.append(hook)
}

// A student repository omits some folders, so drop the targets that need them. In the full repository, a missing folder
// is an error.
if handout != nil {
  let present = Set(all.filter { exists($0.path ?? "") }.map(\.name))
  all = all.filter { needed(by: [$0.name], in: all).isSubset(of: present) }
}

// `RAFTLABS_SUITES=3` builds only the tests of lesson 3, and `RAFTLABS_ALSO=fuzz` adds the `fuzz` target.
if let suites {
  let roots = suites.map { Build.variant.contains("submission") ? "submission-\($0)" : "\(course[$0 - 1].name)Lab" }
  let others = words(in: "RAFTLABS_ALSO") + (edited == nil ? [] : ["lab"])
  let names = needed(by: (Build.variant.contains("search") ? ["Search"] : roots) + others, in: all)
  all = all.filter { names.contains($0.name) }
}

let built = Set(all.map(\.name))
let libraries: [(String, [String])] = [
  (
    "RaftLessons",
    ["Vocabulary", "Bytes", "JournalProtocol"] + course.prefix(handout?.labs ?? course.count).map(\.name)
  ),
  ("RaftSimulation", ["Vocabulary", "Simulator", "Checkers", "JournalRules"]),
  ("Linearizability", ["Linearizability"]),
  ("RaftCluster", ["Vocabulary", "Cluster", "FileDisk"]),
]

var products: [Product] = ["lab", "raft", "history"].filter(built.contains).map { .executable(name: $0, targets: [$0]) }
for (name, modules) in libraries where built.isSuperset(of: modules) {
  products.append(.library(name: name, targets: modules))
}

let package = Package(name: "RaftLabs", platforms: [.macOS(.v15)], products: products, targets: all)

// MARK: Compiler flags

enum Build {
  /// The build variant that `lab` or the grader requested. See `Notes/reference/environment.md`.
  static let variant = Set(words(in: "RAFTLABS_VARIANT"))
  static let isJudge = variant.contains("judge")

  /// The default settings. Commands that share a build folder must use the same debug flags to avoid recompilation.
  static var standard: [SwiftSetting] {
    var settings: [SwiftSetting] = [
      .swiftLanguageMode(.v6), .unsafeFlags(["-index-ignore-system-modules"], .when(configuration: .debug)),
    ]
    // Warnings are errors only in CI, so that a newer compiler does not break the build for students or dependents.
    if Context.environment["RAFTLABS_STRICT"] == "1" { settings.append(.treatAllWarnings(as: .error)) }
    // Cross-module optimization specializes the generic servers. Exclusive access is still checked in test builds.
    if isJudge || variant.contains("fast") {
      let flags = ["-cross-module-optimization", "-enforce-exclusivity=unchecked"]
      settings.append(.unsafeFlags(flags, .when(configuration: .release)))
    }
    return settings
  }

  /// Settings that enable optimization in debug builds while keeping assertions. They slow down compilation, so they
  /// are used only for performance-critical modules, such as those that process every simulated event.
  static var optimized: [SwiftSetting] {
    let flags = ["-O", "-assert-config", "Debug", "-Xfrontend", "-gline-tables-only"]
    return standard + [.unsafeFlags(flags, .when(configuration: .debug))]
  }

  /// Like `optimized`, for a module that runs only with one lesson and the lessons that build on it.
  @MainActor static func optimized(ifRunning lesson: String) -> [SwiftSetting] {
    let running = (suites ?? played).map { course[$0 - 1] }
    let isUsed = running.contains { $0.name == lesson || $0.uses.contains(lesson) }
    return isUsed || !words(in: "RAFTLABS_ALSO").isEmpty ? optimized : standard
  }

  /// Counts how often each branch runs. `lab test` uses the counts to locate a bug.
  static var coverage: SwiftSetting { .unsafeFlags(["-profile-generate", "-profile-coverage-mapping"]) }

  static func playing(_ lessons: [Int]) -> [SwiftSetting] { standard + lessons.map { .define("LESSON_\($0)") } }
}

// MARK: Helpers

func library(
  _ name: String, _ uses: String, path: String? = nil, exclude: [String] = [],
  _ settings: [SwiftSetting] = Build.standard
) -> Target {
  .target(name: name, dependencies: dependencies(uses), path: path, exclude: exclude, swiftSettings: settings)
}

func program(
  _ name: String, _ uses: String, path: String? = nil, embed: [String] = ["help.txt"], exclude: [String] = [],
  _ settings: [SwiftSetting] = Build.standard
) -> Target {
  .executableTarget(
    name: name, dependencies: dependencies(uses), path: path, exclude: exclude,
    resources: embed.map { .embedInCode($0) }, swiftSettings: settings)
}

func tests(_ name: String, _ uses: String, path: String? = nil, exclude: [String] = []) -> Target {
  .testTarget(name: name, dependencies: dependencies(uses), path: path, exclude: exclude, swiftSettings: Build.standard)
}

func dependencies(_ names: String) -> [Target.Dependency] {
  names.split(separator: " ").map { .byName(name: String($0)) }
}

/// Returns the names of the root targets and their transitive dependencies.
func needed(by roots: [String], in targets: [Target]) -> Set<String> {
  var names: Set<String> = []
  var waiting = roots
  while let name = waiting.popLast() {
    guard names.insert(name).inserted else { continue }
    for case .byNameItem(let next, _) in targets.first(where: { $0.name == name })?.dependencies ?? [] {
      waiting.append(next)
    }
  }
  return names
}

func exists(_ path: String) -> Bool { FileManager.default.fileExists(atPath: "\(Context.packageDirectory)/\(path)") }

func words(in variable: String) -> [String] {
  Context.environment[variable]?.split(separator: ",").map(String.init) ?? []
}

func numbers(in variable: String) -> [Int]? {
  guard let list = Context.environment[variable] else { return nil }
  return words(in: variable).map { word in
    guard let number = Int(word), (1...course.count).contains(number) else {
      fatalError("\(variable) is a list of lessons from 1 to \(course.count), not \"\(list)\"")
    }
    return number
  }
}
