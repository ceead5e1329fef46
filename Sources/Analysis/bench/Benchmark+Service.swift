import KeyValue
import Persistence
import Vocabulary

extension Benchmark {
  /// Measures the puts that a three-server key-value service executes for this many clients, using in-memory disks.
  static func service(clients: Int) -> Benchmark {
    let count = 100_000
    return Benchmark(name: "key-value service, \(clients) clients", unit: "answers") {
      var trio = InMemoryCluster(KeyValueServer.self)
      trio.openSessions(clients)
      return trio
    } work: { trio in
      trio.serve(count) { client, number in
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
    for place in clients.indices { send(.open, from: place) }
    deliverAll()
  }

  /// Runs the clients in a closed loop until this many calls have completed.
  mutating func serve(_ count: Int, _ command: (_ client: Int, _ number: Int) -> StoreCommand) {
    let goal = answered + count
    idle = Array(clients.indices.reversed())
    repeat {
      while answered < goal, let place = idle.popLast() { call(command(place, answered), by: place) }
    } while answered < goal && deliver()
    deliverAll()
    idle = []
  }

  private mutating func call(_ command: StoreCommand, by place: Int) {
    guard let session = clients[place].session else { return }
    send(.command(command.bytes, in: session), from: place)
  }

  private mutating func send(_ call: Request.Call, from place: Int) {
    clients[place].number += 1
    request(Request(number: clients[place].number, call), from: place)
  }
}
