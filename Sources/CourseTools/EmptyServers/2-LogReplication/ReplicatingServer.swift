import Vocabulary

// The suite `Safety` earns no points, but harm caps your mark, and a broken rule limits it. It repeats the safety
// scenarios of lab 1 on your server. Later labs also rely on these promises, so each is such a rule:
//
// - `persistent` contains every term, vote and entry that an event's effects depend on. Lab 3 saves nothing else.
// - `propose` returns the position of the command's entry, and `.apply` reports each committed entry once, in order.
// - A leader restarts as a follower, because a real host may send its entries before it has saved them.

// A safe, working solution needs the following, besides the paper. Each item names its tests and their points. Optional
// refinements are at the end of this file.
//
// - A new leader appends a `.noop` entry and sends it immediately, in place of the first heartbeats. Without it,
//   entries from earlier terms stay uncommitted until the next command (§8).
//   [Agreement/beginsWithNoop, Agreement/firstEntryIsSent: 4 points]
// - Give a leader's requests to each follower increasing numbers, and echo the number in the reply. Lessons 5 and 8
//   need the numbers to recognize stale replies.
//   [Pipelines/numbers, Receiver/echoesNumber: 2 points]
// - A late reply or a refusal never lowers `matchIndex` or `nextIndex`.
//   [LateReplies/reversed, LateReplies/lateConflict, LateReplies/refused: 5 points]
// - A follower stores and acknowledges the whole request, and never lowers its commit index.
//   [Receiver/commitIndex: 1 point]
// - Keep committing while commands arrive without a pause.
//   [Agreement/steadyLoad: 5 points]
// - A server that refuses a command names the leader that it follows.
//   [Agreement/refuses, Agreement/proposals: 4 points]
// - Support a cluster of one, which gets no replies: count the server's own vote and entries at once. Adopt a higher
//   term even from a server that is not a member, as lab 5 requires.
//   [Agreement/leadsAgain: 2 points]

/// The server for lesson 2. The leader accepts commands and replicates them to every log in the same order (§5.3,
/// §5.4). The design is up to you.
///
/// Leader election works as in lesson 1.
public struct ReplicatingServer: ReplicatedLog {
  /// Starts or restarts a server. After a crash, `disk.savedState` contains the last value of `persistent`.
  public static func boot(
    _ id: ServerID, in configuration: Configuration, settings: Settings, from disk: DiskImage
  ) -> (ReplicatingServer, [Effect]) {
    (ReplicatingServer(), [])
  }

  /// The state that must survive a crash: the term, the vote, and the log. The host saves it after every event.
  public var persistent: PersistentState { PersistentState() }

  /// The server's current state, as defined in Figure 2. A leader includes each follower's `matchIndex` and
  /// `nextIndex`.
  public var status: Status {
    Status(term: .zero, vote: nil, role: .follower(of: nil), last: .origin, commitIndex: .zero)
  }

  /// Handles RequestVote and AppendEntries requests, and the replies to both (Figure 2).
  ///
  /// As soon as a server learns that entries are committed, it returns one `.apply` effect for each, in log order.
  /// `AppendEntries.Reply.Outcome` documents a follower's possible replies.
  ///
  /// Heartbeats must repair lost requests. They can either resend the unacknowledged entries, or name the last entry
  /// sent as their previous position, so that the follower reports a conflict.
  ///
  /// A message may contain any index up to `Index(.max)`, so check bounds before doing arithmetic that could overflow.
  public mutating func receive(_ message: Message, from sender: ServerID) -> [Effect] { [] }

  /// Handles an expired `.election` or `.heartbeat` timer, as in lesson 1.
  public mutating func timerFired(_ timer: Timer) -> [Effect] { [] }

  /// If this server is the leader, appends a command to the log and starts replicating it.
  public mutating func propose(_ command: [UInt8]) -> (Proposal, [Effect]) { (.refused(leader: nil), []) }
}

// Optional refinements. The comments above describe a solution that has them all, but it is safe and works without
// them. Omitting one fails only the tests that it names.
//
// - Pipeline: send each command at once, until `settings.replication.window` requests to the follower are unanswered.
//   [Pipelines/window, Pipelines/burst: 2 points]
// - Limit each request to `settings.replication.batch`.
//   [Pipelines/batches: 1 point]
// - Send each entry only once unless it is lost, and batch the commands that have to wait.
//   [Pipelines/bytes, Pipelines/burst, Pipelines/window, Repair/farBehind: 4 points]
// - A command takes one request and one reply per follower, and is committed as soon as a majority has replied.
//   Followers learn the commit index from the next request or heartbeat, not from a message of its own.
//   [Pipelines/single: 1 point]
// - A conflict's hint is the last entry whose index and term do not exceed those of the rejected position.
//   [Receiver/hint, Repair/perTerm: 2 points]
// - The leader uses the hint to skip a whole term at a time.
//   [Figures/figure7, Repair/perTerm, Repair/farBehind: 4 points]
// - Timers, requests from older terms and unknown messages are handled as in lesson 1.
//   [Pipelines/idle, Receiver/deposed, Receiver/impossible: 3 points]
