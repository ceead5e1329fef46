import Vocabulary

// The suite `Safety` earns no points, but harm caps your mark, and a broken rule limits it. It repeats the safety
// scenarios of labs 1 and 2 on your server. Later labs also rely on these promises, so each is such a rule:
//
// - After any event, `machine` reflects every entry that the wrapped server has applied. Lab 8 reads it directly.
// - A command runs once, even if it or its result is empty, its result is not cached, or its session's numbers have
//   gaps. Lab 8's reads leave such gaps, and lab 10 has another state machine.
// - `.refused` means that no attempt was executed. Never use it for a command that lab 7's server has postponed.

// A safe, working solution needs the following, besides the paper. Each item names its tests and their points. Optional
// refinements are at the end of this file.
//
// - A session's identifier is the index of its entry. Respond in the event that applies an entry, after its `.apply`,
//   even if that event deposes the leader or restores a snapshot.
//   [OtherServices/anyServer, OtherServices/anyEvent, OtherServices/snapshot: 3 points]
// - Answer `.expired` in a session that does not exist. Executing the command is unsafe if you ever drop a session.
//   [Requests/noSession: 1 point]
// - A deposed leader answers the requests that were committed, and at once redirects the others in log order.
//   [DeposedLeaders/committedByTheNext, DeposedLeaders/atOnce, DeposedLeaders/failed: 6 points]
// - A leader keeps requests pending until they are applied, even several from one session. Reads go through the log.
//   [Requests/applied, Requests/readsInOrder: 2 points]
// - A non-leader redirects to the leader that it follows, and forwards nothing. Every response lists the members.
//   [Requests/redirection, Requests/members, Partitions/oneServer: 3 points]
// - The client makes one call at a time, keeps its session, retries even a session request unchanged, and cancels its
//   timer when it is idle.
//   [Calls/order, Calls/resultNotKept, Calls/retries: 6 points]
// - The client follows a redirect at once, and tries each server once per round.
//   [Calls/hints, Calls/rounds, Calls/lateResponses, ClientStories/search: 8 points]
// - The client tracks the members, and falls back on former members.
//   [Calls/members, Calls/formerMembers: 4 points]
// - The client's request numbers keep increasing across sessions. Otherwise it can mistake a late response from an
//   expired session for the result of a new call.
//   [Calls/unknown: 2 points]
// - Do not wait for a timer to propose, respond or start the next call. One client completes 60 calls per second, and
//   twenty complete 1,000.
//   [ClientStories/speed, ClientStories/throughput: 4 points]
// - Never skip an unreadable snapshot, because later entries would be applied to the wrong state.
//   [Restarts/unreadable: 1 point]

/// Lesson 6's server: a replicated state machine that serves client requests (§8). The design is up to you.
///
/// The wrapped server elects a leader and replicates the log, but knows nothing about clients or state machines. Its
/// effects report committed entries (`.apply`) and snapshots that replace the state (`.restore`). Pass all of its
/// effects on to the host. A response must come after the `.apply` effect of its entry.
///
/// A client sends commands within a session and gives its requests increasing numbers. A retry resends the same
/// request, so a request can appear in the log more than once. Its command must be executed only once, which requires
/// detecting duplicates when entries are applied, not when requests arrive.
/// - An entry may contain bytes that the service did not write. Such an entry has no effect.
/// - A session's identifier is the index of the entry that opened it.
/// - A command with the same number as the session's last command is a duplicate. The answer is the cached result, or
///   `.resultNotKept` if the result exceeded the size limit. A command with a lower number gets no answer.
/// - A command whose session does not exist is answered with `.expired`.
/// - A session expires when it has been idle for longer than its lifetime, measured in log time. Leaders count time in
///   heartbeats and write it into their entries. Each term continues from the log time, which never moves backward.
/// - If there are too many sessions, the least recently used one is evicted. In a tie, the one that was opened first is
///   evicted.
/// - Opening a session and executing a command count as using it. Duplicates and lower numbers do not.
/// - A leader writes the session limits from its settings into each entry that opens a session. From that entry onward,
///   those limits apply to all sessions on all servers.
///
/// You may pass commands to the state machine one at a time or in batches.
public struct ServiceServer<Machine: StateMachine, Server: Reconfigurable>: Service {
  /// The wrapped server.
  public private(set) var server: Server
  /// This server's copy of the state machine. It must be notified of each `ServerEvent`. A restored snapshot is
  /// followed by its configuration, and the end of a role precedes the start of the next.
  public private(set) var machine = Machine()

