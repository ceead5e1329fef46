import Console
import CourseTestSupport
import Foundation
import TestTraits
import Testing

@testable import Course

/// `Layout` is the table that maps each module to its folder.
@Suite("Layout", .deadline)
struct LayoutTests {
  private struct Manifest: Decodable {
    struct Target: Decodable {
      let name: String
      let path: String
      let dependencies: [[String: [String?]]]
    }

    let targets: [Target]
  }

  private let checkout = Checkout.repository

  /// Runs `swift package COMMAND` with a build folder of its own.
  private func swiftPackage(
    _ command: String, in package: Checkout, environment: [String: String] = PackageBuild.inheritedEnvironment
  ) throws -> (succeeded: Bool, output: String) {
    try withCheckout(of: []) { scratch in
      let options = ["--package-path", package.root.path, "--scratch-path", scratch.url("build").path]
      let log = scratch.url("log")
      let child = ChildProcess(
        program: try Toolchain.find().swift, arguments: ["package"] + options + [command],
        environment: environment, output: command == "describe" ? .file(log) : .stdoutFile(log))
      return (try child.run() == .exited(0), try scratch.text(of: "log"))
    }
  }

  @Test("the lesson registry and the table of folders match Package.swift")
  func matchesManifest() throws {
    let json = try swiftPackage("dump-package", in: checkout).output
    let targets = try JSONDecoder().decode(Manifest.self, from: Data(json.utf8)).targets
    // A student may have set `mine` in the manifest, which builds those lessons from `Labs/`.
    let paths = targets.reduce(into: [String: String]()) { paths, target in
      paths[target.name] = Lesson.all.first { $0.labFolder == target.path }?.sourceFolder ?? target.path
    }
    var expected = Layout.folders
    // These folders are not targets.
    for name in ["EmptyServers", "submissions", "Viewer", "WebAssembly"] { expected[name] = nil }
    func imports(of name: String) -> Set<String> {
      let direct = targets.first { $0.name == name }?.dependencies.compactMap { $0["byName"]?[0] } ?? []
      return Set(direct + direct.flatMap(imports))
    }
    for lesson in Lesson.all {
      expected[lesson.submissionTarget] = lesson.submissionFolder
      #expect(paths[lesson.testTarget] == lesson.testFolder)
      #expect(imports(of: lesson.name) == Set(lesson.importableModules))
    }
    #expect(paths.filter { $0.value.hasPrefix("Sources/") } == expected)

    let testFolders = paths.values.filter { $0.hasPrefix("Tests/") }.map { $0 + "/" }
    let orphanedFiles = checkout.swiftFiles(in: "Tests").map { "Tests/\($0)" }.filter { path in
      // CoverageHook is a target only in instrumented builds.
      !testFolders.contains(where: path.hasPrefix)
        && !path.contains(/\/(Grading\/Fixtures|Dependent|CoverageHook)\//)
    }
    #expect(orphanedFiles == [], "these files belong to no target")
    #expect(checkout.courseVersion == .current)
  }

  @Test("by default, the manifest declares the labs' suites and the published products, but no other tool")
  func defaultTargets() throws {
    func targets(with variables: [String: String]) throws -> Set<String> {
      var environment = PackageBuild.inheritedEnvironment.filter { !$0.key.hasPrefix("RAFTLABS_") }
      // This overrides a lab that `lab edit` has selected.
      environment["RAFTLABS_MINE"] = ""
      let json = try swiftPackage("dump-package", in: checkout, environment: environment.merging(variables) { $1 })
      return Set(try JSONDecoder().decode(Manifest.self, from: Data(json.output.utf8)).targets.map(\.name))
    }
    let declared = try targets(with: [:])
    let published = ["lab", "raft", "history", "visits", "RaftCluster", "RaftTesting", "JournalRules", "ShardRules"]
    #expect(declared.isSuperset(of: Lesson.all.map(\.testTarget) + published))
    #expect(declared.filter { $0.hasSuffix("Tests") } == [])
    #expect(declared.isDisjoint(with: ["Search", "grader", "author", "book", "demo", "quiz", "bench", "submission-1"]))
    // The generated files name this command, which would do nothing without the tests that write them.
    #expect(try targets(with: ["RAFTLABS_TELL": "1"]).contains("ScenarioTests"))
  }

  @Test("every source file is in a folder of the table")
  func coversSources() {
    #expect(checkout.files(below: "Sources").filter { Layout.module(containing: $0) == nil } == ["Sources/README.md"])
  }

  @Test("a missing folder is an error in the full repository", arguments: ["LeaderElection", "Cluster"])
  func missingFolder(module: String) throws {
    try withCheckout(of: []) { copy in
      for name in ["Package.swift", "Sources", "Tests", "Labs"] {
        try FileManager.default.copyContents(at: checkout.url(name), to: copy.url(name))
      }
      try copy.write(
        checkout.text(of: "Package.swift").replacing(/let mine: .*/, with: "let mine: Set<Int> = []"),
        to: "Package.swift")
      try FileManager.default.removeItem(at: copy.url(Layout.folder(of: module)))
      let (succeeded, output) = try swiftPackage("describe", in: copy)
      #expect(!succeeded)
      #expect(output.contains(Layout.folder(of: module)))
    }
  }

  @Test("environment.md lists exactly the environment variables that are used")
  func variables() throws {
    func names(in files: [String]) throws -> Set<String> {
      let lines = try files.flatMap { try checkout.text(of: $0).lines.filter { $0.containsBytes("RAFTLABS_") } }
      return Set(lines.flatMap { $0.matches(of: /RAFTLABS_[A-Z_]+/).map { String($0.0) } })
    }
    let code = ["Sources", "Tests"].flatMap(checkout.files(below:)).filter { $0.hasSuffix(".swift") }
    let used = try names(in: code + ["Package.swift"] + checkout.files(below: ".ci"))
    #expect(used.symmetricDifference(try names(in: ["Notes/reference/environment.md"])) == [])
  }

  @Test("every path that a note, a lab or a source file mentions exists")
  func mentionedPaths() throws {
    let files = ["README.md"] + ["Notes", "Labs", "Sources", ".ci", ".github"].flatMap(checkout.files(below:))
    // These files describe older layouts.
    let exempt = ["formats.md", "Layout.swift", "CourseVersion.swift", "handout-2.json", "ExistingHandout.swift"]
    for file in files where !file.hasSuffix(".png") && !exempt.contains(where: file.hasSuffix) {
      let lines = try checkout.text(of: file).lines.filter { line in
        ["Sources/", "Tests/", "Notes/"].contains { line.containsBytes($0) }
      }
      let paths = lines.flatMap { $0.matches(of: /(?:^|[^\w\/])((?:Sources|Tests|Notes)(?:\/[\w+-]+)+(?:\.\w+)?)/) }
      let missing = paths.map { String($0.1) }.filter { !checkout.exists($0) && !$0.contains(/\/N-|-$/) }
      #expect(missing == [], "\(file)")
    }
  }
}
