import KeyValue
import Vocabulary

/// Lesson 8's server: it answers read-only commands without appending them to the log (thesis §6.4). The design is up
/// to you.
///
/// It wraps lesson 6's service, which runs on a lesson 7 server and handles all other commands.
public struct ReadingServer<Machine: ReadableMachine, Server: LeadershipTransferring>: Service {
  /// The wrapped service.
  public private(set) var service: ServiceServer<Machine, Server>

  /// Starts a server.
  ///
  /// A server that has taken part in a cluster before starts out sticky: it ignores RequestVote and PreVote for the
  /// minimum election timeout, measured with `Timer("stickiness")`. It may have acknowledged a heartbeat just before it
  /// crashed, and the leader's lease may depend on that acknowledgment.
  ///
  /// - Throws: `BootFailure` if the disk or the state machine's snapshot cannot be read.
  public static func boot(
    _ id: ServerID, in configuration: Configuration, settings: Settings, from disk: DiskImage
  ) throws(BootFailure) -> (ReadingServer, [Effect]) {
    let (service, effects) = try ServiceServer<Machine, Server>.boot(
      id, in: configuration, settings: settings, from: disk)
    return (ReadingServer(service: service), effects)
  }

  /// The server's membership status, including whether it is sticky.
  public var membership: MembershipStatus? { service.membership }

  /// Handles the messages of lesson 7, as well as ConfirmLeadership, ReadIndex and their replies.
  ///
  /// A leader may have been deposed without knowing it. Before it answers a read, it sends ConfirmLeadership to the
  /// other voters to check that they know of no newer term. It runs one round at a time, each covering all waiting
  /// reads, and resends unanswered requests with the next heartbeat. A round does not confirm reads that arrived after
  /// it began. No read can be confirmed until an entry from the leader's own term is committed.
  ///
  /// Any other server sends ReadIndex to the leader, waits until it has applied the log up to the index in the reply,
  /// and then answers from its own state. It resends the request every heartbeat interval until the leader replies.
  public mutating func receive(_ message: Message, from sender: ServerID) -> [Effect] {
    handle { service in ((), service.receive(message, from: sender)) }.1
  }

  /// Handles an expired timer.
  ///
  /// If `settings.reads` enables leases, a leader with a valid lease answers reads immediately. A lease is valid once a
  /// quorum has acknowledged a round of heartbeats. It starts when those heartbeats are sent and lasts for the minimum
  /// election timeout, reduced by `clockDrift` percent. A `.refused` reply is not an acknowledgment, because it answers
  /// a request from an earlier term. A leader that is no longer a voter has no lease.
  public mutating func timerFired(_ timer: Timer) -> [Effect] {
    handle { service in ((), service.timerFired(timer)) }.1
  }

  /// Handles a client's request.
  ///
  /// If a read-only command specifies `request.consistency`, any server answers it, and does so immediately for
  /// `.stale`. If it specifies no consistency, the leader uses the method in `settings.reads.way`, and other servers
  /// redirect the client.
  ///
  /// If `settings.service.pendingRequests` reads are already waiting, the answer is `.busy`. A server that knows no
  /// leader redirects the client. A deposed leader redirects the clients of its waiting reads. A follower or learner
  /// that loses its leader keeps its waiting reads until the next leader is elected. It should redirect their clients
  /// if that takes more than four maximum election timeouts, but that is not graded.
  ///
  /// - A `.linearizable` read bypasses the log and is confirmed by a round even if `settings.reads.way` is `.log`.
  /// - A read that bypasses the log is not validated. It gets the result of `machine.read` even if the command has a
  ///   validation error.
  /// - A server whose service has failed never returns a result, even for a stale read. Instead it redirects the client
  ///   to the leader that it follows, if any.
  public mutating func receive(_ request: Request, from client: ClientID) -> [Effect] { [] }

  /// Runs an arbitrary operation on the wrapped service.
  mutating func handle<Answer>(
    _ event: (inout ServiceServer<Machine, Server>) -> (Answer, [Effect])
  ) -> (Answer, [Effect]) {
    event(&service)
  }
}

extension ReadingServer: LeadershipTransferring {
  /// Handles an administrator's request to transfer leadership. Once a transfer is accepted, the leader has no lease
  /// for the rest of the term, even if the transfer is aborted.
  public mutating func transferLeadership(to target: ServerID?) -> (TransferAnswer, [Effect]) {
    handle { service in service.handle { server in server.transferLeadership(to: target) } }
  }
}
