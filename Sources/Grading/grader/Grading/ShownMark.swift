import Console
import Course

/// What a student claims to have seen for one lab. It is untrusted, so no mark is computed from it: it only decides
/// what a person is asked to review.
struct ShownMark: Codable, Equatable {
  var result: ShownResult
  var courseVersion = CourseVersion.current
  var rubric: Rubric?
  var swift: CompilerVersion?
  /// The compiler that graded the lab, which is not a claim.
  var graderSwift: CompilerVersion?
}

extension ShownMark {
  /// The claim about one lab, reduced to a size that is safe to keep and print; nil if the archive makes none.
  init?(of lesson: Lesson, in origin: SubmissionOrigin, graderSwift: CompilerVersion?) {
    guard var result = origin.results.first(where: { $0.lesson == lesson.number }) else { return nil }
    func isTestName(_ name: String) -> Bool { name.utf8.count <= 100 }
    func shortened(_ text: String) -> String { String(text.printable.unicodeScalars.prefix(40)) }
    result.mark = result.mark.flatMap { (0...100).contains($0) ? $0 : nil }
    result.failed = Array(result.failed.filter(isTestName).prefix(200))
    result.ownLabs = lesson.prerequisites.map(\.number).filter(result.ownLabs.contains)
    var rubric = origin.rubric?.restricted(to: [lesson])
    if let weights = rubric?.testWeights[lesson.number], weights.count > 200 || !weights.keys.allSatisfy(isTestName) {
      rubric?.testWeights = [:]
    }
    self.init(
      result: result, courseVersion: origin.version, rubric: rubric,
      swift: origin.swift.map { CompilerVersion(version: shortened($0.version), platform: shortened($0.platform)) },
      graderSwift: graderSwift)
  }
}

extension SubmissionGrade {
  /// Records what a submission claims. A compile error is held for review, unless the student is known to have seen it.
  mutating func record(_ origin: SubmissionOrigin?, by plan: GradingPlan) {
    submissionVersion = origin?.version
    let graderSwift = CompilerVersion(parsing: plan.tools.compiler)
    for (index, lab) in labs.enumerated() where lab.counts {
      guard let lesson = plan.lessons.first(where: { $0.number == lab.lesson }) else { continue }
      labs[index].shown = origin.flatMap { ShownMark(of: lesson, in: $0, graderSwift: graderSwift) }
      labs[index].isHeld = lab.compilerOutput != nil && labs[index].shown?.result.compiled != false
    }
  }

  /// The grade after the instructor has reviewed it, in which a lab that does not compile earns 0.
  var released: SubmissionGrade {
    var grade = self
    for index in labs.indices { grade.labs[index].isHeld = false }
    return grade
  }
}
