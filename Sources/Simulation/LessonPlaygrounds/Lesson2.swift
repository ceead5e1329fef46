import LogReplication
import Playground
import Simulator

/// The server of lesson 2, as a host runs it.
public typealias Lesson2Server = ReplicatingServer

extension Playground where Server == Lesson2Server {
  /// The servers of lesson 2.
  public static func ofLesson(servers count: Int, seed: UInt64, trace: Trace) -> Self {
    Playground(servers: count, seed: seed, trace: trace, abilities: [.propose])
  }
}
