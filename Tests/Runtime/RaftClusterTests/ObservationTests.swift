import Cluster
import TestTraits
import Testing

@testable import RaftCluster

/// Counts the commands that found its storage shared, and so had to copy it.
private struct CopyCounter: ReplicatedStateMachine, Codable {
  final class Storage: Codable, Sendable {}

  var storage = Storage()
  var copies = 0
  var position = 0

  mutating func apply(_ command: Int, at position: Int) -> Int {
    if !isKnownUniquelyReferenced(&storage) {
      storage = Storage()
      copies += 1
    }
    self.position = position
    return copies
  }
}

/// An *observer* is a task that iterates over a node's `states`, an async sequence of copies of its state machine.
@Suite("Observing the applied state", .deadline)
struct ObservationTests {
  private let timeout = TestService.timeout

  @Test("every node's observers get newer and newer states, up to the last")
  func everyNode() async throws {
    try await TestService.withServers(3) { service in
      let nodes = try await service.startAll()
      let client = try service.client()
      let observers = (nodes + nodes).map { node in
        Task {
          let counts = node.states.map(\.texts.count).prefix { $0 < 20 }
          return await counts.reduce(into: [Int]()) { $0.append($1) }
        }
      }
      for _ in 1...20 { try await client.append("a") }
      for observer in observers {
        let counts: [Int] = await observer.value
        #expect(counts == Set(counts).sorted())
      }
    }
  }

  @Test("a stalled observer causes one copy, and then gets the latest state")
  func slowObserver() async throws {
    try await TestService.withServers(1) { service in
      let node = try await service.start(1, as: CopyCounter.self)
      let copiesBefore = try await node.submit(0, timeout: timeout)
      var states = node.states.makeAsyncIterator()
      let heldState = await states.next()
      for _ in 1...30 { try await node.submit(0, timeout: timeout) }
      let latestState = await states.next()
      #expect((heldState?.position, latestState?.position, latestState?.copies) == (1, 31, copiesBefore + 1))
      #expect(heldState?.storage !== latestState?.storage)
    }
  }

  @Test("the sequence ends with its task or its node, and a stopped node is not the leader")
  func endings() async throws {
    try await TestService.withServers(1) { service in
      let node = try await service.start(1)
      let received = Locked(0)
      let observers = (1...2).map { _ in
        Task {
          for await _ in node.states { received.withLock { $0 += 1 } }
        }
      }
      try await waitUntil { received.withLock { $0 } == 2 }

      observers[0].cancel()
      await observers[0].value
      #expect(node.status.leadership.isLeader)

      try await service.stop(1)
      await observers[1].value
      #expect(await node.states.first { _ in true } == nil)
      #expect((node.status.leadership.isLeader, node.status.leadership.leader) == (false, nil))
    }
  }

  @Test("an expensive copy postpones the next state")
  func throttle() {
    var throttle = ObservationThrottle()
    let start = MonotonicInstant.now
    #expect(throttle.delay(at: start) == nil)
    throttle.recordDelivery(at: start)
    #expect(throttle.delay(at: start + .milliseconds(30)) == nil)
    // The next state is due after 20 times the slowest iteration of the event loop since the last delivery.
    for cost in [50, 1] { throttle.recordRound(costing: .milliseconds(cost)) }
    #expect(throttle.delay(at: start) == .seconds(1))
  }
}
