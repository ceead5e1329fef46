import Console
import Foundation

/// Ensures that a build is made from the current sources.
///
/// Build systems compare modification times, and can miss an edit that closely follows a build. So a copy of each
/// module's sources is kept with the build, and a module whose sources differ from the copy is discarded first.
struct BuildFingerprint {
  struct Module: Hashable {
    let name: String
    /// The folder of its sources, relative to the package.
    let path: String
  }

  /// The names and contents of each module's source files.
  typealias Sources = [Module: Data]

  let package: Checkout
  let folder: BuildFolder
  let modules: [Module]

  /// Reads the current sources.
  func sources() throws -> Sources {
    try modules.reduce(into: [:]) { sources, module in
      sources[module] = try package.files(in: module.path, endingIn: ".swift").reduce(into: Data()) { data, name in
        let bytes = try package.bytes(of: "\(module.path)/\(name)")
        data.append(Data("\(name) \(bytes.count)\n".utf8))
        data.append(Data(bytes))
      }
    }
  }

  /// Discards each module that was last built from other sources.
  ///
  /// A module without a copy was built by a plain `swift` command, if at all, and is left to SwiftPM.
  func discardAll(but sources: Sources) {
    for (module, current) in sources {
      guard let built = FileManager.default.contents(atPath: copy(of: module).path), built != current else { continue }
      folder.discard(module.name)
    }
  }

  /// Records the sources with which a build started, and returns whether they are still current.
  func confirm(_ sources: Sources) throws -> Bool {
    let now = try self.sources()
    for (module, built) in sources {
      let file = copy(of: module)
      _ = try Checkout(root: file.deletingLastPathComponent()).makeFolder(".")
      // If the files changed during the build, either version may have been compiled. The marker matches neither.
      try (now[module] == built ? built : Data("changed".utf8)).write(to: file, options: .atomic)
    }
    return now == sources
  }

  private func copy(of module: Module) -> URL { folder.stateFile("built-from/\(module.path)") }
}
