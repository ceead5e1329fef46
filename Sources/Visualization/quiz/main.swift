// The quiz program implements `lab quiz`, which asks the user to predict how a server will handle an event.
//
// `QuizEvent` collects events from a simulated run, each with the cluster's state just before it. `Question` turns an
// event into a multiple-choice question. `Quiz` selects and asks a varied set of questions, and `ScoreHistory` saves the
// score. Start with Quiz.swift.

import Console
import Course

let help = Lesson.expanding(String(decoding: PackageResources.help_txt, as: UTF8.self).trimmed)
Program(name: "lab", help: help).run { words, terminal in
  let arguments = try Arguments(words, of: "quiz", values: ["--seed"])
  guard let word = arguments.operands.first else {
    throw CommandError.usage("quiz needs a lesson number, as in `swift run lab quiz 1`")
  }
  try arguments.refuseOperands(after: 1)
  let lesson = try Lesson.named(word)
  let rounds = ScoreHistory(of: lesson, in: try Context.current(terminal).checkout)
  let seed = try arguments.number("--seed", atLeast: 1) ?? rounds.next
  let quiz = try Quiz(lesson: lesson, seed: seed)
  try terminal.say("Lesson \(lesson.number), round \(seed). \(rounds.summary)")
  let right = try quiz.play(on: terminal) { readLine() }
  if let right { try rounds.add(ScoreHistory.Round(seed: seed, right: right, of: quiz.questions.count)) }
  return ExitCode(isGood: true)
}
