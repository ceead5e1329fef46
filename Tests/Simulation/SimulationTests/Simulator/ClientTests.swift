import Simulator
import TestTraits
import Testing
import Vocabulary

/// Responds to every request with the server's number as the result, twice if the request's number is even.
private enum Echo: StubBehavior {
  typealias Client = RetryingClient

  static func receive(_ request: Request, from client: ClientID, _ id: ServerID) -> [Effect] {
    let response = Response(to: request.number, .done([UInt8(id.number)]), members: [1, 2, 3], asOf: .zero)
    return Array(repeating: .respond(response, to: client), count: request.number % 2 == 0 ? 2 : 1)
  }
}

/// Sends every call to S1, and retries until there is a response. Its request numbers are odd.
private struct RetryingClient: ServiceClient {
  private var pending: [Request] = []
  private var number: UInt64 = 1

  mutating func call(_ command: [UInt8]) -> [ClientEffect] {
    pending.append(Request(number: number, .command(command, in: 1)))
    number += 2
    return send()
  }

  mutating func receive(_ response: Response, from server: ServerID) -> [ClientEffect] {
    guard case .done(let result) = response.answer, response.number == pending.first?.number else { return [] }
    pending.removeFirst()
    return [.disarmRetry, .report(.done(result))] + (pending.isEmpty ? [] : send())
  }

  mutating func retryTimerFired() -> [ClientEffect] { send() }

  private func send() -> [ClientEffect] {
    [.send(pending[0], to: 1), .armRetry(.milliseconds(50) ... .milliseconds(100))]
  }
}

@Suite("Simulated clients", .deadline)
struct ClientTests {
  private typealias Cluster = Simulation<StubServer<Echo>>

  private func cluster(clients: Int, link: Link = Link(), seed: UInt64 = 1) throws -> Cluster {
    var cluster = Cluster(servers: 3, link: link, seed: seed)
    cluster.add((0..<clients).map { _ in RetryingClient() })
    for id in cluster.world.servers { _ = try cluster.boot(id) }
    return cluster
  }

  private func run(_ cluster: inout Cluster, for duration: Duration) {
    let end = cluster.world.now + duration
    while cluster.step(until: end) != nil {}
  }

  @Test("a call is sent over the network, and its outcome is reported")
  func call() throws {
    var cluster = try cluster(clients: 2, link: Link(latency: .milliseconds(3) ... .milliseconds(3)))
    cluster.call([7], by: 2)
    run(&cluster, for: .milliseconds(100))
    let call = try #require(cluster.clients.calls.first)
    #expect(call.client == 2 && call.command == [7] && call.outcome == .done([1]))
    #expect(call.end == .start + .milliseconds(6))
    #expect(cluster.world.coverage[.completedCall] == 1 && cluster.world.coverage[.message] == 2)
    #expect(cluster.world.traffic(ofRequestsFrom: 2, to: 1).messages == 1)
    #expect(cluster.world.traffic(ofResponsesFrom: 1, to: 2).messages == 1)
    #expect(cluster.world.traffic(ofRequestsFrom: 1, to: 1).messages == 0)
    #expect(cluster.world.retryDeadline(of: 2) == nil)
  }

  @Test("clients retry over links that are lossy, duplicate messages or are cut")
  func faults() throws {
    var cluster = try cluster(clients: 3)
    cluster.world.network[requestsOf: 1, to: 1].loss = 0.9
    cluster.world.network[responsesOf: 1, to: 2].duplication = 1
    cluster.world.cutOff(3, from: [1])
    for client in cluster.clients.ids { cluster.call([1], by: client) }
    run(&cluster, for: .seconds(5))
    #expect(cluster.clients.calls.map { $0.outcome != nil } == [true, true, false])
    let coverage = cluster.world.coverage
    #expect(coverage[.retry] > 50 && coverage[.lostMessage] > 50 && coverage[.duplicateMessage] == 1)
    cluster.world.reconnect(3, to: [1])
    run(&cluster, for: .milliseconds(200))
    #expect(cluster.clients.ended == 3)
  }

  @Test("a request is lost if the server is down, and delayed if the server is paused")
  func servers() throws {
    var cluster = try cluster(clients: 1)
    _ = cluster.crash(1)
    cluster.call([1], by: 1)
    run(&cluster, for: .milliseconds(40))
    #expect(cluster.world.coverage[.lostMessage] == 1)
    _ = try cluster.boot(1)
    cluster.world.pause(1, for: .milliseconds(300))
    run(&cluster, for: .milliseconds(200))
    #expect(cluster.clients.ended == 0)
    run(&cluster, for: .milliseconds(200))
    #expect(cluster.clients.ended == 1)
  }

  @Test("each client makes the calls in its workload sequentially")
  func workload() throws {
    var cluster = try cluster(clients: 4)
    cluster.setWorkload { client, count, _ in count < 3 ? [UInt8(client.number), UInt8(count)] : nil }
    run(&cluster, for: .seconds(2))
    #expect(cluster.clients.ended == 12)
    let callsOfC1 = cluster.clients.calls.filter { $0.client == 1 }
    #expect(callsOfC1.map(\.command) == [[1, 0], [1, 1], [1, 2]])
    for (call, next) in zip(callsOfC1, callsOfC1.dropFirst()) { #expect(call.end == next.start) }
  }

  @Test("a test can send requests as any client and read the responses")
  func directRequests() throws {
    var cluster = try cluster(clients: 1)
    let deliveredStep = cluster.send(Request(number: 4, .open), from: 70, to: 2)
    let step = try #require(deliveredStep)
    #expect(step.event == .request(Request(number: 4, .open), from: 70) && step.responses.count == 2)
    run(&cluster, for: .milliseconds(20))
    #expect(cluster.clients.responses(to: 70).map(\.server) == [2, 2])
    #expect(cluster.clients.responses(to: 70).map(\.response.number) == [4, 4])
    #expect(cluster.clients.responses(to: 69).isEmpty && cluster.clients.ids == [1])
    cluster.add([RetryingClient()])
    #expect(cluster.clients.ids == [1, 71])
  }

  @Test("the simulator supports 10,000 clients")
  func manyClients() throws {
    var cluster = try cluster(clients: 10_000)
    for client in cluster.clients.ids { cluster.call([1], by: client) }
    run(&cluster, for: .seconds(1))
    #expect(cluster.clients.ended == 10_000)
    #expect(cluster.world.coverage[.message] == 20_000)
  }

  @Test("a sequence chart uses a single column for all clients when there are many")
  func chart() throws {
    var cluster = Cluster(servers: 1, link: Link(latency: .milliseconds(2) ... .milliseconds(2)), seed: 1)
    cluster.world.trace = Trace(servers: 1)
    cluster.add([RetryingClient(), RetryingClient()])
    _ = try cluster.boot(1)
    cluster.call(Array("x".utf8), by: 2)
    run(&cluster, for: .milliseconds(10))
    cluster.add((0..<20).map { _ in RetryingClient() })
    #expect(
      cluster.world.trace?.chart(last: 100) == """
                ms  S1    C1–C22
             0.000  ^     │      S1 starts
             0.000  *     │      S1 is a follower in term 0
             0.000  │     u      C2's user submits "x"
             2.000  <─────o      #1 of session 1, "x" C2→S1
             4.000  o─────>      #1 done, 1 byte S1→C2
             4.000  │     u      C2 reports to its user: done, 1 byte
        """)
  }
}
