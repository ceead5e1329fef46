import Membership
import Persistence
import Playground
import Simulator

/// The server of lesson 5, as a host runs it.
public typealias Lesson5Server = Durable<ReconfigurableServer>

extension Playground where Server == Lesson5Server {
  /// The servers of lesson 5.
  public static func ofLesson(servers count: Int, seed: UInt64, trace: Trace) -> Self {
    Playground(servers: count, seed: seed, trace: trace, abilities: [.propose, .compact, .add, .remove])
  }
}
