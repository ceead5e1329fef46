import Console

/// States the maximum of each lab that was graded without a rubric, and why it is not 100. Also states how many
/// grades come from older tests.
struct LabMaxima {
  private let grades: [SubmissionGrade]

  init(of grades: [SubmissionGrade]) { self.grades = grades }

  var text: String { (maxima + olderTests).trimmed }

  private var olderTests: String {
    let older = grades.map(\.testsVersion).filter { $0 != .current }
    guard let version = older.first else { return "" }
    let subject = grades.count == 1 ? "This grade comes" : "Of these grades, \(older.count) came"
    return " \(subject) from the tests of course version \(version), \(LabGrade.olderTests)."
      + (version == .first ? " Submitted code could forge the results of those tests." : "")
  }

  private var maxima: String {
    let labs = grades.first?.labs.filter(\.counts) ?? []
    guard !labs.isEmpty, !grades.contains(where: \.hasRubric) else { return "" }
    let maxima = "Maximum points: \(labs.map { "\($0.of) in \($0.name)" }.joined(separator: ", "))."
    guard labs.contains(where: { $0.of < 100 }) else { return maxima }
    return maxima
      + " `lab test` shows 100 because it also counts the component tests, or scales an open-form lab to 100."
  }
}
