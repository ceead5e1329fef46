// swift-tools-version: 6.2

// This manifest lists the targets, then the settings that select and compile them, and then assembles the package.

import Foundation
import PackageDescription

// MARK: Targets

let course = [
  Lesson(number: 1, name: "LeaderElection", hasSearch: true),
  Lesson(number: 2, name: "LogReplication", dependencies: ["LeaderElection"], hasSearch: true),
  // No lesson imports `Format1`, but students' files from version 6 do.
  Lesson(number: 3, name: "Persistence", dependencies: ["LogReplication", "Bytes", "Format1"], hasSearch: true),
  Lesson(
    number: 4, name: "Snapshots", dependencies: ["LeaderElection", "LogReplication", "Persistence"], hasSearch: true),
  Lesson(
    number: 5, name: "Membership", dependencies: ["LeaderElection", "LogReplication", "Persistence", "Snapshots"],
    hasSearch: true),
  Lesson(
    number: 6, name: "KeyValue",
    dependencies: ["LeaderElection", "LogReplication", "Persistence", "Snapshots", "Membership", "Bytes"],
    checkers: ["StoreHistory", "Linearizability"]),
  Lesson(
    number: 7, name: "Availability",
    dependencies: ["LeaderElection", "LogReplication", "Persistence", "Snapshots", "Membership"], hasSearch: true),
  Lesson(
    number: 8, name: "Reads",
    dependencies: ["LeaderElection", "Persistence", "Membership", "KeyValue", "Availability", "Bytes"],
    checkers: ["StoreHistory", "Linearizability"]),
  Lesson(
    number: 9, name: "QuorumJournal", dependencies: ["LeaderElection", "Persistence", "JournalProtocol", "Bytes"],
    checkers: ["JournalRules"]),
  Lesson(
    number: 10, name: "Shards", dependencies: ["KeyValue", "Availability", "Reads", "ShardProtocol", "Bytes"],
    checkers: ["ShardRules", "StoreHistory", "Linearizability"]),
]

let raftLessons = [
  "LeaderElection", "LogReplication", "Persistence", "Snapshots", "Membership", "KeyValue", "Availability", "Reads",
]
let simulation = ["Checkers", "Simulator", "Vocabulary"]
let tooling = ["Course", "Console"]
let toolTests = ["CourseTestSupport", "TestTraits", "Course", "Console"]

