import Course
import Digest
import Foundation

/// The part of the course that a submission is built with, in memory: code under test may reach files, but not this.
struct CourseCopy: Sendable {
  /// The modules that the suites use, besides the lessons.
  private static let surroundings =
    [
      "Vocabulary", "Bytes", "Holes", "Simulator", "Linearizability", "Checkers", "Playground", "ServerTable",
      "TerminalPlayer", "Schedules", "StoreHistory", "Wire", "SuiteProtocol", "ServerHost", "RemoteServer", "Console",
      "AuditRules",
    ].map(Layout.folder) + ["Tests/LabSuite", "Tests/SafetyScenarios"]

  /// The grader itself.
  private static let grader = ["grader", "Course"].map(Layout.folder)

  /// The files, by their path in the package.
  let files: [String: String]

  /// The course as it is in a checkout, with untouched labs.
  init(of checkout: Checkout) throws {
    var files: [String: String] = [:]
    let lessons = Lesson.all.flatMap {
      [$0.sourceFolder, $0.testFolder, $0.submissionFolder] + $0.modules.map(Layout.folder)
    }
    for folder in Self.surroundings + lessons {
      for path in checkout.files(below: folder)
      where path.hasSuffix(".swift") || path.hasSuffix(PointsTable.fileName) {
        files[path] = try checkout.text(of: path)
      }
    }
    for lesson in Lesson.all {
      let own = try OwnTestFiles(of: lesson, in: checkout)
      // An ambiguous file stays, so that grading stops and asks for its points.
      for path in own.paths where !own.ambiguousPaths.contains(path) { files[path] = nil }
    }
    // Labs are cut out of the solutions: any other file in Labs/ would be built into every submission.
    for lesson in Lesson.all where checkout.exists(lesson.sourceFolder) {
      let readme = "\(lesson.labFolder)/README.md"
      if checkout.exists(readme) { files[readme] = try checkout.text(of: readme) }
      for (path, text) in try LabFiles(lesson: lesson, checkout: checkout).cuts() { files[path] = text }
    }
    files["Package.swift"] = EditedLab.setting(nil, in: try checkout.text(of: "Package.swift"))
    self.files = files
  }

  /// The student's files of a lesson, untouched, as far as they belong to the form in which these files solve it.
  func untouched(_ lesson: Lesson, beside own: [String: String]) -> [String: String] {
    let form = lesson.form(of: own)
    return files.filter { path, _ in
      path.hasPrefix(lesson.labFolder + "/") && path.hasSuffix(".swift")
        && lesson.has(String(path.dropFirst(lesson.labFolder.count + 1)), in: form)
    }
  }

  /// Makes a folder hold this and nothing else besides what these files are replaced with.
  func lay(_ own: [String: String], in package: Checkout) throws {
    let labs = Lesson.all.reduce(into: [:]) { labs, lesson in
      labs.merge(Self.adapting(untouched(lesson, beside: own), to: own)) { $1 }
    }
    let others = files.filter { !$0.key.hasPrefix("Labs/") || !$0.key.hasSuffix(".swift") }
    let wanted = others.merging(labs) { $1 }.merging(own) { $1 }
    // By their bytes: two names of files can be equal as texts, where an umlaut is written in two ways.
    let names = Set(wanted.keys.map { Array($0.utf8) })
    // What is in a folder comes before it. An empty folder is removed too: the folder `Open` alone says that a lab is
    // solved in open form.
    for path in package.entries(in: "").reversed() where !names.contains(Array(path.utf8)) {
      remove(package.url(path).path)
    }
    for (path, text) in wanted { try package.bring(text, to: path) }
  }

  /// Makes a lab's files use a declaration's former name if the submitted file that declares it predates the new name.
  /// A submission that has only some of a lab's files then still compiles with the others.
  private static func adapting(_ lab: [String: String], to own: [String: String]) -> [String: String] {
    let renames = lab.flatMap { path, text in
      text.matches(of: /renamed: "(\w+)"\)\s+public (?:static let|typealias) (\w+)/)
        .filter { own[path]?.contains($0.1) == false }
    }
    return lab.mapValues { text in renames.reduce(text) { $0.replacing($1.1, with: $1.2) } }
  }
}

extension CourseCopy {
  /// A digest of all of it, and of the grader itself.
  func digest(with checkout: Checkout) throws -> String {
    let grader = try Self.grader.flatMap { checkout.files(below: $0) }.map { ($0, try checkout.text(of: $0)) }
    return Self.digest(of: files.merging(grader) { $1 })
  }

  /// A digest of the course without the grader.
  var digest: String { Self.digest(of: files) }

  private static func digest(of files: [String: String]) -> String {
    SHA256.hexadecimal(of: Array(files.sorted { $0.key < $1.key }.map { "\($0)\0\($1)\0" }.joined().utf8))
  }
}
