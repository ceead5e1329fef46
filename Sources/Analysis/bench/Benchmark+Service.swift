import KeyValue
import Persistence
import Vocabulary

extension Benchmark {
  /// Measures the puts that a three-server key-value service executes for this many clients, using in-memory disks.
  static func service(clients: Int) -> Benchmark {
    let count = 100_000
    return Benchmark(name: "key-value service, \(clients) clients", unit: "answers") {
      var cluster = InMemoryCluster(KeyValueServer.self)
      cluster.openSessions(clients)
      return cluster
    } work: { cluster in
      cluster.serve(count) { client, number in
        StoreCommand.put(
          "k\((client + number) % 1000)", [UInt8](repeating: UInt8(truncatingIfNeeded: number), count: 16))
      }
      return count
    }
  }
}

/// Drives a service's clients, which all send their requests to the leader.
extension InMemoryCluster where Server: Service {
  /// Opens a session for each of `count` clients.
  mutating func openSessions(_ count: Int) {
    clients = Array(repeating: BenchmarkClient(), count: count)
    for clientIndex in clients.indices { send(.open, from: clientIndex) }
    deliverAll()
  }

  /// Runs the clients in a closed loop until this many calls have completed.
  mutating func serve(_ count: Int, _ command: (_ client: Int, _ number: Int) -> StoreCommand) {
    let target = completed + count
    idle = Array(clients.indices.reversed())
    repeat {
      while completed < target, let clientIndex = idle.popLast() {
        call(command(clientIndex, completed), by: clientIndex)
      }
    } while completed < target && deliver()
    deliverAll()
    idle = []
  }

  private mutating func call(_ command: StoreCommand, by clientIndex: Int) {
    guard let session = clients[clientIndex].session else { return }
    send(.command(command.bytes, in: session), from: clientIndex)
  }

  private mutating func send(_ call: Request.Call, from clientIndex: Int) {
    clients[clientIndex].number += 1
    request(Request(number: clients[clientIndex].number, call), from: clientIndex)
  }
}
