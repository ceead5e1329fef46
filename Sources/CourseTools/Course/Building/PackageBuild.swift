import Console
import Foundation

/// A package, the environment that its manifest reads, and the folder in which SwiftPM builds it.
package struct PackageBuild: Sendable {
  let package: URL
  package let folder: BuildFolder
  let environment: [String: String]
  var toolchain: Toolchain

  package init(of package: URL, in folder: BuildFolder, environment: [String: String]) throws {
    self.package = package
    self.folder = folder
    self.environment = environment
    toolchain = try Toolchain.find()
  }

  /// The environment of this process without the course's own variables, except those that apply to every build. It
  /// makes the manifest declare the tools.
  package static var inheritedEnvironment: [String: String] {
    let kept = ["RAFTLABS_TIME_LIMIT", "RAFTLABS_STRICT"]
    return ProcessInfo.processInfo.environment.filter { !$0.key.hasPrefix("RAFTLABS_") || kept.contains($0.key) }
      .merging(["RAFTLABS_TOOLS": "1"]) { $1 }
  }

  /// The options that `swift build` and `swift test` share.
  var options: [String] { ["--package-path", package.path] + folder.options }

  /// Options that shorten a student's wait. All builds in a folder must use the same ones, or they recompile everything.
  private var speedOptions: [String] {
    guard folder.isInteractive, folder.system == .native, folder.configuration == .debug else { return [] }
    // With one job per core, the compiler driver often leaves a core idle.
    let jobs = ["--jobs", "\(ProcessInfo.processInfo.activeProcessorCount + 1)"]
    return jobs + (toolchain.hasLLD ? ["-Xswiftc", "-use-ld=lld"] : [])
  }

  /// Runs `swift build`, and returns the compiler's output if the code does not compile or link.
  ///
  /// - Throws: a `CommandError`, if the build fails for any other reason.
  package func run(_ arguments: [String], on terminal: Terminal) throws -> CompilerOutput? {
    guard let output = try runDiscardingStaleProducts(arguments, on: terminal) else { return nil }
    guard output.concernsCode else { throw output.environmentError }
    return output
  }

  /// SwiftPM never recovers from products that are damaged, or that were built at another path.
  private func runDiscardingStaleProducts(_ arguments: [String], on terminal: Terminal) throws -> CompilerOutput? {
    let output = try attempt(arguments, on: terminal)
    guard output?.suggestsStaleProducts == true else { return output }
    terminal.printStatus("The build products may be stale, as after a copy or a move. Building from scratch …")
    try folder.discardAll()
    return try attempt(arguments, on: terminal)
  }

  private func attempt(_ arguments: [String], on terminal: Terminal) throws -> CompilerOutput? {
    try Folder(containing: folder.log).create()
    let child = ChildProcess(
      program: toolchain.swift, arguments: ["build"] + arguments + options + speedOptions, environment: environment,
      output: .file(folder.log))
    var progress = BuildProgress(log: folder.log, on: terminal)
    var exitStatus = try progress.follow(child)
    // SwiftPM 6.3 occasionally crashes while it plans a build. A compiler crash makes it exit normally instead.
    if exitStatus == .signalled(SIGSEGV) { exitStatus = try progress.follow(child) }
    guard exitStatus != .signalled(SIGSEGV) else {
      throw CommandError.environment("`swift build` crashed twice; its output is in \(folder.log.path)")
    }
    guard exitStatus != .exited(0) else {
      try folder.recordProducts(of: toolchain.identity, at: findProducts)
      return nil
    }
    let output = CompilerOutput(contentsOf: folder.log, of: package.path)
    try output.throwIfMachineFailed(exitStatus, in: folder.root)
    try throwIfToolchainIsIncomplete(output)
    return output
  }

  private func throwIfToolchainIsIncomplete(_ output: CompilerOutput) throws {
    if output.files.isEmpty, folder.system == .native, try toolchain.lacksNativeBuildSystem() {
      throw CommandError.environment(
        "this toolchain's SwiftPM has no native build system. Unset RAFTLABS_BUILD_SYSTEM to use Swift Build, or"
          + " install Swift \(Toolchain.pinnedVersion)")
    }
    guard !output.isTestingMissing else {
      throw CommandError.environment(
        "this toolchain has no Swift Testing, which the tests need. On a Mac, the Command Line Tools are not enough:"
          + " install Xcode and select it with `xcode-select`, or install Swift with swiftly"
          + " (https://www.swift.org/install)")
    }
  }

  private func findProducts() throws -> URL {
    guard let path = try ChildProcess.output(of: toolchain.swift, ["build", "--show-bin-path"] + options) else {
      throw CommandError.environment("`swift build --show-bin-path` failed, so the built programs cannot be found")
    }
    return URL(filePath: path.trimmed)
  }

  /// Builds an executable with the Swift runtime linked in. If that fails, it links the runtime dynamically.
  package func runLinkingStatically(_ arguments: [String], on terminal: Terminal) throws -> CompilerOutput? {
    // Switching between the two recompiles everything, so a toolchain that has failed once is not tried again.
    let failure = folder.stateFile("static-link-failure.txt")
    let identity = Data(toolchain.identity.utf8)
    guard toolchain.hasStaticRuntime, FileManager.default.contents(atPath: failure.path) != identity else {
      return try run(arguments, on: terminal)
    }
    let staticArguments = arguments + ["--static-swift-stdlib"]
    guard let output = try runDiscardingStaleProducts(staticArguments, on: terminal) else { return nil }
    guard output.suspectFiles.isEmpty else { return output }
    terminal.printStatus("The static Swift runtime could not be linked. Linking it dynamically instead …")
    if let output = try run(arguments, on: terminal) { return output }
    try identity.write(to: failure)
    return nil
  }
}
