import Console
import Course
import Foundation

/// The contents of a student repository, assembled in memory before any file is written.
struct Handout: Equatable {
  /// A file and its path in the repository.
  struct File: Equatable {
    let path: String
    let text: String
  }

  let selection: LabSelection
  /// The files, sorted by path.
  let files: [File]
  /// The labs' Swift files, keyed by path, before any server is replaced with a placeholder.
  let starterFiles: [String: String]
  let settings: CourseSettings

  /// Assembles a student repository from the course. A lesson's server is hidden if the lesson is in `hidden` or builds
  /// on a lesson that students solve.
  init(
    of course: Checkout, selection: LabSelection, hidden: [Lesson] = [],
    settings: CourseSettings = CourseSettings(), omitting privateFile: URL? = nil
  ) throws {
    var starterFiles: [String: String] = [:]
    var files = try selection.lessons.flatMap { lesson in
      try LabFiles(lesson: lesson, checkout: course).starterFiles().flatMap { path, text in
        starterFiles[path] = text
        let isHidden = lesson.prerequisites.contains(where: selection.assigned.contains) || hidden.contains(lesson)
        return isHidden ? Self.hiding(path, text, of: lesson, in: course) : [File(path: path, text: text)]
      }
    }
    for path in try course.courseFiles().filter(Contents(selection: selection, settings: settings).includes)
    where course.url(path).standardized != privateFile?.standardized {
      let text = try course.text(of: path)
      files.append(File(path: path, text: path == Self.manifestPath ? Self.manifest(text, selection) : text))
    }
    files.append(File(path: "README.md", text: HandoutReadme(selection: selection, settings: settings).text))
    files.append(File(path: ClassroomWorkflow.path, text: ClassroomWorkflow.text))
    files += selection.lessons.map { File(path: $0.answers, text: WrittenQuestions(of: $0, in: course).template) }
    files.append(File(path: CourseSettings.file, text: try settings.json() + "\n"))
    self.selection = selection
    self.starterFiles = starterFiles
    self.settings = settings
    self.files = Self.unlinkingWithheldFiles(in: files).sorted { $0.path < $1.path }
    for lesson in selection.lessons { try requireListedTests(of: lesson, in: course) }
  }

  /// Refuses a points table that lists a test from an untracked file, because the students' `lab test` would stop.
  private func requireListedTests(of lesson: Lesson, in course: Checkout) throws {
    let table = try course.pointsTable(of: lesson)
    let paths = Set(files.map(\.path))
    for (path, text) in try course.sources(in: lesson.testFolder) where !paths.contains(path) {
      let tests = Declaration.all(in: text).compactMap(\.testName)
      let listed = table.names.first { tests.contains($0) && !table.hidden.contains($0) }
      guard let listed else { continue }
      throw CommandError.failed(
        "the students' \(PointsTable.fileName) would list \(listed), but they would not receive \(path). Either add that"
          + " file to git, or keep it in \(lesson.testFolder)/Hidden and list its tests in a \(PointsTable.fileName) there"
      )
    }
  }

  /// Replaces each Markdown link to a file that students do not receive with its label and a remark.
  private static func unlinkingWithheldFiles(in files: [File]) -> [File] {
    let paths = Set(files.map(\.path))
    return files.map { file in
      guard file.path.hasSuffix(".md") else { return file }
      let broken = MarkdownLink.all(in: file.text, at: file.path).filter { link in
        !paths.contains(link.path) && !paths.contains { $0.hasPrefix(link.path + "/") }
      }
      let text = broken.reduce(file.text) { $0.replacing($1.source, with: "\($1.label) (link omitted)") }
      return File(path: file.path, text: text)
    }
  }

  /// Returns a placeholder and a hidden copy for a lesson's server file, and any other file unchanged. A later lesson's
  /// server contains the answers to earlier labs, so it stays hidden until the student starts that lesson.
  private static func hiding(_ path: String, _ text: String, of lesson: Lesson, in course: Checkout) -> [File] {
    guard let placeholder = course.placeholder(path, of: lesson) else { return [File(path: path, text: text)] }
    return [File(path: path, text: placeholder), File(lesson.encodedFile(path, text))]
  }

  static let manifestPath = "Package.swift"
  /// The record to use for version 2 repositories, which have none. It lists every file that they could contain.
  static let legacyRecord = "Notes/reference/handout-2.json"

  /// Writes the included solutions and labs into the manifest's `handout` line. SwiftPM caches a manifest by its text,
  /// so it detects new folders only if this line changes.
  static func manifest(_ text: String, _ selection: LabSelection) -> String {
    EditedLab.setting(nil, in: text).replacing(/(let handout: .* = ).*/) {
      "\($0.1)(solutions: \(selection.solutions.map(\.number)), labs: \(selection.lessons.map(\.number)))"
    }
  }

  /// Returns the checksum that an update uses to detect edits to a file. Settings in the manifest are ignored.
  static func checksum(of text: String, at path: String) -> String {
    var settings: some RegexComponent { /\nlet (mine:[^\]]*|editing:|handout:|lessons = 1\.\.\.).*/ }
    let text = path == manifestPath ? text.replacing(settings, with: "") : text
    return String(CRC32.of(Array(text.utf8)), radix: 16)
  }

  var record: HandoutRecord {
    let checksums = files.map { file in
      let texts = Set([file.text, starterFiles[file.path] ?? file.text])
      return (file.path, texts.map { Self.checksum(of: $0, at: file.path) }.sorted().joined(separator: " "))
    }
    return HandoutRecord(
      files: Dictionary(uniqueKeysWithValues: checksums),
      labs: Dictionary(uniqueKeysWithValues: labs.map { ($0.path, Data($0.text.utf8)) }))
  }

  /// The lessons whose solutions are included.
  var given: [Lesson] { selection.solutions }

  /// The lessons that students solve themselves.
  var withheld: [Lesson] { selection.assigned }

  /// The Swift files in `Labs/`, which students edit.
  var labs: [File] { files.filter { $0.path.hasPrefix("Labs/") && $0.path.hasSuffix(".swift") } }

  /// The number of holes that students must fill in.
  var holes: Int {
    labs.filter { file in withheld.contains { file.path.hasPrefix($0.labFolder + "/") } }
      .reduce(0) { $0 + OpenHole.holes(in: $1.text, of: $1.path).count }
  }
}

extension Handout.File {
  init(_ file: (path: String, text: String)) { self.init(path: file.path, text: file.text) }
}

extension Lesson {
  /// Returns whether a course file belongs only to this lesson.
  func owns(_ path: String) -> Bool {
    [labFolder, testFolder, emptyServerFolder].contains { path.hasPrefix($0 + "/") }
      || [note, hints, searchPresets].contains(path)
      || [ScenarioFile.folder, ScenarioFile.recordingFolder, Lesson.figureFolder].contains {
        path.hasPrefix("\($0)/\(number)-")
      }
  }
}
