import Console

/// The complete, valid lines of a test process's event stream.
package struct EventStreamText: Equatable {
  /// Returns whether a line could have come from the suite.
  package typealias Check = (Substring) -> Bool

  package private(set) var lines: [String] = []
  /// Whether a line failed the check, which means that other code wrote it. All later lines are ignored.
  package private(set) var isForged = false

  /// Reads complete lines only, because the process may have crashed while writing the last one.
  package init(_ text: String, check: Check = { _ in true }) {
    let end = text.lastIndex(of: "\n") ?? text.startIndex
    for line in text[..<end].split(separator: "\n", omittingEmptySubsequences: true) {
      guard check(line) else {
        isForged = true
        return
      }
      lines.append(String(line))
    }
  }

  /// Decodes the lines. Of consecutive runs, only the last is decoded: there may be hundreds of thousands, and only the
  /// last can have ended the process.
  func events() throws -> [SuiteEvent] {
    let isRun = lines.map { SuiteEvent.Kind.run.starts($0) } + [false]
    return try lines.enumerated().compactMap { number, line in
      if isRun[number] && isRun[number + 1] { return nil }
      guard let event = try? SuiteEvent(line: line) else {
        throw CommandError.environment(
          "cannot parse line \(number + 1) of the test process's events: \(line.prefix(200))")
      }
      return event
    }
  }
}
