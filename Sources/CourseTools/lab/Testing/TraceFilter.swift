import Console

/// Selects lines from a trace, which has thousands of them in a long run.
struct TraceFilter: Equatable {
  /// The inclusive time range, in milliseconds.
  var from: Double?
  var to: Double?
  /// The server or client that a line must mention, such as `S2`.
  var server: String?
  /// The text that a line must contain, such as `RequestVote`.
  var kind: String?

  /// Returns the trace's header line and the matching events.
  func lines(of trace: [String]) -> [String] {
    guard let header = trace.first else { return trace }
    var isShown = false
    return [header]
      + trace.dropFirst().filter { line in
        // Output belongs to the line before it.
        isShown = shows(line) || (isShown && TraceFile.isOutput(line))
        return isShown
      }
  }

  private func shows(_ line: String) -> Bool {
    let words = line.split(separator: " ")
    guard let time = words.first.flatMap({ Double($0) }) else { return false }
    // Skip the diagram columns between the timestamp and the description.
    let sentence = words.dropFirst().drop { !$0.contains(where: { $0.isLetter || $0.isNumber }) }
    let isInRange = time >= (from ?? 0) && time <= (to ?? .infinity)
    let hasServer = server.map { name in sentence.contains { Self.names($0).contains(name) } } ?? true
    let hasKind = kind.map { sentence.joined(separator: " ").lowercased().contains($0.lowercased()) } ?? true
    return isInRange && hasServer && hasKind
  }

  /// The names in a word such as `S1→S2` or `S2's`.
  private static func names(_ word: Substring) -> [String] {
    word.split(whereSeparator: { !$0.isLetter && !$0.isNumber }).map { String($0) }
  }
}

extension TraceFilter {
  static let options = ["--from", "--to", "--server", "--kind"]

  init(_ arguments: Arguments) throws {
    from = try Self.milliseconds("--from", arguments)
    to = try Self.milliseconds("--to", arguments)
    server = arguments.text("--server")?.uppercased()
    kind = arguments.text("--kind")
  }

  private static func milliseconds(_ option: String, _ arguments: Arguments) throws -> Double? {
    try arguments.text(option).map { text in
      guard let number = Double(text), number >= 0 else {
        throw CommandError.usage("\(option) must be a time in milliseconds, as in \(option) 250, not \"\(text)\"")
      }
      return number
    }
  }
}
