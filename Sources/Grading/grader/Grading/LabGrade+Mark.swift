import Console
import Course

/// A lab's mark under a rubric, and how far it can be trusted.
extension LabGrade {
  /// The unweighted points of some of a lab's tests.
  struct Subtotal: Encodable, Equatable {
    let points: Int
    let of: Int

    init(_ tests: [TestGrade]) {
      (points, of) = (tests.reduce(0) { $0 + $1.points }, tests.reduce(0) { $0 + $1.of })
    }

    var share: Double { Double(points) / Double(max(1, of)) }
    var text: String { "\(points) of \(of)" }
  }

  var mark: Mark? {
    guard let rubric else { return nil }
    let tests = tests.map {
      Mark.Test($0.test, points: $0.of, traits: $0.traits, violation: $0.passed ? nil : $0.category ?? .progress)
    }
    return Mark(of: tests, inLab: lesson, by: rubric)
  }

  /// The mark without the hidden tests; nil if there are none.
  var publicMark: Int? { tests.contains { $0.traits.contains(.hidden) } ? mark?.withoutHiddenTests.value : nil }

  /// The tests whose verdicts come from the judge.
  var unforgeable: Subtotal { Subtotal(activeTests.filter { !$0.isReported }) }

  /// Describes self-reported results that are much better than the judge's. Unfinished work is like that too, because
  /// the servers need every hole, so the results are also compared with the share of the lab's `holes` that is filled.
  ///
  /// - Parameter reachesSystem: whether the code uses system functions, which no lab needs.
  func implausibility(holes: Int, reachesSystem: Bool) -> String? {
    let reported = Subtotal(tests.filter(\.isReported))
    let filled = openHoles.isEmpty || reachesSystem ? 0 : 1 - Double(openHoles.count) / Double(holes)
    guard reported.share - max(unforgeable.share, filled) > (reachesSystem ? 0.1 : 0.5) else { return nil }
    return "check for forgery: self-reported tests \(reported.text), unforgeable tests \(unforgeable.text)"
  }
}

extension SubmissionGrade {
  var hasRubric: Bool { labs.contains { $0.rubric != nil } }

  /// The mean mark of the labs that count, before lab weights and late penalties.
  var mark: Double? {
    hasRubric && reviewReason == nil ? (10_000 * exactPoints / Double(max(1, of))).rounded() / 100 : nil
  }

  /// The same results under another rubric.
  func marked(by rubric: Rubric?) -> SubmissionGrade {
    var grade = self
    for index in labs.indices where labs[index].rubric != nil { grade.labs[index].rubric = rubric }
    return grade
  }

  /// The implausible results, for the instructor.
  var doubts: [String] { labs.compactMap { lab in lab.doubt.map { "\(lab.name): \($0)" } } }
}
