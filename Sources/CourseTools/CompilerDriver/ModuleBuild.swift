// The CompilerDriver module builds programs of the package by running `swiftc`, without a build system. The grader and
// the zoo use it to replace one module of a finished build many times, which SwiftPM cannot do quickly or in parallel.
//
// `Manifest` supplies the targets, `ModuleBuild` compiles and links them, `BuildStamp` skips what is up to date, and
// `CompilerRunner` runs each command.

import Console
import Course
import Foundation

/// The compiled modules of some programs, in layers.
///
/// A layer is a folder with one subfolder per module. The bottom layer holds the package as it is. A submission or a
/// bug is compiled into a layer above it, whose modules hide those below, so many jobs can share one build.
package struct ModuleBuild: Sendable {
  /// The modules in dependency order.
  package let modules: [Module]
  let configuration: BuildFolder.Configuration
  let toolchain: Toolchain
  package let package: URL
  /// The compiler's path, and the options that select the platform.
  private let swiftc: [String]
  private let linkerOptions: [String]
  /// The layers, from top to bottom. New products go to the top.
  private(set) var layers: [Folder]

  /// Prepares to build the programs of these test or executable targets in a folder.
  ///
  /// - Parameter environment: the variables that the manifest reads.
  package init(
    _ programs: [String], of package: Checkout, environment: [String: String],
    configuration: BuildFolder.Configuration = .debug, in folder: Folder
  ) throws {
    let manifest = try Manifest(of: package, environment: environment, cache: folder.subfolder("Manifest"))
    modules = try manifest.targets(neededBy: programs).reduce(into: []) { modules, target in
      let module = try Module(
        target, isMain: programs.contains(target.name), after: modules, of: package, in: configuration,
        generated: folder.subfolder("Generated"))
      modules.append(module)
    }
    self.configuration = configuration
    self.package = package.root
    toolchain = try Toolchain.find()
    let platform = toolchain.platformOptions
    swiftc = [try toolchain.program("swiftc").path] + platform.compiler
    linkerOptions = platform.linker
    layers = [folder]
  }

  /// Returns this build with more layers on top. The first one is the highest.
  package func adding(layers: [Folder]) -> ModuleBuild {
    var build = self
    build.layers = layers + self.layers
    return build
  }

  package func module(_ name: String) throws -> Module {
    guard let module = modules.first(where: { $0.name == name }) else {
      throw CommandError.environment("the build has no module \(name)")
    }
    return module
  }

  /// The modules that a module imports, in dependency order.
  package func dependencies(of module: Module) -> [Module] { modules.filter { module.imports.contains($0.name) } }

  /// The folder of a module in the top layer.
  package func folder(of module: Module) -> Folder { layers[0].subfolder(module.name) }

  /// Whether the top layer has a module.
  package func hasCompiled(_ module: Module) -> Bool { level(of: module) == 0 }

  /// The index of the highest layer that has the whole module.
  private func level(of module: Module) -> Int {
    layers.firstIndex { $0.exists("\(module.name)/\(module.identifier).swiftmodule") } ?? layers.count - 1
  }
}

// MARK: Compiling

extension ModuleBuild {
  /// The compiler's cache of system modules, which all layers share.
  var moduleCache: Folder { layers[layers.count - 1].subfolder("ModuleCache") }

  /// The compiler and the options that SwiftPM would use for a module. It can import only its dependencies.
  package func command(for module: Module) -> [String] {
    let mode = configuration == .debug ? ["-Onone", "-enable-testing", "-DDEBUG"] : ["-O"]
    let common = [
      "-swift-version", "6", "-package-name", "RaftLabs", "-DSWIFT_PACKAGE",
      "-DSWIFT_MODULE_RESOURCE_BUNDLE_UNAVAILABLE", "-Xcc", "-fno-omit-frame-pointer", "-module-cache-path",
      moduleCache.root.path,
    ]
    let searchPaths = dependencies(of: module).flatMap { ["-I", layers[level(of: $0)].url($0.name).path] }
    return swiftc + mode + common + module.options + module.settings + searchPaths
  }

  /// The same command for the compiler's frontend, which can compile one file of a module. It rejects the options that
  /// only the driver knows, and must be told where the toolchain's macros are.
  package func frontendCommand(for module: Module) -> [String] {
    let options = command(for: module).dropFirst().filter { $0 != "-Xfrontend" && !$0.hasPrefix("-index-") }
    return [swiftc[0], "-frontend"] + options + toolchain.macroOptions
  }

  /// Compiles a module into the top layer, as one unoptimized object file, and returns that file.
  @discardableResult
  package func compile(_ module: Module, options: [String] = [], with runner: inout CompilerRunner) throws -> URL {
    let object = folder(of: module).url("\(module.name).o")
    let mode = ["-Onone", "-whole-module-optimization", "-no-emit-module-separately-wmo", "-o", object.path]
    try folder(of: module).recreate()
    try runner.run(command(for: module) + mode + options + inputsAndOutputs(of: module))
    return object
  }

  func inputsAndOutputs(of module: Module) -> [String] {
    let product = folder(of: module).url("\(module.identifier).swiftmodule")
    // With source information, the compiler would quote whichever file a `#sourceLocation` directive names.
    return ["-c", "-avoid-emit-module-source-info", "-emit-module-path", product.path] + module.sources
  }
}

// MARK: Linking

extension ModuleBuild {
  /// Links a main module with its dependencies, and with nothing else that submitted code could call.
  package func link(_ main: Module, to program: URL, with runner: inout CompilerRunner) throws {
    let linked = [main] + dependencies(of: main)
    let options = linked.flatMap(\.linkerOptions) + linkerOptions
    try? FileManager.default.removeItem(at: program)
    try runner.run(swiftc + options + objectFiles(of: linked) + ["-o", program.path])
  }

  /// The object files of some modules. A layer may also replace single object files of a module below it.
  ///
  /// The top layer's come first, because the driver writes a temporary file next to the first one.
  private func objectFiles(of modules: [Module]) -> [String] {
    var seen: Set<String> = []
    return layers.enumerated().flatMap { index, layer in
      modules.filter { index <= level(of: $0) }
        .flatMap { module in layer.files(in: module.name, endingIn: ".o").map { "\(module.name)/\($0)" } }
        .filter { seen.insert($0).inserted }.map { layer.url($0).path }
    }
  }
}
