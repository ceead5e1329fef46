import Console
import Course
import Foundation

extension GradeReports {
  /// What the instructor has entered in this folder; nil if it has no file, or only the template.
  func readManualFile(encoding: String.Encoding?) throws -> ManualFile? {
    let path = output.url(ManualFile.name).relativePath
    let names = (try? FileManager.default.contentsOfDirectory(atPath: output.root.path)) ?? []
    if names.contains(ManualFile.name) {
      let file = try ManualFile(at: output.url(ManualFile.name), encoding: encoding)
      if !file.isTemplate { return file }
    }
    let lookAlike = /(?i)manual(\.csv)?\.(csv|tsv|txt|xlsx?|ods|numbers)/
    guard let other = names.sorted().first(where: { $0 != ManualFile.name && $0.wholeMatch(of: lookAlike) != nil })
    else { return nil }
    throw CommandError.usage("the points in \(other) would be ignored; save them as CSV in \(path)")
  }

  /// Writes `manual.csv`, unless something has been entered in it.
  func writeManualFile(_ bytes: [UInt8]) throws {
    // The instructor may have saved the file since it was read.
    if output.exists(ManualFile.name) {
      let current = try output.bytes(of: ManualFile.name)
      guard current != bytes, (try? ManualFile(at: output.url(ManualFile.name)))?.isTemplate == true else { return }
    }
    try Data(bytes).write(to: makeFolder().appending(path: ManualFile.name), options: .atomic)
  }
}
