import Checkers
import KeyValue
import LabSuite
import Simulator
import Testing
import Vocabulary

/// Tests that the given code does not leave a client waiting while a majority is healthy.
@Suite("Stalls", .ungraded)
struct Stalls {
  @Test("Clients leave a leader that is cut off and stays busy", .graded("thesis §6.2"), arguments: [nil, 2])
  func busyLeader(attempts: Int?) {
    let settings = Settings(service: ServiceSettings(pendingRequests: 2, attempts: attempts))
    lab.examine(servers: 3, seeds: 5, settings: settings, covering: .partition, .retry) { cluster in
      cluster.addClients(5, knowing: [try cluster.awaitLeader()])
      for client in cluster.clients { _ = try cluster.result(of: .get("a"), by: client) }
      // Lesson 5's leader does not step down while it is cut off, and two requests fill its table.
      cluster.isolate(try cluster.awaitLeader())
      // With few attempts, a client may need several calls to find the new leader.
      for _ in 1...(attempts == nil ? 1 : 6) {
        for client in cluster.clients { cluster.call(.get("a"), by: client) }
        try cluster.awaitEnd()
      }
      for client in cluster.clients { try cluster.expect(.value(nil), of: .get("a"), by: client, .callsComplete) }
    }
  }
}
