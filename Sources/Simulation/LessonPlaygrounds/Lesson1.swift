import LeaderElection
import Playground
import Simulator

/// The server of lesson 1, as a host runs it.
public typealias Lesson1Server = ElectingServer

extension Playground where Server == Lesson1Server {
  /// The servers of lesson 1.
  public static func ofLesson(servers count: Int, seed: UInt64, trace: Trace) -> Self {
    Playground(servers: count, seed: seed, trace: trace)
  }
}
