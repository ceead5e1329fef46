import Console

/// The command-line options.
struct Options: Equatable {
  /// History files, or folders that contain them.
  var paths: [String] = []
  /// Whether the partitions of a history, such as keys, are checked together.
  var isUnpartitioned = false
  /// Whether to print each violation's timeline even if there are several files.
  var timeline = false
  /// The output folder for the violations' web pages.
  var pageDirectory: String?
  /// The time limit of a search.
  var seconds: Int?
  /// The memory limit of a search.
  var mebibytes: Int?
  var format = OutputFormat.text
  var semantics = RegisterWorkload.Semantics()
}

extension Options {
  init(parsing commandLine: [String]) throws {
    let arguments = try Arguments(
      commandLine, of: "history", flags: ["--whole", "--timeline", "--strict-cas", "--ignore-nil-reads"],
      values: ["--page", "--seconds", "--mebibytes", "--format", "--initial"], help: CommandName.history.helpCommand)
    guard !arguments.operands.isEmpty else {
      throw CommandError.usage("history needs a file or a folder, as in `\(CommandName.history.command) history.edn`")
    }
    paths = arguments.operands
    isUnpartitioned = arguments.has("--whole")
    timeline = arguments.has("--timeline")
    pageDirectory = arguments.text("--page")
    seconds = try Self.bound("--seconds", in: arguments)
    mebibytes = try Self.bound("--mebibytes", in: arguments)
    format = try arguments.format()
    semantics = RegisterWorkload.Semantics(
      initial: try arguments.text("--initial").map(Self.registerValue), strictCAS: arguments.has("--strict-cas"),
      ignoresNilReads: arguments.has("--ignore-nil-reads"))
  }

  private static func registerValue(_ text: String) throws -> EDN {
    var reader = EDNReader(Array(text.utf8)[...])
    guard let value = try? reader.next(), value.isScalar, reader.unread.isEmpty else {
      throw CommandError.usage("--initial takes an EDN scalar such as 0, nil, :empty or '\"text\"', not \"\(text)\"")
    }
    return value
  }

  private static func bound(_ option: String, in arguments: Arguments) throws -> Int? {
    // Clamp the value to avoid overflow. No search needs more seconds or mebibytes.
    try arguments.number(option, atLeast: 1).map { min($0, 1_000_000_000) }
  }
}
