import Availability
import Persistence
import Playground
import Simulator

/// The server type that hosts run for lesson 7.
public typealias Lesson7Server = Durable<AvailableServer>

extension Playground where Server == Lesson7Server {
  /// Creates a playground with the servers and commands of lesson 7.
  public static func ofLesson(servers count: Int, seed: UInt64, trace: Trace) -> Self {
    let prompt = "Isolate a follower, add a spare server as a learner, or make another voter the leader."
    return Playground(
      servers: count, seed: seed, trace: trace,
      wording: Wording(showing: [.quorums], prompt: prompt, setup: [Ability<Server>.spares(among: count)]),
      abilities: [.propose, .compact.forExperts, .add, .remove.forExperts, .lead, .learner, .voters])
  }
}
