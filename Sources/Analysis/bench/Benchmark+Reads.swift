import Availability
import KeyValue
import Persistence
import Reads
import Vocabulary

extension Benchmark {
  /// Measures the gets that a three-server key-value service answers for 64 clients, all of which contact the leader.
  static func reads(by mode: ReadSettings.Mode) -> Benchmark {
    let count = 100_000
    return Benchmark(name: "reads \(mode.label), 64 clients", unit: "answers") {
      InMemoryCluster.reading(by: mode)
    } work: { cluster in
      cluster.serve(count) { client, number in .get("k\((client + number) % 1000)") }
      return count
    }
  }
}

/// Describes the cost of a read in messages between servers and in log entries.
func costOfReads(by mode: ReadSettings.Mode) -> String {
  var cluster = InMemoryCluster.reading(by: mode)
  let count = 10_000
  let messages = cluster.messages
  let last = cluster.servers[0].status.last.index
  cluster.serve(count) { client, _ in .get("k\(client)") }
  let entries = last.distance(to: cluster.servers[0].status.last.index)
  let perRead = { (number: Int) in Double(number * 100 / count) / 100 }
  return
    "Cost per read \(mode.label): \(perRead(cluster.messages - messages)) messages, \(perRead(entries)) log entries."
}

extension InMemoryCluster where Server == Durable<ReadingServer<Store, AvailableServer>> {
  /// Creates servers that use this read strategy, and 64 clients with one session each.
  fileprivate static func reading(by mode: ReadSettings.Mode) -> InMemoryCluster {
    var cluster = InMemoryCluster(Server.self, settings: Settings(reads: ReadSettings(mode: mode)))
    cluster.openSessions(64)
    // The heartbeats establish a lease, which never expires because no time passes.
    cluster.sendHeartbeats()
    return cluster
  }
}

extension ReadSettings.Mode {
  fileprivate var label: String {
    switch self {
    case .log: "through the log"
    case .readIndex: "by ReadIndex"
    case .lease: "by lease"
    }
  }
}
