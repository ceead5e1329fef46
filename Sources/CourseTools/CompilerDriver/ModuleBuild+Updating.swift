import Console
import Course
import Foundation

/// Builds the bottom layer.
extension ModuleBuild {
  /// The executable of a main module in the bottom layer.
  package func program(_ name: String) -> URL { layers[layers.count - 1].url("\(name)/\(name)") }

  /// Compiles the modules whose sources, options or dependencies have changed. Modification times play no part.
  ///
  /// - Parameters:
  ///   - includesPrograms: whether to compile and link the main modules too.
  ///   - status: the line to print if there is anything to do.
  ///   - failure: creates the error to throw from the compiler's errors.
  package func update(
    includesPrograms: Bool = true, status: String? = nil, on terminal: Terminal,
    failure: @escaping @Sendable (String) -> CommandError
  ) throws {
    // The compiler rejects a cache that was copied or moved.
    try BuildStamp(in: moduleCache, from: [moduleCache.root.path, toolchain.identity]).update {}
    let stamps = try stamps()
    let stale = modules.filter { (includesPrograms || !$0.isMain) && stamps[$0.name]?.isCurrent == false }
    if let status, !stale.isEmpty { terminal.printStatus(status) }
    defer { terminal.endProgress() }
    let jobs = Dictionary(uniqueKeysWithValues: stale.map { ($0.name, DispatchGroup()) })
    for job in jobs.values { job.enter() }
    let cores = DispatchSemaphore(value: ProcessInfo.processInfo.activeProcessorCount)
    try Parallel.forEach(stale) { module in
      defer { jobs[module.name]?.leave() }
      for name in module.imports { jobs[name]?.wait() }
      // If a dependency has failed, its thread reports the error.
      guard module.imports.allSatisfy({ stamps[$0]?.isCurrent == true }) else { return }
      cores.wait()
      defer { cores.signal() }
      terminal.progress("  Compiling \(module.name)")
      do {
        try stamps[module.name]?.update { try build(module) }
      } catch BuildFailure.errors(let errors) {
        throw failure(errors)
      }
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
