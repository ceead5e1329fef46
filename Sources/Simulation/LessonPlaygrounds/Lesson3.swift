import LogReplication
import Persistence
import Playground
import Simulator

/// The server type that hosts run for lesson 3.
public typealias Lesson3Server = Durable<ReplicatingServer>

extension Playground where Server == Lesson3Server {
  /// Creates a playground with the servers and commands of lesson 3.
  public static func ofLesson(servers count: Int, seed: UInt64, trace: Trace) -> Self {
    Playground(servers: count, seed: seed, trace: trace, abilities: [.propose])
  }
}
