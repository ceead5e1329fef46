import Persistence
import Playground
import Simulator
import Snapshots

/// The server type that hosts run for lesson 4.
public typealias Lesson4Server = Durable<CompactingServer>

extension Playground where Server == Lesson4Server {
  /// Creates a playground with the servers and commands of lesson 4.
  public static func ofLesson(servers count: Int, seed: UInt64, trace: Trace) -> Self {
    let prompt = "Crash a follower. Send the leader commands, have it take a snapshot, and restart the follower."
    return Playground(
      servers: count, seed: seed, trace: trace, wording: Wording(showing: [], prompt: prompt),
      abilities: [.propose, .compact])
  }
}
