import Console
import Foundation

/// A folder in the file system. It need not exist yet.
package struct Folder: FolderProtocol {
  package let root: URL

  package init(_ root: URL) { self.root = root }

  package init(containing file: URL) { root = file.deletingLastPathComponent() }
}

/// A folder whose files are accessed by relative path. A failure is a `CommandError` that names the file.
package protocol FolderProtocol: Sendable {
  var root: URL { get }
}

extension FolderProtocol {
  package func subfolder(_ path: String) -> Folder { Folder(url(path)) }

  package func url(_ path: String) -> URL { root.appending(path: path) }

  package func exists(_ path: String) -> Bool { FileManager.default.fileExists(atPath: url(path).path) }

  package func isFolder(_ path: String) -> Bool {
    var folder = ObjCBool(false)
    return FileManager.default.fileExists(atPath: url(path).path, isDirectory: &folder) && folder.boolValue
  }

  private func isFile(_ path: String) -> Bool { exists(path) && !isFolder(path) }
}

// MARK: Reading

extension FolderProtocol {
  /// Reads a text file and converts CRLF line endings, which git and editors on Windows may write, to LF.
  package func text(of path: String) throws -> String {
    try reading(path) { try String(contentsOf: url(path), encoding: .utf8) }.withLineFeeds
  }

  package func bytes(of path: String) throws -> [UInt8] { try reading(path) { Array(try Data(contentsOf: url(path))) } }

  private func reading<Contents>(_ path: String, _ read: () throws -> Contents) throws -> Contents {
    do {
      return try read()
    } catch {
      throw CommandError.environment("cannot read \(path): \(error.localizedDescription)")
    }
  }

  /// Everything below a folder, including folders and hidden files, in alphabetical order, relative to the folder.
  package func entries(in folder: String) -> [String] {
    let all = (try? FileManager.default.subpathsOfDirectory(atPath: url(folder).path)) ?? []
    return all.filter { !$0.hasSuffix(".DS_Store") }.sorted()
  }

  /// The files below a folder whose names have a suffix, in alphabetical order, relative to the folder. Hidden files and
  /// broken links are skipped.
  package func files(in folder: String, endingIn suffix: String) -> [String] {
    entries(in: folder).filter { name in
      name.hasSuffix(suffix) && !name.hasPrefix(".") && !name.contains("/.") && isFile("\(folder)/\(name)")
    }
  }

  /// The files below a folder, relative to `root`, without editors' lock, swap and backup files.
  package func files(below folder: String) -> [String] {
    entries(in: folder).map { folder.isEmpty ? $0 : "\(folder)/\($0)" }.filter { isFile($0) && !Self.isEditorFile($0) }
  }

  private static func isEditorFile(_ path: String) -> Bool {
    let name = path.split(separator: "/").last ?? ""
    return [".#", "._"].contains(where: name.hasPrefix)
      || ["~", "#", ".swp", ".swo", ".swn", ".kate-swp", ".bak", ".orig", ".save"].contains(where: name.hasSuffix)
  }
}

// MARK: Writing

extension FolderProtocol {
  package func write(_ text: String, to path: String) throws {
    do {
      try FileManager.default.createDirectory(
        at: url(path).deletingLastPathComponent(), withIntermediateDirectories: true)
      try Data(text.utf8).write(to: url(path), options: .atomic)
    } catch {
      throw CommandError.environment("cannot write \(path): \(error.localizedDescription)")
    }
  }

  /// Writes a file, unless it already has this text.
  package func writeIfChanged(_ text: String, to path: String) throws {
    if !exists(path) || (try? self.text(of: path)) != text { try write(text, to: path) }
  }

  /// Creates this folder and its parents, and checks that it is writable.
  package func create() throws { try Self.create(root, named: root.path) }

  /// Like `create`, for a subfolder.
  package func makeFolder(_ path: String) throws -> URL {
    try Self.create(url(path), named: path)
    return url(path)
  }

  private static func create(_ folder: URL, named name: String) throws {
    do {
      try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
    } catch {
      throw CommandError.environment("cannot create the folder \(name): \(error.localizedDescription)")
    }
    guard FileManager.default.isWritableFile(atPath: folder.path) else {
      throw CommandError.environment("the folder \(name) is not writable")
    }
  }
}
