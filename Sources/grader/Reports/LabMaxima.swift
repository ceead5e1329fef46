import Console

/// States the maximum of each graded lab, and why it differs from the 100 points that `lab test` shows.
struct LabMaxima {
  private let labs: [LabGrade]

  init(of grades: [SubmissionGrade]) { labs = grades.first?.labs.filter(\.counts) ?? [] }

  var text: String {
    guard !labs.isEmpty else { return "" }
    let maxima = "Maximum points: \(labs.map { "\($0.of) in \($0.name)" }.joined(separator: ", "))."
    guard labs.contains(where: { $0.of < 100 }) else { return maxima }
    return maxima + " `lab test` shows 100 because it also counts the tests of individual functions."
  }
}
