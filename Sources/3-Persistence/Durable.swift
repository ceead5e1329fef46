// The Persistence module is lesson 3: a server keeps its term, vote and log through a crash (Figure 2; thesis §3.8).
//
// A message is a promise, so whatever it depends on must be on disk before it is sent. `Durable` wraps a server, and
// after each event appends the changes to a journal file. At startup it replays that file, and has to tell a write that
// a crash interrupted from real damage.
//
// Start with `Durable.saving` below. `SavedState.swift` finds what an event changed, `Journal.swift` appends it to the
// file, and `Recovery.swift` reads it back.
//
// On a first reading, skip `TermRuns.swift`, an optimization; the encodings in `Record.swift` and `Checksum.swift`;
// and the extensions of `Durable` and `Journal`.
//
// Known limits:
// - `boot` assumes that the files it is given are durable. After a process is killed, they can include writes that are
//   only in the operating system's cache, so *the host must sync them first*.
// - Every event that changes the state costs a sync, unless the host combines them with `GroupCommit`.
// - A corrupt journal is not repaired from the other servers. The server refuses to start.

import Vocabulary

/// Makes a server survive crashes by syncing its persistent state before any other server can rely on it (Figure 2,
/// "updated on stable storage before responding to RPCs").
///
/// `Durable` can wrap the server of any lesson. The host performs effects in order, and can crash between any two.
///
/// Invariant: wherever a crash occurs, every message already sent and every entry already applied depends only on state
/// that survives the crash.
public struct Durable<Server: ReplicatedLog>: ReplicatedLog {
  /// The wrapped server, which does no disk I/O of its own.
  public package(set) var server: Server
  /// The journal file, as it will be once all effects returned so far have been performed.
  package var journal: Journal
  /// A summary of the state in `journal`.
  package var saved: SavedState

  /// Recovers the term, vote and log from the journal, and then starts the inner server as a follower. The commit index
  /// is not stored; the server learns it from the leader.
  ///
  /// The returned effects have three phases. If the journal has a torn tail, it is first repaired.
  /// Next, any state that changed during startup is saved. The inner server's effects come last.
  ///
  /// - Throws: `BootFailure` with the description of a `CorruptJournal` if the journal cannot be read, and if the
  ///   inner server writes to the disk itself.
  public static func boot(
    _ id: ServerID, in configuration: Configuration, settings: Settings, from disk: DiskImage
  ) throws(BootFailure) -> (Durable, [Effect]) {
    guard !Server.writesToDisk else {
      throw BootFailure("the server inside `Durable` already writes to the disk; use only one `Durable`")
    }
    let (recovery, repair) = try recover(from: disk)
    let (server, effects) = try Server.boot(
      id, in: configuration, settings: settings, from: DiskImage(savedState: recovery.state))
    var durable = Durable(server: server, journal: recovery.journal, saved: SavedState(recovery.state))
    let allEffects = repair + durable.saving(before: effects)
    return (durable, allEffects)
  }

  /// Returns the effects that repair a torn journal with `writes`, at the cost of at most one sync.
  ///
  /// The very next effect may write a new record where the torn tail was. No crash may leave that record on disk
  /// together with remains of the tail, even though a crash can lose any of the unsynced writes and keep the others.
  private static func repairing(_ writes: [DiskWrite]) -> [Effect] {
    if writes.isEmpty { return [] }
    // hole 3.8: return []
    // The repair needs a sync of its own. If it shared one with the next record, a crash could keep the record and undo
    // the truncation. A record shorter than the torn one would then be followed by stale bytes, which look corrupt.
    return writes.map { Effect.write($0) } + [.sync]
    // end of hole 3.8
  }

  /// Passes a message to the inner server, and saves any changes.
  public mutating func receive(_ message: Message, from sender: ServerID) -> [Effect] {
    let effects = server.receive(message, from: sender)
    return saving(before: effects)
  }

  /// Passes an expired timer to the inner server, and saves any changes.
  public mutating func timerFired(_ timer: Timer) -> [Effect] {
    let effects = server.timerFired(timer)
    return saving(before: effects)
  }

  /// Proposes a command to the inner server, and saves any changes.
  public mutating func propose(_ command: [UInt8]) -> (Proposal, [Effect]) {
    let (answer, effects) = server.propose(command)
    return (answer, saving(before: effects))
  }

  /// Passes a client request to the inner server, and saves any changes.
  public mutating func receive(_ request: Request, from client: ClientID) -> [Effect] {
    let effects = server.receive(request, from: client)
    return saving(before: effects)
  }

  /// Runs any other event on the inner server, and saves any changes. Later lessons use this for the events they add.
  public mutating func handle<Answer>(
    _ event: (inout Server) -> (Answer, [Effect])
  ) -> (Answer, [Effect]) {
    let (answer, effects) = event(&server)
    return (answer, saving(before: effects))
  }

  /// Returns the inner server's `effects` for one event, in their original order, together with the effects that save
  /// the event's changes (Figure 2; thesis §3.8).
  ///
  /// None of `effects` may take place while a crash could still undo a change to the inner server's persistent state.
  /// That includes harmless ones, such as arming a timer. An event costs one write and one sync if it changed that
  /// state, and nothing otherwise.
  ///
  /// The exception is an event that changes the base of the log (lab 4). No appended record can express that, so the
  /// journal must give way to one that contains the whole current state. Later events are cheap again.
  private mutating func saving(before effects: consuming [Effect]) -> [Effect] {
    // hole 3.7: return effects
    let state = server.persistent
    // A new base comes with a snapshot, which can only be at the start of a journal. The rewrite ends with a sync.
    guard state.base == saved.base else {
      saved = SavedState(state)
      return journal.replace(with: SavedState.allRecords(of: state)) + effects
    }
    // Write, sync, and only then act: a message can't be taken back, but an unsynced write can be lost. Most events,
    // such as heartbeats, change nothing and skip the disk.
    //
    // This order also lets a leader count itself as soon as an entry is in its memory. The requests that carry the
    // entry are sent after the sync, so the acknowledgments arrive after it too. A server that is a quorum by itself
    // applies the entry after the sync.
    guard let write = journal.append(saved.records(for: state)) else { return effects }
    effects.insert(contentsOf: [.write(write), .sync], at: 0)
    return effects
    // end of hole 3.7
  }

  /// Reads the journal, and returns the effects that repair it.
  private static func recover(from disk: DiskImage) throws(BootFailure) -> (Recovery, [Effect]) {
    do throws(CorruptJournal) {
      let recovery = try Recovery(of: disk.files[Journal.file])
      return (recovery, repairing(recovery.repair))
    } catch {
      throw BootFailure(error.description)
    }
  }
}
