import KeyValue
import TestTraits
import Testing
import Vocabulary

@testable import Cluster

@Suite("The cluster's store and request batching", .deadline, .blocking)
struct StoreTests {
  @Test("a key hashes to the same part of the store in every process, so snapshots are portable")
  func keyHashing() throws {
    var store = KeySpace()
    store.set(Array("a".utf8), to: [1])
    let parts = try Batch(decoding: store.serialized()).items
    // The part's number is the low byte of the FNV-1a hash of "a", 0xAF63DC4C8601EC8C.
    #expect(parts.indices.filter { !parts[$0].isEmpty } == [0x8C])
  }

  @Test("a client retries long enough for an election to finish, regardless of the cluster size")
  func retryDuration() throws {
    for count in [1, 3, 5, 9] {
      let servers = ServerSet((1...count).map { ServerID($0) })
      // The part of a client that picks a server and retries, here for group 0.
      let caller = StoreCaller(1, of: 0, at: servers, NodeConfiguration.settings.service)
      caller.call(StoreCommand.get("a").bytes)

      // Every server replies that it knows no leader, until the client gives up.
      var outcomes: [CallOutcome] = []
      var waits: [Duration] = []
      var limit = LoopLimit(100_000)
      while outcomes.isEmpty {
        try limit.check()
        while let sent = caller.takeRequest() {
          try limit.check()
          let response = Response(to: sent.request.number, .redirected(to: nil), members: servers, asOf: .zero)
          if let outcome = caller.receive(response, from: sent.to) { outcomes.append(outcome) }
        }
        waits.append(caller.retry.map { $0 - .now } ?? .zero)
        if let outcome = caller.retryTimerFired(connected: []) { outcomes.append(outcome) }
      }

      guard case .refused(StoreFailure.noLeader) = outcomes[0] else { return #expect(Bool(false), "\(outcomes)") }
      #expect(waits.reduce(.zero, +) > NodeConfiguration.settings.election.timeout.upperBound * 2, "\(count) servers")
      // A session that opens after the client has given up must not cause the command to be executed.
      let lateResponse = Response(to: 1, .opened(7), members: servers, asOf: .zero)
      #expect(caller.receive(lateResponse, from: 1) == nil && caller.takeRequest() == nil && caller.needsReplacement)
    }
  }

  @Test("a session that may have expired is not reused")
  func idleSessions() throws {
    var settings = ServiceSettings()
    settings.sessions = SessionLimits(lifetime: .milliseconds(2))
    let batcher = RequestBatcher(of: 0, at: [1], settings)
    var clientIDs = ClientIDAllocator(at: 1, startedAt: 0)
    /// Completes one read through the batcher, and returns the client ID that it used.
    func executeRead() throws -> ClientID {
      batcher.add(StoreWork(pipeline: BatchedRequest.Pipeline(commands: [KeyCommand(.count)]), client: 9))
      var caller: ClientID?
      var requests: [StoreRequest] = []
      batcher.takeRequests(into: &requests, using: &clientIDs)
      var limit = LoopLimit(100)
      while let request = requests.popLast() {
        try limit.check()
        caller = request.from
        let isOpening = request.request.call == .open
        let result = Batch([StoreResult.value(nil).bytes]).bytes
        let response = Response(
          to: request.request.number, isOpening ? .opened(7) : .done(result), members: [1], asOf: .zero)
        _ = batcher.receive(response, from: 1, to: request.from)
        batcher.takeRequests(into: &requests, using: &clientIDs)
      }
      return try #require(caller)
    }

    let firstClientID = try executeRead()
    let end = MonotonicInstant.now + .milliseconds(2)
    while MonotonicInstant.now < end {}
    #expect(try executeRead() != firstClientID)
  }
}
