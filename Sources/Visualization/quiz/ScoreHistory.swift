import Console
import Course

/// The rounds that the user has completed.
struct ScoreHistory {
  struct Round {
    let seed: UInt64
    let score: Int
    let of: Int
  }

  private let path: String
  private let checkout: Checkout
  private let rounds: [Round]

  init(of lesson: Lesson, in checkout: Checkout) {
    path = ".build/lab/quiz-\(lesson.number).txt"
    self.checkout = checkout
    let lines = (try? checkout.text(of: path))?.lines ?? []
    rounds = lines.compactMap { line in
      let numbers = line.split(separator: " ").compactMap { UInt64($0) }
      return numbers.count == 3 ? Round(seed: numbers[0], score: Int(numbers[1]), of: Int(numbers[2])) : nil
    }
  }

  /// The seed of the next round.
  var nextSeed: UInt64 { (rounds.map(\.seed).filter { $0 < .max }.max() ?? 0) + 1 }

  var summary: String {
    guard !rounds.isEmpty else { return "Enter the number of your answer." }
    let score = rounds.reduce(0) { $0 + $1.score }
    let questionCount = rounds.reduce(0) { $0 + $1.of }
    return "Your score so far is \(score) of \(questionCount)."
  }

  func add(_ round: Round) throws {
    let lines = (rounds + [round]).map { "\($0.seed) \($0.score) \($0.of)\n" }
    try checkout.write(lines.joined(), to: path)
  }
}
