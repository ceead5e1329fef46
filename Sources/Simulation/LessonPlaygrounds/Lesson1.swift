import LeaderElection
import Playground
import Simulator

/// The server type that hosts run for lesson 1.
public typealias Lesson1Server = ElectingServer

extension Playground where Server == Lesson1Server {
  /// Creates a playground with the servers and commands of lesson 1.
  public static func ofLesson(servers count: Int, seed: UInt64, trace: Trace) -> Self {
    let prompt = "Click the leader and crash it, or click a message and drop it."
    return Playground(
      servers: count, seed: seed, trace: trace, wording: Wording(showing: [.votes], prompt: prompt))
  }
}
