import Console
import Course
import CourseTestSupport
import TestTraits
import Testing

@testable import book

/// A lesson's note is its explanation in `Notes`. A fold is a `<details>` element, which the reader has to open.
@Suite("A lesson's note", .deadline)
struct LessonNoteTests {
  private func note(of lesson: Lesson) throws -> Note {
    Note(path: lesson.note, text: try Checkout.repository.text(of: lesson.note))
  }

  /// The note's HTML before its code section, divided into what is visible at first and what is folded.
  private func html(ofLesson number: Int) throws -> (visible: String, folded: String) {
    let text = try note(of: Lesson.all[number - 1]).parts.prefix { $0.title != Note.codeTitle }.map(\.text)
    let html = Markdown(references: References()).markup(of: text.joined(separator: "\n")).text
    let pieces = html.split(separator: "</details>").map { $0.split(separator: "<details>") }
    return (pieces.flatMap { $0.prefix(1) }.joined(), pieces.flatMap { $0.dropFirst() }.joined())
  }

  @Test("it opens with the problem, compares systems after the mistakes, and ends with the code", arguments: Lesson.all)
  func order(lesson: Lesson) throws {
    let note = try note(of: lesson)
    let titles = note.parts.map(\.title)
    #expect(note.introduction.lines.joined().isEmpty)
    #expect(titles.prefix(2) == ["The problem", "The idea"])
    let mistakesIndex = try #require(titles.firstIndex(of: "Common mistakes"))
    let closingTitles = titles.filter {
      $0.contains(/^(Other|Departures|Differences|Rule by|Questions|Further|The code)/)
    }
    #expect(Array(titles[(mistakesIndex + 1)...]) == closingTitles)
    #expect(!titles.dropLast().contains(Note.codeTitle))
  }

  @Test(
    "a technical word is defined outside the folds, where it is first used",
    arguments: [
      (1, "candidate"), (1, "heartbeats"), (2, "window"), (2, "no-op"), (3, "frame"), (4, "base"), (4, "offset"),
      (5, "configuration"), (6, "log time"), (7, "TimeoutNow"), (7, "contested"), (8, "read index"), (9, "epoch"),
      (10, "mover"), (10, "slot"), (10, "freeze"), (10, "duplicate table"),
    ])
  func definitions(number: Int, word: String) throws {
    // A paragraph's bold opening may announce the word that the paragraph defines.
    let text = try html(ofLesson: number).visible.replacing(/<strong>[^<]*/, with: "")
    let firstUse = try #require(text.firstRange(of: word))
    #expect(text[..<firstUse.lowerBound].suffix(4) == "<em>")
  }

  @Test(
    "what the student must derive is folded",
    arguments: [
      (1, "Only a higher term clears the vote"), (2, "skips a whole term"), (3, "no acknowledgment can arrive earlier"),
      (4, "whichever is larger"), (5, "S1 removes itself"), (6, "highest timestamp applied"),
      (7, "Demoting a voter"), (8, "behaves as if it had"), (9, "A finalized copy wins"), (10, "becomes frozen"),
    ])
  func spoilers(number: Int, answer: String) throws {
    let (visible, folded) = try html(ofLesson: number)
    let isVisible = visible.contains(answer)
    let isFolded = folded.contains(answer)
    #expect(isFolded && !isVisible)
  }

  @Test("mistakes and answers are folded, and folds end in their section and render on GitHub", arguments: Lesson.all)
  func folds(lesson: Lesson) throws {
    for part in try note(of: lesson).parts {
      let counts = ["<details", "</summary>\n\n", "\n\n</details>"].map { part.text.byteRanges(of: $0).count }
      #expect(Set(counts).count == 1, "\(part.title)")
      if ["Common mistakes", "Questions"].contains(part.title) { #expect(counts[0] > 0, "\(part.title)") }
    }
  }
}
