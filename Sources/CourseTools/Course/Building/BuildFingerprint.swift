import Console
import Foundation

/// Ensures that a build is made from the current sources.
///
/// Build systems compare modification times, and can miss an edit that closely follows a build. So a copy of each
/// module's sources is kept with the build, and what was compiled from other sources is discarded first.
struct BuildFingerprint {
  struct Module: Hashable {
    let name: String
    /// The folder of its sources, relative to the package.
    let path: String
  }

  /// The contents of each module's source files, by name.
  typealias Sources = [Module: [String: Data]]

  let package: Checkout
  let folder: BuildFolder
  let modules: [Module]

  /// Reads the current sources.
  func sources() throws -> Sources {
    try modules.reduce(into: [:]) { sources, module in
      sources[module] = try package.swiftFiles(in: module.path).reduce(into: [:]) { files, name in
        files[name] = Data(try package.bytes(of: "\(module.path)/\(name)"))
      }
    }
  }

  /// Discards what was last built from other sources.
  ///
  /// A module without a copy was built by a plain `swift` command, if at all, and is left to SwiftPM.
  func discardAll(but sources: Sources) throws {
    for (module, current) in sources {
      guard let built = recorded(module), built != current else { continue }
      if Set(built.keys) == Set(current.keys) {
        folder.discard(current.keys.filter { built[$0] != current[$0] }, of: module.name)
      } else {
        folder.discard(module.name)
      }
      // If the build is interrupted, either version may have been compiled. An empty copy matches neither.
      try record([:], for: module)
    }
  }

  /// Records the sources with which a build started, and returns whether they are still current.
  func confirm(_ sources: Sources) throws -> Bool {
    let current = try self.sources()
    for (module, built) in sources { try record(current[module] == built ? built : [:], for: module) }
    return current == sources
  }

  /// The copy of a module's sources. It is empty if it cannot be decoded.
  private func recorded(_ module: Module) -> [String: Data]? {
    FileManager.default.contents(atPath: recordFile(of: module).path).map {
      (try? JSONDecoder().decode([String: Data].self, from: $0)) ?? [:]
    }
  }

  private func record(_ files: [String: Data], for module: Module) throws {
    try Folder(containing: recordFile(of: module)).create()
    try JSONEncoder().encode(files).write(to: recordFile(of: module))
  }

  private func recordFile(of module: Module) -> URL { folder.stateFile("built-from/\(module.path)") }
}
