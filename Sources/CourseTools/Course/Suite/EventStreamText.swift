import Console

/// The lines of a ledger that count.
package struct EventStreamText: Equatable {
  /// Whether the suite may have written a line.
  package typealias Check = (Substring) -> Bool

  package private(set) var lines: [String] = []
  /// Whether a line fails the check: something else than the suite wrote it. No line after that counts.
  package private(set) var isForged = false

  /// Reads whole lines only: the process may have died while it wrote the last one.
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
        throw CommandError.environment("line \(number + 1) of the suite's ledger cannot be read: \(line.prefix(200))")
      }
      return event
    }
  }
}
