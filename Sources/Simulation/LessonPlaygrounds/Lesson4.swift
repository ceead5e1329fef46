import Persistence
import Playground
import Simulator
import Snapshots

/// The server of lesson 4, as a host runs it.
public typealias Lesson4Server = Durable<CompactingServer>

extension Playground where Server == Lesson4Server {
  /// The servers of lesson 4.
  public static func ofLesson(servers count: Int, seed: UInt64, trace: Trace) -> Self {
    Playground(servers: count, seed: seed, trace: trace, abilities: [.propose, .compact])
  }
}
