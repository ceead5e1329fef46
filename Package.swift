// swift-tools-version: 6.2

import Foundation
import PackageDescription

/// The lessons that are built from your files in `Labs/`; all others are built from `Sources/`.
/// Set it to `[1]` to work on lesson 1 in an editor. The variable RAFTLABS_MINE (`RAFTLABS_MINE=1,2`) takes precedence.
let mine: Set<Int> = []

let lessons = 1...8
let chosen = numbers(in: "RAFTLABS_MINE").map { Set($0) } ?? mine

/// The lessons that are solved in open form: by a server of the student's own design, of which no test knows a part.
let openLessons = numbers(in: "RAFTLABS_OPEN") ?? []

/// The lessons whose tests are built, and what these stand on, and nothing else: `RAFTLABS_SUITES=3` is what lesson 3
/// needs. Nil stands for the whole package.
let suites = numbers(in: "RAFTLABS_SUITES")

/// The targets that are built beside those suites: `RAFTLABS_ALSO=ClassroomTests,fuzz`.
let also = Context.environment["RAFTLABS_ALSO"]?.components(separatedBy: ",") ?? []

/// The lessons with which the demo and the quiz are built: `lab demo 1` needs no later lesson.
let played = numbers(in: "RAFTLABS_PLAYED") ?? Array(lessons)

func numbers(in variable: String) -> [Int]? {
  Context.environment[variable].map { list in
    list.split(separator: ",").map { word in
      guard let number = Int(word), lessons.contains(number) else {
        fatalError("\(variable) is a list of lessons, each of \(Array(lessons)), not \"\(list)\"")
      }
      return number
    }
  }
}

func isHere(_ path: String) -> Bool { FileManager.default.fileExists(atPath: "\(Context.packageDirectory)/\(path)") }

/// What the grader builds: `judge` for the tests, whose servers run in another process, or `submission` for that
/// process. Nil for everybody else.
let grading = Context.environment["RAFTLABS_GRADING"]

/// Warnings are errors only in the project's own CI: a newer compiler must not stop a student or a dependent package.
let strict: [SwiftSetting] = Context.environment["RAFTLABS_STRICT"] == "1" ? [.treatAllWarnings(as: .error)] : []

/// The programs that `lab` builds for speed, and the grader's, specialize the generic servers across modules, which
/// makes reads 1.5 times as fast. They skip the run-time exclusivity checks, which the tests perform.
let specialized: [SwiftSetting] =
  Context.environment["RAFTLABS_PROGRAM"] == nil && grading == nil
  ? []
  : [.unsafeFlags(["-cross-module-optimization", "-enforce-exclusivity=unchecked"], .when(configuration: .release))]

/// Debug flags must not depend on the command: all commands share `.build`, and other flags would recompile a module.
let reference: [SwiftSetting] =
  [.swiftLanguageMode(.v6), .unsafeFlags(["-index-ignore-system-modules"], .when(configuration: .debug))] + strict
  + specialized

/// The code that every simulated event passes through is optimized in debug builds too, with assertions. That makes it
/// four times as slow to compile, so nothing else is. A debugger cannot show the variables of optimized code anyway.
let optimized =
  reference + [
    .unsafeFlags(["-O", "-assert-config", "Debug", "-Xfrontend", "-gline-tables-only"], .when(configuration: .debug))
  ]

/// A layer of Raft. A student's own files may come with warnings, the reference may not. Where there is no reference,
/// as in what students are handed out, the files are the student's.
func lesson(_ number: Int, _ name: String, on dependencies: [Target.Dependency]) -> Target {
  chosen.contains(number) || !isHere("Sources/\(name)")
    ? .target(name: name, dependencies: dependencies, path: "Labs/\(number)-\(name)", exclude: ["README.md"])
    : .target(name: name, dependencies: dependencies, swiftSettings: optimized)
}

/// A program that `lab` builds when it is asked for. `lab help` prints the text of its `help.txt`, and so does the
/// program.
func program(_ name: String, on dependencies: [Target.Dependency], with texts: [String] = []) -> Target {
  .executableTarget(
    name: name, dependencies: dependencies, resources: (["help.txt"] + texts).map { .embedInCode($0) },
    swiftSettings: reference + (["demo", "quiz"].contains(name) ? played.map { .define("LESSON_\($0)") } : []))
}

/// The process that holds the servers of a submission while the grader plays the tests of a lesson.
func submission(_ number: Int, on lessons: [Target.Dependency]) -> Target {
  .executableTarget(
    name: "submission-\(number)", dependencies: lessons + ["ServerHost"], path: "Sources/submissions/\(number)",
    swiftSettings: reference)
}

