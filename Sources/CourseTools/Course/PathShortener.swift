import Foundation

extension URL {
  /// The path without symbolic links, as SwiftPM prints it. Components that do not exist are kept.
  ///
  /// Foundation's `resolvingSymlinksInPath` returns another path on a Mac, because it also drops a leading `/private`.
  package var real: URL {
    guard let resolved = realpath(path, nil) else {
      guard pathComponents.count > 1, lastPathComponent != ".." else { return standardized }
      return deletingLastPathComponent().real.appending(path: lastPathComponent)
    }
    defer { free(resolved) }
    return URL(filePath: String(cString: resolved))
  }
}

/// Makes the paths that the toolchain prints relative to a folder, whichever symbolic links they go through.
package struct PathShortener {
  /// The spellings of the folder's path, each with a trailing slash.
  private let prefixes: Set<String>

  package init(_ folder: URL) {
    prefixes = Set(
      [folder, folder.real, folder.resolvingSymlinksInPath()].map { $0.path == "/" ? "/" : $0.path + "/" })
  }

  /// Returns a file's path relative to the folder, or nil unless it is an absolute path in the folder.
  package func relativePath(of file: some StringProtocol) -> String? {
    guard file.hasPrefix("/") else { return nil }
    for path in [String(file), URL(filePath: String(file)).real.path] {
      if let prefix = prefixes.first(where: path.hasPrefix) { return String(path.dropFirst(prefix.count)) }
    }
    return nil
  }

  /// Shortens the paths in a text. The folder's path is kept where it is the middle of a longer path.
  func shorteningPaths(in text: String) -> String {
    prefixes.sorted { $0.count > $1.count }.reduce(text) { text, prefix in
      let parts = text.components(separatedBy: prefix)
      return parts.dropLast().map { Self.canPrecedePath($0.last) ? $0 : $0 + prefix }.joined() + (parts.last ?? "")
    }
  }

  private static func canPrecedePath(_ character: Character?) -> Bool {
    character.map { $0.isWhitespace || "'\"`([<@=:,".contains($0) } ?? true
  }
}
