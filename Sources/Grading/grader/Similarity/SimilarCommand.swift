import Console
import Course
import Foundation

/// `lab grade similar`: lists groups of similar submissions. A match is a reason to review them, not proof of copying,
/// because there are few ways to write a short function.
struct SimilarCommand {
  static let name = "similar"

  private let submissions: [String]
  private let labs: [Lesson]
  private let format: OutputFormat

  init(parsing commandLine: some Sequence<String>) throws {
    let arguments = try Arguments(
      commandLine, of: "grade similar", values: ["--labs", "--format"], help: "swift run lab help grade")
    guard !arguments.operands.isEmpty else {
      throw CommandError.usage("grade similar needs submissions, as in `lab grade similar submissions`")
    }
    submissions = arguments.operands
    labs = try arguments.text("--labs").map(Lesson.list) ?? Lesson.all
    format = try arguments.format()
  }

  func run(in context: Context) throws {
    let scratch = FileManager.default.temporaryDirectory.appending(path: "downloads-\(UUID().uuidString)")
    defer { try? FileManager.default.removeItem(at: scratch) }
    let entries = try SubmissionList(submissions, output: "", scratch: scratch).entries
    let all = try entries.map { try Submission(at: $0.url, and: $0.otherFiles, of: context.checkout) }
    let pairs = try labs.map { lab in
      let submitted = zip(entries, all).map { (name: $0.name, files: $1.files(of: lab)) }.filter { !$0.files.isEmpty }
      return submitted.isEmpty ? [] : try LabSimilarity(of: lab, in: context.checkout, submissions: submitted).pairs()
    }
    let shown = pairs.flatMap(SimilarGroup.all).map(\.description)
    let text =
      shown.isEmpty
      ? "Found no unusually similar pairs among \(counted(entries.count, "submission"))."
      : (["Similar submissions to review (similarity alone does not prove copying):"] + shown).joined(separator: "\n")
    try context.show(
      format, text: text, document: pairs.joined().sorted { ($1.percent, $0.one) < ($0.percent, $1.one) })
  }
}
