import CourseTestSupport
import TestTraits
import Testing

@testable import Course

@Suite("Handouts introduce their types", .deadline)
struct ReadingListTests {
  private let course = Checkout.own

  /// The top-level types that a folder's files declare.
  private func types(in folder: String) throws -> Set<String> {
    Set(
      try course.sources(in: folder).flatMap { _, text in
        text.matches(of: /(?:^|\n)(?:public )?(?:struct|enum|protocol) (\w+)/).map { String($0.1) }
      })
  }

  @Test("each type that a hole needs is introduced in its handout or an earlier one", arguments: Lesson.all)
  func namesTypes(lesson: Lesson) throws {
    let earlier = Lesson.all.prefix(lesson.number)
    let known = try types(in: "Sources/0-Vocabulary").union(types(in: "Sources/Support/Bytes"))
    let handouts = try earlier.map { try course.text(of: $0.handout) }.joined(separator: "\n")
    for (path, text) in try course.sources(in: lesson.sourceFolder) {
      let lines = text.lines
      for mark in HoleMarkers(in: text).holes {
        let solution = lines[mark.lines].filter { !$0.trimmed.hasPrefix("//") }.joined(separator: "\n")
        let words = Set(solution.matches(of: /\b[A-Z]\w+/).map { String($0.0) })
        for type in words.intersection(known).sorted() where !handouts.contains("`\(type)`") {
          Issue.record("hole \(mark.hole) (\(path)) needs \(type), which no handout mentions")
        }
      }
    }
  }
}
