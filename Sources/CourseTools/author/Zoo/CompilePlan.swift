import Console
import Course
import Foundation

/// The compile and link commands from SwiftPM's build plan.
///
/// A bug changes one module. These commands invoke the compiler on it directly, with the package's settings, which
/// avoids the time that SwiftPM would spend checking every other module.
struct CompilePlan: Sendable {
  /// A module, and the command that compiles it.
  struct Module: Sendable, Equatable {
    let name: String
    /// The absolute paths of the source files.
    let sources: [String]
    /// The compiler's path, followed by its arguments.
    let command: [String]
    /// The package modules that it imports, directly or transitively.
    let imports: Set<String>

    /// Whether an object is made from this module's files.
    func owns(_ object: String) -> Bool { BuildFolder.path(ofObject: object, in: name) != nil }

    /// Whether an object is made from this file of the module.
    func compiles(_ source: String, to object: String) -> Bool {
      BuildFolder.path(ofObject: object, in: name).map { source.hasSuffix("/\($0.dropLast(2))") } ?? false
    }
  }

  /// The modules in dependency order.
  let modules: [Module]
  /// The command that links the test executable.
  let linkCommand: [String]
  /// The test executable's object files, excluding those that only debuggers use.
  let objects: [String]

  init(modules: [Module], linkCommand: [String] = [], objects: [String] = []) {
    (self.modules, self.linkCommand, self.objects) = (modules, linkCommand, objects)
  }

  /// Reads the text of a plan.
  init(parsing text: String) throws {
    let commands = try Self.commands(in: text)
    guard let link = commands.first(where: { $0.name.hasSuffix(".test") }) else {
      throw CommandError.environment("the build plan has no command that links the tests")
    }
    let compiling = commands.filter { $0.name.hasSuffix(".module") }
    let modules = compiling.compactMap { Self.module($0) }
    guard !modules.isEmpty, modules.count == compiling.count else {
      throw CommandError.environment("the build plan lacks a compile command for one or more modules")
    }
    self.init(
      modules: Self.sorted(modules), linkCommand: link.arguments,
      objects: link.inputs.filter { $0.hasSuffix(".o") && !$0.hasSuffix(".swiftmodule.o") })
  }

  // MARK: Reading

  /// One command in the build plan.
  private struct Command {
    let name: String
    var inputs: [String] = []
    var arguments: [String] = []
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
    guard let place = command.arguments.firstIndex(of: "-module-name"), place + 1 < command.arguments.count else {
      return nil
    }
    let imports = command.inputs.filter { $0.hasSuffix(".swiftmodule") }.map {
      URL(filePath: $0).deletingPathExtension().lastPathComponent
    }
    return Module(
      name: command.arguments[place + 1], sources: command.inputs.filter { $0.hasSuffix(".swift") },
      command: command.arguments, imports: Set(imports))
  }

  /// Sorts the modules topologically.
  private static func sorted(_ modules: [Module]) -> [Module] {
    var sorted: [Module] = []
    var left = modules
    while !left.isEmpty {
      let waiting = Set(left.map(\.name))
      let ready = left.filter { $0.imports.isDisjoint(with: waiting) }
      // This can only happen with an import cycle, which Swift does not allow.
      if ready.isEmpty { return sorted + left }
      sorted += ready
      left.removeAll { module in ready.contains { $0.name == module.name } }
    }
    return sorted
  }
}
