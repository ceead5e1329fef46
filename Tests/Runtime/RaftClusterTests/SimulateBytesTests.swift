import Availability
import Bytes
import Checkers
import Foundation
import KeyValue
import Persistence
import RaftTesting
import Reads
import TestTraits
import Testing
import Vocabulary

/// Adds each command's byte to a sum. The command `[0]` reads the sum, and `[9]` is invalid. `Bug.injected` selects a
/// deliberate mistake.
private struct Sum: ReadableMachine {
  private var sum = 0
  private(set) var fatalErrorMessage: String?

  init() {}

  init(serialized bytes: [UInt8]) {
    let savedSum = Int(String(decoding: bytes, as: UTF8.self)) ?? 0
    sum = Bug.injected == .forgottenOnRestore ? 0 : savedSum
  }

  var serialized: [UInt8] { Array("\(sum)".utf8) }

  func validationError(for command: [UInt8]) -> String? { command == [9] ? "invalid" : nil }

  mutating func apply(_ commands: [[UInt8]]) -> [[UInt8]] {
    if Bug.injected == .fatalError, sum > 50 { fatalErrorMessage = "overflow" }
    return commands.map { command in
      sum += Int(command[0]) * (Bug.injected == .batchSize ? commands.count : 1)
      return serialized
    }
  }

  func read(_ command: [UInt8]) -> [UInt8]? {
    if Bug.injected == .writingRead, command == [1] { return Array("\(sum + 1)".utf8) }
    guard command == [0] else { return nil }
    return Bug.injected == .wrongValue ? Array("\(sum / 2)".utf8) : serialized
  }

  mutating func observe(_ event: ServerEvent) {
    if Bug.injected == .localEvents, case .leadershipGained = event { sum += 1000 }
  }

  static func runSimulation() throws(SimulationFailure) {
    try simulate(seeds: 1...2) { _, random in [UInt8(random.next() % 10)] }
  }
}

@Suite("Simulating a byte-level state machine", .deadline)
struct SimulateBytesTests {
  @Test("a correct state machine passes")
  func correct() {
    #expect(throws: Never.self) { try Sum.runSimulation() }
  }

  @Test(
    "a failure names the mistake",
    arguments: [
      (Bug.wrongValue, SimulationFailure.Kind.query, "result, read:"), (.writingRead, .query, "sum, apply:"),
      // `.workload` means that a generated command made the state machine fail.
      (.forgottenOnRestore, .snapshot, "sum, restored:"), (.fatalError, .workload, "overflow"),
      (.batchSize, .nondeterminism, "differs from a sequential replay"),
      (.localEvents, .nondeterminism, "differs from a sequential replay"),
    ])
  func injected(bug: Bug, kind: SimulationFailure.Kind, phrase: String) throws {
    let failure = try #require(throws: SimulationFailure.self) {
      try Bug.$injected.withValue(bug) { try Sum.runSimulation() }
    }
    // `RAFTLABS_TELL` makes tests emit their generated output: here the message, so that its wording can be reviewed.
    if ProcessInfo.processInfo.environment["RAFTLABS_TELL"] != nil { print("\(bug): \(failure)\n") }
    #expect(failure.kind == kind)
    #expect(failure.description.contains(phrase))
    #expect(!failure.description.contains("AppendEntries"))
  }

  @Test("a custom simulation also attributes the failure to the state machine, and shows both states")
  func checkedCluster() throws {
    let violation = try #require(throws: Violation.self) {
      try Bug.$injected.withValue(.localEvents) {
        var cluster = CheckedCluster<Durable<ReadingServer<Sum, AvailableServer>>>(of: 3, seed: 1)
        try cluster.startAll()
        cluster.add([ReadingClient<Sum>(of: [1, 2, 3])])
        cluster.setWorkload { _, _, _ in [1] }
        try cluster.run(for: .seconds(5))
      }
    }
    let lines = violation.description.split(separator: "\n")
    #expect(lines.count == 5)
    // The bug adds 1000 to the sum on the leader only.
    #expect(lines[2].hasSuffix("1006") && lines[3].hasSuffix("6") && !lines[3].hasSuffix("1006"))
    #expect(lines[4].hasPrefix("Where to look: Does the state depend on a clock"))
  }
}
