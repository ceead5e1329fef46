import Checkers
import KeyValue
import LabSuite
import Simulator
import Testing
import Vocabulary

/// Tests that the code that the lab provides does not leave a client waiting while a majority is healthy.
@Suite("Stalls", .ungraded)
struct Stalls {
  @Test("Clients leave a leader that is cut off and stays busy", .graded("thesis §6.2"), arguments: [nil, 2])
  func busyLeader(attempts: Int?) {
    let settings = Settings(service: ServiceSettings(pendingRequests: 2, attempts: attempts))
    lab.examine(servers: 3, seeds: 5, settings: settings, covering: .partition, .retry) { cluster in
      cluster.addClients(5, knowing: [try cluster.awaitLeader()])
      for client in cluster.clients { _ = try cluster.result(of: .get("a"), by: client) }

      // Lesson 5's leader does not step down while it is cut off, and two pending requests make it answer "busy".
      cluster.isolate(try cluster.awaitLeader())

      // With few attempts, a client may need several calls to find the new leader.
      var waitingClients = cluster.clients
      for _ in 1...20 where !waitingClients.isEmpty {
        let calls = waitingClients.map { cluster.call(.get("a"), by: $0) }
        try cluster.awaitEnd()
        waitingClients = calls.map { cluster.calls[$0] }.filter { $0.outcome == .unknown }.map(\.client)
      }
      try require(
        waitingClients.isEmpty, .progress(.callsComplete),
        "Expected every client to reach the new leader, but \(waitingClients) never did.")
    }
  }
}
