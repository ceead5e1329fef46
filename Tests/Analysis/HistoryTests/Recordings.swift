import Foundation

/// Histories recorded from real systems, such as the test data of the linearizability checker Porcupine. They are not
/// part of the project: `RAFTLABS_HISTORIES` names their folder, in which each line of `verdicts.txt` has a relative
/// path and a verdict.
enum Recordings {
  static let folder = ProcessInfo.processInfo.environment["RAFTLABS_HISTORIES"]

  static func verdicts(in folder: String) throws -> [(file: String, verdict: String)] {
    try String(contentsOfFile: "\(folder)/verdicts.txt", encoding: .utf8).split(whereSeparator: \.isNewline).map {
      let fields = $0.split(separator: " ")
      return ("\(folder)/\(fields.first ?? "")", fields.dropFirst().joined(separator: " "))
    }
  }

  /// The test data of Jepsen's checker Knossos, which is sorted into `knossos/good` and `knossos/bad`.
  static var knossos: String? {
    folder.map { "\($0)/knossos" }.flatMap { FileManager.default.fileExists(atPath: $0) ? $0 : nil }
  }
}

/// Runs `body` with a temporary folder that contains these files.
func withFolder<Result>(of files: [String: String], _ body: (String) throws -> Result) throws -> Result {
  let folder = FileManager.default.temporaryDirectory.appending(path: "histories-\(UUID().uuidString)")
  try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
  defer { try? FileManager.default.removeItem(at: folder) }
  for (name, text) in files { try Data(text.utf8).write(to: folder.appending(path: name)) }
  return try body(folder.path)
}
