import Console
import Course

/// `lab mutate`
struct MutateRequest: Equatable {
  static let name = "mutate"

  let lesson: Lesson
  /// The files whose mutations are played; all files of the lesson if none is named.
  var files: [String] = []
  var sample: Sample?
  /// The kind of the edits; all kinds if none is named.
  var kind: String?
  /// Whether the mutations are listed, and not played.
  var isList = false
  /// Whether all tests are run on each mutation, and what fails is written into Sources/CourseTools/Generated/mistakes.
  var writes = false
  var jobs = BugsRequest.processors
  var format = OutputFormat.text
}

extension MutateRequest {
  init(parsing words: ArraySlice<String>) throws {
    let arguments = try Arguments(
      words, of: Self.name, flags: ["--list", "--write"], values: ["--kind", "--sample", "--jobs", "--format"])
    lesson = try arguments.lesson(for: Self.name)
    files = Array(arguments.operands.dropFirst())
    sample = try arguments.sample(of: "mutation")
    kind = arguments.text("--kind")
    guard kind.map(Mutator.kinds.contains) ?? true else {
      throw CommandError.usage("--kind is one of \(Mutator.kinds.joined(separator: ", "))")
    }
    isList = arguments.has("--list")
    writes = arguments.has("--write")
    guard !writes || files.isEmpty && sample == nil && kind == nil && !isList else {
      throw CommandError.usage("--write needs the results of all edits, so it cannot be combined with a choice of them")
    }
    jobs = try arguments.number("--jobs", atLeast: 1, atMost: 64) ?? BugsRequest.processors
    format = try arguments.format()
  }

  func run(in context: Context) throws -> Bool {
    // An interrupt ends the children of all workers first, and then the command.
    let interrupts = Interrupts.hold()
    defer { interrupts.release() }
    try context.require(lesson, from: .reference)
    let command = MutateCommand(request: self, context: context)
    if isList { return try command.list() }
    return try FolderLock.hold(context.checkout.makeFolder(".build/lab/zoo"), on: context.terminal) {
      try command.run()
    }
  }
}
