import Console
import Course

/// A feedback page's location in the archive for a learning system's bulk upload.
struct FeedbackUpload: Encodable {
  enum Service: String, CaseIterable, Encodable {
    case canvas, moodle

    var archive: String { "feedback-\(rawValue).zip" }
  }

  let service: Service
  /// The name from which the service determines the recipient.
  let path: String

  /// Nil if the upload's name lacks the numbers that the service needs.
  init?(forUpload name: String, by author: Attempt) {
    let student = String(author.student.sanitized.map { "/\\".contains($0) ? "-" : $0 })
    if author.system == .moodle, let account = author.account {
      // Moodle skips files that look hidden.
      service = .moodle
      path = "\(student.drop(while: ".~".contains))_\(account)_assignsubmission_file_feedback.html"
    } else if author.number > 1, author.system == .canvas || UploadName.isAnonymous(student) {
      let lateMarker = author.isLate ? "_LATE" : ""
      let owner = author.account.map { "\(student)\(lateMarker)_\($0)" } ?? student
      let prefix = "\(owner)_\(author.number)_"
      // Canvas takes a name that ends in "link" for a URL submission, and ignores it.
      let isUsable = name.hasPrefix(prefix) && !name.contains(where: "/\\".contains) && !name.contains("_link")
      service = .canvas
      path = (isUsable ? name.sanitized : prefix + "feedback") + ".zip"
    } else {
      return nil
    }
  }

  /// Canvas gives the file the name of the student's upload, normally a zip archive, so it has to be one too.
  func contents(page: String) throws -> [UInt8] {
    guard service == .canvas else { return Array(page.utf8) }
    var zip = ZipWriter()
    try zip.add("feedback.html", Array(page.utf8))
    return zip.archive
  }
}

extension Gradebook {
  /// One upload for each account that has a mark, by the name of the submission that counts.
  var uploads: [String: FeedbackUpload] {
    let attempts = Dictionary(grouping: entries) { ManualAssignment.Owner($0.author) }
    let marked = rows.filter { $0.result != nil && (roster == nil || $0.studentIndex != nil) }
    var uploads: [String: FeedbackUpload] = [:]
    let rowsByOwner = Dictionary(grouping: marked) { row in row.grade.map { ManualAssignment.Owner($0.author) } }
    for case (let owner?, let rows) in rowsByOwner {
      // Canvas only accepts feedback on the latest attempt.
      guard let grade = rows.max(by: { ($0.result ?? 0) <= ($1.result ?? 0) })?.grade,
        let latest = attempts[owner]?.max(by: { $0.author.isBefore($1.author) })
      else { continue }
      // A submission that the settings assign may have come from another student's account.
      if [grade.submission, grade.author.student].contains(where: settings.submissions.keys.contains) { continue }
      uploads[grade.submission] = FeedbackUpload(forUpload: latest.name, by: latest.author)
    }
    return uploads
  }
}
