import Foundation

/// The files of this package, as the rules about style read them.
struct SourceTree {
  struct File {
    /// The path, relative to the package.
    let path: String
    let text: String

    var lines: [Substring] { text.split(separator: "\n", omittingEmptySubsequences: false) }
    /// The folder in `Sources/` that it lies in.
    var layer: String { path.split(separator: "/").dropFirst().first.map(String.init) ?? "" }
  }

  /// A breach of a rule, and where.
  struct Fault: CustomStringConvertible {
    let file: String
    let line: Int
    let message: String

    var description: String { "\(file):\(line): \(message)" }
  }

  let root: URL

  /// The package that this file is a part of.
  static let own = SourceTree(
    root: URL(fileURLWithPath: #filePath).deletingLastPathComponent().deletingLastPathComponent()
      .deletingLastPathComponent())

  /// The Swift files below a folder.
  func files(below folder: String) throws -> [File] {
    try FileManager.default.subpathsOfDirectory(atPath: root.appending(path: folder).path)
      .filter { $0.hasSuffix(".swift") }.sorted()
      .map { "\(folder)/\($0)" }
      .map { File(path: $0, text: try String(contentsOf: root.appending(path: $0), encoding: .utf8)) }
  }
}
