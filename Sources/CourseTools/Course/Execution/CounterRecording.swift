import Console
import Foundation

/// A recording whose `counters` records have been separated from its other lines.
package struct CounterRecording {
  /// The coverage counters that one event's handler incremented.
  struct Event {
    /// The number of other lines that precede the record.
    let line: Int
    /// The increments, by the counter's index.
    let counts: [Int: Int]
  }

  private struct Record: Decodable {
    /// Each counter's index, followed by its increment.
    let increments: [Int]
  }

  /// The recording without the `counters` records.
  package let text: String
  private let records: [(line: Int, json: Substring)]

  package init(_ recording: String) {
    var lines: [Substring] = []
    var records: [(line: Int, json: Substring)] = []
    for line in recording.lines {
      if line.hasPrefix("{\"is\":\"counters\"") { records.append((lines.count, line)) } else { lines.append(line) }
    }
    text = lines.map { $0 + "\n" }.joined()
    self.records = records
  }

  package var hasCounters: Bool { !records.isEmpty }

  /// Decodes the last events.
  func events(last count: Int) throws -> [Event] {
    try records.suffix(count).map { line, json in
      let numbers = try JSONDecoder().decode(Record.self, from: Data(json.utf8)).increments
      let pairs = stride(from: 1, to: numbers.count, by: 2).map { (numbers[$0 - 1], numbers[$0]) }
      return Event(line: line, counts: Dictionary(pairs, uniquingKeysWith: +))
    }
  }
}
