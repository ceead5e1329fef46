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
    questions = Self.choice(of: all, for: lesson)
  }

  /// Selects varied questions, favoring the topics that the lesson introduces.
  private static func choice(of all: [Question], for lesson: Lesson) -> [Question] {
    var asked: [String: Int] = [:]
    let ranked = all.enumerated().map { place, question in
      let answer = question.answers.firstIndex(of: question.right) ?? 0
      let kind = "\(question.topic) \(answer)"
      asked[kind, default: 0] += 1
      return (rank: asked[kind, default: 0] - (question.topic.lesson == lesson.name ? lead : 0), place: place)
    }
    return ranked.sorted { ($0.rank, $0.place) < ($1.rank, $1.place) }.prefix(size).map(\.place).sorted().map {
      all[$0]
    }
  }

  /// How many extra questions of each kind the lesson's own topics get before other topics are asked about.
  private static let lead = 2

  /// Asks all questions and returns the number of correct answers, or nil if the input ends early.
  func play(on terminal: Terminal, answer: () -> String?) throws -> Int? {
    var right = 0
    for (number, question) in zip(1..., questions) {
      let title = terminal.paint("Question \(number) of \(questions.count)", .bold)
      let answers = zip(1..., question.answers).map { "  \($0)  \($1)" }
      try terminal.say(
        (["", title, ""] + question.state + ["", question.text.wrapped()] + answers).joined(separator: "\n"))
      guard let choice = try choose(among: answers.count, on: terminal, answer) else { return nil }
      let isRight = question.answers[choice - 1] == question.right
      if isRight { right += 1 }
      let verdict = isRight ? "Correct." : "Incorrect. The answer is: \(question.right)."
      try terminal.say("\(verdict) \(question.why)".wrapped())
    }
    try terminal.say("\nYou answered \(right) of \(questions.count) correctly.")
    return right
  }

  private func choose(among count: Int, on terminal: Terminal, _ answer: () -> String?) throws -> Int? {
    while true {
      try terminal.write("> ")
      guard let words = answer() else { return nil }
      if let choice = Int(words.trimmed), (1...count).contains(choice) { return choice }
      try terminal.say("Enter a number from 1 to \(count).")
    }
  }
}

/// The rounds that the user has completed.
struct ScoreHistory {
  struct Round {
    let seed: UInt64
    let right: Int
    let of: Int
  }

  private let path: String
  private let checkout: Checkout
  private let played: [Round]

  init(of lesson: Lesson, in checkout: Checkout) {
    path = ".build/lab/quiz-\(lesson.number).txt"
    self.checkout = checkout
    let lines = (try? checkout.text(of: path))?.lines ?? []
    played = lines.compactMap { line in
      let numbers = line.split(separator: " ").compactMap { UInt64($0) }
      return numbers.count == 3 ? Round(seed: numbers[0], right: Int(numbers[1]), of: Int(numbers[2])) : nil
    }
  }

  /// The seed of the next round.
  var next: UInt64 { (played.map(\.seed).max() ?? 0) + 1 }

  var summary: String {
    guard !played.isEmpty else { return "Enter the number of your answer." }
    let (right, all) = played.reduce((0, 0)) { ($0.0 + $1.right, $0.1 + $1.of) }
    return "Your score so far is \(right) of \(all)."
  }

  func add(_ round: Round) throws {
    let lines = (played + [round]).map { "\($0.seed) \($0.right) \($0.of)\n" }
    try checkout.write(lines.joined(), to: path)
  }
}