  /// Starts a server, and restores its state machine from the snapshot on disk if there is one.
  ///
  /// - Throws: `BootFailure` if the disk or the snapshot cannot be read. For a snapshot, the message must include the
  ///   snapshot's log position.
  public static func boot(
    _ id: ServerID, in configuration: Configuration, settings: Settings, from disk: DiskImage
  ) throws(BootFailure) -> (ServiceServer, [Effect]) {
    let (server, effects) = try Server.boot(id, in: configuration, settings: settings, from: disk)
    return (ServiceServer(server: server), effects)
  }

  /// Handles a message from another server.
  ///
  /// If the message delivers a snapshot that the state machine cannot decode, the server fails: it stops applying
  /// entries, never starts an election, and redirects its clients. It notifies the state machine with `.failed`, and
  /// still passes messages and all other timers to the wrapped server.
  ///
  /// To let a real host stop a failed server, report the reason in `stateMachineFailure`, and also fail once
  /// `machine.fatalErrorMessage` is set. Neither is graded.
  public mutating func receive(_ message: Message, from sender: ServerID) -> [Effect] {
    forward { server in server.receive(message, from: sender) }
  }

  /// Handles an expired timer.
  public mutating func timerFired(_ timer: Timer) -> [Effect] {
    forward { server in server.timerFired(timer) }
  }

  /// Handles a client's request. The leader appends it to the log and responds when the entry is applied.
  ///
  /// - A copy of a request that is still pending gets no separate response.
  /// - A server that is not the leader redirects the client to the leader that it follows, if any.
  /// - A command with a validation error is refused with that error.
  /// - The answer is `.busy` if `settings.service.pendingRequests` requests are already pending, or if the wrapped
  ///   server postpones the proposal.
  /// - When the server loses leadership, it redirects the clients of all pending requests in log order, because another
  ///   leader may overwrite their entries.
  ///
  /// Every response includes the voters of the current configuration and that configuration's index.
  public mutating func receive(_ request: Request, from client: ClientID) -> [Effect] { [] }

  /// Discards the log through `index`, given a snapshot of the state machine at that index.
  public mutating func compact(through index: Index, _ data: [UInt8]) -> (Compaction, [Effect]) {
    handle { server in server.compact(through: index, data) }
  }

  /// Runs an arbitrary operation on the wrapped server. Any operation can commit entries.
  public mutating func handle<Answer>(_ event: (inout Server) -> (Answer, [Effect])) -> (Answer, [Effect]) {
    event(&server)
  }

  /// Runs an event that has no answer through `handle`, and returns its effects.
  private mutating func forward(_ event: (inout Server) -> [Effect]) -> [Effect] {
    let (_, effects) = handle { server in
      let noAnswer: Void = ()
      return (noAnswer, event(&server))
    }
    return effects
  }

  /// The index of the last applied entry, and a snapshot at that index. A server restored from the snapshot must behave
  /// exactly like one that applied every entry. Servers that have applied the same entries must produce the same bytes.
  public var stateMachineSnapshot: (last: Index, data: [UInt8])? { nil }
}

// Optional refinements. The comments above describe a solution that has them all, but it is safe and works without
// them. Omitting one fails only the tests that it names.
//
// - A copy of a pending request gets no entry and no response. An outdated request gets no response.
//   [Requests/twice, SessionStories/numbers: 2 points]
// - Refuse an invalid command before it enters the log. Answer `.busy` if too many requests are pending.
//   [Requests/limits, OtherServices/lock, Requests/busy: 4 points]
// - Expire sessions by log time, as specified above.
//   [SessionStories/expiry, SessionStories/nextLeader, SessionStories/snapshot: 3 points]
// - Evict the least recently used session, under the limits in the log.
//   [SessionStories/limit, SessionStories/wholeLog, Requests/limitsOfTheLeader: 3 points]
// - Cache only a session's last result, and only if it fits the size limit. A snapshot with four sessions and four
//   short values takes at most 600 bytes.
//   [Restarts/largeResults, Restarts/bounded: 2 points]
// - Notify the state machine of each `ServerEvent`.
//   [OtherServices/events, OtherServices/snapshot, OtherServices/failure: 5 points]
// - Report an unreadable snapshot as `boot` and `receive` specify, instead of trapping.
//   [Restarts/unreadable, OtherServices/failure: 3 points]
// - The store enforces the size limits, rejects malformed bytes, and serializes equal contents to equal bytes.
//   [Stores/tooLong, Stores/encodings, Stores/serialized, Requests/limits: 4 points]
// - The client stays with the leader, waits for its timer after `.busy`, and reports the reason for a refusal.
//   [Calls/sameServer, Calls/refusals, Calls/rounds: 6 points]
// - The client's timeout doubles as `retryTimerFired` specifies.
//   [Calls/backoff: 2 points]
// - The client gives up after `settings.attempts` attempts, and never if that is nil.
//   [Calls/unknown, Calls/neverSent, Calls/hints, Partitions/minority: 7 points]
