import Console
import Course

/// A lab's mark under a rubric, and how far it can be trusted.
extension LabGrade {
  /// The unweighted points of some of a lab's tests.
  struct Subtotal: Encodable, Equatable {
    let points: Int
    let of: Int

    init(_ tests: [TestGrade]) {
      points = tests.reduce(0) { $0 + $1.points }
      of = tests.reduce(0) { $0 + $1.of }
    }
  }

  var mark: Mark? {
    guard let rubric else { return nil }
    let tests = tests.map {
      Mark.Test(
        $0.test, points: $0.of, traits: $0.traits, violation: $0.passed ? nil : $0.category ?? .progress,
        stalls: $0.stalls == true, inconclusive: $0.inconclusive, holes: $0.holes)
    }
    return Mark(of: tests, inLab: lesson, by: rubric)
  }

  /// The mark without the hidden tests; nil if there are none.
  var publicMark: Int? { tests.contains { $0.traits.contains(.hidden) } ? mark?.withoutHiddenTests.value : nil }

  /// The tests whose verdicts come from the judge.
  var unforgeable: Subtotal { Subtotal(activeTests.filter { !$0.isReported }) }
}

extension SubmissionGrade {
  /// The mean mark of the labs that count, before lab weights and late penalties.
  var mark: Double? {
    labs.contains { $0.rubric != nil } && reviewReason == nil
      ? (10_000 * exactPoints / Double(max(1, of))).rounded() / 100 : nil
  }

  /// The same results under another rubric.
  func marked(by rubric: Rubric?) -> SubmissionGrade {
    var grade = self
    for index in labs.indices where labs[index].rubric != nil { grade.labs[index].rubric = rubric }
    return grade
  }

  /// The reasons to review a grade: a mark that the student has not seen, and system functions.
  var reviewWarnings: [String] {
    gaps.filter { $0.group == nil }.map(\.text) + labs.compactMap { lab in lab.doubt.map { "\(lab.name): \($0)" } }
  }

  /// The other differences from the marks that the student saw.
  var explainedGaps: [String] { gaps.filter { $0.group != nil }.map(\.text) }
}
