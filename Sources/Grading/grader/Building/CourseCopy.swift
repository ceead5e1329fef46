import Course
import Foundation

/// The part of the course that a submission is built with, in memory: code under test may reach files, but not this.
struct CourseCopy: Sendable {
  /// The modules that the suites use, besides the lessons.
  static let sharedFolders =
    [
      "Vocabulary", "Bytes", "Holes", "Simulator", "Linearizability", "Checkers", "Playground", "ServerTable",
      "TerminalPlayer", "Schedules", "StoreHistory", "Wire", "SuiteProtocol", "ServerHost", "RemoteServer", "Console",
      "AuditRules", "Properties",
    ].map(Layout.folder) + ["Tests/LabSuite", "Tests/SafetyScenarios"]

  /// The lessons that are graded.
  let lessons: [Lesson]
  /// The files, by their path in the package.
  let files: [String: String]
  /// A digest of the exact files.
  let digest: String
  private let folders: [String]

  /// Copies what these lessons need from a checkout, with untouched labs. Other lessons may be in any state.
  init(of checkout: Checkout, for lessons: [Lesson] = Lesson.all) throws {
    var files: [String: String] = [:]
    self.lessons = lessons
    folders =
      Self.sharedFolders + lessons.flatMap { [$0.testFolder, $0.submissionFolder] }
      + lessons.withPrerequisites.flatMap { [$0.sourceFolder] + $0.modules.map(Layout.folder) }
    for folder in folders {
      for path in checkout.files(below: folder)
      where path.hasSuffix(".swift") || path.hasSuffix(PointsTable.fileName) {
        files[path] = try checkout.text(of: path)
      }
    }
    for lesson in lessons {
      let own = try OwnTestFiles(of: lesson, in: checkout)
      // An ambiguous file stays, so that grading stops and asks for its points.
      for path in own.paths where !own.ambiguousPaths.contains(path) { files[path] = nil }
    }
    // Labs are cut out of the solutions: any other file in Labs/ would be built into every submission.
    for lesson in lessons.withPrerequisites where checkout.exists(lesson.sourceFolder) {
      for (path, text) in try LabFiles(lesson: lesson, checkout: checkout).starterFiles() { files[path] = text }
    }
    files["Package.swift"] = EditedLab.setting(nil, in: try checkout.text(of: "Package.swift"))
    self.files = files
    digest = Self.digest(of: files)
  }

  /// The student's files of a lesson, untouched, as far as they belong to the form in which these files solve it.
  func starterFiles(_ lesson: Lesson, beside submittedFiles: [String: String]) -> [String: String] {
    let form = lesson.form(of: submittedFiles)
    return files.filter { path, _ in
      path.hasPrefix(lesson.labFolder + "/") && path.hasSuffix(".swift")
        && lesson.has(String(path.dropFirst(lesson.labFolder.count + 1)), in: form)
    }
  }

  /// Whether the submitted files of a lab differ from those that students receive.
  func hasWork(in submittedFiles: [String: String], of lesson: Lesson) -> Bool {
    submittedFiles.contains { path, text in text != files[path] && !lesson.isPlaceholder(text) }
  }

  /// The submitted files of some labs, and the starter files in place of those that are missing.
  func addingStarterFiles(_ submittedFiles: [String: String], of lessons: [Lesson]) -> [String: String] {
    lessons.reduce(into: submittedFiles) { files, lesson in
      files.merge(starterFiles(lesson, beside: submittedFiles)) { submitted, _ in submitted }
    }
  }

  /// The reference solutions of some labs, with the paths of a submission.
  func solutions(of lessons: [Lesson]) -> [String: String] {
    lessons.reduce(into: [:]) { solutions, lesson in
      for (path, text) in files where path.hasPrefix(lesson.sourceFolder + "/") {
        solutions[lesson.labFolder + path.dropFirst(lesson.sourceFolder.count)] = text
      }
    }
  }

  /// Updates a package to match this copy. The files of other lessons stay, so that their builds remain current.
  func install(in package: Checkout) throws {
    for path in folders.flatMap(package.files(below:)) where files[path] == nil {
      try FileManager.default.removeItem(at: package.url(path))
    }
    for (path, text) in files where !path.hasPrefix("Labs/") { try package.writeIfChanged(text, to: path) }
  }
}
