import Console
import Foundation

/// Builds the package so that a lesson's suite can run.
package struct SuiteBuild: Sendable {
  /// The lesson to test, which must be one of `suites`.
  package var lesson: Lesson
  package let source: CodeSource
  /// The lessons that are built from `Labs/`, lowest first.
  package private(set) var own: [Lesson]
  /// The package that is built: the checkout itself, or a copy.
  package let package: Checkout
  package let folder: BuildFolder
  /// The folder for the suite's output files.
  package let scratch: URL
  package let toolchain: Toolchain
  /// The lessons whose suites are linked into the test program.
  package var suites: [Lesson]
  /// Whether all lessons are the checkout's own solutions. A copy contains a submission or a known bug instead.
  package private(set) var isReference = false
  /// The lessons that are compiled with coverage counters.
  package var instrumented: [Lesson] = []
  /// Whether to build the lesson's search presets instead of its suite.
  package var isSearch = false
  /// The paths of the files in the lesson's test folder that are not compiled.
  var excludedFiles: [String] = []

  /// A build of the checkout itself. It also contains the suites of `others`, and their code from the same source.
  ///
  /// - Parameter labs: the lessons to build from `Labs/`, if not those that `source` selects.
  package init(
    of checkout: Checkout, lesson: Lesson, and others: [Lesson] = [], source: CodeSource, labs: [Lesson]? = nil,
    release: Bool = false
  ) throws {
    let folder = try BuildFolder(
      checkout.makeFolder(BuildFolder.lessons), configuration: release ? .release : .debug, selecting: .selected(),
      of: .find())
    try self.init(checkout, lesson, source, folder, scratch: checkout.makeFolder(".build/lab/suites"))
    suites = Lesson.all.filter { $0 == lesson || others.contains($0) }
    own = Lesson.all.filter((labs ?? suites.flatMap { checkout.ownLessons(for: $0, source) }).contains)
    isReference = own.isEmpty
    // The coverage of the latest server would name its generated copy.
    if !release, source != .latest, toolchain.hasCoverageTools { instrumented = own }
  }

  /// Describes a suite that `CompilerDriver` builds from a copy of the package, so that `SuiteRunner` can run it.
  package init(ofCopy package: Checkout, lesson: Lesson, source: CodeSource = .reference, scratch: URL) throws {
    try self.init(package, lesson, source, BuildFolder(scratch), scratch: scratch)
  }

  private init(_ checkout: Checkout, _ lesson: Lesson, _ source: CodeSource, _ folder: BuildFolder, scratch: URL) throws
  {
    self.lesson = lesson
    self.source = source
    self.folder = folder
    self.scratch = scratch
    package = checkout
    own = checkout.ownLessons(for: lesson, source)
    suites = [lesson]
    toolchain = try Toolchain.find()
  }

  /// Whether this build tests a student's code in a checkout that also has the reference solution.
  var canBeCompared: Bool { source.isOwn && package.exists(lesson.sourceFolder) }

  /// The module that contains the tests.
  package var testTarget: String { isSearch ? "Search" : lesson.testTarget }

  /// The file in which the tests describe their coverage counters; nil if there are none.
  var counterProfile: URL? { instrumented.isEmpty ? nil : scratch.appending(path: "counters.profraw") }

  /// The environment of the build and its tests: which lessons come from `Labs/`, and which suites are built.
  package var environment: [String: String] {
    var environment = PackageBuild.inheritedEnvironment
    environment["RAFTLABS_MINE"] = own.map { "\($0.number)" }.joined(separator: ",")
    environment["RAFTLABS_SUITES"] = suites.map { "\($0.number)" }.joined(separator: ",")
    let open = suites.filter { package.form(of: $0, from: source) == .open }.map { "open-\($0.number)" }
    let variant = [isSearch ? "search" : nil, source == .latest ? "latest-\(lesson.number)" : nil]
      .compactMap(\.self)
    let coverage = instrumented.map { "coverage-\($0.number)" }
    environment["RAFTLABS_VARIANT"] = (open + variant + coverage).joined(separator: ",")
    let excluded = excludedFiles.map { $0.trimmingPrefix(lesson.testFolder + "/") }
    environment["RAFTLABS_EXCLUDE"] = excluded.isEmpty ? nil : excluded.joined(separator: "\n")
    // The manifest's flags do not reach the test entry point that SwiftPM generates, which would index Foundation.
    environment["ADDITIONAL_SWIFT_DRIVER_FLAGS", default: ""] += " -index-ignore-system-modules"
    return environment
  }

  /// The options that the build and its tests share.
  package var options: [String] { ["--package-path", package.root.path] + folder.options }
}

// MARK: Building

