import Foundation

/// Recognizes a file or folder that is named after a student or a team. Its contents are that student's choice, so the
/// names inside it must not identify anyone.
struct StudentNames {
  private let matcher: RosterMatcher?
  /// The names and accounts of the students who already have a grade, in lowercase.
  private let graded: Set<String>

  init(on matcher: RosterMatcher? = nil, grades: [SubmissionGrade] = []) {
    self.matcher = matcher
    // A class download that was once mistaken for a submission has no lab.
    let authors = grades.filter { $0.labs.contains { $0.state != .missing } }.map(\.author)
    graded = Set(authors.flatMap { [$0.student, $0.account ?? $0.student] }.map { $0.lowercased() })
  }

  func contains(nameOf url: URL) -> Bool {
    let name = Submission.name(of: url.standardizedFileURL)
    guard let matcher else { return graded.contains(name.lowercased()) }
    // A download or a folder may be named after a section.
    guard !matcher.isGroup(name) || matcher.isTeam(name) else { return false }
    guard case .unmatched(_, let candidates) = matcher.match(name: name) else { return true }
    return !candidates.isEmpty
  }
}
