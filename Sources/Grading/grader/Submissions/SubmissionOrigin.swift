import Console
import Course
import Foundation

/// The course that a submission claims to come from, and the results that it claims to have had there. Students can
/// edit the claims, so they never change the rules for one member of a class.
struct SubmissionOrigin: Equatable {
  /// The list of contents that `lab submit` puts into its archives.
  static let manifest = "submission.json"

  let version: CourseVersion
  /// Whether the student saw points instead of marks. An archive of version 4 does not record this.
  let lacksRubric: Bool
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
    let hasRubric: Bool?
    let lessons: [Int]?
  }

  /// The part of the record that is ignored if it is damaged.
  private struct Results: Decodable {
    let results: [ShownResult]?
    let rubric: Rubric?
    let swift: CompilerVersion?
  }

  /// Whether the contents of a manifest hide what `lab submit` showed. A newer version may have changed its format.
  static func isDamaged(_ manifest: Data) -> Bool {
    let version = CourseVersion(recordedIn: manifest) ?? .current
    return version <= .current && (try? JSONDecoder().decode(Results.self, from: manifest)) == nil
  }

  /// Reads the outermost record of an archive or a repository; nil if the submission has only lab files.
  init?(among files: [(path: SubmittedPath, entry: Archive.Entry)]) {
    func contents(of path: [String]) -> Data? {
      try? files.first { $0.path.components == path }.map { Data(try $0.entry.contents()) }
    }

    // A whole repository may contain other records, as test data.
    let records = [Self.manifest, "Package.swift"]
      .flatMap { name in files.map(\.path).filter { $0.name == name && !$0.components.contains("Tests") } }
    guard let path = records.min(by: { $0.components.count < $1.components.count }),
      let data = contents(of: path.components)
    else { return nil }

    let text = String(decoding: data, as: UTF8.self)
    let record = try? JSONDecoder().decode(Record.self, from: data)
    // Versions 1 and 2 record only the name of the course, so both count as version 2.
    let isCourse = record?.course == "RaftLabs" || text.contains(#"name: "RaftLabs""#)
    let statedVersion = CourseVersion(recordedIn: data) ?? CourseVersion(declaredIn: text)
    guard let version = statedVersion ?? (isCourse ? .second : nil) else { return nil }

    var hasRubric = record?.hasRubric
    // Only in a whole repository does a missing settings file mean anything.
    if files.contains(where: { $0.path.folder == path.folder + ["Tests", "LabSuite"] }) {
      let settings = contents(of: path.folder + CourseSettings.file.components(separatedBy: "/")) ?? Data("{}".utf8)
      let document = try? SettingsValue(parsing: String(decoding: settings, as: UTF8.self))
      hasRubric = document.map { $0.withoutNulls["rubric"] != nil }
    }
    let shown = try? JSONDecoder().decode(Results.self, from: data)
    self.init(
      version: version, lacksRubric: version < .firstWithRubrics || hasRubric == false, lessons: record?.lessons ?? [],
      results: shown?.results ?? [], rubric: shown?.rubric, swift: shown?.swift)
  }
}
