import Foundation
import RaftCluster
import TestTraits
import Testing
import Vocabulary

/// Takes 200 ms to apply each command.
private struct SlowTextList: ReplicatedStateMachine, Codable {
  var texts: [String] = []

  func apply(_ command: TextList.Command, at position: Int) -> String {
    usleep(200_000)
    return ""
  }
}

@Suite("A server that applies commands slowly", .deadline)
struct SlowServerTests {
  @Test("a new leader with a long backlog hands over to a server that has none")
  func handover() async throws {
    // In practice, only S1 starts elections.
    let longTimeout = ElectionSettings(
      timeout: .milliseconds(500) ... .seconds(10_000_000), heartbeatInterval: .milliseconds(100))
    try await TestService.withServers(2, options: { if $0.id == 2 { $0.settings.election = longTimeout } }) { service in
      let fastNode = try await service.startAll()[1]
      let client = try service.client()
      for _ in 1...100 { try await client.append("a") }

      try await service.stop(1)
      try await service.start(1, as: SlowTextList.self)
      try await waitUntil { fastNode.status.leadership.isLeader }
      #expect(try await client.append("b") == 101)
    }
  }
}
