import CompilerDriver
import Console
import Course
import Foundation

/// Compiles edited versions of a package's files into a layer of its own, above the unedited build.
///
/// An edit inside a function body recompiles one file. An edit that changes the file's interface recompiles the module
/// and every module that imports it. An error in the edited code is reported as `BuildFailure.errors`. Any other error
/// from the compiler is a `CommandError`, which stops the command.
struct ModuleCompiler {
  /// The folder for the edited files and all products.
  let folder: Folder
  /// Whether warnings are tolerated, as they are in a student's files.
  var allowsWarnings = false
  private let package: Checkout
  private let baseline: ModuleBuild
  private var runner: CompilerRunner
  /// The unedited interface of each file, keyed by path.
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
    try compile(baseline.dependencies(of: main) + [main], with: texts)
    do {
      try build.link(main, to: program, with: &runner)
    } catch BuildFailure.errors(let errors) {
      throw CommandError.environment("cannot link the tests:\n\(errors)")
    }
  }

  /// Compiles what the edits affect in some modules, which are in dependency order.
  mutating func compile(_ modules: [Module], with texts: [String: String]) throws {
    let replacements = try write(texts)
    var changed: Set<String> = []
    for module in modules {
      if module.imports.isDisjoint(with: changed), try compileFiles(of: module, replacements) { continue }
      changed.insert(module.name)
      try Self.compilingEdit { try build.compile(edited(module, replacements), with: &runner) }
    }
  }

  /// Checks the edited modules for errors, including missing returns, without generating code.
  mutating func check(_ texts: [String: String]) throws {
    let replacements = try write(texts)
    for module in baseline.modules where module.sources.contains(where: { replacements[$0] != nil }) {
      let module = edited(module, replacements)
      let options = ["-Onone", "-whole-module-optimization", "-emit-sil", "-o", "/dev/null"]
      try Self.compilingEdit { try runner.run(baseline.command(for: module) + options + module.sources) }
    }
  }

  /// Runs the compiler on edited code. An error without a source location is not the edit's fault.
  @discardableResult
  private static func compilingEdit<Result>(_ compile: () throws -> Result) throws -> Result {
    do {
      return try compile()
    } catch BuildFailure.errors(let errors) where CompilerOutput(errors).files.isEmpty {
      throw CommandError.environment("the compiler failed:\n\(errors)")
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
    let sources = module.sources.filter { replacements[$0] != nil }
    // With more than a few edited files, compiling the whole module is just as fast.
    guard sources.count <= 3 else { return false }
    return try sources.allSatisfy { source in
      let original = try interface(ofUnedited: source, in: module)
      return try Self.compilingEdit {
        try compile(replacements[source] ?? source, of: edited(module, replacements), into: build.folder(of: module))
      } == original
    }
  }

  private mutating func interface(ofUnedited source: String, in module: Module) throws -> [UInt8] {
    if let interface = interfaces[source] { return interface }
    do {
      let interface = try compile(source, of: edited(module, [:]), into: folder.subfolder("original"))
      interfaces[source] = interface
      return interface
    } catch BuildFailure.errors(let errors) {
      throw CommandError.environment("the compiler cannot compile the unedited \(source) by itself:\n\(errors)")
    }
  }

  /// Compiles one file of a module with the compiler's frontend, and returns its interface: bytes that change whenever
  /// a declaration that other files depend on changes. With optimization, they would change with every edit.
  private mutating func compile(_ source: String, of module: Module, into output: Folder) throws -> [UInt8] {
    let inputs = module.sources.flatMap { $0 == source ? ["-primary-file", $0] : [$0] }
    let object = output.url(URL(filePath: source).deletingPathExtension().lastPathComponent + ".o")
    let outputs = ["-emit-module-path", output.url("interface").path, "-o", object.path]
    try output.create()
    try runner.run(baseline.frontendCommand(for: module) + ["-c", "-Onone"] + inputs + outputs)
    return try output.bytes(of: "interface")
  }
}
