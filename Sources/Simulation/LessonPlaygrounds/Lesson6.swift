import Checkers
import Holes
import KeyValue
import Playground
import Simulator
import StoreHistory
import Vocabulary

/// The server type that hosts run for lesson 6.
public typealias Lesson6Server = KeyValueServer

extension Playground where Server == Lesson6Server {
  /// Creates a playground with the servers and commands of lesson 6.
  public static func ofLesson(servers count: Int, seed: UInt64, trace: Trace) -> Self {
    let prompt = "Have C1 append a value, and drop the response or crash the leader."
    var playground = Playground(
      servers: count, seed: seed, trace: trace, wording: Wording(showing: [], prompt: prompt).forStore,
      rules: [RuleGroup(HistoryRules(), for: ServerSet(first: count))],
      clients: [Client(of: ServerSet(first: count))], abilities: Ability.store)
    playground.cluster.simulation.marks = { server, _, _ in
      Holes.ignoring { [server.server.machine.mark] + server.sessionMarks }
    }
    return playground
  }
}
