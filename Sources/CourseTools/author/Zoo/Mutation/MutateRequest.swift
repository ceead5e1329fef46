import Console
import Course

/// The parsed command line of `lab mutate`.
struct MutateRequest: Equatable {
  static let name = "mutate"

  let lesson: Lesson
  /// The files to mutate; empty for all files in the lesson.
  var files: [String] = []
  var sample: Sample?
  /// The kind of mutation; nil for all kinds.
  var kind: String?
  /// Whether to list the mutations instead of testing them.
  var isList = false
  var jobs = BugsRequest.processors
  var format = OutputFormat.text
}

extension MutateRequest {
  init(parsing rawArguments: ArraySlice<String>) throws {
    let arguments = try Arguments(
      rawArguments, of: Self.name, flags: ["--list"], values: ["--kind", "--sample", "--jobs", "--format"])
    lesson = try arguments.lesson(for: Self.name)
    files = Array(arguments.operands.dropFirst())
    sample = try arguments.sample(of: "mutation")
    kind = arguments.text("--kind")
    guard kind.map(Mutator.kinds.contains) ?? true else {
      throw CommandError.usage("--kind must be one of \(Mutator.kinds.joined(separator: ", "))")
    }
    isList = arguments.has("--list")
    jobs = try arguments.number("--jobs", atLeast: 1, atMost: 64) ?? BugsRequest.processors
    format = try arguments.format()
  }

  func run(in context: Context) throws -> Bool {
    // On an interrupt, terminate the workers' child processes before exiting.
    let interrupts = Interrupts.block()
    defer { interrupts.unblock() }
    try context.require(lesson, from: .reference)
    let command = MutateCommand(request: self, context: context)
    if isList { return try command.list() }
    return try FolderLock.withLock(context.checkout.makeFolder(".build/lab/zoo"), on: context.terminal) {
      try command.run()
    }
  }
}
