import Console
import Course
import Foundation

extension GradeReports {
  /// The folder's manual points; nil if it has none.
  func readManualFile(encoding: String?) throws -> ManualFile? {
    let path = output.url(ManualFile.name).relativePath
    let names = (try? FileManager.default.contentsOfDirectory(atPath: output.root.path)) ?? []
    if names.contains(ManualFile.name) {
      return try ManualFile(output.bytes(of: ManualFile.name), at: path, encoding: encoding)
    }
    let lookAlike = /(?i)manual(\.csv)?\.(csv|tsv|txt|xlsx?|ods|numbers)/
    guard let other = names.sorted().first(where: { $0.wholeMatch(of: lookAlike) != nil }) else { return nil }
    throw CommandError.usage("the points in \(other) would be ignored; save them as CSV in \(path)")
  }

  /// Copies the file of a merged folder, unless this folder has its own.
  func adopt(_ file: ManualFile) throws {
    guard !output.exists(ManualFile.name) else { return }
    try Data(file.bytes).write(to: output.url(ManualFile.name), options: .atomic)
  }
}
