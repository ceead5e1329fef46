import Console

/// The questions at the end of a lab's handout, which students answer in a file that is submitted with their code.
package struct WrittenQuestions {
  private let lesson: Lesson
  /// The handout's numbered list, with its indentation. Empty if the handout is missing or has no questions.
  package let lines: [String]
  /// The contents of a new answers file, which quotes each question under a heading.
  package private(set) var template = ""

  package init(of lesson: Lesson, in checkout: Checkout) {
    self.lesson = lesson
    let handout = (try? checkout.text(of: lesson.handout)) ?? ""
    let following = handout.lines.drop { !$0.trimmed.hasSuffix("in a few sentences each:") }.dropFirst()
    lines = following.filter { !$0.trimmed.isEmpty }.prefix { $0.first?.isWhitespace == true }.map { String($0) }
    template = makeTemplate()
  }

  private func makeTemplate() -> String {
    guard let indentation = lines.first?.indentation else { return bareTemplate }
    let questions = lines.map { line in
      guard let start = line.dropFirst(indentation.count).wholeMatch(of: /(\d+)\. (.*)/) else {
        return "> \(line.trimmed)\n"
      }
      return "\n## Question \(start.1)\n\n> \(start.2)\n"
    }
    return "\(title)Write a few sentences below each question. They come from the end of README.md.\n"
      + questions.joined()
  }

  /// Whether the student has written anything in the answers file.
  package func areAnswered(in text: String) -> Bool {
    !["", template.trimmed, bareTemplate.trimmed].contains(text.withLineFeeds.trimmed)
  }

  /// The text of each question, by number.
  package var texts: [Int: String] {
    template.split(separator: "\n## Question ").dropFirst().reduce(into: [:]) { texts, part in
      guard let number = Int(part.prefix(while: \.isNumber)) else { return }
      texts[number] = part.drop(while: \.isNumber).replacing("\n> ", with: " ").trimmed
    }
  }

  /// The numbers of the questions that have no answer in the text of an answers file, in ascending order.
  package func unanswered(in text: String) -> [Int] { AnswerSheet(written(in: text), questions: texts).unanswered }

  /// Divides the text of an answers file by question, as far as its layout allows.
  package func answers(in text: String) -> WrittenAnswers {
    let lines = written(in: text)
    return AnswerSheet(lines, questions: texts).answers ?? WrittenAnswers(other: lines.joined(separator: "\n").trimmed)
  }

  /// The lines of an answers file, without the template's title and instructions.
  private func written(in text: String) -> [String] {
    let introduction = template.split(separator: "\n## Question ")[0]
    let instructions = Set((bareTemplate + introduction).lines.map(\.trimmed)).subtracting([""])
    return text.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline).map(\.withoutTrailingSpace)
      .filter { !instructions.contains($0.trimmed) }
  }

  /// The template for a handout whose questions were not found. Existing repositories may have it for any lab.
  private var bareTemplate: String { "\(title)Answer the questions under \"Before you submit\" in README.md here.\n" }

  private var title: String { "# Lab \(lesson.number): written answers\n\n" }
}

/// What a student has written in an answers file.
package struct WrittenAnswers: Codable, Equatable, Sendable {
  package var byQuestion: [Int: String] = [:]
  /// The text that belongs to no particular question.
  package var other = ""
}

extension Lesson {
  package static let answersFile = "answers.md"

  /// The student's answers to the written questions.
  package var answers: String { "\(labFolder)/\(Self.answersFile)" }
}
