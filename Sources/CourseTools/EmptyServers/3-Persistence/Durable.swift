import Vocabulary

// The suite `Safety` earns no points, but harm caps your mark, and a broken rule limits it. It repeats the safety
// scenarios of labs 1 and 2 on your server. Later labs also rely on these promises, so each is such a rule:
//
// - All of `persistent` survives, including configuration entries, learners, and a snapshot with its configuration,
//   even if its data is empty. Otherwise the servers of labs 4 to 8 lose entries or count the wrong voters.
// - When the snapshot changes, a crash after any effect keeps the term, the vote and every acknowledged entry.
// - Every event is saved before its replies, including `.respond` and `.announce`. In lab 6, a client's request can be
//   committed in the event that delivers it.
// - A message never overtakes an `.arm` effect. Lab 8's lease must start before its heartbeats are sent.

// A safe, working solution needs the following, besides the paper. Each item names its tests and their points. Optional
// refinements are at the end of this file.
//
// - Sync a candidate's term and vote before it sends RequestVote.
//   [Writes/candidates: 4 points]
// - Save a new term at once, even if the event sends no message.
//   [Restarts/term: 4 points]
// - Detect damage, for example with checksums. A server that starts with an altered term, vote or log is unsafe.
//   [Crashes/damage: 4 points]

/// Makes a server survive crashes. `Durable` wraps the server of any lesson, which does no disk I/O itself, and saves
/// that server's persistent state (Figure 2, "updated on stable storage before responding to RPCs"). The design and the
/// file format are up to you.
///
/// The server changes its files with the effects `.write` and `.sync`, and finds them in `disk.files` when it restarts.
/// A crash can undo any write made since the last sync, completely or in part. Of the last write, only a prefix may
/// remain, possibly padded with zeros to the full length.
///
/// An event that changes `server.persistent` must produce exactly one write, containing only the changes, and one sync.
/// Both must precede all of the event's `.send` and `.apply` effects. Other events must not write or sync. The
/// exception is a new snapshot (from lesson 4 on): you may then write a new file, sync it, and rename it over the old
/// one.
///
/// `Durable+Forwarding.swift` in the lab's folder forwards the requirements of later lessons. It is already complete.
public struct Durable<Server: ReplicatedLog>: ReplicatedLog {
  /// The wrapped server.
  public private(set) var server: Server

  /// Recovers the persistent state from the server's files, and passes it to the inner server in
  /// `DiskImage.savedState`.
  ///
  /// Discard a write that a crash left incomplete, because no other server can depend on it. Detect all other damage,
  /// even a single flipped bit, and refuse to start.
  ///
  /// `Durable(server:)` copies the server, so make all changes to `server` before that call.
  ///
  /// - Throws: `BootFailure` if the files cannot be read. Its message gives the location of the damage and the remedy.
  public static func boot(
    _ id: ServerID, in configuration: Configuration, settings: Settings, from disk: DiskImage
  ) throws(BootFailure) -> (Durable, [Effect]) {
    let (server, effects) = try Server.boot(id, in: configuration, settings: settings, from: DiskImage())
    return (Durable(server: server), effects)
  }

  /// Passes a message to the inner server.
  public mutating func receive(_ message: Message, from sender: ServerID) -> [Effect] {
    forward { server in server.receive(message, from: sender) }
  }

  /// Passes an expired timer to the inner server.
  public mutating func timerFired(_ timer: Timer) -> [Effect] {
    forward { server in server.timerFired(timer) }
  }

  /// Proposes a command to the inner server.
  public mutating func propose(_ command: [UInt8]) -> (Proposal, [Effect]) {
    handle { server in server.propose(command) }
  }

  /// Passes a client request to the inner server.
  public mutating func receive(_ request: Request, from client: ClientID) -> [Effect] {
    forward { server in server.receive(request, from: client) }
  }

  /// Runs an event on the inner server, and saves any changes to its persistent state.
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
}

// Optional refinements. The comments above describe a solution that has them all, but it is safe and works without
// them. Omitting one fails only the tests that it names.
//
// - Save an event's changes, and only those, with one write and one sync. Even a leader syncs before it sends entries.
//   [Writes/ownEntries: 7 points]
// - Do not write or sync if nothing has changed, even at startup.
//   [Writes/idle, Crashes/everyPart: 6 points]
// - Refuse to start even if the damage is harmless, and the exact state could still be recovered.
//   [Crashes/damage: 4 points]
