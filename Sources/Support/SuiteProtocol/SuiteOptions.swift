import Foundation

/// The options of a test process: which runs to simulate, and where to write the results.
///
/// `lab` and the grader pass all of them as JSON in one environment variable. If that is not set, as with a plain
/// `swift test`, the options that are useful there are read from variables of their own.
package struct SuiteOptions: Codable, Equatable, Sendable {
  /// Which run the interactive player opens. A test can have several runs with the same number of servers.
  package enum Player: String, Codable, Sendable {
    case failing, any
  }

  package static let variable = "RAFTLABS_SUITE_OPTIONS"
  package static let maxSeeds = 1_000_000

  /// The only run to simulate in each test.
  package var onlyRun: Run?
  /// The number of seeds of every randomized test, instead of its own number.
  package var seeds: Int?
  /// The first seed; nil for 1.
  package var seedBase: UInt64?
  /// Whether to skip the runs that depend on the seed base.
  package var onlyFixedSeeds: Bool?
  /// Whether the tests were selected by name, in which case exercises run too.
  package var runsExercises = false
  /// Whether the process runs a test that the student has written.
  package var isOwnTest: Bool?
  /// What each test is worth; nil to read the `PointsTable` next to its source file.
  package var points: [String: Int]?
  /// The wall-clock limit of one run, in seconds.
  package var timeLimit = 10
  /// The memory limit of the process, in MiB.
  package var memoryLimit = 4096

  /// The file to which `SuiteEvent`s are appended.
  package var ledger: String?
  /// The queue from which to claim tests, if other processes run the same suite.
  package var queue: TestQueue?
  /// The file for the events of the current run.
  package var trace: String?
  /// The folder for the recordings of failing runs.
  package var pages: String?
  package var player: Player?
  /// Whether the failing run of a randomized test is shrunk before it is reported.
  package var shrinks: Bool?
  /// Whether the test is being repeated because it ended its process.
  package var isPostMortem: Bool?
  /// The file for a profile that maps coverage counters to functions, if the lessons are instrumented.
  package var counterMap: String?
  /// Whether the recording next to `trace` includes the counters that each event increments.
  package var recordsCounters: Bool?
  /// The limits of a search, instead of each preset's own.
  package var maxStates: Int?
  package var maxFaults: Int?
  /// The width of a report.
  package var columns = 100

  /// The lessons that are built from `Labs/`, if they are known.
  package var mine: [Int]?
  /// The option with which a report's reader selects the tested code, such as ` --mine`. Nil if the reader does not
  /// have that code, or if the tests were started by `swift test`.
  package var sourceOption: String?
  /// The tests that a report's reader does not have.
  package var hiddenTests: [String]?
  /// Whether the reference solution is available for comparison. A student repository usually omits it.
  package var hasSolution = false
  /// Whether the code under test is the unchanged reference solution, if that is known.
  package var isReference: Bool?
  /// For the grader's judge: the command that starts a process with the submission's servers.
  package var serverCommand: [String]?

  package init() {}

  /// The value of `variable` that passes these options to a process.
  package func encoded() throws -> String { String(decoding: try JSONEncoder().encode(self), as: UTF8.self) }
}

extension SuiteOptions {
  /// The options of this process. An invalid option ends the process.
  package static let current: SuiteOptions = {
    do {
      return try SuiteOptions(environment: ProcessInfo.processInfo.environment)
    } catch {
      FileHandle.standardError.write(Data("\(error)\n".utf8))
      _exit(64)
    }
  }()

  package init(environment: [String: String]) throws(SuiteError) {
    if let json = environment[Self.variable] {
      guard let options = try? JSONDecoder().decode(Self.self, from: Data(json.utf8)) else {
        throw SuiteError(description: "\(Self.variable) is not valid: unset it, or use the `lab` of this checkout")
      }
      self = options
      return
    }
    self.init()
    seeds = try Self.number("RAFTLABS_SEEDS", 1...Self.maxSeeds, in: environment)
    seedBase = try Self.number("RAFTLABS_SEED_BASE", 0...UInt64.max, in: environment)
    timeLimit = try Self.timeLimit(in: environment) ?? timeLimit
    ledger = environment["RAFTLABS_LEDGER"]
    trace = environment["RAFTLABS_TRACE"]
    // The manifest has already validated this one.
    mine = environment["RAFTLABS_MINE"].map { $0.split(separator: ",").compactMap { Int($0) } }
  }

  /// The time limit that the user has set, in seconds.
  package static func timeLimit(in environment: [String: String]) throws(SuiteError) -> Int? {
    try number("RAFTLABS_TIME_LIMIT", 1...86_400, in: environment)
  }

  private static func number<Number: FixedWidthInteger>(
    _ name: String, _ range: ClosedRange<Number>, in environment: [String: String]
  ) throws(SuiteError) -> Number? {
    guard let text = environment[name] else { return nil }
    if let number = Number(text), range.contains(number) { return number }
    let accepted = "an integer from \(range.lowerBound) to \(range.upperBound)"
    throw SuiteError(description: "\(name) must be \(accepted), not \"\(text)\"")
  }
}
