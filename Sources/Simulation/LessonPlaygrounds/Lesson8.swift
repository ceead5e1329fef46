import Availability
import KeyValue
import Persistence
import Playground
import Reads
import Simulator
import Vocabulary

/// The server type that hosts run for lesson 8.
public typealias Lesson8Server = Durable<ReadingServer<Store, AvailableServer>>

extension Playground where Server == Lesson8Server {
  /// Creates a playground with the servers and commands of lesson 8.
  public static func ofLesson(servers count: Int, seed: UInt64, trace: Trace) -> Self {
    Playground(
      servers: count, seed: seed, trace: trace, clients: [ReadingClient<Store>(of: ServerSet(first: count))],
      abilities: Ability.store(get: StoreCommand.get("a").bytes) { StoreCommand.put("a", Array($0.utf8)).bytes })
  }
}
