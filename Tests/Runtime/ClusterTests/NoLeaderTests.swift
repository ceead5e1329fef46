import Foundation
import TestTraits
import Testing
import Vocabulary

@testable import Cluster

@Suite("A cluster without a leader", .deadline, .serialized, .blocking)
struct NoLeaderTests {
  private func statusCode(_ path: String, of id: ServerID, in cluster: TestCluster) throws -> Int? {
    Int(try cluster.http("GET \(path) HTTP/1.1\r\n\r\n", to: id).split(separator: " ")[1])
  }

  @Test("only /health fails, on a former leader and on a follower", arguments: [1, 2] as [ServerID])
  func health(survivor: ServerID) throws {
    let cluster = try TestCluster.ledByS1(of: 3)
    for id in cluster.servers { #expect(try statusCode("/health", of: id, in: cluster) == 200) }

    let others = cluster.servers.subtracting([survivor])
    for id in others { cluster.kill(id) }
    try cluster.run(eventLoopTurns: 5)
    #expect(try statusCode("/health", of: survivor, in: cluster) == 503)
    for path in ["/", "/status.json", "/metrics"] { #expect(try statusCode(path, of: survivor, in: cluster) == 200) }
    #expect(try cluster.reply(from: survivor, to: "PING") == "+PONG")

    for id in others { try cluster.start(id) }
    try cluster.run(until: { try statusCode("/health", of: survivor, in: cluster) == 200 }, "the check to pass again")
  }

  @Test("/health covers all groups, unless one is selected")
  func groups() throws {
    let cluster = try TestCluster.onTestClock(of: 2, groups: 2)
    try cluster.run(until: { try statusCode("/health", of: 1, in: cluster) == 200 }, "a leader in each group")
    // A server in quarantine neither votes nor acknowledges heartbeats.
    for node in cluster.nodes.values { node.servers[1].quarantine = Quarantine(NodeConfiguration.settings) }
    try cluster.run(until: { try cluster.httpBody("/health", of: 1) == "Group 1 has no leader.\n" }, "a failure")
    #expect(try statusCode("/health?group=0", of: 1, in: cluster) == 200)
    #expect(try statusCode("/health?group=1", of: 1, in: cluster) == 503)
    #expect(try statusCode("/health?group=2", of: 1, in: cluster) == 404)
  }

  @Test("a long pipeline fails with the timeout of its first batch, and the connection works again later")
  func pipeline() throws {
    let cluster = try TestCluster(of: 3) { $0.settings.service.attempts = 3 }
    for id in [2, 3] as [ServerID] { cluster.kill(id) }
    let client = try cluster.connect(to: 1)
    client.sendWithoutReading("INCR n", times: 1000)
    try cluster.run(until: { client.pollReplyCount() > 0 }, "the first timeout")
    // The server stalls for longer than the pause that ends a pipeline. That is not a pause by the client.
    Thread.sleep(forTimeInterval: 0.1)

    // Only the code that serves Redis clients runs here, so no further call can time out.
    let clients = try #require(cluster.nodes[1]).clients
    var clientIDs = ClientIDAllocator(at: 1, startedAt: 0)
    while clients.hasWork {
      clients.serve()
      try #require(clients.takeRequests(using: &clientIDs).isEmpty, "Expected the rest of the pipeline to fail unsent.")
    }
    try cluster.run(until: { client.pollReplyCount() == 1000 }, "the other replies")
    #expect(Set(client.takeReplies()) == ["-ERR \(StoreFailure.noLeader)"])

    // After a pause by the client, a command is sent, and has a timeout of its own.
    Thread.sleep(forTimeInterval: 0.1)
    try #require(clients.deadline == nil)
    client.send("GET n")
    try cluster.run(until: { client.pollReplyCount() > 0 || clients.deadline != nil }, "the next command")
    #expect(clients.deadline != nil, "Expected the command to wait for a leader.")

    for id in [2, 3] as [ServerID] { try cluster.start(id) }
    try cluster.run(until: { client.pollReplyCount() > 0 }, "its reply")
    _ = client.takeReply()
    try cluster.run(until: { try cluster.reply(to: "GET n", of: client) == "$-1" }, "a successful read")
  }
}
