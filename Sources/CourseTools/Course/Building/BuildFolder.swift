import Console
import Foundation

/// A SwiftPM build folder, as one build system uses it for one configuration.
///
/// SwiftPM does not document the layout of this folder, and its build systems differ. No other type depends on it.
package struct BuildFolder: Sendable {
  /// A value of SwiftPM's `--build-system` option. It is always passed, because the default changes in Swift 6.4.
  package enum System: String, CaseIterable, Sendable {
    case native, swiftbuild

    /// The build system that `RAFTLABS_BUILD_SYSTEM` selects; nil if the variable is not set.
    package static func selected(
      in environment: [String: String] = ProcessInfo.processInfo.environment
    ) throws -> System? {
      guard let name = environment["RAFTLABS_BUILD_SYSTEM"], !name.isEmpty else { return nil }
      guard let system = System(rawValue: name) else {
        throw CommandError.usage("RAFTLABS_BUILD_SYSTEM must be native or swiftbuild, not \"\(name)\"")
      }
      return system
    }
  }

  package enum Configuration: String, Sendable {
    case debug, release
  }

  /// Where `lab` builds the lessons and the simulator in a checkout. SwiftPM keeps one build plan per folder, so in
  /// `.build`, such a build and `swift run lab` would each have to plan again after the other.
  package static let lessons = ".build/lab/build"

  /// The folder that is passed as `--scratch-path`.
  package let root: URL
  package let configuration: Configuration
  package let system: System

  package init(_ root: URL, configuration: Configuration = .debug, system: System = .native) {
    self.root = root
    self.configuration = configuration
    self.system = system
  }

  /// A folder for the selected build system. The default is `native`, or Swift Build if the toolchain has only that.
  package init(_ root: URL, configuration: Configuration, selecting selected: System?, of toolchain: Toolchain) throws {
    let isKnownToWork = BuildFolder(root, configuration: configuration).wasBuilt(by: toolchain.identity)
    let system = try selected ?? (isKnownToWork || !toolchain.lacksNativeBuildSystem() ? .native : .swiftbuild)
    self.init(root, configuration: configuration, system: system)
  }

  /// Whether this is a checkout's folder for `lessons`, whose builds a student waits for.
  var isInteractive: Bool { root.path.hasSuffix("/" + Self.lessons) }

  /// The options that select this folder in `swift build` and `swift test`.
  var options: [String] {
    ["--scratch-path", root.path, "--configuration", configuration.rawValue, "--build-system", system.rawValue]
  }

  /// The compiler's output during the last build.
  package var log: URL { stateFile("build.txt") }

  /// A file that `lab` keeps about the builds of this build system and configuration.
  func stateFile(_ name: String) -> URL { root.appending(path: "lab/\(system)-\(configuration)/\(name)") }
}

// MARK: Products

extension BuildFolder {
  private static let nativeTestBundle = "RaftLabsPackageTests"

  /// The folder that holds the linked programs.
  private var products: URL { (recordedProducts ?? root).resolvingSymlinksInPath() }

  /// The file with that folder's path. The path is relative, so that a copied checkout runs its own programs.
  private var productsRecord: URL { stateFile("products.txt") }

  private var recordedProducts: URL? {
    guard let path = try? String(contentsOf: productsRecord, encoding: .utf8) else { return nil }
    return Folder(root).isFolder(path) ? root.appending(path: path) : nil
  }

  /// Records the folder that holds the products, unless it is already known for this toolchain.
  ///
  /// SwiftPM's own `debug` and `release` links are no help: they follow whichever build system ran last, and Swift
  /// Build in Swift 6.3 does not create them.
  func recordProducts(of toolchain: String, at find: () throws -> URL) throws {
    if recordedProducts != nil, wasBuilt(by: toolchain) { return }
    let base = root.resolvingSymlinksInPath().pathComponents
    let target = try find().resolvingSymlinksInPath().pathComponents
    let shared = zip(base, target).prefix { $0 == $1 }.count
    let path = base.dropFirst(shared).map { _ in ".." } + target.dropFirst(shared)
    try Data(path.joined(separator: "/").utf8).write(to: productsRecord, options: .atomic)
    try Data(toolchain.utf8).write(to: toolchainStamp)
  }