/// The tests that grade a lesson. Those in the folder `Parts` call its parts by their names.
func labSuite(_ number: Int, _ name: String, on others: [Target.Dependency] = []) -> Target {
  .testTarget(
    name: "\(name)Lab",
    dependencies: [.byName(name: name), "LabSuite", "Checkers", "Simulator", "Vocabulary"] + others,
    path: "Tests/\(number)-\(name)", exclude: openLessons.contains(number) ? ["Parts"] : [], swiftSettings: reference)
}

let layers: [Target] = [
  lesson(1, "LeaderElection", on: ["Vocabulary", "Holes"]),
  lesson(2, "LogReplication", on: ["LeaderElection", "Vocabulary", "Holes"]),
  lesson(3, "Persistence", on: ["LogReplication", "Vocabulary", "Bytes", "Holes"]),
  lesson(4, "Snapshots", on: ["Persistence", "LogReplication", "LeaderElection", "Vocabulary", "Holes"]),
  lesson(5, "Membership", on: ["Snapshots", "Persistence", "LogReplication", "LeaderElection", "Vocabulary", "Holes"]),
  lesson(
    6, "KeyValue",
    on: ["Membership", "Snapshots", "Persistence", "LogReplication", "LeaderElection", "Vocabulary", "Bytes", "Holes"]),
  lesson(
    7, "Availability",
    on: ["Membership", "Snapshots", "Persistence", "LogReplication", "LeaderElection", "Vocabulary", "Holes"]),
  lesson(
    8, "Reads",
    on: ["Availability", "KeyValue", "Membership", "Persistence", "LeaderElection", "Vocabulary", "Bytes", "Holes"]),
]

let playedLayers: [Target.Dependency] = played.map { .byName(name: layers[$0 - 1].name) }
let playedStore: [Target.Dependency] = played.contains(6) ? ["KeyValue", "StoreHistory"] : []
let playgroundsLeftOut = (1...layers.count).filter { !played.contains($0) }.map { "Lesson\($0).swift" }

