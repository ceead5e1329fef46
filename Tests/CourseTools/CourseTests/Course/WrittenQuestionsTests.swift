import Console
import CourseTestSupport
import TestTraits
import Testing

@testable import Course

/// Each handout ends with questions. The template is the initial `answers.md`, which quotes them for the student to
/// answer.
@Suite("Written questions", .deadline)
struct WrittenQuestionsTests {
  private let lesson = Lesson.all[0]
  private let handout = """
    - Answer these questions in `answers.md`, in a few sentences each:
      1. Why must a vote
         be saved?
      2. When?

    The note explains more.
    """

  private func questions(in handout: String) throws -> WrittenQuestions {
    try withCheckout(of: []) { checkout in
      try checkout.write(handout, to: lesson.handout)
      return WrittenQuestions(of: lesson, in: checkout)
    }
  }

  @Test(
    "the template quotes each question, however an editor has saved the handout",
    arguments: [("\n", "\n"), ("\n", "\r\n"), ("\n", "\n\n"), ("\n  ", "\n\t"), ("\n  ", "\n    "), (":\n", ": \n")])
  func template(old: String, new: String) throws {
    let template = try questions(in: handout.replacing(old, with: new)).template
    #expect(template.hasSuffix("\n\n## Question 1\n\n> Why must a vote\n> be saved?\n\n## Question 2\n\n> When?\n"))
  }

  @Test("without a list of questions, the template refers to the handout")
  func noQuestions() throws {
    #expect(try questions(in: "Explain your design.").template.hasSuffix("in README.md here.\n"))
  }

  @Test("an untouched template is not an answer, and anything else is")
  func answers() throws {
    let questions = try questions(in: handout)
    let bareTemplate =
      "# Lab 1: written answers\n\nAnswer the questions under \"Before you submit\" in README.md here.\n"
    let untouched = ["", "\n", bareTemplate, questions.template, questions.template.replacing("\n", with: "\r\n")]
    #expect(untouched.filter(questions.areAnswered) == [])
    let written = ["Never.", bareTemplate + "Never.", questions.template + "> Never.", questions.template + "# Never"]
    #expect(written.filter(questions.areAnswered) == written)
  }

  @Test("the answer key has an answer and a marking guide for each question", arguments: Lesson.all)
  func answerKey(lesson: Lesson) throws {
    let questionNumbers = WrittenQuestions(of: lesson, in: .repository).template.matches(of: /\n## Question (\d+)/).map
    {
      $0.1
    }
    let key = try Checkout.repository.text(of: lesson.answerKey)
    #expect(questionNumbers.count >= 3)
    #expect(key.matches(of: /\n## (\d+)\./).map { $0.1 } == questionNumbers)
    #expect(key.ranges(of: "**Marking.**").count == questionNumbers.count)
  }

  @Test("the answer key runs the command of the handout's exercise", arguments: Lesson.all)
  func exercise(lesson: Lesson) throws {
    func text(_ path: String) throws -> String {
      try Checkout.repository.text(of: path).split(whereSeparator: \.isWhitespace).joined(separator: " ")
    }
    let command = try #require(try text(lesson.answerKey).firstMatch(of: /`swift run lab [^`]+`/)).0
    let exercise = try #require(try text(lesson.handout).firstMatch(of: /## Rediscover .* ## Before you submit/)).0
    #expect(exercise.contains(command))
  }
}
