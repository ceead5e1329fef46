import LogReplication
import Persistence
import Playground
import Simulator

/// The server type that hosts run for lesson 3.
public typealias Lesson3Server = Durable<ReplicatingServer>

extension Playground where Server == Lesson3Server {
  /// Creates a playground with the servers and commands of lesson 3.
  public static func ofLesson(servers count: Int, seed: UInt64, trace: Trace) -> Self {
    let prompt = "Make a follower crash at its next write, send the leader a command, and restart the follower."
    return Playground(
      servers: count, seed: seed, trace: trace, wording: Wording(showing: [.disks], prompt: prompt),
      abilities: [.propose, .tear])
  }
}
