import LogReplication
import Playground
import Simulator

/// The server type that hosts run for lesson 2.
public typealias Lesson2Server = ReplicatingServer

extension Playground where Server == Lesson2Server {
  /// Creates a playground with the servers and commands of lesson 2.
  public static func ofLesson(servers count: Int, seed: UInt64, trace: Trace) -> Self {
    let prompt = "Click the leader and send it a command. Then crash it, or cut it off."
    return Playground(
      servers: count, seed: seed, trace: trace, wording: Wording(showing: [.progress], prompt: prompt),
      abilities: [.propose])
  }
}
