import Availability
import KeyValue
import Persistence
import Reads
import Simulator
import Vocabulary

extension Flaw {
  static var lesson8: [Flaw] { [Flaw("8-local-read", LocalRead.self, in: .store(correct: Correct.erased))] }
}

private struct Correct: ServerWrapper {
  var server: Durable<ReadingServer<Store, AvailableServer>>
  var marks: [Presentation.Mark] { server.server.service.machine.marks }
}

/// As leader, answers a read without confirming its leadership, once it has committed an entry from its own term.
private struct LocalRead: ServerWrapper {
  var server: Correct
  var marks: [Presentation.Mark] { server.marks }

  mutating func receive(_ request: Request, from client: ClientID) -> [Effect] {
    let committedTerm = persistent.entries.prefix(Int(status.commitIndex.number)).last?.term
    let isLocal = request.consistency == .linearizable && status.isLeader && committedTerm == status.term
    return server.receive(
      isLocal ? Request(number: request.number, request.call, consistency: .stale) : request, from: client)
  }
}