/// Returns the targets other than the lessons.
@MainActor func targetsByFolder() -> [String: [Target]] {
  [
    "Sources": [
      library("Vocabulary", [], path: "0-Vocabulary", settings: Build.optimized),
      library("Classroom", ["Vocabulary"], settings: Build.standard + Build.scenarioCoverage),
    ],
    "Sources/Support": [
      library("Bytes", [], settings: Build.optimized),
      library("Holes", [], settings: Build.optimized),
      library("Wire", ["Vocabulary", "Bytes"], settings: Build.optimized),
      library("JournalProtocol", ["Vocabulary", "Bytes"], settings: Build.optimized),
      library("ShardProtocol", ["Vocabulary", "Bytes"], settings: Build.optimized),
      library("Format1", ["Vocabulary", "Bytes"]),
      library("Console", []),
      library("Digest", [], settings: Build.optimized),
      library("SuiteProtocol", []),
    ],
    "Sources/Simulation": [
      library("Simulator", ["Vocabulary", "Bytes"], settings: Build.optimized),
      library("Linearizability", [], settings: Build.optimized(ifRunning: "KeyValue")),
      library("Properties", []),
      library("Checkers", ["Linearizability", "Properties", "Simulator", "Vocabulary"], settings: Build.optimized),
      library("AuditRules", simulation, settings: Build.optimized(ifRunning: "Membership")),
      library("JournalRules", simulation + ["JournalProtocol"], settings: Build.optimized),
      library("ShardRules", simulation + ["ShardProtocol", "Bytes"], settings: Build.optimized),
      library("Schedules", simulation, settings: Build.optimized),
      library("ScheduleSearch", simulation + ["Schedules"], settings: Build.optimized),
      library("StoreHistory", simulation + ["KeyValue", "Linearizability", "Bytes"]),
      library("Playground", simulation + ["Holes"]),
      library(
        "LessonPlaygrounds", playgrounds.flatMap(\.checkedModules) + simulation + ["Playground", "Holes", "Console"],
        exclude: ["WebAssembly"] + files("Lesson", of: course, except: playgrounds), settings: Build.withPlaygrounds),
      library(
        "Challenges", raftLessons + simulation + ["Playground", "StoreHistory"],
        settings: Build.withPlaygrounds + Build.scenarioCoverage),
    ],
    "Sources/Runtime": [
      library("FileDisk", ["Vocabulary"]),
      library(
        "Cluster", raftLessons + ["FileDisk", "Wire", "Digest", "Format1", "Vocabulary", "Bytes"],
        settings: Build.cluster),
      library("RaftCluster", ["Cluster", "Persistence", "KeyValue", "Availability", "Reads", "Vocabulary", "Bytes"]),
      library(
        "RaftTesting",
        simulation + ["RaftCluster", "Cluster", "Persistence", "KeyValue", "Availability", "Reads", "Bytes"]),
      program(
        "raft", raftLessons + ["Cluster", "FileDisk", "Linearizability", "Vocabulary", "Console"],
        settings: Build.cluster),
      program("visits", ["Cluster"], embed: []),
    ],
    "Sources/CourseTools": [
      library("Course", ["SuiteProtocol", "Console"], settings: Build.unoptimized),
      library("CompilerDriver", tooling + ["Digest"]),
      library("KnownBugs", tooling),
      program("lab", tooling + ["Digest"], embed: []),
      program("author", tooling + ["CompilerDriver", "KnownBugs"], embed: [], exclude: ["Help"]),
    ],
    "Sources/Grading": [
      library("ServerHost", ["Wire", "Vocabulary", "Bytes", "Holes"], settings: Build.optimized),
      library("RemoteServer", ["ServerHost", "SuiteProtocol", "Wire", "Vocabulary", "Bytes", "Holes"]),
      program("grader", tooling + ["CompilerDriver", "Digest"]),
    ],
    "Sources/Visualization": [
      library("ServerTable", simulation + ["Console"]),
      library("TerminalPlayer", ["Playground", "ServerTable", "Console"]),
      program(
        "demo",
        simulation + tooling + playgrounds.flatMap(\.checkedModules) + [
          "LessonPlaygrounds", "Playground", "TerminalPlayer", "ServerTable", "Linearizability",
        ], settings: Build.withPlaygrounds),
      program("quiz", simulation + tooling + ["LessonPlaygrounds", "Playground"]),
      program("book", tooling + ["Properties", "KnownBugs"], embed: ["help.txt", "hunt.js"], exclude: ["Assets"]),
    ],
    "Sources/Analysis": [
      program("bench", raftLessons + simulation + ["Linearizability", "Console"]),
      program("fuzz", ["Cluster", "Wire", "Persistence", "Simulator", "Vocabulary", "Console"]),
      program("history", tooling + ["Linearizability"]),
    ],

    "Tests": [
      library(
        "LabSuite",
        simulation + [
          "AuditRules", "Linearizability", "Schedules", "SuiteProtocol", "Playground", "TerminalPlayer", "ServerTable",
          "Holes",
        ] + (environment.isJudge ? ["RemoteServer"] : []),
        settings: environment.isJudge ? Build.standard + [.define("JUDGE")] : Build.standard),
      library("SafetyScenarios", simulation + ["LabSuite"]),
      tests(
        "Search",
        searches.flatMap(\.modules) + simulation + [
          "AuditRules", "LabSuite", "Schedules", "ScheduleSearch", "SuiteProtocol",
        ],
        exclude: files("Search", of: lessons.filter(\.hasSearch), except: searches)),
    ],
    "Tests/Support": [
      library("CourseTestSupport", tooling),
      library("TestTraits", []),
      library("HostConformance", ["Vocabulary"]),
      tests("WireTests", ["Wire", "Simulator", "Vocabulary", "Bytes", "TestTraits"]),
    ],
    "Tests/Simulation": [
      tests(
        "SimulationTests",
        course.flatMap(\.checkedModules) + simulation + [
          "LabSuite", "HostConformance", "Topologies", "LessonPlaygrounds", "Playground", "Holes", "AuditRules",
          "Schedules", "ScheduleSearch", "SuiteProtocol", "Classroom", "ServerTable", "TestTraits",
        ]),
      tests("LinearizabilityTests", ["Linearizability", "Checkers", "Simulator", "TestTraits"]),
    ],
    "Tests/Runtime": [
      library("SimulatedSystem", ["FileDisk"]),
      tests(
        "FileDiskTests",
        raftLessons + ["SimulatedSystem", "FileDisk", "Cluster", "Simulator", "Vocabulary", "TestTraits"]),
      tests(
        "ClusterTests",
        raftLessons + simulation + toolTests + [
          "Cluster", "raft", "HostConformance", "SimulatedSystem", "FileDisk", "Bytes", "Linearizability", "Digest",
        ],
        exclude: ["full-disk", "processes.py", "redis", "redis_compatibility.py", "Fixtures"]),
      tests(
        "RaftClusterTests",
        raftLessons + simulation + ["RaftCluster", "RaftTesting", "Cluster", "Bytes", "TestTraits"],
        exclude: ["Fixtures"]
      ),
    ],
    "Tests/CourseTools": [
      tests("CourseTests", toolTests + ["lab"], exclude: ["Fixtures"]),
      tests("AuthorTests", toolTests + ["author", "CompilerDriver", "KnownBugs", "lab"], exclude: ["Fixtures"]),
    ],
    "Tests/Grading": [
      program(
        "strange-submission", ["ServerHost", "LeaderElection", "LogReplication", "Vocabulary"],
        path: "StrangeSubmission",
        embed: []),
      tests(
        "RemoteServerTests",
        simulation + [
          "CourseTestSupport", "RemoteServer", "ServerHost", "submission-1", "strange-submission", "LeaderElection",
          "LogReplication", "Persistence", "TestTraits",
        ]),
      tests(
        "GraderTests", toolTests + ["grader", "CompilerDriver", "Digest"], exclude: ["Fixtures", "teach-one-term.sh"]),
    ],
    "Tests/Visualization": [
      tests(
        "DemoTests",
        simulation + toolTests + [
          "demo", "LabSuite", "SuiteProtocol", "TerminalPlayer", "KeyValue", "StoreHistory", "Linearizability",
        ]),
      tests(
        "ScenarioTests",
        simulation + toolTests + ["LessonPlaygrounds", "Playground", "Challenges", "Classroom", "LabSuite"],
        exclude: ["Fixtures"]),
      tests("QuizTests", toolTests + ["quiz"]),
      tests(
        "BookTests",
        simulation + toolTests + ["book", "author", "LessonPlaygrounds", "Playground", "Challenges", "KnownBugs"]),
      tests(
        "ViewerTests",
        simulation + toolTests + ["lab", "book", "LessonPlaygrounds", "Playground", "KeyValue", "LogReplication"],
        exclude: ["Fixtures"]),
    ],
    "Tests/Analysis": [
      library("Topologies", ["LogReplication", "Simulator", "Vocabulary"]),
      library(
        "SeededRun", ["Persistence", "Membership", "KeyValue", "Simulator", "Vocabulary"], exclude: ["WebAssembly"]),
      program("embedded", ["SeededRun", "Simulator"], path: "Embedded", embed: [], exclude: ["check"]),
      tests("HistoryTests", toolTests + ["history", "Linearizability"]),
    ],
  ]
}

