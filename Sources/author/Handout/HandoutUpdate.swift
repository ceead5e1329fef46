import Console
import Course

/// What `lab handout --update` has added to a repository in which students work: files that were not there. Of those
/// that were there it changes one line, the number of lessons in the package.
struct HandoutUpdate: Encodable {
  let folder: String
  /// The files, in the order of their paths.
  let added: [String]
  /// The lessons that are new.
  let lessons: [Int]
  /// The lessons whose solutions are new.
  let solutions: [Int]

  init(of repository: Checkout, with handout: Handout) throws {
    let former = Lesson.all.filter(repository.holds)
    solutions = handout.given.filter { !repository.exists($0.sourceFolder) }.map(\.number)
    // Where a lab's folder is there, a file that is missing was removed by a student.
    let new = handout.files.filter { file in
      !repository.exists(file.path) && !former.contains { file.path.hasPrefix($0.labFolder + "/") }
        && !Self.extendsModule(file.path, of: repository)
    }
    for file in new { try repository.write(file.text, to: file.path) }
    let package = try repository.text(of: Handout.package)
    let changed = Handout.package(for: max(handout.last, former.last?.number ?? 0), package)
    if changed != package { try repository.write(changed, to: Handout.package) }
    folder = repository.root.path
    added = new.map(\.path)
    lessons = Lesson.all.filter { repository.holds($0) && !former.contains($0) }.map(\.number)
  }

  /// Whether a file belongs to a module that the repository already has. If the repository comes from an earlier
  /// release, a new file would not compile with the module's other files.
  private static func extendsModule(_ path: String, of repository: Checkout) -> Bool {
    let folders = path.split(separator: "/").prefix(2)
    guard path.hasSuffix(".swift"), folders.first != "Labs", folders.last != "EmptyServers" else { return false }
    return repository.isFolder(folders.joined(separator: "/"))
  }

  /// The words for a person.
  var text: String {
    guard !added.isEmpty else { return "Nothing is new: \(folder) holds all of it." }
    let news = lessons.map { "lesson \($0)" } + solutions.map { "the solution of lesson \($0)" }
    return """
      Added \(counted(added.count, "file")) to \(folder)\(news.isEmpty ? "" : ", with \(listed(news))").
      No file of the students was changed.

      Next: commit the new files there, and push them.
      """
  }
}
