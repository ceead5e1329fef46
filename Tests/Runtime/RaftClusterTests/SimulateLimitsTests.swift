import RaftTesting
import Reads
import TestTraits
import Testing

/// A command or query is a decimal number, and its result is a string of that length.
private struct TextOfRequestedLength: ReplicatedStateMachine, Codable {
  func apply(_ command: String, at position: Int) -> String { answer(command) }
  func answer(_ query: String) -> String { String(repeating: "x", count: Int(query) ?? 0) }
}

/// A byte-level state machine.
private struct IgnoresCommands: ReadableMachine {
  init() {}
  init(serialized: [UInt8]) {}
  var serialized: [UInt8] { [] }
  func apply(_ commands: [[UInt8]]) -> [[UInt8]] { commands.map { _ in [] } }
  func read(_ command: [UInt8]) -> [UInt8]? { nil }
}

@Suite("Simulation enforces the limits of a real service", .deadline)
struct SimulateLimitsTests {
  /// With its quotes, this is the largest call.
  private let largestCall = String(repeating: "x", count: 1 << 20 - 2)

  @Test("an oversized call or result is rejected", arguments: [true, false], [1 << 20, 1 << 24])
  func typed(isQuery: Bool, limit: Int) {
    // Calls are limited to 1 MiB, and results to 16 MiB. Exceed one of the limits by one byte.
    let call = limit == 1 << 20 ? largestCall + "x" : "\(limit - 1)"
    let failure = #expect(throws: SimulationFailure.self) {
      try TextOfRequestedLength.simulate(
        commands: { _, _ in isQuery ? "" : call }, queries: { _, _ in isQuery ? call : "" })
    }
    #expect(failure?.description.contains("it has \(limit + 1) bytes, but the limit is \(limit)") == true)
  }

  @Test("a command at the limit is accepted")
  func atLimit() throws {
    #expect(try TextOfRequestedLength.simulate(seeds: 1...1, calls: 1) { _, _ in largestCall }.calls == 1)
  }

  @Test("an oversized byte-level command is rejected")
  func bytes() {
    let failure = #expect(throws: SimulationFailure.self) {
      try IgnoresCommands.simulate(calls: 1) { _, _ in Array(repeating: 0, count: 1 << 22) }
    }
    #expect(failure?.description.contains("it has 4194304 bytes, but the limit is 4193280") == true)
  }
}
