import Console
import Course
import Foundation

/// Compiles files of a package with other texts, to a folder of its own.
///
/// What was compiled is made from the texts that were given: the folder is emptied before, and no build system decides
/// what has to be compiled. An edit inside a function compiles one file. An edit that other files can see compiles the
/// module, and every module that imports it.
struct ModuleCompiler {
  let plan: CompilePlan
  /// The package that the plan is about.
  let package: URL
  /// The folder that everything is written to.
  let folder: URL
  /// Whether texts may come with warnings, as a student's files may.
  var allowsWarnings = false
  /// The command that compiles a file alone, and what other files see of it without any edit, by the file's path.
  private var commands: [String: [String]] = [:]
  private var interfaces: [String: Data] = [:]

  init(plan: CompilePlan, package: URL, folder: URL) {
    self.plan = plan
    // The compiler writes paths in their shortest form.
    self.package = package.standardizedFileURL
    self.folder = folder.standardizedFileURL
  }

  /// What became of an edit.
  enum Outcome {
    /// It compiles, and the whole program is linked from these objects.
    case compiled([String])
    case broken(CompilerOutput)
  }

  /// Thrown when the compiler refuses a text.
  private struct Refusal: Error {
    let output: CompilerOutput
  }

  private var edits: URL { folder.appending(path: "edits") }
  private var products: URL { folder.appending(path: "products") }
  private var temporaries: URL { folder.appending(path: "temporaries") }

  /// Compiles these texts in the place of files, which are named by their path in the package.
  mutating func compile(_ texts: [String: String]) throws -> Outcome {
    let replacements = try write(texts)
    do {
      return .compiled(try compile(replacing: replacements))
    } catch let refusal as Refusal {
      return .broken(refusal.output)
    }
  }

  /// Finds the errors in the modules that these texts belong to, a missing return among them, and makes no code. Nil if
  /// there are none.
  func check(_ texts: [String: String]) throws -> CompilerOutput? {
    let replacements = try write(texts)
    do {
      for module in plan.modules where module.sources.contains(where: { replacements[$0] != nil }) {
        let sources = module.sources.map { replacements[$0] ?? $0 }
        try run(
          [module.command[0]] + Self.settings(of: module.command) + [
            "-whole-module-optimization", "-emit-sil", "-o", "/dev/null",
          ] + sources)
      }
      return nil
    } catch let refusal as Refusal {
      return refusal.output
    }
  }

  /// Writes the texts to the folder, and says which file takes the place of which.
  private func write(_ texts: [String: String]) throws -> [String: String] {
    for folder in [edits, products, temporaries] {
      try? FileManager.default.removeItem(at: folder)
      try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
    }
    let checkout = Checkout(root: edits)
    var replacements: [String: String] = [:]
    for (path, text) in texts.sorted(by: { $0.key < $1.key }) {
      let source = package.appending(path: path).path
      guard plan.modules.contains(where: { $0.sources.contains(source) }) else {
        throw CommandError.environment("\(path) is in no module of the build")
      }
      try checkout.write(text, to: path)
      replacements[source] = checkout.url(path).path
    }
    return replacements
  }

  private mutating func compile(replacing replacements: [String: String]) throws -> [String] {
    var objects = plan.objects
    var changed: Set<String> = []
    for module in plan.modules {
      let edited = module.sources.filter { replacements[$0] != nil }
      // The whole module compiles as fast as a few of its files.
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
  /// Compiles one file as a part of its module, and returns the path of the object with what other files see of the
  /// file: bytes that differ whenever something differs that they depend on.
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
      throw CommandError.environment("the compiler has written no \(interface.path)")
    }
    return (object.path, data)
  }

  private mutating func originalInterface(of source: String, in module: CompilePlan.Module) throws -> Data {
    if let known = interfaces[source] { return known }
    do {
      let originals = folder.appending(path: "originals")
      let interface = try compile(source, of: module, replacing: [:], to: originals).interface
      interfaces[source] = interface
      return interface
    } catch let refusal as Refusal {
      throw CommandError.failed("\(module.name) does not compile without any edit:\n\(refusal.output.summary)")
    }
  }

  /// The command that compiles one file, without the place of its object. The compiler's driver is asked once for the
  /// commands that it gives: it takes as long as a small file.
  private mutating func command(for source: String, of module: CompilePlan.Module) throws -> [String] {
    if let known = commands[source] { return known }
    let list = folder.appending(path: "commands.txt")
    let arguments = Self.settings(of: module.command) + ["-c", "-driver-print-jobs"] + module.sources
    _ = try Child(program: URL(filePath: module.command[0]), arguments: arguments, output: .result(list)).run()
    for line in ((try? String(contentsOf: list, encoding: .utf8)) ?? "").lines {
      var words = line.shellWords
      guard let file = words.firstIndex(of: "-primary-file"), let output = words.lastIndex(of: "-o") else { continue }
      words.removeSubrange(output...output + 1)
      commands[words[file + 1]] = words
    }
    guard let command = commands[source] else {
      throw CommandError.environment("the compiler does not say how it compiles \(source)")
    }
    return command
  }
}

// MARK: A whole module

extension ModuleCompiler {
  /// Compiles a module, and returns the path of its object. Other modules that are compiled now see this one.
  private func compile(_ module: CompilePlan.Module, replacing replacements: [String: String]) throws -> String {
    let object = products.appending(path: "\(module.name).o").path
    try run(
      [module.command[0], "-I", products.path] + Self.settings(of: module.command) + [
        "-whole-module-optimization", "-no-emit-module-separately-wmo", "-c", "-emit-module", "-emit-module-path",
        products.appending(path: "\(module.name).swiftmodule").path, "-o", object,
      ] + module.sources.map { replacements[$0] ?? $0 })
    return object
  }

  private func run(_ command: [String]) throws {
    let command = command.filter { !allowsWarnings || $0 != "-warnings-as-errors" }
    let log = folder.appending(path: "compiler.txt")
    // What the compiler's processes leave for each other is in a folder that no other process cleans up.
    let environment = ProcessInfo.processInfo.environment.merging(["TMPDIR": temporaries.path]) { $1 }
    let compiler = Child(
      program: URL(filePath: command[0]), arguments: Array(command.dropFirst()), environment: environment,
      output: .file(log))
    guard try compiler.run() != .exited(0) else { return }
    throw Refusal(output: CompilerOutput((try? String(contentsOf: log, encoding: .utf8)) ?? "", of: edits.path))
  }

  /// The arguments of a command that say how to compile, without those about files and about what is compiled when.
  ///
  /// Nothing is optimized: what other files see of optimized code changes with every edit, so that all of them would
  /// have to be compiled again.
  static func settings(of command: [String]) -> [String] {
    let withValue: Set = [
      "-emit-module-path", "-output-file-map", "-index-store-path", "-emit-objc-header-path", "-o", "-num-threads",
      "-assert-config",
    ]
    let alone: Set = [
      "-emit-module", "-emit-dependencies", "-incremental", "-c", "-v", "-enable-batch-mode",
      "-serialize-diagnostics", "-parseable-output", "-emit-objc-header", "-g", "-whole-module-optimization",
      "-O",
    ]
    var settings: [String] = []
    var words = command.dropFirst()
    while let word = words.popFirst() {
      if word.hasPrefix("-X"), let value = words.popFirst() {
        // A word for another program, which the compiler hands on.
        settings += [word, value]
      } else if withValue.contains(word) {
        words = words.dropFirst()
      } else if !alone.contains(word), !word.hasPrefix("@"), !word.hasPrefix("-j") {
        settings.append(word)
      }
    }
    return settings
  }
}
