import Membership
import Persistence
import Playground
import Simulator

/// The server type that hosts run for lesson 5.
public typealias Lesson5Server = Durable<ReconfigurableServer>

extension Playground where Server == Lesson5Server {
  /// Creates a playground with the servers and commands of lesson 5.
  public static func ofLesson(servers count: Int, seed: UInt64, trace: Trace) -> Self {
    let prompt = "Crash a voter and replace it with a spare server, or add and remove voters."
    return Playground(
      servers: count, seed: seed, trace: trace,
      wording: Wording(showing: [.quorums], prompt: prompt, setup: [Ability<Server>.spares(among: count)]),
      abilities: [.propose, .compact.forExperts, .add, .remove, .replace, .voters])
  }
}
