import Console
import Course
import Foundation

/// The API reference, made by the toolchain's own documentation compiler. Its pages are programs that load their text,
/// so a browser takes them from a web server only.
struct APIReference {
  private static let folder = "reference"

  let modules: [String]
  let checkout: Checkout
  let terminal: Terminal

  /// Writes it into a folder of the site. The package is built for it.
  func write(into site: Checkout) throws {
    let work = FileManager.default.temporaryDirectory.appending(path: "reference-\(UUID().uuidString)")
    defer { try? FileManager.default.removeItem(at: work) }
    let symbols = try Checkout(root: work).makeFolder("symbols")
    let words = try run(
      "swift",
      [
        "package", "--package-path", checkout.root.path, "--build-system", BuildFolder.System.native.rawValue,
        "dump-symbol-graph", "--skip-synthesized-members", "--minimum-access-level", "public",
      ], in: work)
    guard let found = words.firstMatch(of: /Files written to (.+)/) else {
      throw CommandError.environment(words.lastLines)
    }
    let graphs = URL(fileURLWithPath: String(found.1), isDirectory: true)
    for file in try FileManager.default.contentsOfDirectory(atPath: graphs.path)
    where modules.contains(String(file.prefix { $0.isLetter })) {
      try FileManager.default.copyItem(at: graphs.appending(path: file), to: symbols.appending(path: file))
    }
    _ = try run(
      "docc",
      [
        "convert", "--additional-symbol-graph-dir", symbols.path, "--output-path", site.url(Self.folder).path,
        "--fallback-display-name", "RaftLabs", "--fallback-bundle-identifier", "RaftLabs",
        "--transform-for-static-hosting", "--hosting-base-path", Self.folder,
      ], in: work)
  }

  /// Runs a program of the toolchain, and returns what it says.
  private func run(_ name: String, _ arguments: [String], in folder: URL) throws -> String {
    let program = try Toolchain.find().program(name)
    let log = folder.appending(path: "\(name).txt")
    var progress = BuildProgress(log: log, on: terminal)
    let ending = try progress.follow(Child(program: program, arguments: arguments, output: .file(log)))
    let words = (try? String(contentsOf: log, encoding: .utf8)) ?? ""
    guard ending == .exited(0) else { throw CommandError.environment("\(name) failed:\n\(words.lastLines)") }
    return words
  }
}

extension String {
  fileprivate var lastLines: String { lines.suffix(20).joined(separator: "\n") }
}
