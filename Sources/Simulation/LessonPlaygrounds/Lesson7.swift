import Availability
import Persistence
import Playground
import Simulator

/// The server of lesson 7, as a host runs it.
public typealias Lesson7Server = Durable<AvailableServer>

extension Playground where Server == Lesson7Server {
  /// The servers of lesson 7.
  public static func ofLesson(servers count: Int, seed: UInt64, trace: Trace) -> Self {
    Playground(servers: count, seed: seed, trace: trace, abilities: [.propose, .compact, .add, .remove, .lead])
  }
}
