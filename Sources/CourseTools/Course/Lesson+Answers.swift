import Console

/// A student's written answers, which are submitted with the code.
extension Lesson {
  package static let answersFile = "answers.md"

  package var answers: String { "\(labFolder)/\(Self.answersFile)" }

  /// The contents of the file in a new student repository.
  package var answersTemplate: String {
    "# Lab \(number): written answers\n\nAnswer the questions under \"Before you submit\" in README.md here.\n"
  }

  /// Whether the student has written anything in the file.
  package func hasAnswers(in text: String) -> Bool {
    !["", answersTemplate.trimmed].contains(text.withLineFeeds.trimmed)
  }
}
