import KeyValue
import Vocabulary

// The suite `Safety` earns no points, but harm caps your mark, and a broken rule limits it. It repeats the safety
// scenarios of labs 1 and 2 on your server. Later labs also rely on these promises, so each is such a rule:
//
// - A linearizable read reflects every entry that was committed before it arrived. Otherwise a group of lab 10 could
//   serve a shard that has moved away.

// A safe, working solution needs the following, besides the paper. Each item names its tests and their points. Optional
// refinements are at the end of this file.
//
// - A get bypasses the log, unless the settings direct otherwise. Every other command goes through the log.
//   [ReadCommands/reads, LeaderReading/latest, LeaderReading/writes, LeaderReading/throughLog: 10 points]
// - Confirm leadership with ConfirmLeadership, one round at a time, as described at `receive`. A read that arrives
//   again while it is waiting gets one answer.
//   [LeaderReading/sharing, LeaderReading/rounds: 7 points]
// - Followers and learners serve reads, and stop resending ReadIndex once they have a reply. Every response lists the
//   voters, but not the learners.
//   [ReadingAnywhere/everywhere, ReadingAnywhere/behind: 8 points]
// - Redirect the client if no leader is known, and when a leader with waiting reads steps down.
//   [ReadingAnywhere/noLeader, LeaderReading/deposed: 7 points]
// - Resend lost ConfirmLeadership and ReadIndex requests. The client may retry at another server, so a read could
//   otherwise wait forever, and keep counting toward `pendingRequests`.
//   [LeaderReading/lostQuestions, ReadingAnywhere/lost: 6 points]
// - As in lab 1, every message carries the current term, and no read postpones an election or a heartbeat.
//   [LongRuns/conventions, LongRuns/steadyLoad: 2 points]
// - Keep the given client's behavior: it tries another server after one timeout.
//   [ReadingAnywhere/leaderDown: 1 point]

/// Lesson 8's server: it answers read-only commands without appending them to the log (thesis §6.4). The design is up
/// to you.
///
/// It wraps lesson 6's service, which runs on a lesson 7 server and handles all other commands.
///
/// You can rely on that server to append a no-op when it is elected, to give its requests to each follower increasing
/// numbers, and to be sticky after each request from its leader. Do not compare the numbers of different followers.
public struct ReadingServer<Machine: ReadableMachine, Server: LeadershipTransferring>: Service {
  /// The wrapped service.
  public private(set) var service: ServiceServer<Machine, Server>

  /// Starts a server.
  ///
  /// A server that has a nonzero term on its disk starts out sticky: it ignores RequestVote and PreVote for the
  /// minimum election timeout, measured with `Timer("stickiness")`. It may have acknowledged a heartbeat just before it
  /// crashed, and the leader's lease may depend on that acknowledgment, even if this server's settings use no leases.
  ///
  /// This server and the wrapped one share that timer. You arm it here, and the wrapped server arms it again whenever
  /// it hears from its leader. When it expires, end your own stickiness and pass the timer on. Until then, `membership`
  /// must report that the server is sticky. `.requestVoteInTransfer` is exempt, as in lesson 7.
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
  /// Pass this lesson's messages to `service` too, before you handle them. The wrapped server adopts a newer term from
  /// them, and otherwise ignores them. In particular, ConfirmLeadership does not make it sticky.
  ///
  /// A leader may have been deposed without knowing it. Before it answers a read, it sends ConfirmLeadership to the
  /// other voters to check that they know of no newer term. It runs one round at a time, each covering all waiting
  /// reads, and resends unanswered requests with the next heartbeat. A round does not confirm reads that arrived after
  /// it began. No read can be confirmed until an entry from the leader's own term is committed.
  ///
  /// Any other server sends ReadIndex to the leader, waits until it has applied the log up to the index in the reply,
  /// and then answers from its own state. It resends the request every heartbeat interval until the leader replies.
  ///
  /// ReadIndex has no refusal: a server that is not the leader ignores it, and the sender retries. A leader may serve
  /// or ignore a request from an earlier term. A reply stays valid for its read even if the term has changed since.
  public mutating func receive(_ message: Message, from sender: ServerID) -> [Effect] {
    forward { service in service.receive(message, from: sender) }
  }

  /// Handles an expired timer.
  ///
  /// If `settings.reads` enables leases, a leader with a valid lease answers reads immediately. A lease is valid once a
  /// quorum has acknowledged a round of heartbeats. It starts when those heartbeats are sent. Its timer runs for the
  /// minimum election timeout, reduced by `clockDrift` percent, which is safe only if no server has a shorter timeout.
  /// A `.refused` reply is not an acknowledgment, because it answers a request from an earlier term. A leader that is
  /// no longer a voter has no lease.
  ///
  /// The host may pause between any two effects, so arm the lease's timer before the effects that send the heartbeats.
  ///
  /// A lease replaces the confirmation round for every read, including a `.linearizable` one and another server's
  /// ReadIndex. The leader must still have committed an entry from its own term.
  public mutating func timerFired(_ timer: Timer) -> [Effect] {
    forward { service in service.timerFired(timer) }
  }

  /// Handles a client's request.
  ///
  /// If a read-only command specifies `request.consistency`, any server answers it, and does so immediately for
  /// `.stale`. If it specifies no consistency, the leader uses the method in `settings.reads.mode`, and other servers
  /// redirect the client.
  ///
  /// If `settings.service.pendingRequests` reads are already waiting, the answer is `.busy`. A server that knows no
  /// leader redirects the client. A deposed leader redirects the clients of its waiting reads. A follower or learner
  /// that loses its leader keeps its waiting reads until the next leader is elected. It should redirect their clients
  /// if that takes more than four maximum election timeouts, but that is not graded.
  ///
  /// You may choose whether other servers' ReadIndex requests count toward a leader's `pendingRequests`. They never get
  /// `.busy`. A leader should ignore them once it has that many reads waiting for each member, but that is not graded
  /// either.
  ///
  /// - A `.linearizable` read bypasses the log and is confirmed by a round even if `settings.reads.mode` is `.log`.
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

  /// Runs an event that has no answer through `handle`, and returns its effects.
  private mutating func forward(_ event: (inout ServiceServer<Machine, Server>) -> [Effect]) -> [Effect] {
    let (_, effects) = handle { service in
      let noAnswer: Void = ()
      return (noAnswer, event(&service))
    }
    return effects
  }
}

extension ReadingServer: LeadershipTransferring {
  /// Handles an administrator's request to transfer leadership. Once a transfer is accepted, the leader has no lease
  /// for the rest of the term, even if the transfer is aborted.
  public mutating func transferLeadership(to target: ServerID?) -> (TransferAnswer, [Effect]) {
    handle { service in service.handle { server in server.transferLeadership(to: target) } }
  }
}

// Optional refinements. The comments above describe a solution that has them all, but it is safe and works without
// them. Omitting one fails only the tests that it names.
//
// - Use leases (thesis §6.4.1) if the settings enable them, for their full duration. They are safe only if a server is
//   sticky after a restart, as described at `boot`. It is not sticky after its first start.
//   [Leases/atOnce, Leases/duration, Leases/promise: 8 points]
// - Answer or redirect promptly, so that the given client needs no extra attempts or timeouts.
//   [ReadingAnywhere/spread, ReadingAnywhere/redirected, ReadingAnywhere/down: 3 points]
// - Answer `.busy` when too many reads are waiting.
//   [LeaderReading/busy: 3 points]
// - Answer a `.stale` read immediately, with no other effect.
//   [StaleReads/atOnce: 4 points]
