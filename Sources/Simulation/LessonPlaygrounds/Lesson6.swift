import KeyValue
import Playground
import Simulator
import Vocabulary

/// The server type that hosts run for lesson 6.
public typealias Lesson6Server = KeyValueServer

extension Playground where Server == Lesson6Server {
  /// Creates a playground with the servers and commands of lesson 6.
  public static func ofLesson(servers count: Int, seed: UInt64, trace: Trace) -> Self {
    Playground(
      servers: count, seed: seed, trace: trace, clients: [Client(of: ServerSet(first: count))],
      abilities: Ability.store(get: StoreCommand.get("a").bytes) { StoreCommand.put("a", Array($0.utf8)).bytes })
  }
}
