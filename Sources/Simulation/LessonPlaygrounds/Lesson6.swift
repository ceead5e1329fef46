import KeyValue
import Playground
import Simulator
import Vocabulary

/// The server of lesson 6, as a host runs it.
public typealias Lesson6Server = KeyValueServer

extension Playground where Server == Lesson6Server {
  /// The servers of lesson 6.
  public static func ofLesson(servers count: Int, seed: UInt64, trace: Trace) -> Self {
    Playground(
      servers: count, seed: seed, trace: trace, clients: [Client(of: ServerSet(first: count))],
      abilities: [
        .call("get") { _ in StoreCommand.get("a").bytes },
        .call("put") { value in StoreCommand.put("a", Array(value.utf8)).bytes },
      ])
  }
}
