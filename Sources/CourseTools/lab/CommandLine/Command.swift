import Course

/// A subcommand of `lab`. An instance is a parsed command line.
protocol Command: Equatable, Sendable {
  /// The name of the subcommand.
  static var name: String { get }
  /// A sample invocation for the help overview, without `swift run lab`.
  static var example: String { get }
  /// A summary for the help overview, at most 58 characters long.
  static var purpose: String { get }
  /// The help text: usage, options and examples.
  static var help: String { get }

  /// Parses the arguments after the command's name, and throws a usage error if they are invalid.
  init(parsing rawArguments: ArraySlice<String>) throws

  /// Runs the command and returns whether it succeeded.
  func run(in context: Context) throws -> Bool
}
