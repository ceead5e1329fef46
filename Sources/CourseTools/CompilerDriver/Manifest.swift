import Console
import Course
import Foundation

/// The targets of a package, as `swift package dump-package` prints them. That command uses no build system.
struct Manifest: Decodable {
  struct Target: Decodable {
    struct Dependency: Decodable {
      let byName: [String?]
    }

    struct Resource: Decodable {
      let path: String
    }

    let name: String
    let type: String
    let path: String
    let exclude: [String]
    let dependencies: [Dependency]
    let resources: [Resource]
    let settings: [Setting]

    func sources(in package: Checkout) -> [String] {
      package.swiftFiles(in: path)
        .filter { file in !exclude.contains { file == $0 || file.hasPrefix($0 + "/") } }
        .map { package.url("\(path)/\($0)").path }
    }

    /// The target's own options for a tool, which is `swift` or `linker`.
    func options(for tool: String, in configuration: BuildFolder.Configuration) -> [String] {
      settings.filter { $0.tool == tool && $0.condition?.holds(in: configuration) != false }.flatMap(\.kind.options)
    }
  }

  struct Setting: Decodable {
    let tool: String
    let kind: Kind
    let condition: Condition?
  }

  /// The kinds of settings that the course uses. Any other fails to decode, instead of being ignored.
  enum Kind: Decodable {
    case define(String)
    case swiftLanguageMode(String)
    case treatAllWarnings(String)
    case unsafeFlags([String])

    var options: [String] {
      switch self {
      case .define(let name): ["-D\(name)"]
      case .swiftLanguageMode(let version): ["-swift-version", version]
      case .treatAllWarnings(let level): level == "error" ? ["-warnings-as-errors"] : []
      case .unsafeFlags(let flags): flags
      }
    }
  }

  struct Condition: Decodable {
    let config: String?
    let platformNames: [String]

    func holds(in configuration: BuildFolder.Configuration) -> Bool {
      #if os(macOS)
        let platform = "macos"
      #else
        let platform = "linux"
      #endif
      return [nil, configuration.rawValue].contains(config)
        && (platformNames.isEmpty || platformNames.contains(platform))
    }
  }

  let targets: [Target]

  /// Evaluates a package's manifest. The result is cached in a folder, because that takes seconds.
  init(of package: Checkout, environment: [String: String], cache: Folder) throws {
    let toolchain = try Toolchain.find()
    let variables = environment.filter { $0.key.hasPrefix("RAFTLABS_") }.map { "\($0)=\($1)" }.sorted()
    let output = cache.url("manifest.json")
    try BuildStamp(in: cache, from: [package.text(of: "Package.swift"), toolchain.identity] + variables).update {
      // In the package's own build folder, the command would wait for any other that is using it.
      let paths = ["--package-path", package.root.path, "--scratch-path", cache.url("scratch").path]
      let arguments = ["package"] + paths + ["dump-package"]
      let swift = ChildProcess(
        program: toolchain.swift, arguments: arguments, environment: environment, output: .stdoutFile(output))
      guard try swift.run() == .exited(0) else {
        throw CommandError.environment("cannot evaluate Package.swift; `swift package dump-package` shows the cause")
      }
    }
    do {
      self = try JSONDecoder().decode(Manifest.self, from: Data(contentsOf: output))
    } catch {
      throw CommandError.environment("Package.swift declares something that cannot be compiled directly: \(error)")
    }
  }

  /// Returns the named targets and their dependencies, each after those that it depends on.
  func targets(neededBy names: [String]) throws -> [Target] {
    var sorted: [Target] = []
    func visit(_ name: String) throws {
      guard !sorted.contains(where: { $0.name == name }) else { return }
      guard let target = targets.first(where: { $0.name == name }) else {
        throw CommandError.environment("Package.swift has no target \(name)")
      }
      try target.dependencies.compactMap { $0.byName[0] }.forEach(visit)
      sorted.append(target)
    }
    try names.forEach(visit)
    return sorted
  }
}
