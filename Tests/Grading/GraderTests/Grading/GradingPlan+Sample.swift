@testable import grader

extension GradingPlan {
  /// A plan for a machine with version 7 of the Landlock sandbox.
  ///
  /// - Parameters:
  ///   - course: the digest of the course's tests and solutions.
  ///   - stored: the plan that the grade folder already has.
  static func sample(
    for options: GradeOptions, course: String = "x", compiler: String = "Swift", stored: GradingPlan? = nil
  ) throws -> GradingPlan {
    try GradingPlan(for: options, course: course, tools: Tools(compiler: compiler, sandbox: 7), stored: stored)
  }
}

extension GradeOptions {
  /// The options of `lab grade` with these space-separated flags, and placeholders for the required paths.
  static func sample(_ flags: String) throws -> GradeOptions {
    try GradeOptions(parsing: ["a", "--output", "b"] + flags.split(separator: " ").map(String.init))
  }
}
