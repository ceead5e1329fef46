import Console
import Course
import Foundation

/// The course that a submission claims to come from, and the results that it claims to have had there. Students can
/// edit the claims, so they never change the rules for one member of a class.
struct SubmissionOrigin: Equatable {
  /// The list of contents that `lab submit` puts into its archives.
  static let manifest = "submission.json"

  let version: CourseVersion
  /// The labs that the student asked `lab submit` to pack; empty for a repository.
  var lessons: [Int] = []
  /// What `lab submit` showed, and the rubric and the compiler behind it. Archives before version 6 have none.
  var results: [ShownResult] = []
  var rubric: Rubric?
  var swift: CompilerVersion?
}

extension SubmissionOrigin {
  private struct Record: Decodable {
    let course: String?
    let lessons: [Int]?
    let results: [ShownResult]?
    let rubric: Rubric?
    let swift: CompilerVersion?
  }

  /// Reads the outermost record of an archive or a repository; nil if the submission has only lab files.
  init?(among files: [(path: SubmittedPath, entry: Archive.Entry)]) {
    // A whole repository may contain other records, as test data.
    let records = [Self.manifest, "Package.swift"]
      .flatMap { name in files.filter { $0.path.name == name && !$0.path.components.contains("Tests") } }
    guard let file = records.min(by: { $0.path.components.count < $1.path.components.count }),
      let data = try? Data(file.entry.contents())
    else { return nil }

    let text = String(decoding: data, as: UTF8.self)
    let record = try? JSONDecoder().decode(Record.self, from: data)
    // Versions 1 and 2 record only the name of the course, so both count as version 2.
    let isCourse = record?.course == "RaftLabs" || text.contains(#"name: "RaftLabs""#)
    let statedVersion = CourseVersion(recordedIn: data) ?? CourseVersion(declaredIn: text)
    guard let version = statedVersion ?? (isCourse ? .second : nil) else { return nil }

    self.init(
      version: version, lessons: record?.lessons ?? [], results: record?.results ?? [], rubric: record?.rubric,
      swift: record?.swift)
  }
}
