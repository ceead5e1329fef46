// The SuiteProtocol module defines the data that `lab` and the grader exchange with a test process. Tests run in a
// separate process because the code under test may trap, hang or exit.
//
// The parent passes `SuiteOptions` in an environment variable. The test process appends one `SuiteEvent` per line to a
// file, from which the parent reads the progress and the results, including each `Failure` and the `Run` that
// reproduces it. Both sides use `PointsTable` to read the points for each test, and `ActivityClock` for time limits.
//
// Start with `SuiteEvent` below, then read SuiteOptions.swift.

import Foundation

/// One line of the event stream, the file in which a test process reports its progress and results.
///
/// A line is a flat JSON object with `event`, `test` and the fields of the payload.
package struct SuiteEvent: Equatable {
  package enum Payload: Equatable {
    /// A test, or one of its cases, starts. `location` is where it is declared, such as `Votes.swift:33`.
    case began(title: String, points: Int, section: String, location: String)
    /// A run starts.
    case run(Run)
    /// The run is about to use input that the test wrote, as this sentence explains. Nil means that such input no
    /// longer affects the run.
    case scriptedInput(String?)
    /// All runs of a test case have finished. Repeating them gives the same digest.
    case simulated(seeds: Int, digest: String)
    /// The last output of the code under test in the first run.
    case printed(String)
    case failed(Failure)
    /// The coverage counters that were still increasing when the watchdog ended the process.
    case spinning([Int])
    /// A progress line for a long test. The last one describes the result.
    case status(String)
    /// The suite's watchdog is ending the process.
    case stopped(Termination)
    /// The test, or one of its cases, has finished.
    case ended(seconds: Double)
  }

  /// The value of the `event` field.
  package enum Kind: String, Codable {
    case began, run, scriptedInput, played, printed, failed, spinning, status, stopped, ended

    /// Whether a line from `SuiteEvent.line()` is a `began`, `run`, `failed` or `status` event of this kind, without
    /// decoding it. In those four, `event` is the first of the sorted keys, apart from a failure's `category`.
    package func starts(_ line: some StringProtocol) -> Bool {
      line.hasPrefix(#"{"event":"\#(rawValue)""#) || self == .failed && line.hasPrefix(#"{"category":"#)
    }
  }

  /// The name of the test, such as `FirstLeader/isElected`.
  package let test: String
  package let payload: Payload

  package init(_ payload: Payload, of test: String) {
    self.test = test
    self.payload = payload
  }

  package init(line: some StringProtocol) throws { self = try JSONDecoder().decode(Self.self, from: Data(line.utf8)) }

  /// The encoded event, with a line feed at its end.
  package func line() throws -> Data {
    let encoder = JSONEncoder()
    encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
    return try encoder.encode(self) + [0x0A]
  }
}

extension SuiteEvent: Codable {
  private enum Key: CodingKey {
    case event, test, title, points, section, place, seeds, digest, report, seconds, summary, counters
  }

  package func encode(to encoder: any Encoder) throws {
    var line = encoder.container(keyedBy: Key.self)
    func write(_ kind: Kind, _ fields: [Key: any Encodable] = [:], _ inlined: any Encodable...) throws {
      try line.encode(kind, forKey: .event)
      try line.encode(test, forKey: .test)
      for (key, value) in fields { try line.encode(value, forKey: key) }
      for value in inlined { try value.encode(to: encoder) }
    }
    switch payload {
    case .began(let title, let points, let section, let location):
      try write(.began, [.title: title, .points: points, .section: section, .place: location])
    case .run(let run): try write(.run, [:], run)
    case .scriptedInput(let text): try write(.scriptedInput, text.map { [.report: $0] } ?? [:])
    case .simulated(let seeds, let digest): try write(.played, [.seeds: seeds, .digest: digest])
    case .printed(let text): try write(.printed, [.report: text])
    case .failed(var failure):
      let run = failure.run.take() ?? .direct
      // The key must sort after `event`; see `Kind.starts`.
      try write(.failed, failure.diagnosis.map { [.summary: $0] } ?? [:], run, failure)
    case .spinning(let counters): try write(.spinning, [.counters: counters])
    case .status(let text): try write(.status, [.report: text])
    case .stopped(let termination): try write(.stopped, [:], termination)
    case .ended(let seconds): try write(.ended, [.seconds: seconds])
    }
  }

  package init(from decoder: any Decoder) throws {
    let line = try decoder.container(keyedBy: Key.self)
    func read<Value: Decodable>(_ key: Key) throws -> Value { try line.decode(Value.self, forKey: key) }
    test = try read(.test)
    switch try read(.event) as Kind {
    case .began:
      payload = try .began(title: read(.title), points: read(.points), section: read(.section), location: read(.place))
    case .run: payload = try .run(Run(from: decoder))
    case .scriptedInput: payload = try .scriptedInput(line.decodeIfPresent(String.self, forKey: .report))
    case .played: payload = try .simulated(seeds: read(.seeds), digest: read(.digest))
    case .printed: payload = try .printed(read(.report))
    case .failed:
      var failure = try Failure(from: decoder)
      let run = try Run(from: decoder)
      failure.run = run == .direct ? nil : run
      failure.diagnosis = try line.decodeIfPresent(Diagnosis.self, forKey: .summary)
      payload = .failed(failure)
    case .spinning: payload = try .spinning(read(.counters))
    case .status: payload = try .status(read(.report))
    case .stopped: payload = try .stopped(Termination(from: decoder))
    case .ended: payload = try .ended(seconds: read(.seconds))
    }
    // The code under test may have written the line, and sums of these numbers must not overflow.
    guard numbers.allSatisfy((0...1e9).contains) else {
      throw DecodingError.dataCorruptedError(forKey: .event, in: line, debugDescription: "a number is out of range")
    }
  }

  private var numbers: [Double] {
    switch payload {
    case .began(_, let count, _, _), .simulated(let count, _): [Double(count)]
    case .run(let run): [Double(run.servers)]
    case .failed(let failure):
      [failure.run?.servers ?? 0, failure.failing, failure.seedCount, failure.events].map { Double($0) }
    case .ended(let seconds): [seconds]
    case .scriptedInput, .printed, .spinning, .status, .stopped: []
    }
  }
}
