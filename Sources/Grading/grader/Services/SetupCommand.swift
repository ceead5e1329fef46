import Console
import Course
import Foundation

/// `lab grade setup`: the files by which a service grades submissions with this checkout.
struct SetupCommand {
  static let name = "setup"

  private let service: GradingService
  private let folder: String

  init(parsing words: some Sequence<String>) throws {
    let arguments = try Arguments(words, of: "grade setup", help: "swift run lab help grade")
    let services = GradingService.allCases.map(\.rawValue)
    guard arguments.operands.count == 2, let service = GradingService(rawValue: arguments.operands[0]) else {
      throw CommandError.usage(
        "grade setup needs a service (\(services.joined(separator: ", "))) and a folder, as in"
          + " `lab grade setup gradescope autograder`")
    }
    (self.service, folder) = (service, arguments.operands[1])
  }

  func run(in context: Context) throws {
    let output = Checkout(root: URL(filePath: folder))
    for file in service.files {
      guard !output.exists(file.path) else {
        throw CommandError.usage("\(folder)/\(file.path) is there already; remove it, or take another folder")
      }
      try output.write(file.text, to: file.path)
      guard file.isProgram else { continue }
      try FileManager.default.setAttributes([.posixPermissions: 0o755], ofItemAtPath: output.url(file.path).path)
    }
    if service == .gradescope { try pack(context.checkout, into: output) }
    try context.terminal.say(
      (service.files.map { "\(folder)/\($0.path)" } + ["", service.advice]).joined(separator: "\n"))
  }

  /// Puts the course, as git keeps it, beside the files of the service.
  private func pack(_ course: Checkout, into output: Checkout) throws {
    let archive = output.url(GradingService.course).standardizedFileURL.path
    guard try Git(of: course)?.text(answering: ["archive", "--format=tar", "--output=\(archive)", "HEAD"]) != nil else {
      throw CommandError.environment(
        "git does not know this checkout, so it cannot be packed; clone the course, and try again")
    }
  }
}

/// A service that grades submissions.
enum GradingService: String, CaseIterable {
  case gradescope, github, gitlab

  struct File {
    let path: String
    let text: String
    var isProgram = false
  }

  /// The archive of the course, for a service that has no checkout of it.
  static let course = "course.tar"

  var files: [File] {
    switch self {
    case .gradescope:
      [
        File(path: "setup.sh", text: Gradescope.setup, isProgram: true),
        File(path: "run_autograder", text: Gradescope.autograder, isProgram: true),
      ]
    case .github: [File(path: ".github/workflows/grade.yml", text: GradingWorkflow.github)]
    case .gitlab: [File(path: ".gitlab-ci.yml", text: GradingWorkflow.gitlab)]
    }
  }

  /// What is left to do.
  var advice: String {
    switch self {
    case .gradescope:
      """
      Choose the labs and the seeds at the top of run_autograder. Then pack the files, and upload the archive as the
      autograder of your assignment:
        zip -j autograder.zip setup.sh run_autograder \(Self.course)
      In the assignment's settings, give the container at least 3 GB of memory and 2 CPUs, and set the autograder
      timeout to 40 minutes. The tests alone may use 2 GB. Scores are scaled to the assignment's points.
      """
    case .github, .gitlab:
      """
      Put this into a private repository that holds the course, and the submissions in submissions/. Every push grades
      them on four machines, and one more merges the grades. Set LABS, SEED_BASE and the assignment's POINTS in it.
      """
    }
  }
}
