import KeyValue
import Persistence
import Vocabulary

extension Benchmark {
  /// Puts that three servers of a key-value service execute for this many clients. They write to disks in memory.
  static func service(clients: Int) -> Benchmark {
    let count = 100_000
    return Benchmark(name: "key-value service, \(clients) clients", unit: "answers") {
      var trio = Trio(KeyValueServer.self)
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

/// Clients of a service, all of which send their requests to the leader.
extension Trio where Server: Service {
  /// This many clients open a session each.
  mutating func openSessions(_ count: Int) {
    clients = Array(repeating: TrioClient(), count: count)
    for place in clients.indices { send(.open, from: place) }
    deliverAll()
  }

  /// Has the clients call until this many calls have completed, each again when its last call has.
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
