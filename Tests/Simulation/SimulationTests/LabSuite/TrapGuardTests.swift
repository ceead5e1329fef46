import Checkers
import Foundation
import Schedules
import Simulator
import SuiteProtocol
import TestTraits
import Testing
import Vocabulary

@testable import LabSuite

/// A server that traps on its first message.
private struct Traps: ServerFlaw {
  static func distort(_ message: Message, at status: Status) -> Message { fatalError("in the server") }
}

@Suite("Traps during a search for harm", .deadline)
struct TrapGuardTests {
  /// Runs a script under a guard, with the event stream on the standard output.
  private static func search(_ script: @escaping (inout CheckedCluster<FlawedServer<Traps>>) throws -> Void) {
    setenv("RAFTLABS_LEDGER", "/dev/stdout", 1)
    let scenario = Scenario(
      test: "A/a", absent: [], makeCluster: { CheckedCluster(of: $0.servers, seed: $0.seed, trace: $1) }, script: script
    )
    EventStream.write(.status("searching"), of: "A/a")
    TrapGuard(test: "A/a", lead: Violation(.safety(.voteRule), "The lead.")).run {
      _ = scenario.executeWithWatchdog(Run(servers: 3, seed: 1), trace: nil, isRepetition: false)
    }
  }

  private func events(in result: ExitTest.Result) -> [SuiteEvent.Payload] {
    result.standardOutputContent.split(separator: 0x0A).compactMap {
      try? SuiteEvent(line: String(decoding: $0, as: UTF8.self)).payload
    }
  }

  @Test("a trap in the script is reported as the tests' own, and without a run", .exitTest)
  func inScript() async throws {
    let result = try await #require(processExitsWith: .failure, observing: [\.standardOutputContent]) {
      TrapGuardTests.search { cluster in
        try cluster.campaign(1)
        fatalError("in the script")
      }
    }
    let termination = Termination(
      kind: .trapped, reason: "broke a rule, and the tests themselves then trapped. The lead.")
    #expect(events(in: result) == [.status("searching"), .run(.direct), .stopped(termination)])
  }

  @Test("a trap in a server remains a crash of its run", .exitTest)
  func inServer() async throws {
    let result = try await #require(processExitsWith: .failure, observing: [\.standardOutputContent]) {
      TrapGuardTests.search { try $0.run(for: .seconds(1)) }
    }
    #expect(events(in: result) == [.status("searching")])
  }
}
