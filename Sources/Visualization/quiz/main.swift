// The quiz program implements `lab quiz`, which asks the user to predict how a server will handle an event.
//
// `QuizEvent` collects events from a simulated run, each with the cluster's state just before it. `Question` turns an
// event into a multiple-choice question. `Quiz` selects and asks a varied set of questions, and `ScoreHistory` saves
// the score. Start with Quiz.swift.

import Console
import Course

let help = Lesson.expanding(String(decoding: PackageResources.help_txt, as: UTF8.self).trimmed)
Program(name: "lab", help: help).run { commandLine, terminal in
  let arguments = try Arguments(commandLine, of: "quiz", values: ["--seed"])
  guard let operand = arguments.operands.first else {
    throw CommandError.usage("quiz needs a lesson number, as in `swift run lab quiz 1`")
  }
  try arguments.rejectOperands(after: 1)
  let lesson = try Lesson.named(operand)
  let history = ScoreHistory(of: lesson, in: try Context.current(terminal).checkout)
  let seed = try arguments.number("--seed", atLeast: 1) ?? history.nextSeed
  let quiz = try Quiz(lesson: lesson, seed: seed)
  try terminal.printLine("Lesson \(lesson.number), round \(seed). \(history.summary)")
  let score = try quiz.run(on: terminal) { readLine() }
  if let score { try history.add(ScoreHistory.Round(seed: seed, score: score, of: quiz.questions.count)) }
  return ExitCode(isSuccess: true)
}
