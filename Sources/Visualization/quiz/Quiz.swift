import Console
import Course

/// One round of questions, generated from a seed.
struct Quiz {
  static let size = 8

  let questions: [Question]

  init(lesson: Lesson, seed: UInt64) throws {
    try lesson.require(.quiz)
    var texts: Set<String> = []
    let all = try QuizEvent.all(ofLesson: lesson.number, seed: seed).compactMap { Question(about: $0) }
      .filter { texts.insert($0.text).inserted }
    questions = Self.selection(of: all, for: lesson)
  }

  /// Selects varied questions, favoring the topics that the lesson introduces.
  private static func selection(of all: [Question], for lesson: Lesson) -> [Question] {
    var countsByKind: [String: Int] = [:]
    let ranked = all.enumerated().map { index, question in
      let answer = question.answers.firstIndex(of: question.correct) ?? 0
      let kind = "\(question.topic) \(answer)"
      countsByKind[kind, default: 0] += 1
      let bonus = question.topic.lesson == lesson.name ? ownTopicBonus : 0
      return (rank: countsByKind[kind, default: 0] - bonus, index: index)
    }
    return ranked.sorted { ($0.rank, $0.index) < ($1.rank, $1.index) }.prefix(size).map(\.index).sorted().map {
      all[$0]
    }
  }

  /// How many extra questions of each kind the lesson's own topics get before other topics are asked about.
  private static let ownTopicBonus = 2

  /// Asks all questions and returns the number of correct answers, or nil if the input ends early.
  func run(on terminal: Terminal, answer: () -> String?) throws -> Int? {
    var score = 0
    for (number, question) in zip(1..., questions) {
      let title = terminal.styled("Question \(number) of \(questions.count)", .bold)
      let answers = zip(1..., question.answers).map { "  \($0)  \($1)" }
      try terminal.printLine(
        (["", title, ""] + question.state + ["", question.text.wrapped()] + answers).joined(separator: "\n"))
      guard let choice = try choose(among: answers.count, on: terminal, answer) else { return nil }
      let isCorrect = question.answers[choice - 1] == question.correct
      if isCorrect { score += 1 }
      let verdict = isCorrect ? "Correct." : "Incorrect. The answer is: \(question.correct)."
      try terminal.printLine("\(verdict) \(question.explanation)".wrapped())
    }
    try terminal.printLine("\nYou answered \(score) of \(questions.count) correctly.")
    return score
  }

  private func choose(among count: Int, on terminal: Terminal, _ answer: () -> String?) throws -> Int? {
    while true {
      try terminal.write("> ")
      guard let input = answer() else { return nil }
      if let choice = Int(input.trimmed), (1...count).contains(choice) { return choice }
      try terminal.printLine("Enter a number from 1 to \(count).")
    }
  }
}
