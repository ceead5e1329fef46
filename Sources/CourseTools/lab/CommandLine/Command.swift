import Course

/// What a command line asks for, with its words understood. A command of `lab` is a type.
protocol Command: Equatable, Sendable {
  /// The word that names the command.
  static var name: String { get }
  /// How to call it, after `swift run lab`.
  static var example: String { get }
  /// What it is for, in half a line.
  static var purpose: String { get }
  /// How to call it, what its options do, and examples.
  static var help: String { get }

  /// Reads the words after the command's name, or says what is accepted.
  init(parsing words: ArraySlice<String>) throws

  /// Does what is asked for, and returns whether all is well.
  func run(in context: Context) throws -> Bool
}