/// Returns a lesson's module, its test suite, and the program that hosts its servers for the grader.
@MainActor func targets(of lesson: Lesson) -> [Target] {
  let number = lesson.number
  let name = lesson.name
  let folder = "\(number)-\(name)"
  let isMine = environment.ownLessons?.contains(number) ?? (mine.contains(number) || edited?.lesson == number)
  let isOpen = environment.variant.contains("open-\(number)") || edited?.lesson == number && edited?.isOpen == true
  let coverage = environment.variant.contains("coverage-\(number)") ? [Build.coverage] : Build.scenarioCoverage
  let imports = lesson.dependencies + ["Vocabulary", "Holes"]
  let harness = ["LabSuite", "Schedules"] + (raftLessons.dropFirst().contains(name) ? ["SafetyScenarios"] : [])
  // Version 6's lab 8 calls a method that is now declared in `Format1`, without importing that module.
  let converter: [SwiftSetting] =
    name == "Reads" ? [.unsafeFlags(["-Xfrontend", "-import-module", "-Xfrontend", "Format1"])] : []
  let documents = ["README.md"] + ["answers.md"].filter { exists("Labs/\(folder)/\($0)") }
  let hiddenPoints = ["Hidden/points.txt", "Parts/Hidden/points.txt"].filter { exists("Tests/\(folder)/\($0)") }
  let excludedTests = environment.suites == [number] ? environment.excludedFiles : []
  let isLatest = environment.variant.contains("latest-\(number)")
  // Without this file, lesson 6's service also runs the servers of lessons 1 to 4.
  let glue = name == "KeyValue" && omitted.map(\.name).contains("Membership") ? ["KeyValueServer.swift"] : []
  return [
    // Student code is neither optimized nor strict, so a debugger can show its variables and warnings are allowed.
    isMine || (handout != nil && !exists("Sources/\(folder)"))
      ? library(
        name, imports, path: "\(isLatest ? ".build/lab/latest" : "Labs")/\(folder)", exclude: isLatest ? [] : documents,
        settings: coverage + converter + [hidingModules(except: imports, from: name)])
      : library(name, imports, path: "Sources/\(folder)", exclude: glue, settings: Build.optimized + coverage),
    // The component tests in `Parts` call functions that exist only in the guided form of a lab.
    tests(
      "\(name)Lab", lesson.checkedModules + simulation + harness, path: "Tests/\(folder)",
      exclude: ["points.txt", isOpen ? "Parts" : "Parts/points.txt"] + hiddenPoints + excludedTests),
    program(
      "submission-\(number)", lesson.modules + ["ServerHost"], path: "Sources/Grading/submissions/\(number)",
      embed: []),
  ]
}