extension SuiteBuild {
  /// Builds from the current sources, and returns the compiler's output if the code under test does not compile.
  ///
  /// - Throws: a `CommandError`, if the build fails for any other reason.
  package func build(on terminal: Terminal) throws -> CompilerOutput? {
    let build = try PackageBuild(of: package.root, in: folder, environment: environment)
    let fingerprint = fingerprint
    return try FolderLock.withLock(folder.root, on: terminal) {
      if source == .latest { try package.stageLatestServer(for: lesson) }
      for _ in 1...2 {
        let sources = try fingerprint.sources()
        try fingerprint.discardAll(but: sources)
        for cache in warningCaches { cache.prepare(for: sources[cache.module] ?? [:]) }
        var output = try build.run(["--build-tests"], on: terminal)
        guard try fingerprint.confirm(sources) else { continue }
        try recordWarnings(for: sources)
        if output == nil { try finish(on: terminal) }
        try output?.requireEvidence(against: isReference ? suites.withPrerequisites : own, in: package)
        output?.locateUnmatchedBrace(in: package)
        return output
      }
      throw CommandError.failed(
        "the files for lesson \(lesson.number) changed during the build; finish saving them, then run the command"
          + " again")
    }
  }

  /// The fingerprint of the code that users edit between builds: the lessons, and their own tests.
  private var fingerprint: BuildFingerprint {
    let modules = suites.withPrerequisites.map(module)
    let hasOwnTests = (try? OwnTestFiles(of: lesson, in: package).hasTests) == true
    let tests = hasOwnTests ? [BuildFingerprint.Module(name: lesson.testTarget, path: lesson.testFolder)] : []
    return BuildFingerprint(package: package, folder: folder, modules: modules + tests)
  }

  private func module(of other: Lesson) -> BuildFingerprint.Module {
    let lab = source == .latest && other == lesson ? other.latestFolder : other.labFolder
    return BuildFingerprint.Module(name: other.name, path: own.contains(other) ? lab : other.sourceFolder)
  }

  /// The compiler's warnings about the student's lessons, the latest lesson first.
  package var warnings: [CompilerWarning] { warningCaches.reversed().flatMap(\.warnings) }

  private var warningCaches: [WarningCache] {
    own.map { WarningCache(module: module(of: $0), folder: folder) }
  }

  private func recordWarnings(for sources: BuildFingerprint.Sources) throws {
    lazy var log = CompilerOutput(contentsOf: folder.log, of: package.root.path)
    for cache in warningCaches { try cache.record(log, for: sources[cache.module] ?? [:]) }
  }

  private func finish(on terminal: Terminal) throws {
    if folder.objectFiles(of: lesson.name).isEmpty {
      terminal.printStatus(
        "Warning: the layout of \(folder.root.path) is unknown, so `lab` cannot verify that your latest edit was"
          + " compiled. If a result looks out of date, save the file again.")
    }
    guard let testProgram else { return }
    // A search is linked to the same path. A link of its own keeps this program from being replaced.
    try Folder(containing: testProgram).create()
    try? FileManager.default.removeItem(at: testProgram)
    let binary = folder.testBinary(of: testTarget)
    if link(binary.path, testProgram.path) != 0 { try FileManager.default.copyItem(at: binary, to: testProgram) }
  }

  /// Whether the package is a copy of the checkout.
  var isCopy: Bool { folder.root == scratch }
}

// MARK: Products

extension SuiteBuild {
  /// The executable of the tests; nil unless it is standalone.
  package var testProgram: URL? {
    guard folder.hasStandaloneTests else { return nil }
    let binary = folder.testBinary(of: testTarget)
    // A debugger may be configured to run the lesson's tests from here, so a search must not replace them.
    let subfolder = "\(isSearch ? "search/" : "")\(folder.configuration)"
    return scratch.appending(path: "\(subfolder)/\(binary.lastPathComponent)")
  }

  /// A command that starts the tests without `swift test`, which would lock the build folder, write to it, and give the
  /// tests pipes instead of the terminal.
  package struct Launcher {
    package let program: URL
    package let arguments: [String]
    /// The variables to add to the environment.
    package var environment: [String: String] = [:]
  }

  /// Returns the command that starts the built tests, or the executable `replacement`. Throws if only `swift test` can
  /// start them.
  package func launcher(of replacement: URL? = nil) throws -> Launcher {
    let arguments = ["--testing-library", "swift-testing"]
    if let program = replacement ?? testProgram { return Launcher(program: program, arguments: arguments) }
    let binary = folder.testBinary(of: testTarget)
    #if os(macOS)
      guard let helper = Toolchain.testingHelper else {
        throw CommandError.environment("this command needs swiftpm-testing-helper, which the toolchain does not have")
      }
      return Launcher(
        program: helper.program, arguments: ["--test-bundle-path", binary.path] + arguments,
        environment: helper.environment)
    #else
      return Launcher(program: binary, arguments: arguments)
    #endif
  }
}

extension SuiteBuild.Launcher {
  func child(running tests: [String], environment variables: [String: String], output: ChildProcess.Output)
    -> ChildProcess
  {
    ChildProcess(
      program: program, arguments: arguments + tests, environment: variables.merging(environment) { $1 }, output: output
    )
  }
}
