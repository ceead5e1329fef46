import Checkers
import KeyValue
import LabSuite
import Simulator
import Testing
import Vocabulary

/// Clients and servers together, without faults.
@Suite("Clients")
struct ClientStories {
  @Test("One client", .graded("§8"), arguments: [1, 2, 3, 5])
  func one(servers: Int) {
    lab.examine(servers: servers, covering: .completedCall) { cluster in
      cluster.addClients(1)
      try cluster.expect(.value(nil), of: .get("a"), .store)
      try cluster.expect(.done, of: .put("a", bytes("x")), .store)
      for number in 1...20 { try cluster.expect(.done, of: .append("a", bytes("\(number) ")), .store) }
      let all = "x" + (1...20).map { "\($0) " }.joined()
      try cluster.expect(.value(bytes(all)), of: .get("a"), .store)
      try cluster.expect(.swapped(true), of: .compareAndSwap("a", bytes(all), bytes("y")), .store)
      try cluster.expect(.done, of: .delete("a"), .store)
      try cluster.expect(.value(nil), of: .get("a"), .store)
      try cluster.expectLinearizable()
    }
  }

  @Test("Many clients append to one value, and each append is there once, in its client's order", .graded("§8"))
  func many() {
    lab.examine(servers: 5, seeds: 2, covering: .completedCall) { cluster in
      cluster.addClients(8)
      cluster.setPlan { client, count, _ in
        guard count < 12 else { return nil }
        return count % 2 == 1
          ? StoreCommand.get("a").bytes : StoreCommand.append("a", bytes("\(client.number).\(count) ")).bytes
      }
      try cluster.awaitEnd(within: .seconds(20))
      _ = try cluster.run(
        until: { $0.calls.count == 96 && $0.calls.allSatisfy { $0.outcome != nil } }, within: .seconds(20))
      guard case .value(let value?) = try cluster.result(of: .get("a")) else {
        throw Violation(.store, "The value of a should hold all that was appended; there is none.")
      }
      let parts = String(decoding: value, as: UTF8.self).split(separator: " ")
      for client in 1...8 {
        let own = parts.filter { $0.hasPrefix("\(client).") }
        try require(
          own.map { String($0) } == (0..<6).map { "\(client).\(2 * $0)" }, .exactlyOnce,
          "C\(client) has appended \(client).0, \(client).2 … \(client).10. The value holds \(own).")
      }
      try require(parts.count == 48, .exactlyOnce, "The value should hold 48 appends; it holds \(parts.count).")
      try cluster.expectLinearizable()
    }
  }

  @Test("A client completes more than sixty calls in a second", .graded("§8"))
  func speed() {
    lab.examine(servers: 3, covering: .completedCall) { cluster in
      cluster.addClients(1)
      _ = try cluster.result(of: .put("a", []))
      let before = cluster.calls.count
      cluster.setPlan { _, count, _ in StoreCommand.append("a", [UInt8(count % 256)]).bytes }
      try cluster.run(for: .seconds(1))
      // A request, its response, and two messages between servers take at most ten milliseconds each way.
      let rate = cluster.calls.count - before
      try require(
        rate >= 60, .callsComplete,
        "Without faults a client should complete 60 calls in a second; it completes \(rate).",
        advice: "Does an entry, a response or the next call wait for a timer?")
    }
  }

  @Test("Twenty clients complete a thousand calls in a second", .graded("§8"))
  func throughput() {
    lab.examine(servers: 3, covering: .completedCall) { cluster in
      cluster.addClients(20)
      cluster.setPlan(anything(keys: 20))
      try cluster.run(for: .milliseconds(500))
      let before = cluster.simulation.clients.ended
      try cluster.run(for: .milliseconds(500))
      let rate = (cluster.simulation.clients.ended - before) * 2
      try require(
        rate >= 1000, .callsComplete,
        "Without faults twenty clients should complete 1000 calls in a second; they complete \(rate).",
        advice: "Does a request wait for a timer, or for another client's request?")
      try cluster.expectLinearizable()
    }
  }

  @Test(
    "A client that does not know the leader finds it with few requests", .graded("thesis §6.2"),
    arguments: [3, 5, 7])
  func search(servers: Int) {
    lab.examine(servers: servers, seeds: 3, covering: .completedCall) { cluster in
      cluster.addClients(6)
      let leader = try cluster.awaitLeader()
      cluster.setPlan { _, count, _ in count < 1 ? StoreCommand.get("a").bytes : nil }
      try cluster.run(for: .milliseconds(200))
      let late = cluster.calls.filter { $0.outcome == nil }.map { $0.client }
      try require(
        late.isEmpty, .routes,
        "\(leader) leads, and all servers know it. After 200 ms the calls of \(late) are not completed.")
      let requests = cluster.clients.map { client in
        cluster.servers.reduce(0) {
          $0 + cluster.simulation.world.traffic(ofRequestsFrom: client, to: $1).messages
        }
      }
      try require(
        requests.allSatisfy { $0 <= 4 }, .routes,
        "A session and a call should take at most four requests; they take \(requests).")
    }
  }
}