/// SwiftPM lets a module import any other that has been built, but the grader offers a lab only its dependencies. Giving
/// the others an alias that does not exist makes both builds accept the same imports.
@MainActor func hidingModules(except imports: [String], from lab: String) -> SwiftSetting {
  let modules = course.map { library($0.name, $0.dependencies) } + targetsByFolder().values.joined()
  let hidden = Set(modules.filter { !$0.isTest && !$0.name.contains("-") }.map(\.name))
    .subtracting(needed(by: imports, in: modules) + [lab])
  return .unsafeFlags(hidden.sorted().flatMap { ["-module-alias", "\($0)=\($0)_is_not_for_labs"] })
}

// MARK: Settings

// The tools read and rewrite the next four declarations as text, so keep each on one line, in this form.

/// The lab that editors and `swift test` use instead of all ten. Set by `lab edit`.
let editing: (lesson: Int, isOpen: Bool)? = nil

/// The lessons to build from your files in `Labs/` instead of the solutions in `Sources/`, such as `[1, 2]`. The
/// environment variable `RAFTLABS_MINE`, such as `1,2`, overrides this setting.
let mine: Set<Int> = []

/// The solutions and labs in a student repository, or nil in the full repository. Set by `lab handout`.
let handout: (solutions: [Int], labs: [Int])? = nil

/// Must equal `CourseVersion.current`. An installed `lab` reads it to detect a version mismatch.
let courseVersion = 7

/// What `lab` or the grader asks to build. See `Notes/reference/environment.md`.
struct Environment {
  let ownLessons = Self.numbers(in: "RAFTLABS_MINE")
  let suites = Self.numbers(in: "RAFTLABS_SUITES")
  let playgrounds = Self.numbers(in: "RAFTLABS_PLAYED")
  let extraTargets = Self.words(in: "RAFTLABS_ALSO")
  let variant = Self.words(in: "RAFTLABS_VARIANT")
  let excludedFiles = Self.words(in: "RAFTLABS_EXCLUDE", separator: "\n")
  /// Whether to declare every target. A setting of the tools' tests implies this, or it would silently do nothing.
  let hasTools = [
    "RAFTLABS_TOOLS", "RAFTLABS_TELL", "RAFTLABS_FULL_SIZE", "RAFTLABS_BROWSER", "RAFTLABS_HOSTILE",
    "RAFTLABS_PLAY_PAGE", "RAFTLABS_SITE", "RAFTLABS_HISTORIES",
  ].contains { !["", "0"].contains(Context.environment[$0] ?? "") }
  let isStrict = Context.environment["RAFTLABS_STRICT"] == "1"

  var isJudge: Bool { variant.contains("judge") }
  var isCluster: Bool { variant.contains("cluster") }
  /// Whether to build only `ScenarioTests`, with coverage counters in all the code that a scenario can execute.
  var isScenarioCode: Bool { variant.contains("scenario-code") }

  private static func words(in variable: String, separator: Character = ",") -> [String] {
    Context.environment[variable]?.split(separator: separator).map(String.init) ?? []
  }

