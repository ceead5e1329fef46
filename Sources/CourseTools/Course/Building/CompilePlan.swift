import Console
import Foundation

/// The compile and link commands from SwiftPM's build plan.
///
/// A bug or a submission changes one module. These commands invoke the compiler on it directly, with the
/// package's settings, which avoids the time that SwiftPM would spend checking every other module.
package struct CompilePlan: Sendable {
  /// A module, and the command that compiles it.
  package struct Module: Sendable, Equatable {
    package let name: String
    /// The absolute paths of the source files.
    package let sources: [String]
    /// The compiler's path, followed by its arguments.
    package let command: [String]
    /// The package modules that it imports, directly or transitively.
    package var imports: Set<String>

    /// The file that other modules import.
    package var product: URL? { value(of: "-emit-module-path", in: command).map { URL(filePath: $0) } }

    /// Whether SwiftPM generates the module to start the tests.
    package var isTestEntryPoint: Bool { name.hasSuffix("PackageTests") || name.hasSuffix("PackageDiscoveredTests") }

    /// Whether an object is made from this module's files.
    package func owns(_ object: String) -> Bool { object.containsBytes("/\(name).build/") }

    /// Whether an object is made from this file of the module.
    package func compiles(_ source: String, to object: String) -> Bool {
      BuildFolder.path(ofObject: object, in: name).map { source.hasSuffix("/\($0.dropLast(2))") } ?? false
    }
  }

  /// The command that links an executable.
  package struct Link: Sendable {
    package let command: [String]
    /// The object files, excluding those that only debuggers use.
    package let objects: [String]
  }

  /// The modules in dependency order.
  package let modules: [Module]
  /// The test executable; nil if the build has no tests.
  package var tests: Link?
  /// The other executables, by the name of their main module.
  package var programs: [String: Link] = [:]

  init(modules: [Module], tests: Link? = nil) { (self.modules, self.tests) = (modules, tests) }

  /// Reads the text of a plan.
  package init(parsing text: String) throws {
    let commands = try Self.commands(in: text)
    let compiling = commands.filter { $0.name.hasSuffix(".module") }
    let modules = compiling.compactMap { Self.module($0) }
    guard !modules.isEmpty, modules.count == compiling.count else {
      throw CommandError.environment("the build plan lacks a compile command for one or more modules")
    }
    self.init(modules: Self.sorted(modules), tests: commands.first { $0.name.hasSuffix(".test") }?.link)
    for command in commands where command.name.hasSuffix(".exe") {
      if let name = value(of: "-module-name", in: command.arguments) { programs[name] = command.link }
    }
  }

  // MARK: Reading

  /// One command in the build plan.
  private struct Command {
    let name: String
    var inputs: [String] = []
    var arguments: [String] = []

    var link: Link {
      Link(command: arguments, objects: inputs.filter { $0.hasSuffix(".o") && !$0.hasSuffix(".swiftmodule.o") })
    }
  }

  /// Parses the commands. Each has a name, followed by JSON arrays of inputs and arguments.
  private static func commands(in text: String) throws -> [Command] {
    var commands: [Command] = []
    for line in text.lines {
      if line.hasPrefix("  \""), line.hasSuffix("\":") {
        commands.append(Command(name: String(line.dropFirst(3).dropLast(2))))
      } else if let last = commands.indices.last {
        if let list = try list("    inputs: ", in: line) { commands[last].inputs = list }
        if let list = try list("    args: ", in: line) { commands[last].arguments = list }
      }
    }
    return commands.filter { $0.name.hasPrefix("C.") }
  }

  private static func list(_ key: String, in line: Substring) throws -> [String]? {
    guard line.hasPrefix(key) else { return nil }
    do {
      return try JSONDecoder().decode([String].self, from: Data(line.dropFirst(key.count).utf8))
    } catch {
      throw CommandError.environment("cannot parse the build plan: \(line.prefix(200))")
    }
  }

  private static func module(_ command: Command) -> Module? {
    guard let name = value(of: "-module-name", in: command.arguments) else { return nil }
    let imports = command.inputs.filter { $0.hasSuffix(".swiftmodule") }.map {
      URL(filePath: $0).deletingPathExtension().lastPathComponent
    }
    return Module(
      name: name, sources: command.inputs.filter { $0.hasSuffix(".swift") },
      command: command.arguments, imports: Set(imports))
  }

  /// Sorts the modules topologically, and adds the transitive imports, which the plan does not list.
  private static func sorted(_ modules: [Module]) -> [Module] {
    var sorted: [Module] = []
    var remaining = modules
    while !remaining.isEmpty {
      let waiting = Set(remaining.map(\.name))
      let ready = remaining.filter { $0.imports.isDisjoint(with: waiting) }
      // This can only happen with an import cycle, which Swift does not allow.
      if ready.isEmpty { return sorted + remaining }
      for var module in ready {
        for other in sorted where module.imports.contains(other.name) { module.imports.formUnion(other.imports) }
        sorted.append(module)
      }
      remaining.removeAll { module in ready.contains { $0.name == module.name } }
    }
    return sorted
  }
}

private func value(of option: String, in command: [String]) -> String? {
  command.drop { $0 != option }.dropFirst().first
}

extension CompilePlan.Module {
  /// The compiler settings of the command, without the arguments about files and incremental builds.
  ///
  /// Optimization is disabled, because the interface of optimized code changes with every edit, which would force all
  /// other files to be recompiled.
  package var settings: [String] {
    let omittedOptions: Set = [
      "-emit-module-path", "-output-file-map", "-index-store-path", "-emit-objc-header-path", "-o", "-num-threads",
      "-assert-config",
    ]
    let omittedFlags: Set = [
      "-emit-module", "-emit-dependencies", "-incremental", "-c", "-v", "-enable-batch-mode",
      "-serialize-diagnostics", "-parseable-output", "-emit-objc-header", "-g", "-whole-module-optimization",
      "-O",
    ]
    var settings: [String] = []
    var arguments = command.dropFirst()
    while let argument = arguments.popFirst() {
      if argument.hasPrefix("-X"), let value = arguments.popFirst() {
        // The compiler forwards this argument to another tool.
        settings += [argument, value]
      } else if omittedOptions.contains(argument) {
        arguments = arguments.dropFirst()
      } else if !omittedFlags.contains(argument), !argument.hasPrefix("@"), !argument.hasPrefix("-j") {
        settings.append(argument)
      }
    }
    return settings
  }
}
