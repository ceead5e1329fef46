import Course

extension Handout {
  /// Selects the files to copy into a student repository. It excludes files that require the full repository, files
  /// that are generated separately, and withheld solutions.
  struct Contents {
    let selection: LabSelection
    let settings: CourseSettings

    /// The grader, the authors' tools, and the modules that need or reveal the solutions.
    private static let excludedModules: Set = [
      "grader", "submissions", "ServerHost", "RemoteServer", "author", "bench", "fuzz", "visits", "Classroom",
      "RaftCluster", "RaftTesting", "CompilerDriver",
    ]
    /// The real cluster's modules. They are handed out with the service, without which no cluster runs.
    private static let cluster: Set = ["Wire", "Cluster", "raft"]
    /// The documents about those programs, those that quote solutions, and the pictures in the course's README.
    private static let excludedNotes: Set = [
      "architecture.md", "development.md", "systems.md", "grading.md", "operations.md", "cluster.svg",
      "teaching.md", "gradebook.md", "formats.md", "environment.md", "benchmarks.md", "reading.md", "installing.md",
      "website.md", "state-machine.md", "service-failures.md", "byte-api.md", "cluster-internals.md", "grader.md",
      "README.md", "website.png", "walkthrough.md", "figure-2.md", "server.md", "library.md", "upgrading.md",
      "CHANGELOG.md",
    ]
    /// The folders in `Tests/` that all lessons share.
    private static let harness: Set = ["LabSuite", "SafetyScenarios", "CoverageHook", "Search"]
    /// A student repository has its own workflow and README.
    private static let replaced: Set = [".ci", ".github", "README.md"]

    private var hasCluster: Bool { selection.lessons.contains { $0.layer == .service } }

    func includes(_ path: String) -> Bool {
      guard Lesson.all.filter({ $0.owns(path) }).allSatisfy(selection.lessons.contains) else { return false }
      guard !Lesson.all.contains(where: { isWithheld(path, of: $0) }) else { return false }
      guard path != Handout.legacyRecord, hasCluster || path != "Notes/guides/cluster.md" else { return false }
      // The classroom server is not handed out, so neither are its scenarios, their recordings and their code.
      guard !(path.hasPrefix(ScenarioFile.folder) && path.contains("/classroom-server/")) else { return false }
      if path.hasPrefix(ScenarioFile.codeFolder + "/") { return hasSolutions(forScenarioCode: path) }
      let folders = path.split(separator: "/").map(String.init)
      return switch folders[0] {
      case "Sources": Layout.module(containing: path).map(isHandedOut) ?? (path != "Sources/README.md")
      case "Tests": Self.harness.contains(folders[1]) || Lesson.all.contains { $0.testFolder == "Tests/\(folders[1])" }
      case "Labs": folders.last == "README.md"
      case "Notes":
        !folders.contains(where: Self.excludedNotes.contains) && !path.hasPrefix(Lesson.answerKeyFolder + "/")
      default: !Self.replaced.contains(folders[0])
      }
    }

    private func isWithheld(_ path: String, of lesson: Lesson) -> Bool {
      if lesson.isHiddenTest(path) || (settings.withholdHints && path == lesson.hints) { return true }
      let revealsSolution = (settings.withholdNotes && path == lesson.note) || lesson.isChallengeFile(path)
      return revealsSolution && !selection.solutions.contains(lesson)
    }

    /// Whether all the code that a scenario can execute is handed out. Its code file outlines that code.
    private func hasSolutions(forScenarioCode path: String) -> Bool {
      selection.solutions.contains {
        path.hasPrefix("\(ScenarioFile.codeFolder)/\($0.number)-") && $0.stack.allSatisfy(selection.solutions.contains)
      }
    }

    private func isHandedOut(_ module: String) -> Bool {
      !Self.excludedModules.contains(module) && (hasCluster || !Self.cluster.contains(module))
        && Lesson.all.filter { $0.name == module }.allSatisfy(selection.solutions.contains)
    }
  }
}
