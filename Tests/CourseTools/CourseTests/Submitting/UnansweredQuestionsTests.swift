import Console
import CourseTestSupport
import Foundation
import TestTraits
import Testing

@testable import Course
@testable import lab

@Suite("Submitting with unanswered questions", .deadline)
struct UnansweredQuestionsTests {
  /// The JSON output of `lab submit`.
  private struct Receipt: Decodable {
    let warnings: [String]
  }

  private static let handout = "Answer in a few sentences each:\n  1. Is it\n     safe?\n  2. When?\n  3. How many?\n"

  /// The initial `answers.md`, or template, with these texts below its questions.
  private static func filled(_ first: String = "", _ second: String = "", _ third: String = "") -> String {
    """
    # Lab 1: written answers

    Write a few sentences below each question. They come from the end of README.md.

    ## Question 1

    > Is it
    > safe?
    \(first)
    ## Question 2

    > When?
    \(second)
    ## Question 3

    > How many?
    \(third)
    """
  }

  /// Answers files, each with the numbers of the questions that it leaves unanswered.
  private static let incompleteFiles: [(String, [Int])] = [
    ("", [1, 2, 3]), (" \n", [1, 2, 3]), ("# My answers\n", [1, 2, 3]), (filled(), [1, 2, 3]),
    ("Alice\n" + filled(), [1, 2, 3]), (filled().replacing("it\n> safe", with: "it safe"), [1, 2, 3]),
    (filled().replacing("When?", with: "At what time?"), [1, 2, 3]), (filled("Yes.", "", "Two."), [2]),
    (filled("TODO", "**Answer:** …", "Two."), [1, 2]), (filled("1. S1 wins.\n2. S2 wins.\n3. S3 wins."), [2, 3]),
    ("1. Yes.\n2.\n3. How many?", [2, 3]), ("## Question 2\nNever.", [1, 3]),
  ]

  private static let completeFiles: [String] = [
    filled("Safe.", "Never.", "2"), filled("> Yes.", "```\nnever\n```", "2."), filled("是", "从不", "两个"),
    filled() + "1. Yes.\n2. Never.\n3. Two.", "1. Yes.\n2. Never.\n3. Two.\n" + filled(),
    "1) Yes.\n2) Never.\n3) Two.", "**Q1:** Yes.\n**Q2:** Never.\n**Q3:** Two.", "Q1 Yes.\nQ2 Never.\nQ3 Two.",
    "### 3\nTwo.\n### 1\nYes.\n### 2\nNever.", "## Questions 1 and 2\nYes, always.\n\n3. Two.",
    "It is safe, at any time, with two servers.",
  ]

  /// Checks the unanswered questions in a text, however an editor has saved it.
  private func expectUnanswered(_ expected: [Int], in text: String) throws {
    let lesson = Lesson.all[0]
    let windowsText = "\u{FEFF}" + text.replacing("\n", with: "\r\n")
    let utf16Bytes: [UInt8] = windowsText.utf16.flatMap { [UInt8($0 & 0xFF), UInt8($0 >> 8)] }
    try withCheckout(of: []) { checkout in
      try checkout.write(Self.handout, to: lesson.handout)
      for bytes in [Array(text.utf8), Array(windowsText.utf8), utf16Bytes] {
        try Data(bytes).write(to: checkout.url(lesson.answers))
        let archive = try SubmissionArchive(of: [lesson], in: checkout)
        #expect(archive.unanswered[lesson] == expected, "\(text)")
      }
    }
  }

  @Test("questions without an answer are found")
  func findsUnanswered() throws {
    for (text, expected) in Self.incompleteFiles { try expectUnanswered(expected, in: text) }
  }

  @Test("answers count in any usual layout")
  func acceptsLayouts() throws {
    for text in Self.completeFiles { try expectUnanswered([], in: text) }
  }

  @Test("splitting the answers by question loses no text, and keeps a file whole if its numbers are unclear")
  func splitsByQuestion() throws {
    try withCheckout(of: []) { checkout in
      try checkout.write(Self.handout, to: Lesson.all[0].handout)
      let questions = WrittenQuestions(of: Lesson.all[0], in: checkout)
      for text in Self.completeFiles {
        let answers = questions.answers(in: text)
        let retainedText = answers.other + answers.byQuestion.values.joined()
        for word in ["Yes", "Never", "Two", "从不", "any time"] where text.contains(word) {
          #expect(retainedText.contains(word))
        }
      }
      #expect(questions.answers(in: Self.filled("> A.", "", "C.")).byQuestion[3] == "C.")
      let nested = "1. Yes:\n1. S1 wins.\n2. S2 wins.\n2. Never.\n3. Two."
      #expect(questions.answers(in: nested) == WrittenAnswers(other: nested))
      #expect(questions.answers(in: Self.filled("Yes.", "Never.", "**1.** S1 wins.")).byQuestion.isEmpty)
      #expect(questions.answers(in: Self.filled("**A1:** Yes.")).byQuestion[1] == "Yes.")
      #expect(questions.answers(in: "## 1, 1, 1\nYes.").byQuestion == [1: "Yes."])
    }
  }

  @Test("each lab's template is unanswered until there is text below each question", arguments: Lesson.all)
  func realTemplate(lesson: Lesson) {
    let questions = WrittenQuestions(of: lesson, in: .repository)
    let template = questions.template
    #expect(questions.unanswered(in: template).count == template.ranges(of: "## Question").count)
    #expect(questions.unanswered(in: template.replacing("\n## ", with: "No.\n## ") + "No.").isEmpty)
  }

  @Test("submit succeeds, and warns about each lab whose answers are incomplete or deleted")
  func warns() throws {
    let lessons = Array(Lesson.all.prefix(4))
    let files = lessons.flatMap { ["\($0.labFolder)/A.swift", "\($0.sourceFolder)/A.swift", $0.handout] }
    try withCheckout(of: files) { checkout in
      // The fourth lab has no questions.
      for lesson in lessons.prefix(3) { try checkout.write(Self.handout, to: lesson.handout) }
      try checkout.write(Self.filled("Yes.", "", "Two."), to: lessons[0].answers)
      try checkout.write("1. Yes.\n2. Never.\n3. Two.", to: "\(lessons[2].labFolder)/Answers.md")
      let printed = CapturedOutput()
      let context = Context(checkout: checkout, terminal: printed.terminal)
      #expect(try SubmitCommand(lessons: lessons, format: .json).run(in: context))
      let receipt = try JSONDecoder().decode(Receipt.self, from: Data(printed.standardOutput.utf8))
      let expected = [
        "lesson 1: found no answer to question 2 in \(lessons[0].answers)",
        "lesson 2: found no answer to questions 1, 2 and 3 in \(lessons[1].answers)",
      ]
      #expect(receipt.warnings.filter { $0.contains("answer") } == expected)
    }
  }
}