  private static func numbers(in variable: String) -> [Int]? {
    guard let list = Context.environment[variable] else { return nil }
    return words(in: variable).map { word in
      guard let lesson = course.first(where: { $0.number == Int(word) }) else {
        fatalError("\(variable) is a list of lessons from 1 to \(course.count), not \"\(list)\"")
      }
      return lesson.number
    }
  }
}

let environment = Environment()

/// The lessons in this repository.
let lessons = course.filter { handout?.labs.contains($0.number) ?? true }

/// A build that selects its own lessons, as those of `lab` do, ignores `editing`.
let edited = environment.ownLessons == nil && environment.suites == nil ? editing : nil
/// The lessons whose suites are built, or nil if none are selected.
let suites = (environment.suites ?? edited.map { [$0.lesson] }).map(lookUp)
/// The lessons to compile into the demo and the quiz. Limiting them lets `lab demo 1` build without later lessons.
let playgrounds = environment.playgrounds.map(lookUp) ?? lessons
/// The lessons that `lab cluster` leaves out, because the student has not reached them.
let omitted = course.filter { environment.isCluster && !playgrounds.map(\.number).contains($0.number) }
/// The lessons whose search presets are compiled.
let searches = (suites ?? lessons).filter(\.hasSearch)

/// The compiler flags.
@MainActor enum Build {
  /// The default settings. Commands that share a build folder must use the same debug flags to avoid recompilation.
  static var standard: [SwiftSetting] {
    var settings: [SwiftSetting] = [
      .swiftLanguageMode(.v6), .unsafeFlags(["-index-ignore-system-modules"], .when(configuration: .debug)),
      // An incremental build can miss that a type in another module has changed its size. No code reads this flag: it
      // makes an upgrade recompile everything.
      .define("BUILT_FOR_COURSE_\(courseVersion)"),
    ]
    // Warnings are errors only in CI, so that a newer compiler does not break the build for students or dependents.
    if environment.isStrict { settings.append(.treatAllWarnings(as: .error)) }
    // Cross-module optimization specializes the generic servers. Exclusive access is still checked in test builds.
    if environment.isJudge || environment.variant.contains("fast") {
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
  static func optimized(ifRunning lesson: String) -> [SwiftSetting] {
    let isUsed = (suites ?? playgrounds).contains { $0.modules.contains(lesson) }
    return isUsed || !environment.extraTargets.isEmpty ? optimized : standard
  }

  /// Settings for a large module that an optimized tool links, but spends no time in.
  static var unoptimized: [SwiftSetting] {
    standard + (environment.variant.contains("fast") ? [.unsafeFlags(["-Onone"])] : [])
  }

  /// Counts how often each branch runs. `lab test` uses the counts to locate a bug.
  static var coverage: SwiftSetting { .unsafeFlags(["-profile-generate", "-profile-coverage-mapping"]) }

  /// The settings of a module whose code the website shows beside the scenarios.
  static var scenarioCoverage: [SwiftSetting] { environment.isScenarioCode ? [coverage] : [] }

  /// Tells the cluster which lessons are omitted, and which are in open form.
  static var cluster: [SwiftSetting] {
    let open = course.filter { environment.variant.contains("open-\($0.number)") }
    return standard + omitted.map { .define("WITHOUT_LESSON_\($0.number)") }
      + open.map { .define("OPEN_LESSON_\($0.number)") }
  }

  /// Tells the code which lessons' playgrounds are compiled.
  static var withPlaygrounds: [SwiftSetting] { standard + playgrounds.map { .define("LESSON_\($0.number)") } }
}

// MARK: Package

let programs = ["lab", "raft", "history"]
let libraries = [
  ("RaftLessons", ["Vocabulary", "Bytes", "JournalProtocol", "ShardProtocol"] + lessons.map(\.name)),
  ("RaftSimulation", ["Vocabulary", "Simulator", "Checkers", "JournalRules", "ShardRules"]),
  ("Linearizability", ["Linearizability"]),
  ("RaftCluster", ["Vocabulary", "Cluster", "FileDisk", "RaftCluster"]),
  ("RaftTesting", ["RaftTesting"]),
]

let all = selected(available(instrumented(course.flatMap(targets(of:)) + placed(targetsByFolder()))))
let built = Set(all.map(\.name))
let products: [Product] =
  programs.filter(built.contains).map { .executable(name: $0, targets: [$0]) }
  + libraries.filter { built.isSuperset(of: $1) }.map { .library(name: $0, targets: $1) }

let package = Package(name: "RaftLabs", platforms: [.macOS(.v15)], products: products, targets: all)

/// Returns the targets of all folders, with their full paths.
func placed(_ folders: [String: [Target]]) -> [Target] {
  folders.sorted { $0.key < $1.key }.flatMap { folder, targets in
    for target in targets { target.path = "\(folder)/\(target.path ?? target.name)" }
    return targets
  }
}

/// Links the tests with the profiling runtime if a lesson is instrumented. The tests find its hook by name.
@MainActor func instrumented(_ targets: [Target]) -> [Target] {
  let isInstrumented = environment.isScenarioCode || environment.variant.contains { $0.hasPrefix("coverage-") }
  guard isInstrumented else { return targets }
  let hook = library("CoverageHook", [], path: "Tests/CoverageHook")
  hook.linkerSettings = [
    .unsafeFlags(["-profile-generate"]), .unsafeFlags(["-Xlinker", "--export-dynamic"], .when(platforms: [.linux])),
  ]
  for target in targets where target.isTest { target.dependencies.append("CoverageHook") }
  return targets + [hook]
}

/// Drops the targets that need a folder that a student repository omits. Elsewhere, a missing folder is an error.
@MainActor func available(_ targets: [Target]) -> [Target] {
  guard handout != nil else { return targets }
  // These modules do not compile with placeholders, so only `lab book` and `lab cluster` build them.
  let unbuilt = ["Challenges"] + (environment.isCluster ? [] : ["Cluster"])
  let present = Set(targets.filter { exists($0.path ?? "") }.map(\.name)).subtracting(unbuilt)
  return targets.filter { needed(by: [$0.name], in: targets).isSubset(of: present) }
}

/// Keeps only the requested targets and their dependencies, because `swift test` builds every target that is declared.
@MainActor func selected(_ targets: [Target]) -> [Target] {
  let roots =
    if environment.isScenarioCode {
      ["ScenarioTests"]
    } else if environment.variant.contains("search") {
      ["Search"]
    } else if let suites {
      suites.map { "\($0.name)Lab" } + (edited == nil ? [] : ["lab"])
    } else if environment.hasTools {
      targets.map(\.name)
    } else {
      lessons.map { "\($0.name)Lab" } + programs + ["visits"] + libraries.flatMap { $1 }
    }
  let names = needed(by: roots + environment.extraTargets, in: targets)
  return targets.filter { names.contains($0.name) }
}

// MARK: Helpers

struct Lesson {
  let number: Int
  let name: String
  /// The modules that its code may import, besides `Vocabulary` and `Holes`.
  var dependencies: [String] = []
  /// The further modules that check its servers, in its tests and its playground.
  var checkers: [String] = []
  /// Whether `Tests/Search` has presets for it.
  var hasSearch = false

  var modules: [String] { [name] + dependencies }
  var checkedModules: [String] { modules + checkers }
}

@MainActor func library(
  _ name: String, _ dependencies: [String], path: String? = nil, exclude: [String] = [],
  settings: [SwiftSetting] = Build.standard
) -> Target {
  .target(name: name, dependencies: named(dependencies), path: path, exclude: exclude, swiftSettings: settings)
}

@MainActor func program(
  _ name: String, _ dependencies: [String], path: String? = nil, embed: [String] = ["help.txt"],
  exclude: [String] = [], settings: [SwiftSetting] = Build.standard
) -> Target {
  .executableTarget(
    name: name, dependencies: named(dependencies), path: path, exclude: exclude,
    resources: embed.map { .embedInCode($0) }, swiftSettings: settings)
}

@MainActor func tests(_ name: String, _ dependencies: [String], path: String? = nil, exclude: [String] = []) -> Target {
  .testTarget(
    name: name, dependencies: named(dependencies), path: path, exclude: exclude, swiftSettings: Build.standard)
}

@MainActor func named(_ dependencies: [String]) -> [Target.Dependency] {
  Set(dependencies).subtracting(omitted.map(\.name)).sorted().map { .byName(name: $0) }
}

func lookUp(_ numbers: [Int]) -> [Lesson] { course.filter { numbers.contains($0.number) } }

/// Returns the files of `lessons` whose names are `prefix` and a number, except those of the `compiled` lessons.
func files(_ prefix: String, of lessons: [Lesson], except compiled: [Lesson]) -> [String] {
  lessons.map(\.number).filter { !compiled.map(\.number).contains($0) }.map { "\(prefix)\($0).swift" }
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
