import Console
import Course
import Foundation

/// A student repository in its state before an update.
///
/// Paths are those of the current layout, even if the repository still has an older one.
struct ExistingHandout {
  let repository: Checkout
  let selection: LabSelection
  /// The lessons that were handed out with a hidden server.
  let hidden: [Lesson]
  /// The checksums of what the course wrote, by path.
  let checksums: [String: Set<String>]
  /// Where each file that has to move is now, by its new path.
  private let oldPaths: [String: String]

  /// Refuses a folder that is not a handout, or whose version cannot be updated.
  init(_ repository: Checkout, named name: String, course: Checkout) throws {
    let hasAuthorTools = ["Sources/author", Layout.folder(of: "author"), "Tests/Zoo"].contains(where: repository.exists)
    guard repository.exists(Handout.manifestPath), repository.exists("Labs"), !hasAuthorTools,
      let version = repository.courseVersion
    else { throw CommandError.usage("\(name) is not a student repository; to create one, omit --update") }
    let record = try Self.record(of: repository, named: name, version: version, course: course)
    let move = { Layout.path(of: $0, from: version) }
    let files = ["Sources", "Notes"].flatMap { folder in repository.entries(in: folder).map { "\(folder)/\($0)" } }
      .filter { repository.exists($0) && !repository.isFolder($0) }
    // Only a file of the course shows that a solution was handed out. An instructor's own file in its folder does not.
    let handedOut = files.filter { record.files[$0] != nil }.map(move)
    let solved = Lesson.all.filter { lesson in handedOut.contains { $0.hasPrefix(lesson.sourceFolder + "/") } }
    // A deleted lab is restored if the course wrote it and a later one is still there.
    let present = Lesson.all.reversed().drop { !repository.hasLab($0) }.filter { lesson in
      repository.hasLab(lesson) || record.files.keys.contains { $0.hasPrefix(lesson.labFolder + "/") }
    }
    let absent = Lesson.all.filter { !repository.hasLab($0) }

    self.repository = repository
    selection = LabSelection(lessons: present, solutions: solved.filter { $0.stack.allSatisfy(solved.contains) })
    hidden = Lesson.all.filter { repository.exists($0.hiddenFolder) }
    checksums = record.files.reduce(into: [:]) { checksums, file in
      let path = move(file.key)
      if !absent.contains(where: { $0.owns(path) }) {
        checksums[path] = Set(file.value.split(separator: " ").map(String.init))
      }
    }
    oldPaths = files.reduce(into: [:]) { paths, old in
      if !repository.exists(move(old)) { paths[move(old)] = old }
    }
  }

  private static func record(
    of repository: Checkout, named name: String, version: CourseVersion, course: Checkout
  ) throws -> HandoutRecord {
    guard version <= .current else { throw CommandError.environment(version.tooNewMessage(of: name)) }
    guard version != .first else {
      throw CommandError.failed(
        """
        \(name) was created by version 1 and cannot be updated. Its labs have different files and holes,
        so students' work cannot be migrated automatically. Nothing was changed. Either:
          - finish the term with it, and grade its submissions with version 6 (see Notes/CHANGELOG.md); or
          - make a new handout with `swift run lab handout NEW-DIR`, and have students move their code into its holes
        """)
    }
    let checkout = version == .second ? course : repository
    let path = version == .second ? Handout.legacyRecord : HandoutRecord.file
    guard let record = try HandoutRecord(in: checkout, at: path) else {
      throw CommandError.environment(
        "\(checkout.url(path).path) is missing, so edited files cannot be recognized; restore it from git")
    }
    return record
  }

  /// The rules of the term in progress.
  func settings(checkedAgainst course: Checkout) throws -> CourseSettings {
    let file = CourseSettings.file
    if repository.exists(file) { return try CourseSettings(reading: repository.url(file), in: course) }
    guard checksums[file] != nil else { return CourseSettings() }
    throw CommandError.failed("\(repository.url(file).path) is missing; restore it from git, or pass --settings")
  }

  /// Versions before 7 could hand out a repository without a rubric. An update gives it the course's.
  var hasRubric: Bool {
    (try? SettingsValue(parsing: CourseSettings.text(of: repository.url(CourseSettings.file))))?["rubric"] != nil
  }

  /// The new paths of the files that have to move.
  var movingPaths: some Sequence<String> { oldPaths.keys }

  /// Where a file is now; nil if the repository does not have it.
  func location(of path: String) -> String? { oldPaths[path] ?? (repository.exists(path) ? path : nil) }

  /// The symbolic link that a path is or leads through, if there is one.
  func link(in path: String) -> String? {
    let parts = path.split(separator: "/")
    return parts.indices.map { parts[...$0].joined(separator: "/") }.first {
      (try? FileManager.default.destinationOfSymbolicLink(atPath: repository.url($0).path)) != nil
    }
  }

  /// The text of a file; nil if it is missing or is not text.
  func text(of path: String) -> String? { location(of: path).flatMap { try? repository.text(of: $0) } }

  /// Whether the course has written this text to the path before.
  func isOriginal(_ text: String?, at path: String) -> Bool {
    text.map { checksums[path]?.contains(Handout.checksum(of: $0, at: path)) == true } ?? false
  }
}
