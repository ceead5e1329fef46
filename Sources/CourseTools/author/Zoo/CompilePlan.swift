import Console
import Course
import Foundation

/// How a package is compiled and linked: the commands that SwiftPM writes down for its own build.
///
/// A bug changes one module. With these commands it is compiled at once, by the compiler itself and with the settings
/// of the package, where a build of the package would first look through all the rest.
struct CompilePlan: Sendable {
  /// A module, and the command that compiles it.
  struct Module: Sendable, Equatable {
    let name: String
    /// Its source files, absolute.
    let sources: [String]
    /// The words of the command: first the compiler, then its arguments.
    let command: [String]
    /// The modules of the package that it imports, also through others.
    let imports: Set<String>

    /// Whether an object is made from this module's files.
    func owns(_ object: String) -> Bool { BuildFolder.path(ofObject: object, in: name) != nil }

    /// Whether an object is made from this file of the module.
    func compiles(_ source: String, to object: String) -> Bool {
      BuildFolder.path(ofObject: object, in: name).map { source.hasSuffix("/\($0.dropLast(2))") } ?? false
    }
  }

  /// The modules, each after all that it imports.
  let modules: [Module]
  /// The words of the command that links the test program.
  let linkCommand: [String]
  /// The objects that the test program is linked from, without those for debuggers alone.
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
      throw CommandError.environment("the build plan does not say how its modules are compiled")
    }
    self.init(
      modules: Self.sorted(modules), linkCommand: link.arguments,
      objects: link.inputs.filter { $0.hasSuffix(".o") && !$0.hasSuffix(".swiftmodule.o") })
  }

  // MARK: Reading

  /// A command as it stands in the plan.
  private struct Command {
    let name: String
    var inputs: [String] = []
    var arguments: [String] = []
  }

  /// The commands of the plan: each begins with its name, and has lists of inputs and arguments in JSON.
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
      throw CommandError.environment("the build plan cannot be read: \(line.prefix(200))")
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

  /// The modules, each after all that it imports.
  private static func sorted(_ modules: [Module]) -> [Module] {
    var sorted: [Module] = []
    var left = modules
    while !left.isEmpty {
      let waiting = Set(left.map(\.name))
      let ready = left.filter { $0.imports.isDisjoint(with: waiting) }
      // Modules cannot import each other in a circle.
      if ready.isEmpty { return sorted + left }
      sorted += ready
      left.removeAll { module in ready.contains { $0.name == module.name } }
    }
    return sorted
  }
}
