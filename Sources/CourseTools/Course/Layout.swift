/// Maps each module to its folder. Code that needs a path below `Sources/` gets it from this table.
///
/// `LayoutTests` compares the table with `Package.swift`.
package enum Layout {
  /// The folder of each module, and of each set of templates or scripts, by its name.
  package static let folders: [String: String] = groups.reduce(into: course) { folders, group in
    for name in group.value { folders[name] = "Sources/\(group.key)/\(name)" }
  }

  private static let topLevel = ["Vocabulary": "Sources/0-Vocabulary", "Classroom": "Sources/Classroom"]
  private static let course = Lesson.all.reduce(into: topLevel) { folders, lesson in
    folders[lesson.name] = lesson.sourceFolder
    for name in lesson.libraries { folders[name] = "Sources/Support/\(name)" }
    for name in lesson.checkers { folders[name] = "Sources/Simulation/\(name)" }
  }

  /// The modules that belong to no lesson.
  private static let groups = [
    "Analysis": ["bench", "fuzz", "history"],
    "CourseTools": ["lab", "author", "Course", "CompilerDriver", "KnownBugs", "EmptyServers"],
    "Grading": ["grader", "submissions", "ServerHost", "RemoteServer"],
    "Runtime": ["Cluster", "FileDisk", "RaftCluster", "RaftTesting", "raft", "visits"],
    "Simulation": [
      "Simulator", "Checkers", "Linearizability", "Schedules", "ScheduleSearch", "StoreHistory", "Playground",
      "LessonPlaygrounds", "AuditRules", "Challenges", "Properties",
    ],
    "Support": ["Bytes", "Holes", "Wire", "Console", "Digest", "SuiteProtocol"],
    "Visualization": ["demo", "quiz", "book", "TerminalPlayer", "ServerTable", "Viewer", "WebAssembly"],
  ]

  /// The folder of a name that is in the table.
  package static func folder(of name: String) -> String {
    guard let folder = folders[name] else { preconditionFailure("\(name) is not in Layout.folders") }
    return folder
  }

  /// The name of the folder in the table that contains a file.
  package static func module(containing path: String) -> String? {
    folders.first { path.hasPrefix($0.value + "/") }?.key
  }

  /// The path of a file that is named by its module, such as `Simulator/World.swift`; nil for an unknown module.
  package static func path(of file: some StringProtocol) -> String? {
    let module = file.prefix { $0 != "/" }
    return folders[String(module)].map { $0 + file.dropFirst(module.count) }
  }

  /// The current path of a file or folder from a student repository of the given version.
  package static func path(of path: String, from version: CourseVersion) -> String {
    let path = version == .second ? self.path(fromVersion2: path) : path
    let generated = "Sources/CourseTools/Generated"
    let moves = [
      "\(generated)/stories": ScenarioFile.recordingFolder, "\(generated)/demo-run.txt": ScenarioFile.demoTranscript,
    ]
    guard let (old, new) = moves.first(where: { path == $0.key || path.hasPrefix($0.key + "/") }) else { return path }
    return new + path.dropFirst(old.count)
  }

  /// In version 2, `Sources/` and `Notes/` were flat.
  private static func path(fromVersion2 path: String) -> String {
    if path.hasPrefix("Sources/") { return self.path(of: path.dropFirst("Sources/".count)) ?? path }
    guard path.hasPrefix("Notes/") else { return path }
    let name = path.dropFirst("Notes/".count)
    return switch name.prefix(while: { $0 != "/" }) {
    case "swift.md": "Notes/guides/\(name)"
    case "departures.md", "glossary.md", "host.md", "journal-format.md", "linearizability.md", "pages.md":
      "Notes/reference/\(name)"
    case "a-run.txt": ScenarioFile.demoTranscript
    default: path
    }
  }
}
