import Console
import Foundation

/// Builds the servers of some lessons, the simulator and the checkers into one WebAssembly module for the playground.
package struct ServersModule {
  package enum Outcome {
    case built(Data)
    /// The build failed, usually because the code does not compile as Embedded Swift.
    case failed(CompilerOutput)
    /// The toolchain cannot target WebAssembly. The text says what is missing and how to get it.
    case unsupported(String)
  }

  private let lessons: [Lesson]
  private let own: [Lesson]
  private let checkout: Checkout
  private let folder: URL
  /// Whether to optimize for size. The module shrinks to less than half, but takes longer to build.
  package var isOptimized = false
  /// Whether to include the faulty servers of the lessons' challenges, which need the reference solutions.
  package var includesChallenges = false

  /// The functions that the module exports to JavaScript; see `WebAssembly/Exports.swift` in `LessonPlaygrounds`.
  private var exports: String {
    "begin order obey recorded recorded_length\(includesChallenges ? " begin_challenge" : "")"
  }
  /// The modules that do not depend on a lesson, in dependency order.
  private static let supportModules = [
    "Vocabulary", "Bytes", "Holes", "Simulator", "Linearizability", "Properties", "Checkers", "Playground",
  ]
  private static let playgrounds = Layout.folder(of: "LessonPlaygrounds")
  private static let script = "\(Layout.folder(of: "WebAssembly"))/build"
  /// The build script's exit status if the toolchain cannot target WebAssembly.
  private static let unsupportedExitCode: Int32 = 3

  /// Prepares to build the lessons' servers from the given source.
  package init(of lessons: [Lesson], from source: CodeSource, in checkout: Checkout) throws {
    try self.init(of: lessons, own: lessons.flatMap { checkout.ownLessons(for: $0, source) }, in: checkout)
  }

  /// Prepares to build the lessons' servers, with the `own` lessons from `Labs/`.
  package init(of lessons: [Lesson], own: [Lesson], in checkout: Checkout) throws {
    self.lessons = lessons
    self.checkout = checkout
    self.own = own
    folder = try checkout.makeFolder(".build/lab/web")
  }

  package func build(on terminal: Terminal) throws -> Outcome {
    try FolderLock.withLock(folder, on: terminal) {
      let log = folder.appending(path: "build.txt")
      var environment = ProcessInfo.processInfo.environment
      environment["PATH"] = "\(try Toolchain.find().programs.path):\(environment["PATH"] ?? "")"
      // Run the script through bash, because an archive may not have preserved its executable bit.
      let script = ChildProcess(
        program: URL(filePath: "/usr/bin/env"),
        arguments: ["bash", checkout.url(Self.script).path, folder.path, exports] + modules,
        environment: environment, output: .file(log))
      var progress = BuildProgress(log: log, on: terminal)
      let exitStatus = try progress.follow(script)
      if exitStatus == .exited(0) { return .built(try Data(contentsOf: folder.appending(path: "run.wasm"))) }
      let output = CompilerOutput(contentsOf: log, of: checkout.root.path)
      if exitStatus == .exited(Self.unsupportedExitCode) { return .unsupported(output.summary) }
      try output.throwIfMachineFailed(exitStatus, in: folder)
      return .failed(output)
    }
  }

  /// The modules and their sources, in dependency order.
  private var modules: [String] {
    let needed = lessons.withPrerequisites
    let stack = needed.map {
      "\($0.name)=\(own.contains($0) ? $0.labFolder : $0.sourceFolder)"
    }
    let entries = lessons.map { ",\(Self.playgrounds)/Lesson\($0.number).swift,-DLESSON_\($0.number)" }
    let shared = ["WebAssembly/Exports", "LessonPlayground", "StorePresentation", "SlotPresentation"].map {
      "\(Self.playgrounds)/\($0).swift"
    }
    // LLVM's passes do most of the shrinking. Swift's own would more than double the time, to save another fifth.
    let optimization = ",-Osize,-Xfrontend,-disable-sil-perf-optzns"
    let flags = (isOptimized ? optimization : "") + (includesChallenges ? ",-DCHALLENGES" : "")
    let servers = "Servers=\(shared.joined(separator: ","))\(entries.joined())\(flags)"
    func provided(_ names: [String]) -> [String] { names.map { "\($0)=\(Layout.folder(of: $0))" } }
    let history = needed.contains { $0.name == "KeyValue" } ? ["StoreHistory"] : []
    return provided(Self.supportModules + needed.flatMap(\.modules)) + stack + provided(history) + challenges + [
      servers
    ]
  }

  private var challenges: [String] {
    guard includesChallenges else { return [] }
    let files = checkout.files(below: Layout.folder(of: "Challenges")).filter { path in
      path.hasSuffix(".swift") && Lesson.all.filter { $0.isChallengeFile(path) }.allSatisfy(lessons.contains)
    }
    return ["Challenges=" + (files + lessons.map { "-DLESSON_\($0.number)" }).joined(separator: ",")]
  }
}
