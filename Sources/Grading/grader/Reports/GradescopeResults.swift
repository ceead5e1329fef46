import Course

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

    /// Nil if the points do not count toward the total, in which case only the status is shown.
    let score: Double?
    let maxScore: Double?
    let status: Status
    let name: String
    let nameFormat = Format.text
    /// The lab, and the test's position in it.
    let number: String
    let output: String
    let outputFormat = Format.text
    let tags: [String]
    let visibility: Visibility
    /// Nil for manual points.
    let extraData: TestData?

    enum CodingKeys: String, CodingKey {
      case score, status, name, number, output, tags, visibility
      case maxScore = "max_score"
      case nameFormat = "name_format"
      case outputFormat = "output_format"
      case extraData = "extra_data"
    }
  }

  /// The total, which overrides the sum of the tests' scores. A withheld grade has none, and with `--points`
  /// neither has any other inconclusive one.
  let score: Double?
  /// In seconds.
  let executionTime: Int
  let output: String
  let outputFormat = Format.text
  let testOutputFormat = Format.text
  let testNameFormat = Format.text
  let visibility = Visibility.visible
  /// What the grader prints is for instructors.
  let stdoutVisibility = Visibility.hidden
  let extraData: SubmissionData
  let tests: [Test]

  enum CodingKeys: String, CodingKey {
    case score, output, visibility, tests
    case executionTime = "execution_time"
    case outputFormat = "output_format"
    case testOutputFormat = "test_output_format"
    case testNameFormat = "test_name_format"
    case stdoutVisibility = "stdout_visibility"
    case extraData = "extra_data"
  }
}

// What Gradescope keeps with a grade, and hands to the grader when the same student submits again.
extension GradescopeResults {
  struct SubmissionData: Encodable {
    let courseVersion = CourseVersion.current
    let testsVersion: CourseVersion
    let submission: String
    let digest: String
    let isolation: Isolation?
  }

  struct TestData: Encodable {
    let lab: Int
    let stack: LabGrade.Stack
    let seeds: Int
    let seconds: Double
    let failedRuns: [Run]

    enum CodingKeys: String, CodingKey {
      case lab, stack, seeds, seconds
      case failedRuns = "failed_runs"
    }
  }
}
