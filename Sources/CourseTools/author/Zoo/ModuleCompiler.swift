import Console
import Course
import Foundation

/// Compiles edited versions of a package's files into a separate folder.
///
/// The output always reflects the given text, because the folder is emptied first and no build system decides what is
/// out of date. An edit inside a function body recompiles one file. An edit that changes the file's interface
/// recompiles the module and every module that imports it.
struct ModuleCompiler {
  let plan: CompilePlan
  /// The package that the plan describes.
  let package: URL
  /// The output folder.
  let folder: URL
  /// Whether warnings are tolerated, as they are in a student's files.
  var allowsWarnings = false
  /// The single-file compile command and the unedited interface of each file, keyed by path.
  private var commands: [String: [String]] = [:]
  private var interfaces: [String: Data] = [:]

  init(plan: CompilePlan, package: URL, folder: URL) {
    self.plan = plan
    // The compiler writes paths in their shortest form.
    self.package = package.standardizedFileURL
    self.folder = folder.standardizedFileURL
  }

  /// The result of compiling an edit.
  enum Outcome {
    /// The edit compiles. These are the object files of the whole executable.
    case compiled([String])
    case broken(CompilerOutput)
  }

  /// Thrown when compilation fails.
  private struct CompileFailure: Error {
    let output: CompilerOutput
  }

  private var edits: URL { folder.appending(path: "edits") }
  private var products: URL { folder.appending(path: "products") }
  private var temporaries: URL { folder.appending(path: "temporaries") }

  /// Compiles the given contents, keyed by path, in place of the package's files.
  mutating func compile(_ texts: [String: String]) throws -> Outcome {
    let replacements = try write(texts)
    do {
      return .compiled(try compile(replacing: replacements))
    } catch let failure as CompileFailure {
      return .broken(failure.output)
    }
  }

  /// Checks the edited modules for errors, including missing returns, without generating code. Nil if there are none.
  func check(_ texts: [String: String]) throws -> CompilerOutput? {
    let replacements = try write(texts)
    do {
      for module in plan.modules where module.sources.contains(where: { replacements[$0] != nil }) {
        let sources = module.sources.map { replacements[$0] ?? $0 }
        try run(
          [module.command[0]] + module.settings + [
            "-whole-module-optimization", "-emit-sil", "-o", "/dev/null",
          ] + sources)
      }
      return nil
    } catch let failure as CompileFailure {
      return failure.output
    }
  }

  /// Writes the edited files to the output folder, and returns a map from each original path to its replacement.
  private func write(_ texts: [String: String]) throws -> [String: String] {
    for folder in [edits, products, temporaries] {
      try? FileManager.default.removeItem(at: folder)
      try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
    }
    let checkout = Folder(edits)
    var replacements: [String: String] = [:]
    for (path, text) in texts.sorted(by: { $0.key < $1.key }) {
      let source = package.appending(path: path).path
      guard plan.modules.contains(where: { $0.sources.contains(source) }) else {
        throw CommandError.environment("\(path) does not belong to any module in the build")
      }
      try checkout.write(text, to: path)
      replacements[source] = checkout.url(path).path
    }
    return replacements
  }

  private mutating func compile(replacing replacements: [String: String]) throws -> [String] {
    var objects = plan.tests?.objects ?? []
    var changed: Set<String> = []
    for module in plan.modules {
      let edited = module.sources.filter { replacements[$0] != nil }
      // With more than a few edited files, compiling the whole module is just as fast.
      if module.imports.isDisjoint(with: changed), edited.count <= 3 {
        var isChanged = false
        for source in edited {
          let (object, interface) = try compile(source, of: module, replacing: replacements, to: products)
          objects = objects.map { module.compiles(source, to: $0) ? object : $0 }
          if try interface != originalInterface(of: source, in: module) { isChanged = true }
        }
        guard isChanged else { continue }
      }
      changed.insert(module.name)
      objects.removeAll { module.owns($0) }
      objects.append(try compile(module, replacing: replacements))
    }
    return objects
  }
}

// MARK: One file

extension ModuleCompiler {
  /// Compiles one file of a module. Returns the object file's path, and the file's interface as bytes that change
  /// whenever a declaration that other files depend on changes.
  private mutating func compile(
    _ source: String, of module: CompilePlan.Module, replacing replacements: [String: String], to target: URL
  ) throws -> (object: String, interface: Data) {
    let name = URL(filePath: source).deletingPathExtension().lastPathComponent
    let folder = target.appending(path: "\(module.name).build")
    try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
    let (object, interface) = (folder.appending(path: "\(name).o"), folder.appending(path: "\(name).swiftmodule"))
    let command = try command(for: source, of: module).map { replacements[$0] ?? $0 }
    try run(command + ["-emit-module-path", interface.path, "-o", object.path])
    guard let data = FileManager.default.contents(atPath: interface.path) else {
      throw CommandError.environment("the compiler did not produce \(interface.path)")
    }
    return (object.path, data)
  }

  private mutating func originalInterface(of source: String, in module: CompilePlan.Module) throws -> Data {
    if let cached = interfaces[source] { return cached }
    do {
      let originals = folder.appending(path: "originals")
      let interface = try compile(source, of: module, replacing: [:], to: originals).interface
      interfaces[source] = interface
      return interface
    } catch let failure as CompileFailure {
      throw CommandError.failed("\(module.name) does not compile even without edits:\n\(failure.output.summary)")
    }
  }

  /// The command that compiles one file, without its output path. The driver's commands are cached, because querying it
  /// takes as long as compiling a small file.
  private mutating func command(for source: String, of module: CompilePlan.Module) throws -> [String] {
    if let cached = commands[source] { return cached }
    let list = folder.appending(path: "commands.txt")
    // Above 128 files, the driver would list them in a temporary file, in which an edited copy cannot be substituted.
    let query = ["-c", "-driver-print-jobs", "-driver-filelist-threshold", "1000000"]
    let arguments = module.settings + query + module.sources
    _ = try ChildProcess(program: URL(filePath: module.command[0]), arguments: arguments, output: .stdoutFile(list))
      .run()
    for line in ((try? String(contentsOf: list, encoding: .utf8)) ?? "").lines {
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

// MARK: A whole module

extension ModuleCompiler {
  /// Compiles a module and returns its object file's path. Modules that are compiled later import this version.
  private func compile(_ module: CompilePlan.Module, replacing replacements: [String: String]) throws -> String {
    let object = products.appending(path: "\(module.name).o").path
    try run(
      [module.command[0], "-I", products.path] + module.settings + [
        "-whole-module-optimization", "-no-emit-module-separately-wmo", "-c", "-emit-module", "-emit-module-path",
        products.appending(path: "\(module.name).swiftmodule").path, "-o", object,
      ] + module.sources.map { replacements[$0] ?? $0 })
    return object
  }

  private func run(_ command: [String]) throws {
    let command = command.filter { !allowsWarnings || $0 != "-warnings-as-errors" }
    let log = folder.appending(path: "compiler.txt")
    // Give the compiler a private temporary folder, which no other process cleans up.
    let environment = ProcessInfo.processInfo.environment.merging(["TMPDIR": temporaries.path]) { $1 }
    let compiler = ChildProcess(
      program: URL(filePath: command[0]), arguments: Array(command.dropFirst()), environment: environment,
      output: .file(log))
    let ending = try compiler.run()
    guard ending != .exited(0) else { return }
    let output = CompilerOutput(contentsOf: log, of: edits.path)
    try output.throwIfMachineFailed(ending, in: folder)
    throw CompileFailure(output: output)
  }
}
