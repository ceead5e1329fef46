import Foundation
import Synchronization
import TestTraits
import Testing
import Vocabulary

@testable import Cluster

@Suite("Clients of a cluster whose servers were replaced", .deadline, .blocking)
struct ReplacedServerTests {
  @Test("after one timeout, a client switches to a connected server", arguments: [false, true])
  func connectedFirst(knowsOldMembers: Bool) {
    // The part of a client that picks a server and retries, here for group 0.
    let caller = StoreCaller(1, of: 0, at: ServerSet(first: 12), ServiceSettings())
    caller.call([1])
    if knowsOldMembers { _ = caller.receive(Response(to: 1, .opened(2), members: [1, 2, 3], asOf: 5), from: 1) }
    while caller.hasRequest { #expect(caller.takeRequest()?.to == 1) }
    #expect(caller.retryTimerFired(connected: [10, 11, 12]) == nil)
    #expect(caller.takeRequest()?.to == 10)
    _ = caller.receive(Response(to: 0, .busy, members: [10, 11], asOf: 5), from: 10)
    #expect(caller.members == [10, 11])
  }

  @Test("a new client succeeds although it knows more removed servers than it has attempts")
  func retiredAddresses() throws {
    let cluster = try TestCluster(of: 21, startingServers: false)
    try cluster.start(21, withAddressesOf: [21])
    #expect(try cluster.reply(from: 21, to: "SET a 1") == "+OK")
    let addresses = cluster.addresses
    let outcome = ThreadResult()
    Thread.detachNewThread {
      let settings = ServiceSettings(maxRetryTimeout: .seconds(2), attempts: 20)
      let result = Result { try StoreClient(of: addresses, in: "test", settings: settings).put("a", [2]) }
      outcome.result.withLock { $0 = result }
    }
    try cluster.run(until: { outcome.result.withLock { $0 != nil } }, "the call to finish")
    try outcome.result.withLock { $0 }?.get()
    #expect(try cluster.reply(from: 21, to: "GET a") == "\u{2}")
  }
}

/// Passes a result from a client's thread to the test.
private final class ThreadResult: Sendable {
  let result = Mutex<Result<Void, any Error>?>(nil)
}
