import CourseTestSupport
import TestTraits
import Testing

@testable import Course

@Suite("Handouts introduce their types", .deadline)
struct ReadingListTests {
  private let course = Checkout.repository

  /// The top-level types that a folder's files declare.
  private func types(in folder: String) throws -> Set<String> {
    Set(
      try course.sources(in: folder).flatMap { _, text in
        text.matches(of: /(?:^|\n)(?:public )?(?:struct|enum|protocol) (\w+)/).map { String($0.1) }
      })
  }

  @Test("each type that a hole needs is introduced in its handout or an earlier one", arguments: Lesson.all)
  func namesTypes(lesson: Lesson) throws {
    let lessonsSoFar = Lesson.all.prefix(lesson.number)
    let providedTypes = try types(in: "Sources/0-Vocabulary").union(types(in: "Sources/Support/Bytes"))
    let handouts = try lessonsSoFar.map { try course.text(of: $0.handout) }.joined(separator: "\n")
    for (path, text) in try course.sources(in: lesson.sourceFolder) {
      let lines = text.lines
      for markedHole in HoleMarkers(in: text).holes {
        let solution = lines[markedHole.lines].filter { !$0.trimmed.hasPrefix("//") }.joined(separator: "\n")
        let typeNames = Set(solution.matches(of: /\b[A-Z]\w+/).map { String($0.0) })
        for type in typeNames.intersection(providedTypes).sorted() where !handouts.contains("`\(type)`") {
          Issue.record("hole \(markedHole.hole) (\(path)) needs \(type), which no handout mentions")
        }
      }
    }
  }
}
