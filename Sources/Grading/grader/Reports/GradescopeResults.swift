import Foundation

/// A grade as `results.json`, which Gradescope reads.
///
/// All fields are those of "Autograder Specifications" (gradescope-autograders.readthedocs.io/en/latest/specs/), under
/// "Output format". All output is marked as plain text, because Gradescope treats top-level output as HTML by default.
struct GradescopeResults: Encodable {
  /// How Gradescope shows a text.
  enum Format: String, Encodable { case text }

  /// When students see a text.
  enum Visibility: String, Codable, CaseIterable, Sendable {
    case visible, hidden
    case afterDueDate = "after_due_date"
    case afterPublished = "after_published"
  }

  struct Test: Encodable {
    enum Status: String, Encodable { case passed, failed }

    /// Nil if only the status is shown.
    var score: Double?
    var maxScore: Double?
    let status: Status
    let name: String
    let nameFormat = Format.text
    /// The lab, and the test's position in it.
    let number: String
    let output: String
    let outputFormat = Format.text
    let tags: [String]
    let visibility: Visibility
  }

  /// The total, which overrides the sum of the tests' scores. It is required, so a submission without a mark has 0.
  let score: Double
  /// In seconds.
  let executionTime: Int
  let output: String
  let outputFormat = Format.text
  let testOutputFormat = Format.text
  let testNameFormat = Format.text
  let visibility = Visibility.visible
  /// What the grader prints is for instructors.
  let stdoutVisibility = Visibility.hidden
  let tests: [Test]

  func text() throws -> String {
    let encoder = JSONEncoder()
    encoder.keyEncodingStrategy = .convertToSnakeCase
    encoder.outputFormatting = [.prettyPrinted, .sortedKeys, .withoutEscapingSlashes]
    return String(decoding: try encoder.encode(self), as: UTF8.self) + "\n"
  }
}
