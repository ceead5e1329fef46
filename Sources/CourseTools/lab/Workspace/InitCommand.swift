import Console
import Course
import Foundation

/// `lab init`: creates a student's workspace. It is the only command that runs outside a checkout.
struct InitCommand: Equatable {
  static let name = "init"
  static let example = "init DIR …"
  static let purpose = "create a workspace from a git URL, a folder or an archive"

  let folder: String
  let source: String

  /// Creates the workspace. If anything fails, the folder is left as it was.
  func run(on terminal: Terminal) throws {
    let source = try CourseSource(source)
    let destination = URL(filePath: folder).resolvingSymlinksInPath()
    try requireEmpty(destination)
    let staging = try Folder(FileManager.default.temporaryDirectory).makeFolder("lab-init-\(UUID().uuidString)")
    defer { try? FileManager.default.removeItem(at: staging) }
    let course = try source.fetch(into: staging, on: terminal)
    try move(course, to: destination)
    let workspace = Checkout(root: destination)
    // Version 2 kept a solution in a folder without a number.
    let assigned = Lesson.all.filter { workspace.assigns($0) && !workspace.exists("Sources/\($0.name)") }
    let first = assigned.first ?? Lesson.all[0]
    try terminal.printLine(
      """
      Created a workspace in \(folder). Change to that folder, then run:

        lab start \(first.number)
        lab test \(first.number)

      `lab` and `swift run lab` take the same commands there.
      """)
  }

  private func requireEmpty(_ destination: URL) throws {
    guard FileManager.default.fileExists(atPath: destination.path) else { return }
    guard (try? FileManager.default.contentsOfDirectory(atPath: destination.path))?.isEmpty == true else {
      throw CommandError.usage("\(folder) already exists and is not an empty folder; choose another name")
    }
  }

  /// Moves the entries one by one, because the destination may be the shell's current folder.
  private func move(_ course: Checkout, to destination: URL) throws {
    let files = FileManager.default
    let isNew = !files.fileExists(atPath: destination.path)
    try Folder(destination).create()
    let names = try files.contentsOfDirectory(atPath: course.root.path)
    do {
      for name in names { try files.moveItem(at: course.url(name), to: destination.appending(path: name)) }
    } catch {
      for url in isNew ? [destination] : names.map({ destination.appending(path: $0) }) {
        try? files.removeItem(at: url)
      }
      throw CommandError.environment("cannot write \(folder): \(error.localizedDescription)")
    }
  }
}

extension InitCommand {
  init(parsing rawArguments: ArraySlice<String>) throws {
    let arguments = try Arguments(rawArguments, of: Self.name, values: ["--from"], help: "lab help init")
    try arguments.rejectOperands(after: 1)
    guard let folder = arguments.operands.first, !folder.isEmpty, let source = arguments.text("--from") else {
      throw CommandError.usage("init needs a new folder and the course, as in `lab init raft --from RaftLabs.zip`")
    }
    self.init(folder: folder, source: source)
  }

  static let help = """
    swift run lab init DIR --from SOURCE

    Creates a workspace for the course in DIR, which must be new or empty. An installed `lab` can run this in any folder.

    SOURCE is the course, or a student repository from your instructor, in one of these forms:

      a git URL        the repository is cloned
      a folder         the folder is cloned if it is a git repository, and copied otherwise
      an archive       the archive is extracted: .zip (requires unzip), .tar, .tar.gz or .tgz

    Build products and progress are left out. A copy or an archive becomes a new git repository, from which `lab reset`
    restores the original files.

    Examples:
      lab init raft --from https://example.org/raft-course.git
      lab init raft --from RaftLabs.zip
      swift run lab init ../raft --from .
    """
}