let surroundings: [Target] = [
  .target(name: "Vocabulary", swiftSettings: optimized),
  .target(name: "Bytes", swiftSettings: optimized),
  .target(name: "Holes", swiftSettings: optimized),
  .target(name: "Digest", swiftSettings: reference),

  .target(name: "Simulator", dependencies: ["Vocabulary"], swiftSettings: optimized),
  .target(name: "Linearizability", swiftSettings: optimized),
  .target(
    name: "Checkers", dependencies: ["Linearizability", "Simulator", "Vocabulary"], swiftSettings: optimized),

  .target(name: "StoreHistory", dependencies: ["KeyValue", "Linearizability"], swiftSettings: reference),
  .target(name: "FileDisk", dependencies: ["Vocabulary"], swiftSettings: reference),

  .target(name: "Topologies", dependencies: ["LogReplication", "Simulator", "Vocabulary"], swiftSettings: reference),
  .target(
    name: "Playground", dependencies: ["Checkers", "Simulator", "Vocabulary", "Holes"], swiftSettings: reference),
  .target(
    name: "ServerTable", dependencies: ["Checkers", "Simulator", "Vocabulary", "Console"], swiftSettings: reference),
  .target(name: "TerminalPlayer", dependencies: ["ServerTable", "Console"], swiftSettings: reference),
  .target(
    name: "LessonPlaygrounds",
    dependencies: ["Playground", "Simulator", "Vocabulary"] + playedLayers,
    exclude: ["WebAssembly"] + playgroundsLeftOut, swiftSettings: reference),
  .target(
    name: "SeededRun", dependencies: ["KeyValue", "Membership", "Persistence", "Simulator", "Vocabulary"],
    exclude: ["WebAssembly"], swiftSettings: reference),
  .executableTarget(
    name: "embedded", dependencies: ["SeededRun", "Simulator"], path: "Tests/Embedded", exclude: ["check"],
    swiftSettings: reference),

  .target(name: "Wire", dependencies: ["Vocabulary", "Bytes"], swiftSettings: optimized),
  .target(
    name: "Cluster",
    dependencies: [
      "Reads", "Availability", "KeyValue", "Persistence", "FileDisk", "Wire", "Digest", "Vocabulary", "Bytes",
    ],
    swiftSettings: reference),
  .target(name: "ServerHost", dependencies: ["Wire", "Vocabulary", "Bytes", "Holes"], swiftSettings: optimized),
  .target(
    name: "RemoteServer", dependencies: ["ServerHost", "Wire", "Vocabulary", "Bytes", "Holes"],
    swiftSettings: reference),
  submission(1, on: ["LeaderElection"]),
  submission(2, on: ["LogReplication"]),
  submission(3, on: ["Persistence", "LogReplication"]),
  submission(4, on: ["Snapshots", "Persistence"]),
  submission(5, on: ["Membership", "Persistence"]),
  submission(6, on: ["KeyValue", "Membership"]),
  submission(7, on: ["Availability", "Persistence"]),
  submission(8, on: ["Reads", "Availability", "KeyValue", "Persistence"]),

  .target(name: "Console", swiftSettings: reference),
  .target(name: "Course", dependencies: ["Console"], swiftSettings: reference),
  .executableTarget(name: "lab", dependencies: ["Course", "Digest", "Console"], swiftSettings: reference),
  program("grader", on: ["Course", "Digest", "Console"]),
  .target(name: "KnownBugs", dependencies: ["Course", "Console"], swiftSettings: reference),
  .executableTarget(
    name: "author", dependencies: ["KnownBugs", "Course", "Console"], exclude: ["Help"], swiftSettings: reference),
  program(
    "bench",
    on: [
      "LeaderElection", "LogReplication", "Persistence", "Snapshots", "Membership", "KeyValue", "Availability", "Reads",
      "Checkers", "Linearizability", "Simulator", "Vocabulary", "Console",
    ]),
  program(
    "raft",
    on: [
      "Cluster", "Reads", "Availability", "KeyValue", "Membership", "Snapshots", "Persistence", "LogReplication",
      "LeaderElection", "FileDisk", "Linearizability", "Vocabulary", "Console",
    ]),
  .executableTarget(name: "visits", dependencies: ["Cluster"], swiftSettings: reference),
  program(
    "book",
    on: [
      "LessonPlaygrounds", "Playground", "LeaderElection", "LogReplication", "Persistence", "Snapshots", "Membership",
      "KeyValue", "Availability", "Reads", "Checkers", "Simulator", "Vocabulary", "KnownBugs", "Course", "Console",
    ], with: ["style.css", "hunt.js"]),
  program("quiz", on: ["LessonPlaygrounds", "Playground", "Checkers", "Simulator", "Vocabulary", "Course", "Console"]),
  program("fuzz", on: ["Cluster", "Wire", "Persistence", "Simulator", "Vocabulary", "Console"]),
  program("history", on: ["Linearizability", "Course", "Console"]),
  program(
    "demo",
    on: [
      "LessonPlaygrounds", "TerminalPlayer", "ServerTable", "Checkers", "Linearizability", "Simulator", "Vocabulary",
      "Console",
    ]
      + playedStore),

  .target(
    name: "LabSuite",
    dependencies: ["Playground", "TerminalPlayer", "ServerTable", "Checkers", "Simulator", "Vocabulary", "Holes"]
      + (grading == "judge" ? ["RemoteServer"] : []), path: "Tests/LabSuite",
    swiftSettings: reference + (grading == "judge" ? [.define("JUDGE")] : [])),
  labSuite(1, "LeaderElection"),
  labSuite(2, "LogReplication"),
  labSuite(3, "Persistence"),
  labSuite(4, "Snapshots"),
  labSuite(5, "Membership"),
  labSuite(6, "KeyValue", on: ["Membership", "Persistence", "Bytes", "StoreHistory", "Linearizability"]),
  labSuite(7, "Availability", on: ["Membership", "Persistence"]),
  labSuite(8, "Reads", on: ["Availability", "KeyValue", "Persistence", "StoreHistory", "Linearizability"]),
  .target(
    name: "HostConformance", dependencies: ["Vocabulary"], path: "Tests/HostConformance", swiftSettings: reference),
  .testTarget(
    name: "ClassroomTests",
    dependencies: [
      "LabSuite", "HostConformance", "Topologies", "LessonPlaygrounds", "Playground", "LeaderElection",
      "LogReplication", "Persistence", "Snapshots", "Membership", "KeyValue", "Availability", "Reads", "Checkers",
      "Simulator", "Vocabulary", "Holes",
    ],
    swiftSettings: reference),
  .testTarget(name: "WireTests", dependencies: ["Wire", "Simulator", "Vocabulary", "Bytes"], swiftSettings: reference),
  .executableTarget(
    name: "strange-submission", dependencies: ["ServerHost", "LeaderElection", "LogReplication", "Vocabulary"],
    path: "Tests/StrangeSubmission", swiftSettings: reference),
  .testTarget(
    name: "RemoteServerTests",
    dependencies: [
      "RemoteServer", "ServerHost", "submission-1", "strange-submission", "LeaderElection", "LogReplication",
      "Persistence", "Checkers", "Simulator", "Vocabulary", "CourseTestSupport",
    ],
    swiftSettings: reference),
  .testTarget(
    name: "LinearizabilityTests", dependencies: ["Linearizability", "Checkers", "Simulator"],
    swiftSettings: reference),
  .target(
    name: "SimulatedSystem", dependencies: ["FileDisk"], path: "Tests/SimulatedSystem", swiftSettings: reference),
  .testTarget(
    name: "FileDiskTests",
    dependencies: ["SimulatedSystem", "FileDisk", "Persistence", "LogReplication", "Simulator", "Vocabulary"],
    swiftSettings: reference),
  .testTarget(
    name: "ClusterTests",
    dependencies: [
      "Cluster", "raft", "HostConformance", "SimulatedSystem", "Reads", "Availability", "KeyValue", "Membership",
      "Snapshots", "Persistence", "LogReplication", "LeaderElection", "FileDisk", "Simulator", "Vocabulary", "Bytes",
      "Checkers", "Linearizability", "Digest", "Console", "CourseTestSupport",
    ], exclude: ["full-disk", "redis", "redis_compatibility.py", "Fixtures"], swiftSettings: reference),
  .target(
    name: "CourseTestSupport", dependencies: ["Course", "Console"], path: "Tests/CourseTestSupport",
    swiftSettings: reference),
  .testTarget(
    name: "CourseTests", dependencies: ["lab", "Course", "Console", "CourseTestSupport"], swiftSettings: reference),
  .testTarget(
    name: "ViewerTests",
    dependencies: [
      "lab", "LessonPlaygrounds", "Playground", "KeyValue", "LogReplication", "Checkers", "Simulator", "Vocabulary",
      "Course", "Console", "CourseTestSupport",
    ],
    swiftSettings: reference),
  .testTarget(
    name: "BookTests", dependencies: ["book", "Checkers", "KnownBugs", "Course", "Console", "CourseTestSupport"],
    swiftSettings: reference),
  .testTarget(
    name: "QuizTests", dependencies: ["quiz", "Course", "Console", "CourseTestSupport"], swiftSettings: reference),
  .testTarget(
    name: "AuthorTests", dependencies: ["author", "KnownBugs", "lab", "Course", "Console", "CourseTestSupport"],
    swiftSettings: reference),
  .testTarget(
    name: "GraderTests", dependencies: ["grader", "Course", "Digest", "Console", "CourseTestSupport"],
    exclude: ["Fixtures", "teach-one-term.sh"], swiftSettings: reference),
  .testTarget(
    name: "HistoryTests", dependencies: ["history", "Linearizability", "CourseTestSupport", "Console"],
    swiftSettings: reference),
  .testTarget(
    name: "DemoTests",
    dependencies: [
      "demo", "TerminalPlayer", "KeyValue", "StoreHistory", "Checkers", "Linearizability", "Simulator", "Vocabulary",
      "CourseTestSupport", "Console",
    ],
    swiftSettings: reference),
]

