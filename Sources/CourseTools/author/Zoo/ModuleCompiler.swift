import CompilerDriver
import Console
import Course
import Foundation

/// Compiles edited versions of a package's files into a layer of its own, above the unedited build.
///
/// An edit inside a function body recompiles one file. An edit that changes the file's interface recompiles the module
/// and every module that imports it. Code that does not compile is reported as `BuildFailure.errors`.
struct ModuleCompiler {
  /// The folder for the edited files and all products.
  let folder: Folder
  /// Whether warnings are tolerated, as they are in a student's files.
  var allowsWarnings = false
  private let package: Checkout
  private let baseline: ModuleBuild
  private var runner: CompilerRunner
  /// The single-file compile command and the unedited interface of each file, keyed by path.
  private var commands: [String: [String]] = [:]
  private var interfaces: [String: [UInt8]] = [:]

  init(above baseline: ModuleBuild, of package: Checkout, in folder: Folder) {
    self.baseline = baseline
    self.package = package
    self.folder = folder
    runner = CompilerRunner(in: folder, sources: folder.url("edits"))
  }

  private var build: ModuleBuild { baseline.adding(layers: [folder.subfolder("products")]) }

  /// Builds a test program with the given contents, keyed by path, in place of the package's files.
  mutating func build(_ main: Module, with texts: [String: String], to program: URL) throws {
    let replacements = try write(texts)
    var changed: Set<String> = []
    for module in baseline.dependencies(of: main) + [main] {
      if module.imports.isDisjoint(with: changed), try compileFiles(of: module, replacements) { continue }
      changed.insert(module.name)
      try build.compile(edited(module, replacements), with: &runner)
    }
    do {
      try build.link(main, to: program, with: &runner)
    } catch BuildFailure.errors(let errors) {
      throw CommandError.environment("cannot link the tests:\n\(errors)")
    }
  }

  /// Checks the edited modules for errors, including missing returns, without generating code.
  mutating func check(_ texts: [String: String]) throws {
    let replacements = try write(texts)
    for module in baseline.modules where module.sources.contains(where: { replacements[$0] != nil }) {
      let module = edited(module, replacements)
      let options = ["-Onone", "-whole-module-optimization", "-emit-sil", "-o", "/dev/null"]
      try runner.run(baseline.command(for: module) + options + module.sources)
    }
  }

  /// Discards the last edit, writes the files of the next, and returns the path of each by that of its original.
  private func write(_ texts: [String: String]) throws -> [String: String] {
    for name in ["edits", "products"] { try folder.subfolder(name).recreate() }
    return try texts.sorted { $0.key < $1.key }.reduce(into: [:]) { replacements, file in
      let source = package.url(file.key).path
      guard baseline.modules.contains(where: { $0.sources.contains(source) }) else {
        throw CommandError.environment("\(file.key) does not belong to any module in the build")
      }
      try folder.write(file.value, to: "edits/\(file.key)")
      replacements[source] = folder.url("edits/\(file.key)").path
    }
  }

  private func edited(_ module: Module, _ replacements: [String: String]) -> Module {
    var module = module
    module.sources = module.sources.map { replacements[$0] ?? $0 }
    if allowsWarnings { module.settings.removeAll { $0 == "-warnings-as-errors" } }
    return module
  }
}

// MARK: One file

extension ModuleCompiler {
  /// Compiles the edited files of a module one by one. Returns false if the whole module has to be compiled instead.
  private mutating func compileFiles(of module: Module, _ replacements: [String: String]) throws -> Bool {
    let edited = module.sources.filter { replacements[$0] != nil }
    // With more than a few edited files, compiling the whole module is just as fast.
    guard edited.count <= 3 else { return false }
    return try edited.allSatisfy { source in
      let original = try interfaces[source] ?? compileOriginal(source, of: module)
      return try compile(source, of: module, replacements, into: build.folder(of: module)) == original
    }
  }

  private mutating func compileOriginal(_ source: String, of module: Module) throws -> [UInt8] {
    do {
      let interface = try compile(source, of: module, [:], into: folder.subfolder("original"))
      interfaces[source] = interface
      return interface
    } catch BuildFailure.errors(let errors) {
      throw CommandError.failed("\(module.name) does not compile even without edits:\n\(errors)")
    }
  }

  /// Compiles one file of a module, and returns its interface: bytes that change whenever a declaration that other
  /// files depend on changes.
  private mutating func compile(
    _ source: String, of module: Module, _ replacements: [String: String], into output: Folder
  ) throws -> [UInt8] {
    let object = output.url(URL(filePath: source).deletingPathExtension().lastPathComponent + ".o")
    let command = try command(for: source, of: module).filter { !allowsWarnings || $0 != "-warnings-as-errors" }
    try output.create()
    try runner.run(
      command.map { replacements[$0] ?? $0 } + ["-emit-module-path", output.url("interface").path, "-o", object.path])
    return try output.bytes(of: "interface")
  }

  /// The command that compiles one file, without its output path. The driver's commands are cached, because querying it
  /// takes as long as compiling a small file.
  private mutating func command(for source: String, of module: Module) throws -> [String] {
    if let cached = commands[source] { return cached }
    // The interface of optimized code changes with every edit. Above 128 files, the driver would list them in a
    // temporary file, in which an edited copy cannot be substituted.
    let options = ["-Onone", "-c", "-driver-print-jobs", "-driver-filelist-threshold", "1000000"]
    let query = baseline.command(for: module) + options + module.sources
    for line in try ChildProcess.output(of: URL(filePath: query[0]), Array(query.dropFirst()))?.lines ?? [] {
      var jobArguments = line.shellWords
      guard let file = jobArguments.firstIndex(of: "-primary-file"), let output = jobArguments.lastIndex(of: "-o")
      else { continue }
      jobArguments.removeSubrange(output...output + 1)
      commands[jobArguments[file + 1]] = jobArguments
    }
    guard let command = commands[source] else {
      throw CommandError.environment("the compiler driver did not report a command for \(source)")
    }
    return command
  }
}
