import Console
import Foundation

/// The files that the course wrote into a student repository. An update uses the record to detect edited files, and
/// `lab reset` uses it to work without git.
package struct HandoutRecord: Codable, Equatable {
  package static let file = ".handout.json"

  package var courseVersion = CourseVersion.current
  /// For each path, the checksums of its unedited contents, separated by spaces. A hidden server has two: one for the
  /// placeholder and one for the server.
  package var files: [String: String]
  /// The original Swift files in `Labs/`. JSON stores them in Base64, so a search of the repository does not show them.
  package var labs: [String: Data]

  package init(files: [String: String], labs: [String: Data]) {
    self.files = files
    self.labs = labs
  }

  /// Reads a student repository's record; nil if it has none.
  package init?(in checkout: Checkout, at path: String = Self.file) throws {
    guard checkout.exists(path) else { return nil }
    let data = Data(try checkout.bytes(of: path))
    try CourseVersion.rejectNewer(data, named: checkout.url(path).path)
    guard let record = try? JSONDecoder().decode(Self.self, from: data) else {
      throw CommandError.environment("\(checkout.url(path).path) is damaged; restore it from git or from the download")
    }
    self = record
  }

  /// The original Swift files of a lab, by their paths.
  package func originals(of lesson: Lesson) -> [String: String] {
    labs.filter { $0.key.hasPrefix(lesson.labFolder + "/") }.mapValues { String(decoding: $0, as: UTF8.self) }
  }
}
