import Console
import Course

/// Tells the instructor which manual points were read, and whom the feedback archives reach.
struct FeedbackReport {
  let gradebook: Gradebook
  let folder: Folder

  private var hasAnswers: Bool { gradebook.grades.contains { $0.labs.contains(where: \.totals.hasAnswers) } }

  var text: String {
    let uploads = gradebook.uploads
    var lines = gradebook.manual.map { ["Read \(counted($0.file.rows.count, "row")) from \($0.file.path)."] } ?? []
    if gradebook.manual?.file.maxAnswers == nil, hasAnswers {
      lines.append(
        "To count the written answers, read \(folder.url(AnswersPage.file).relativePath), and fill in"
          + " \(ManualFile.name) beside it.")
    }
    for service in FeedbackUpload.Service.allCases {
      let count = uploads.values.count { $0.service == service }
      guard count > 0 else { continue }
      lines.append("Wrote \(counted(count, "feedback page")) to \(folder.url(service.archive).relativePath).")
    }
    let teams = Dictionary(grouping: gradebook.rows, by: \.grade?.submission)
    let others = gradebook.rows.filter { row in
      guard let name = row.grade?.submission, row.result != nil else { return false }
      return uploads[name] == nil || teams[name]?.haveSameFeedback == false
    }
    if !uploads.isEmpty, !others.isEmpty {
      lines.append("Marks that are not in the feedback archives:")
      lines += others.map { "  \($0.student): \($0.grade?.submission ?? "")" }
    }
    return lines.map(\.singleLine).joined(separator: "\n")
  }
}
