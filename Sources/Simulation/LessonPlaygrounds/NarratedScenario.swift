import Simulator

/// An annotated run in Markdown, as in `Notes/stories`: prose, and code blocks of commands with their output.
///
///     Lesson 1, 3 servers, seed 1.
///
///     ```
///     > fire S1 election
///     S1 is a candidate with votes of {S1} in term 1
///     ```
package struct NarratedScenario {
  package var lesson: Int
  package let servers: Int
  package let seed: UInt64
  /// Set it to record which code each event executes.
  package var counters: CounterReadings?
  let lines: [String]

  /// Parses a story. Returns nil if no line names its lesson, servers and seed.
  package init?(_ text: String) {
    lines = text.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline).map { String($0) }
    guard let header = text.firstMatch(of: /Lesson (\d+), (\d+) servers?, seed (\d+)/), let lesson = Int(header.1),
      let servers = Int(header.2), let seed = UInt64(header.3)
    else { return nil }
    self.lesson = lesson
    self.servers = servers
    self.seed = seed
  }
}
