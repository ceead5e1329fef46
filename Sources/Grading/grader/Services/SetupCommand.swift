import Console
import Course
import Foundation

/// `lab grade setup`: writes the files that a hosted service needs to grade submissions with this checkout.
struct SetupCommand {
  static let name = "setup"

  private static let rubricAdvice = """
    Marks follow the rubric in \(CourseSettings.file). If your term began without a rubric, set "rubric": null
    there, and repeat this setup.
    """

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
    (self.service, folder) = (service, arguments.operands[1])
  }

  func run(in context: Context) throws {
    let output = Folder(URL(filePath: folder))
    if let file = service.files.first(where: { output.exists($0.path) }) {
      throw CommandError.usage("\(folder)/\(file.path) already exists; remove it, or use a different folder")
    }
    if service == .gradescope { try pack(context.checkout, into: output) }
    for file in service.files {
      try output.write(file.text, to: file.path)
      guard file.isExecutable else { continue }
      try FileManager.default.setAttributes([.posixPermissions: 0o755], ofItemAtPath: output.url(file.path).path)
    }

    try context.terminal.printLine(
      (service.files.map { "\(folder)/\($0.path)" } + ["", service.advice, Self.rubricAdvice]).joined(separator: "\n"))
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

/// A service that grades submissions.
enum GradingService: String, CaseIterable {
  case gradescope, github, gitlab

  struct File {
    let path: String
    let text: String
    var isExecutable = false
  }

  /// The name of the course archive, for a service that has no checkout.
  static let course = "course.tar"

  var files: [File] {
    switch self {
    case .gradescope:
      [
        File(path: "setup.sh", text: Gradescope.setup, isExecutable: true),
        File(path: "run_autograder", text: Gradescope.autograder, isExecutable: true),
      ]
    case .github: [File(path: ".github/workflows/grade.yml", text: GradingWorkflow.github)]
    case .gitlab: [File(path: ".gitlab-ci.yml", text: GradingWorkflow.gitlab)]
    }
  }

  /// The remaining manual steps.
  var advice: String {
    switch self {
    case .gradescope:
      """
      Set the labs and the seed at the top of run_autograder. Then zip the files, and upload the archive as your
      assignment's autograder:
        zip -j autograder.zip setup.sh run_autograder \(Self.course)
      In the assignment's settings, give the container at least 3 GB of memory and 2 CPUs, and set the autograder
      timeout to 40 minutes. The tests alone may use 2 GB. Marks are scaled to the assignment's points.
      Students see no mark until the due date, unless you change `visibility` in run_autograder.
      \(Self.course) contains your last commit, with the current rubric and hidden tests, but no other edits.
      """
    case .github, .gitlab:
      """
      Set LABS, SEED_BASE and POINTS in this file. Then add it to a private repository that contains the course, with
      the submissions in submissions/. Commit your settings and any hidden tests too, and start the run from the
      service's website. Four parallel jobs grade the class, and a fifth merges their results, even if some fail.
      """
    }
  }
}
