import Console
import Course
import Foundation
import Synchronization

/// Builds the bottom layer.
extension ModuleBuild {
  /// The executable of a main module in the bottom layer.
  package func program(_ name: String) -> URL { layers[layers.count - 1].url("\(name)/\(name)") }

  /// The compilation of a stale module.
  package struct Job: Sendable {
    fileprivate let build: ModuleBuild
    fileprivate let module: Module
    /// The stamps of all modules of the build, and for the stale ones a group that is left when their job ends.
    fileprivate let stamps: [String: BuildStamp]
    fileprivate let endings: [String: DispatchGroup]
  }

  /// Compiles the modules whose sources, options or dependencies have changed; see `jobs` and `run`.
  package func update(
    includesPrograms: Bool = true, on terminal: Terminal, failure: @escaping @Sendable (String) -> CommandError
  ) throws {
    try Self.run(jobs(includingPrograms: includesPrograms), on: terminal, failure: failure)
  }

  /// Returns a job for each module whose sources, options or dependencies have changed, whatever the files' times.
  ///
  /// - Parameter includingPrograms: whether to compile and link the main modules too.
  package func jobs(includingPrograms: Bool = true) throws -> [Job] {
    // The compiler rejects a cache that was copied or moved.
    try BuildStamp(in: moduleCache, from: [moduleCache.root.path, toolchain.identity]).update {}
    let stamps = try stamps()
    let stale = modules.filter { (includingPrograms || !$0.isMain) && stamps[$0.name]?.isCurrent == false }
    let endings = Dictionary(uniqueKeysWithValues: stale.map { ($0.name, DispatchGroup()) })
    return stale.map { Job(build: self, module: $0, stamps: stamps, endings: endings) }
  }

  /// Runs the jobs of one or more builds, on all cores.
  ///
  /// - Parameter failure: creates the error to throw from the compiler's errors.
  package static func run(
    _ jobs: [Job], on terminal: Terminal, failure: @escaping @Sendable (String) -> CommandError
  ) throws {
    defer { terminal.endProgress() }
    for job in jobs { job.endings[job.module.name]?.enter() }
    let cores = DispatchSemaphore(value: ProcessInfo.processInfo.activeProcessorCount)
    let started = Mutex<[String]>([])
    var progress = BuildProgress(on: terminal) {
      started.withLock { names in names.last.map { "[\(names.count)/\(jobs.count)] Compiling \($0)" } }
    }
    try Parallel.forEach(jobs) { job in
      let module = job.module
      defer { job.endings[module.name]?.leave() }
      for name in module.imports { job.endings[name]?.wait() }
      // If a dependency has failed, its thread reports the error.
      guard module.imports.allSatisfy({ job.stamps[$0]?.isCurrent == true }) else { return }
      cores.wait()
      defer { cores.signal() }
      started.withLock { $0.append(module.name) }
      do {
        try job.stamps[module.name]?.update { try job.build.build(module) }
      } catch BuildFailure.errors(let errors) {
        throw failure(errors)
      }
    } whileWaiting: {
      progress.update()
    }
  }

  private func stamps() throws -> [String: BuildStamp] {
    let compiler = toolchain.identity
    return try modules.reduce(into: [:]) { stamps, module in
      let texts = try module.sources.map { String(decoding: try Data(contentsOf: URL(filePath: $0)), as: UTF8.self) }
      let imports = dependencies(of: module).compactMap { stamps[$0.name]?.digest }
      let inputs = [[compiler], command(for: module), module.linkerOptions, module.sources, texts, imports]
      stamps[module.name] = BuildStamp(in: folder(of: module), from: Array(inputs.joined()))
    }
  }

  /// Compiles a module as SwiftPM would, into one object file per source file, and links it if it is a main module.
  private func build(_ module: Module) throws {
    let cores = "\(ProcessInfo.processInfo.activeProcessorCount)"
    let mode =
      configuration == .debug
      ? ["-enable-batch-mode", "-j", cores]
      : ["-whole-module-optimization", "-no-emit-module-separately-wmo", "-num-threads", cores]
    let output = ["-working-directory", folder(of: module).root.path]
    var runner = CompilerRunner(in: folder(of: module), sources: package)
    try runner.run(command(for: module) + mode + output + inputsAndOutputs(of: module))
    if module.isMain { try link(module, to: program(module.name), with: &runner) }
  }
}
