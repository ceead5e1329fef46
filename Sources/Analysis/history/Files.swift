import Console
import Foundation

/// Finds, reads and writes the files named on the command line.
enum Files {
  /// Expands folders into their files, in alphabetical order. The folder of a Jepsen run expands to its history.
  static func named(by paths: [String]) throws(CommandError) -> [String] {
    var files: [String] = []
    for path in paths {
      var isFolder = ObjCBool(false)
      guard FileManager.default.fileExists(atPath: path, isDirectory: &isFolder) else {
        throw .environment("there is no file or folder \(path)")
      }
      files += isFolder.boolValue ? try self.files(in: path) : [path]
    }
    return files
  }

  private static func files(in folder: String) throws(CommandError) -> [String] {
    let names: [String]
    do {
      names = try FileManager.default.contentsOfDirectory(atPath: folder)
    } catch {
      throw .environment("the folder \(folder) cannot be read: \(error.localizedDescription)")
    }
    let files = (historyOfRun(among: names).map { [$0] } ?? names.filter { !$0.hasPrefix(".") }.sorted()).map {
      (folder.hasSuffix("/") ? folder : folder + "/") + $0
    }
    .filter { path in
      var isFolder = ObjCBool(false)
      return FileManager.default.fileExists(atPath: path, isDirectory: &isFolder) && !isFolder.boolValue
    }
    guard !files.isEmpty else {
      let advice =
        names.contains("latest")
        ? "pass one run, such as its subfolder latest" : "pass a history file, or a folder that contains one"
      throw .environment("the folder \(folder) contains no files; \(advice)")
    }
    return files
  }

  /// The most precise history file of a Jepsen or Maelstrom run, or nil if the folder isn't the output of a run.
  private static func historyOfRun(among names: [String]) -> String? {
    guard ["results.edn", "test.jepsen", "test.fressian"].contains(where: names.contains) else { return nil }
    return ["history.edn", "history.txt", "jepsen.log"].first(where: names.contains)
  }

  /// Reads the history in a file.
  static func history(in file: String) throws(CommandError) -> RecordedHistory {
    let text: String
    do {
      text = try String(reading: URL(fileURLWithPath: file))
    } catch {
      throw .environment("\(file) cannot be read: \(error.reason)")
    }
    do {
      return try RecordedHistory(text)
    } catch {
      throw .environment("\(file):\(error.line): \(error.message)")
    }
  }

  /// Writes a web page, and returns its path.
  static func write(_ page: String, named name: String, in folder: String) throws(CommandError) -> String {
    let url = URL(fileURLWithPath: folder, isDirectory: true).appending(path: name)
    do {
      try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
      try Data(page.utf8).write(to: url, options: .atomic)
    } catch {
      throw .environment("cannot write \(name) to \(folder): \(error.localizedDescription)")
    }
    return url.relativePath
  }
}
