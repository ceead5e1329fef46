/// What the gradebook needs from a lab's tests.
struct LabTotals: Codable, Equatable {
  let exactPoints: Double
  let of: Int
  let isCapped: Bool
  let markNotices: [String]
  let gap: MarkGap?
  let hasAnswers: Bool
  let unforgeablePoints: Int
  let unforgeableOf: Int
  /// One name per line. A single string is much smaller and faster to decode than an array.
  let testNames: String
  /// Positions in `testNames`.
  let failed: [Int]
  let notRun: [Int]
}

extension LabGrade {
  var totals: LabTotals {
    if let storedTotals { return storedTotals }
    let judged = unforgeable
    return LabTotals(
      exactPoints: exactPoints, of: of, isCapped: mark?.isCapped == true, markNotices: markNotices,
      gap: gap, hasAnswers: answers != nil, unforgeablePoints: judged.points,
      unforgeableOf: judged.of, testNames: tests.map(\.test).joined(separator: "\n"),
      failed: tests.indices.filter { tests[$0].wasRun && !tests[$0].passed },
      notRun: tests.indices.filter { !tests[$0].wasRun })
  }
}

extension SubmissionGrade {
  /// The grade with totals instead of its tests, answers and compiler output, so that a class takes little memory.
  /// It is enough for a gradebook, but must not be stored as `grade.json`.
  var abridged: SubmissionGrade {
    var grade = self
    grade.labs = labs.map { full in
      var lab = full
      lab.storedTotals = full.totals
      lab.tests = []
      lab.answers = nil
      if lab.compilerOutput != nil { lab.state = .notCompiled("") }
      return lab
    }
    return grade
  }

  var isAbridged: Bool { labs.contains { $0.storedTotals != nil } }
}
