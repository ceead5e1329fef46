import LogReplication
import Persistence
import Playground
import Simulator

/// The server of lesson 3, as a host runs it.
public typealias Lesson3Server = Durable<ReplicatingServer>

extension Playground where Server == Lesson3Server {
  /// The servers of lesson 3.
  public static func ofLesson(servers count: Int, seed: UInt64, trace: Trace) -> Self {
    Playground(servers: count, seed: seed, trace: trace, abilities: [.propose])
  }
}
