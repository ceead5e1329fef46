import Console
import Course
import Foundation

/// `lab grade setup`: writes the files that a hosted service needs to grade submissions with this checkout.
struct SetupCommand {
  static let name = "setup"

  private let service: GradingService
  private let folder: String

  init(parsing commandLine: some Sequence<String>) throws {
    let arguments = try Arguments(commandLine, of: "grade setup", help: "swift run lab help grade")
    let services = GradingService.allCases.map(\.rawValue)
    guard arguments.operands.count == 2, let service = GradingService(rawValue: arguments.operands[0]) else {
      throw CommandError.usage(
        "grade setup needs a service (\(services.joined(separator: ", "))) and a folder, as in"
          + " `lab grade setup gradescope autograder`")
    }
    self.service = service
    folder = arguments.operands[1]
  }

  func run(in context: Context) throws {
    let output = Folder(URL(filePath: folder))
    let files = service.files(seedBase: GradingPlan.randomSeedBase())
    if let file = files.first(where: { output.exists($0.path) }) {
      throw CommandError.usage("\(folder)/\(file.path) already exists; remove it, or use a different folder")
    }
    if service == .gradescope { try pack(context.checkout, into: output) }
    for file in files {
      try output.write(file.text, to: file.path)
      guard file.isExecutable else { continue }
      try FileManager.default.setAttributes([.posixPermissions: 0o755], ofItemAtPath: output.url(file.path).path)
    }

    try context.terminal.printLine(
      (files.map { "\(folder)/\($0.path)" } + ["", service.advice]).joined(separator: "\n"))
  }

  /// Archives the course's committed files, with the current rubric and hidden tests, which may be uncommitted.
  private func pack(_ course: Checkout, into output: Folder) throws {
    guard let git = Git(of: course) else {
      throw CommandError.environment("archiving the course needs git on the PATH")
    }
    let scratch = Folder(FileManager.default.temporaryDirectory.appending(path: "setup-\(UUID().uuidString)"))
    defer { try? FileManager.default.removeItem(at: scratch.root) }
    // The private settings need a roster, which the service does not have.
    try scratch.write(course.settings.json() + "\n", to: CourseSettings.file)
    let hidden = Lesson.all.flatMap { course.files(below: $0.testFolder).filter($0.isHiddenTest) }
    let files = [(CourseSettings.file, scratch.url(CourseSettings.file))] + hidden.map { ($0, course.url($0)) }
    let additions = files.flatMap { path, file in
      ["--prefix=\(path.dropLast(file.lastPathComponent.count))", "--add-file=\(file.path)"]
    }
    try output.create()
    let archive = output.url(GradingService.course).standardizedFileURL.path
    _ = try git.requiredOutput(
      of: ["archive", "--format=tar", "--output=\(archive)"] + additions + ["--prefix=", "HEAD"])
  }
}
