import Checkers
import KeyValue
import LabSuite
import Simulator
import Testing
import Vocabulary

/// Tests of clients and servers together, without faults.
@Suite("Clients")
struct ClientStories {
  @Test("A single client can run every kind of command", .graded("§8"), arguments: [1, 2, 3, 5])
  func one(servers: Int) {
    lab.examine(servers: servers, covering: .completedCall) { cluster in
      cluster.addClients(1)
      try cluster.expect(.value(nil), of: .get("a"), .store)
      try cluster.expect(.done, of: .put("a", bytes("x")), .store)
      for number in 1...20 { try cluster.expect(.done, of: .append("a", bytes("\(number) ")), .store) }
      let expectedValue = "x" + (1...20).map { "\($0) " }.joined()
      try cluster.expect(.value(bytes(expectedValue)), of: .get("a"), .store)
      try cluster.expect(.swapped(true), of: .compareAndSwap("a", bytes(expectedValue), bytes("y")), .store)
      try cluster.expect(.done, of: .delete("a"), .store)
      try cluster.expect(.value(nil), of: .get("a"), .store)
      try cluster.expectLinearizable()
    }
  }

  @Test("Concurrent appends each take effect once, in each client's order", .graded("§8"))
  func many() {
    lab.examine(servers: 5, seeds: 2, covering: .completedCall) { cluster in
      cluster.addClients(8)
      // Each client makes 12 calls, alternating between appends and gets.
      cluster.setWorkload { client, count, _ in
        guard count < 12 else { return nil }
        return count % 2 == 1
          ? StoreCommand.get("a").bytes : StoreCommand.append("a", bytes("\(client.number).\(count) ")).bytes
      }

      try cluster.awaitEnd(within: .seconds(20))
      _ = try cluster.run(
        until: { $0.calls.count == 96 && $0.calls.allSatisfy { $0.outcome != nil } }, within: .seconds(20))
      let completed = cluster.calls.count { if case .done? = $0.outcome { true } else { false } }
      try require(
        completed == 96, .progress(.callsComplete), "Expected all 96 calls to return a result, but \(completed) did.")

      guard case .value(let value?) = try cluster.result(of: .get("a")) else {
        throw Violation(.safety(.store), "Expected key \"a\" to contain the appended text, but it has no value.")
      }
      let appends = String(decoding: value, as: UTF8.self).split(separator: " ")
      for client in 1...8 {
        let clientAppends = appends.filter { $0.hasPrefix("\(client).") }
        try require(
          clientAppends.map { String($0) } == (0..<6).map { "\(client).\(2 * $0)" }, .safety(.exactlyOnce),
          """
          Expected C\(client)'s appends to appear as \(client).0, \(client).2 … \(client).10, but found \
          \(clientAppends).
          """)
      }
      try require(
        appends.count == 48, .safety(.exactlyOnce),
        "Expected the value to contain 48 appends, but it contains \(appends.count).")
      try cluster.expectLinearizable()
    }
  }

  @Test("One client completes at least 60 calls per second", .graded("§8"))
  func speed() {
    lab.examine(servers: 3, covering: .completedCall) { cluster in
      cluster.addClients(1)
      _ = try cluster.result(of: .put("a", []))
      let initialCount = cluster.calls.count
      cluster.setWorkload { _, count, _ in StoreCommand.append("a", [UInt8(count % 256)]).bytes }
      try cluster.run(for: .seconds(1))
      // A call takes four messages: the request, a round trip between servers, and the response.
      let rate = cluster.calls.count - initialCount
      try require(
        rate >= 60, .convention(.callsComplete),
        "Expected a client to complete at least 60 calls per second without faults, but it completed \(rate).",
        advice: "Check that you do not wait for a timer to replicate an entry, respond, or start the next call.")
    }
  }

  @Test("Twenty clients complete at least 1,000 calls per second", .graded("§8"))
  func throughput() {
    lab.examine(servers: 3, covering: .completedCall) { cluster in
      cluster.addClients(20)
      cluster.setWorkload(randomWorkload(keys: 20))
      try cluster.run(for: .milliseconds(500))
      let initialCount = cluster.simulation.clients.ended
      try cluster.run(for: .milliseconds(500))
      let rate = (cluster.simulation.clients.ended - initialCount) * 2
      try require(
        rate >= 1000, .convention(.callsComplete),
        "Expected 20 clients to complete at least 1,000 calls per second without faults, but they completed \(rate).",
        advice: "Check whether a request waits for a timer or for another client's request.")
      try cluster.expectLinearizable()
    }
  }

  /// The rule `.routes` requires clients to find the leader, and to follow redirects to it.
  @Test(
    "A new client finds the leader with few requests", .graded("thesis §6.2"),
    arguments: [3, 5, 7])
  func search(servers: Int) {
    lab.examine(servers: servers, seeds: 3, covering: .completedCall) { cluster in
      cluster.addClients(6)
      let leader = try cluster.awaitLeader()
      cluster.setWorkload { _, count, _ in count < 1 ? StoreCommand.get("a").bytes : nil }
      try cluster.run(for: .milliseconds(200))
      let waitingClients = cluster.calls.filter { $0.outcome == nil }.map { $0.client }
      try require(
        waitingClients.isEmpty, .convention(.routes),
        """
        Expected every call to complete within 200 ms, since all servers know that \(leader) is the leader, but the \
        calls from \(waitingClients) did not.
        """)

      let requestCounts = cluster.clients.map { client in
        cluster.servers.reduce(0) {
          $0 + cluster.simulation.world.traffic(ofRequestsFrom: client, to: $1).messages
        }
      }
      try require(
        requestCounts.allSatisfy { $0 <= 4 }, .convention(.routes),
        """
        Expected each client to need at most 4 requests to open a session and make one call, but the clients sent \
        \(requestCounts).
        """)
    }
  }
}
