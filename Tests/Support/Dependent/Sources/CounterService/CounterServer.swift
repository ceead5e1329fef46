import Availability
import KeyValue
import Persistence
import Reads

/// A Raft server with a journal, client sessions and linearizable reads, whose state machine is `Counter`. `Durable`
/// adds the journal and `ReadingServer` the sessions and reads to lesson 7's `AvailableServer`.
public typealias CounterServer = Durable<ReadingServer<Counter, AvailableServer>>

extension CounterServer {
  /// This server's copy of the counter and the client sessions.
  public var replica: Replica<Counter> { server.service.replica }
}