let course = layers + surroundings

/// What is built: of the whole course that which is in this checkout, with all that it stands on.
let present = course.filter { isHere($0.path ?? "\($0.isTest ? "Tests" : "Sources")/\($0.name)") }
let here = present.filter { needed(by: [$0], of: course).isSubset(of: present.map(\.name)) }
var targets = here
if let suites {
  let wanted = here.filter { target in
    suites.contains { number in
      grading == "submission"
        ? target.name == "submission-\(number)" : target.path?.hasPrefix("Tests/\(number)-") ?? false
    }
  }
  let names = needed(by: wanted + here.filter { also.contains($0.name) }, of: here)
  targets = here.filter { names.contains($0.name) }
}

/// The names of targets, and of all that they stand on.
func needed(by some: [Target], of all: [Target]) -> Set<String> {
  var names: Set<String> = []
  var waiting = some
  while let target = waiting.popLast() {
    guard names.insert(target.name).inserted else { continue }
    waiting += target.dependencies.compactMap { dependency in
      if case .byNameItem(let name, _) = dependency { all.first { $0.name == name } } else { nil }
    }
  }
  return names
}

let built = Set(targets.map(\.name))

/// A library of these modules, if this checkout has all of them.
func library(_ name: String, of modules: [String]) -> [Product] {
  built.isSuperset(of: modules) ? [.library(name: name, targets: modules)] : []
}

let libraries = [
  library("RaftLessons", of: ["Vocabulary", "Bytes"] + layers.prefix(lessons.count).map(\.name)),
  library("RaftSimulation", of: ["Vocabulary", "Simulator", "Checkers"]),
  library("Linearizability", of: ["Linearizability"]),
  library("RaftCluster", of: ["Vocabulary", "Cluster", "FileDisk"]),
]
let executables: [Product] = ["lab", "raft", "history"].filter(built.contains)
  .map { .executable(name: $0, targets: [$0]) }

let package = Package(
  name: "RaftLabs",
  platforms: [.macOS(.v15)],
  products: executables + libraries.joined(),
  targets: targets)
