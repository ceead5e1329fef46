import Console

/// Summary statistics for the grades of a class.
struct GradeStatistics {
  /// A test, with the number of submissions that ran it and the number that failed it.
  struct FailedTest {
    let lab: LabColumn
    let test: String
    let failed: Int
    let ran: Int

    var description: String { "\(failed) of \(ran) failed \(test) (\(lab.name))" }
  }

  private let grades: [SubmissionGrade]
  /// The grades that need no review. The others have no mark yet, and must not count as 0.
  private let marked: [SubmissionGrade]

  init(of grades: [SubmissionGrade]) {
    self.grades = grades
    marked = grades.filter { $0.reviewReason == nil }
  }

  private static let maxShown = 5

  /// The mean and the median, as one line.
  var average: String {
    let withheld = grades.count - marked.count
    let submissions = counted(grades.count, "submission") + (withheld > 0 ? " (\(withheld) not graded)" : "")
    guard let maxPoints = marked.map(\.of).max() else { return submissions }
    return
      "\(submissions): mean \(mean.twoDecimals), median \(median.twoDecimals), out of \(counted(maxPoints, "point"))"
  }

  private var mean: Double { Double(marked.reduce(0) { $0 + $1.points }) / Double(max(1, marked.count)) }

  /// The median of the points.
  private var median: Double {
    let points = marked.map(\.points).sorted()
    guard !points.isEmpty else { return 0 }
    return Double(points[(points.count - 1) / 2] + points[points.count / 2]) / 2
  }

  /// The tests that the most submissions failed, in descending order of failures.
  var mostFailed: [FailedTest] {
    LabColumn.columns(of: grades).flatMap(failures).filter { $0.failed > 0 }.enumerated()
      .sorted { ($1.element.failed, $0.offset) < ($0.element.failed, $1.offset) }
      .prefix(Self.maxShown).map(\.element)
  }

  private func failures(in lab: LabColumn) -> [FailedTest] {
    // An older test may have the name of a current one.
    let labs = grades.compactMap(lab.lab).filter { $0.scaledTo == nil }.map(\.totals)
    var counts: [Substring: (failed: Int, ran: Int)] = [:]
    var testNames: [Substring] = []
    for (list, labs) in Dictionary(grouping: labs, by: \.testNames).sorted(by: { $0.key < $1.key }) {
      let names = list.split(separator: "\n")
      if names.count > testNames.count { testNames = names }
      for name in names { counts[name, default: (0, 0)].ran += labs.count }
      for index in labs.flatMap(\.notRun) where index < names.count { counts[names[index]]?.ran -= 1 }
      for index in labs.flatMap(\.failed) where index < names.count { counts[names[index]]?.failed += 1 }
    }
    return testNames.compactMap { name in
      counts[name].map { FailedTest(lab: lab, test: String(name), failed: $0.failed, ran: $0.ran) }
    }
  }
}
