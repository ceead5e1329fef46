import Console
import Course
import CourseTestSupport
import TestTraits
import Testing

@testable import quiz

@Suite("The quiz", .deadline)
struct QuizTests {
  @Test("a round with the largest seed has a successor")
  func largestSeed() throws {
    try withCheckout(of: []) { checkout in
      try ScoreHistory(of: Lesson.all[0], in: checkout).add(.init(seed: .max, score: 1, of: 8))
      #expect(ScoreHistory(of: Lesson.all[0], in: checkout).nextSeed == 1)
    }
  }

  @Test("each round asks eight different questions, and some are about the lesson", arguments: Lesson.all(with: .quiz))
  func questions(lesson: Lesson) throws {
    for seed in 1...TestSize.choose(quick: 1, full: 3) as ClosedRange<UInt64> {
      let questions = try Quiz(lesson: lesson, seed: seed).questions
      #expect(questions.count == Quiz.size)
      #expect(questions.count { $0.topic.lesson == lesson.name } > 1)
      #expect(Set(questions.map(\.text)).count == Quiz.size)
      for question in questions {
        #expect(question.answers.count > 1 && Set(question.answers).count == question.answers.count)
        #expect(question.answers.contains(question.correct))
      }
    }
  }

  @Test("correct answers are counted, and invalid input repeats the prompt")
  func scoresAnswers() throws {
    let quiz = try Quiz(lesson: Lesson.all[0], seed: 1)
    let output = CapturedOutput()
    // Each correct answer follows two invalid inputs.
    var answers = quiz.questions.flatMap { question in
      ["9", "yes"] + [question.answers.firstIndex(of: question.correct).map { "\($0 + 1)" } ?? ""]
    }
    #expect(try quiz.run(on: output.terminal) { answers.removeFirst() } == Quiz.size)
    #expect(output.standardOutput.contains("You answered 8 of 8 correctly."))
    #expect(output.standardOutput.contains("Enter a number from 1 to 2."))
    #expect(try quiz.run(on: output.terminal) { nil } == nil)
  }

  @Test("the next round uses a new seed, and the score is saved")
  func rounds() throws {
    try withCheckout(of: []) { checkout in
      let emptyHistory = ScoreHistory(of: Lesson.all[0], in: checkout)
      #expect(emptyHistory.nextSeed == 1)
      try emptyHistory.add(ScoreHistory.Round(seed: 1, score: 6, of: 8))
      let reloadedHistory = ScoreHistory(of: Lesson.all[0], in: checkout)
      #expect(reloadedHistory.nextSeed == 2)
      #expect(reloadedHistory.summary == "Your score so far is 6 of 8.")
    }
  }
}
