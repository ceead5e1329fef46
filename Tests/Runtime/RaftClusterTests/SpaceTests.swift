import TestTraits
import Testing

@testable import Cluster
@testable import RaftCluster

@Suite("A typed service that runs out of space", .deadline)
struct SpaceTests {
  private let timeout = TestService.timeout

  @Test("it refuses commands that enlarge its state, and still restarts, answers and shrinks")
  func full() async throws {
    try await TestService.withServers(1, options: { $0.memoryLimit = 10_000_000 }) { service in
      var node = try await service.start(1, as: NewerTextList.self)
      var count = 0
      let refusal = await #expect(throws: RaftError.self) {
        while count < 200 {
          try await node.submit(.append(String(repeating: "x", count: 10_000)), timeout: timeout)
          count += 1
        }
      }
      #expect(refusal?.description.contains("out of space: S1 is low on memory") == true)

      try await service.stop(1)
      node = try await service.start(1, as: NewerTextList.self)
      #expect(try await node.query(.all, timeout: timeout).count == count)
      await #expect(throws: RaftError.self) { try await node.submit(.append("a"), timeout: timeout) }
      try await node.submit(.clear, timeout: timeout)
      try await waitUntil { (try? await node.submit(.append("a"), timeout: timeout)) != nil }
    }
  }

  @Test("a state that is far beyond a lowered limit can be cleared, and then grows again")
  func loweredLimit() async throws {
    let limit = Locked(1 << 30)
    let options: @Sendable (inout NodeConfiguration) -> Void = {
      $0.memoryLimit = limit.withLock { $0 }
      $0.settings.snapshots.interval = 100_000
    }
    try await TestService.withServers(1, options: options) { service in
      var node = try await service.start(1, as: NewerTextList.self)
      try await node.submit(.append(String(repeating: "x", count: 900_000)), timeout: timeout)
      try await waitUntil { node.status.snapshotIndex > 0 }
      try await service.stop(1)
      limit.withLock { $0 = 10_000_000 }
      node = try await service.start(1, as: NewerTextList.self)
      let snapshotIndex = node.status.snapshotIndex
      try await node.submit(.clear, timeout: timeout)
      try await waitUntil { node.status.snapshotIndex > snapshotIndex }
      try await node.submit(.append("a"), timeout: timeout)
    }
  }

  @Test("a state of many small values is expected to need more memory than one of long strings")
  func expansion() {
    let estimates = [String(repeating: "x", count: 100_000), String(repeating: "1234,", count: 20_011)]
      .map { SpaceBudget.expansion(ofJSON: Array($0.utf8)) }
    #expect(estimates[0] == 4 && estimates[1] >= 20)
  }

  @Test("a small state is not limited by the length of its history")
  func longHistory() async throws {
    try await TestService.withServers(1, options: { $0.memoryLimit = 10_000_000 }) { service in
      let node = try await service.start(1, as: NewerTextList.self)
      for _ in 1...100 {
        try await node.submit(.append(String(repeating: "x", count: 50_000)), timeout: timeout)
        try await node.submit(.clear, timeout: timeout)
      }
      #expect(node.status.snapshotIndex > 0)
    }
  }
}
