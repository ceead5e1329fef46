import Console
import Course

/// An executable that `lab` builds and runs on demand. A tool is separate from `lab` either because most students never
/// need it, or because it links the lessons, and a compile error in a lesson must not break `lab`.
struct Tool: Equatable, Sendable {
  /// The `lab` subcommand that runs the tool.
  let name: String
  /// The target in `Sources/`.
  let target: String
  /// A sample invocation for the help overview, without `swift run lab`.
  let example: String
  /// A summary for the help overview, at most 58 characters long.
  let purpose: String
  /// Whether the tool is built in release mode.
  var isOptimized = false
  /// Whether it draws on the terminal and reads keys.
  var usesTerminal = false
  /// Whether it links the lessons' servers.
  var needsLessons = false
  /// Whether the executable has several subcommands, and takes `name` as its first argument.
  var isSubcommand = false

  static let demo = Tool(
    name: "demo", target: "demo", example: "demo", purpose: "watch a simulated cluster in the terminal",
    usesTerminal: true, needsLessons: true)
  static let cluster = Tool(
    name: "cluster", target: "raft", example: "cluster",
    purpose: "run a real local cluster that Redis clients can use", isOptimized: true, needsLessons: true)
  static let grade = Tool(
    name: "grade", target: "grader", example: "grade FILE …",
    purpose: "grade submitted archives or folders")
  static let history = Tool(
    name: "history", target: "history", example: "history FILE …",
    purpose: "check recorded client histories for linearizability", isOptimized: true)
  static let bench = Tool(
    name: "bench", target: "bench", example: "bench", purpose: "benchmark the simulator and the servers",
    isOptimized: true)

  static let handout = author(
    "handout", example: "handout DIR", purpose: "generate a student repository without the solutions")
  static let bugs = author(
    "bugs", example: "bugs 1", purpose: "check that lesson 1's tests catch the known bugs")
  static let mutate = author(
    "mutate", example: "mutate 1", purpose: "run mutation testing on lesson 1")
  static let cut = author("cut", example: "cut", purpose: "generate Labs/ from Sources/")
  static let steps = author("steps", example: "steps 1", purpose: "check that each hole in lesson 1 makes a test pass")

  static let hunt = author(
    "hunt", example: "hunt 1", purpose: "find a bug planted in lesson 1's reference solution",
    usesTerminal: true)

  static let book = Tool(
    name: "book", target: "book", example: "book", purpose: "generate a website of the notes and annotated source")

  static let quiz = Tool(
    name: "quiz", target: "quiz", example: "quiz 1", purpose: "predict what a server does next in a simulated run",
    usesTerminal: true, needsLessons: true)

  /// A subcommand of the `author` executable.
  private static func author(
    _ name: String, example: String, purpose: String, usesTerminal: Bool = false
  ) -> Tool {
    Tool(
      name: name, target: "author", example: example, purpose: purpose, usesTerminal: usesTerminal, isSubcommand: true
    )
  }

  private var folder: String { Layout.folder(of: target) }

  func isAvailable(_ checkout: Checkout) -> Bool { checkout.exists(folder) }

  /// The error for a tool that is not in this checkout.
  var unavailableError: CommandError {
    let remedy = self == .cluster ? "; it is handed out with the lab on the key-value service" : ""
    return .environment("`lab \(name)` is not available in this checkout (\(folder) is missing)\(remedy)")
  }

  func help(in checkout: Checkout) throws -> String {
    Lesson.expanding(try checkout.text(of: "\(folder)/\(isSubcommand ? "Help/\(name)" : "help").txt").trimmed)
  }
}
