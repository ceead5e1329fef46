import Console
import Course
import Foundation

/// A page of annotated code: the files of one folder, in reading order.
struct SourcePage {
  let name: String
  let title: String
  let folder: String
  let files: [AnnotatedFile]
  /// The lesson that the code belongs to, if any.
  let lesson: Lesson?
  let isTestSuite: Bool
  /// The comment that introduces the module, if it has one.
  let overview: ModuleOverview?

  /// The paths that are shown first, ahead of the alphabetical order.
  private static let leadingPaths = [
    "/Servers/RaftServer", "/Servers/Effect", "/Servers/", "/Cluster/", "/Messages/", "/Logs/",
  ]

  init(
    name: String, title: String, folder: String, lesson: Lesson? = nil, isTestSuite: Bool = false, in checkout: Checkout
  ) throws {
    self.name = name
    self.title = title
    self.folder = folder
    self.lesson = lesson
    self.isTestSuite = isTestSuite
    let own = try checkout.sources(in: folder).filter { lesson?.isHiddenTest($0.path) != true }
    let all = try (own + (isTestSuite ? Self.sharedScenarios(calledIn: own.map(\.text), in: checkout) : []))
      .map { AnnotatedFile(path: $0.path, text: $0.text) }
    overview = isTestSuite ? nil : all.lazy.compactMap(ModuleOverview.init).first
    let leading = overview?.firstFiles ?? []
    func sortKey(of file: AnnotatedFile) -> (Int, Int, Int, String) {
      let suite = isTestSuite ? lesson?.index(ofSuite: String(file.name.prefix { $0 != "." })) : nil
      let group = Self.leadingPaths.firstIndex { file.path.contains($0) }
      return (suite ?? leading.firstIndex(of: file.name) ?? .max, file.firstHole, group ?? .max, file.path)
    }
    files = all.sorted { sortKey(of: $0) < sortKey(of: $1) }
  }

  /// Returns the files outside a lesson's test folder that have the scenarios which its tests call.
  private static func sharedScenarios(calledIn tests: [String], in checkout: Checkout) throws -> [(
    path: String, text: String
  )] {
    let names = Set(
      tests.flatMap { $0.components(separatedBy: " scenarios.").dropFirst() }.map {
        $0.prefix { $0.isLetter || $0.isNumber }
      })
    return try ["Tests/LabSuite", "Tests/SafetyScenarios"].flatMap { try checkout.sources(in: $0) }.filter { file in
      file.path.contains("/Scenarios+") && names.contains { file.text.containsBytes("func \($0)(") }
    }
  }

  func address(of file: AnnotatedFile) -> String { "\(name)#\(file.anchor)" }

  func address(of passage: AnnotatedFile.Passage, in file: AnnotatedFile) -> String {
    "\(name)#\(file.anchor(of: passage))"
  }
}

extension AnnotatedFile {
  /// The number of the file's first hole. It orders the files that are not in the overview's reading order.
  fileprivate var firstHole: Int {
    passages.flatMap(\.holes).compactMap { Int($0.number.split(separator: ".").last ?? "") }.min() ?? .max
  }

  var anchor: String { path.anchor }
  func anchor(of passage: Passage) -> String { "\(anchor)-\(passage.line)" }
}
