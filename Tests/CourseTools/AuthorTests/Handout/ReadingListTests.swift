import CourseTestSupport
import Testing

@testable import Course

@Suite("What a lab says to read")
struct ReadingListTests {
  private let course = Checkout.own

  /// The types that a folder's files declare outside of others.
  private func types(in folder: String) throws -> Set<String> {
    Set(
      try course.sources(in: folder).flatMap { _, text in
        text.matches(of: /(?:^|\n)(?:public )?(?:struct|enum|protocol) (\w+)/).map { String($0.1) }
      })
  }

  /// The section with which a handout begins.
  private func readingList(of lesson: Lesson) throws -> String {
    let lines = try course.text(of: lesson.handout).lines.drop { $0 != "## Read first" }.dropFirst()
    return lines.prefix { !$0.hasPrefix("## ") }.joined(separator: "\n")
  }

  @Test("each type that a hole needs is in the reading list of its lab or of an earlier one", arguments: Lesson.all)
  func namesTypes(lesson: Lesson) throws {
    let earlier = Lesson.all.prefix(lesson.number)
    let known = try types(in: "Sources/0-Vocabulary").union(types(in: "Sources/Support/Bytes"))
    let lists = try earlier.map(readingList).joined(separator: "\n")
    for (path, text) in try course.sources(in: lesson.sourceFolder) {
      let lines = text.lines
      for mark in Marks(in: text).marks {
        let solution = lines[mark.lines].filter { !$0.trimmed.hasPrefix("//") }.joined(separator: "\n")
        let words = Set(solution.matches(of: /\b[A-Z]\w+/).map { String($0.0) })
        for type in words.intersection(known).sorted() where !lists.contains("`\(type)`") {
          Issue.record("hole \(mark.hole) (\(path)) needs \(type), which no reading list names")
        }
      }
    }
  }
}
