import Foundation

/// Keeps a module's warnings between builds, because the compiler prints them only for the files that it recompiles.
struct WarningCache {
  private struct Record: Codable {
    let sources: [String: Data]
    let warnings: [CompilerWarning]
  }

  let module: BuildFingerprint.Module
  let folder: BuildFolder

  /// The warnings as of the last build, in the order of the source.
  var warnings: [CompilerWarning] { stored?.warnings ?? [] }

  /// Makes the next build recompile every file whose warnings are unknown or may be out of date.
  func prepare(for sources: [String: Data]) {
    guard let stored else { return folder.discard(module.name) }
    guard stored.sources != sources else { return }
    // An edit to one file can resolve a warning in another.
    folder.discard(Set(stored.warnings.map(\.path)).sorted(), of: module.name)
    try? FileManager.default.removeItem(at: file)
  }

  /// Adds the module's warnings from a build of these sources.
  func record(_ output: CompilerOutput, for sources: [String: Data]) throws {
    let all = Set(warnings + output.warnings.filter { $0.path.hasPrefix(module.path + "/") })
    let sorted = all.sorted { ($0.path, $0.line, $0.message) < ($1.path, $1.line, $1.message) }
    try Folder(containing: file).create()
    try JSONEncoder().encode(Record(sources: sources, warnings: sorted)).write(to: file)
  }

  private var file: URL { folder.stateFile("warnings/\(module.path)") }

  private var stored: Record? {
    FileManager.default.contents(atPath: file.path).flatMap { try? JSONDecoder().decode(Record.self, from: $0) }
  }
}