  /// The file that identifies the toolchain of the last successful build.
  private var toolchainStamp: URL { stateFile("toolchain.txt") }

  private func wasBuilt(by toolchain: String) -> Bool {
    FileManager.default.contents(atPath: toolchainStamp.path) == Data(toolchain.utf8)
  }

  /// The executable of a product.
  package func program(_ name: String) -> URL { products.appending(path: name) }

  /// The file that holds the tests of a target. On Linux it is an executable; on macOS it is a loadable bundle.
  func testBinary(of target: String) -> URL {
    #if os(macOS)
      let name = system == .native ? Self.nativeTestBundle : target
      return program("\(name).xctest/Contents/MacOS/\(name)")
    #else
      guard system == .swiftbuild else { return program("\(Self.nativeTestBundle).xctest") }
      return program("\(target)-test-runner")
    #endif
  }

  /// The file that holds the code of a target's tests. With Swift Build on Linux, the executable only loads it.
  func testCode(of target: String) -> URL {
    let library = program("\(target).so")
    return FileManager.default.fileExists(atPath: library.path) ? library : testBinary(of: target)
  }

  /// Whether the test binary is an executable that also runs from another folder.
  var hasStandaloneTests: Bool {
    #if os(Linux)
      system == .native
    #else
      false
    #endif
  }
}

// MARK: Intermediate files

extension BuildFolder {
  /// The folders that hold what the compiler wrote for a module. There are none before its first build.
  private func intermediates(of module: String) -> [URL] {
    guard system == .swiftbuild else { return [products.appending(path: "\(module).build")] }
    let packages = products.appending(path: "../../Intermediates.noindex").standardized
    return Self.contents(of: packages).flatMap { Self.contents(of: $0.appending(path: products.lastPathComponent)) }
      .filter { ["\(module).build", "\(module)-t.build", "\(module)-p.build"].contains($0.lastPathComponent) }
  }

  /// The object files of a module.
  func objectFiles(of module: String) -> [URL] { intermediateFiles(of: module, endingIn: ".o") }

  /// Removes everything that SwiftPM has built. The locks, which are hidden files, and `lab`'s own folder stay.
  func discardAll() throws {
    for entry in Self.contents(of: root) {
      let name = entry.lastPathComponent
      guard name != "lab", !name.hasPrefix(".") else { continue }
      do {
        try FileManager.default.removeItem(at: entry)
      } catch {
        throw CommandError.environment("cannot delete the stale \(entry.path): \(error.localizedDescription)")
      }
    }
  }

  /// Removes a module's compiled files and incremental state, so that the next build compiles all its sources.
  func discard(_ module: String) {
    let files = [".o", ".swiftdeps", ".priors"].flatMap { intermediateFiles(of: module, endingIn: $0) }
    for file in files { try? FileManager.default.removeItem(at: file) }
  }

  /// Makes the next build compile these source files of a module, whatever their modification times are. The compiler
  /// then finds the files that depend on them.
  func discard(_ sources: [String], of module: String) {
    let names = sources.map { URL(filePath: $0).lastPathComponent + ".o" }
    let objects = objectFiles(of: module).filter { names.contains($0.lastPathComponent) }
    guard objects.count == sources.count else { return discard(module) }
    for object in objects { try? FileManager.default.removeItem(at: object) }
  }

  private func intermediateFiles(of module: String, endingIn suffix: String) -> [URL] {
    intermediates(of: module).map { Folder($0) }.flatMap { $0.files(in: "", endingIn: suffix).map($0.url) }
  }

  private static func contents(of folder: URL) -> [URL] {
    let names = (try? FileManager.default.contentsOfDirectory(atPath: folder.path)) ?? []
    return names.map { folder.appending(path: $0) }
  }
}
