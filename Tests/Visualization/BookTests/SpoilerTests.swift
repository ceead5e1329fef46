import Console
import Course
import TestTraits
import Testing

@testable import book

@Suite("What a page gives away", .deadline)
struct SpoilerTests {
  @Test("each hole has a collapsed section with exactly its solution")
  func collapsedSolutions() throws {
    let lesson = Lesson.all[0]
    let source = try SourcePage(
      name: lesson.page, title: "", folder: lesson.sourceFolder, lesson: lesson, in: .repository)
    let code = SourcePageMarkup(source: source, markdown: Markdown(references: References()), level: 3)
    let pieces = code.lessonFiles.joined().text.split(separator: "<details class=\"solution\"").dropFirst()
    // A passage is a comment and the code below it.
    let solutions = source.files.flatMap(\.passages).flatMap { passage in
      passage.holes.map { "Solution to hole \($0.number)\n" + passage.code[$0.lines].joined(separator: "\n") }
    }
    let collapsedTexts = pieces.map { $0.split(separator: "</details>")[0].drop { $0 != "<" }.plainText }
    // The page rewraps comments, so only the words are compared.
    func words(_ text: String) -> [Substring] { text.split { $0.isWhitespace || $0 == "`" }.filter { $0 != "//" } }
    #expect(!collapsedTexts.isEmpty)
    #expect(collapsedTexts.map(words) == solutions.map(words))
  }

  @Test("a find-the-bug exercise's excerpt has whole declarations, and is the same wherever in it the bug is")
  func excerpt() {
    // Nine functions of ten lines each, not counting the hole markers.
    let body = ["  // hole 1.1"] + Array(repeating: "  run()", count: 7) + ["  // end of hole 1.1"]
    let functions = (1...9).map { number -> [String] in ["func f\(number)() {"] + body + ["}", ""] }
    let text = functions.joined().joined(separator: "\n")
    let early = HuntExcerpt(of: text, around: 39...39)
    let late = HuntExcerpt(of: text, around: 63...64)
    #expect(early.lines == late.lines)
    #expect(early.lines.first == "func f4() {")
    #expect(early.faulty == 2...2)
    #expect(late.faulty == 22...23)
  }
}
