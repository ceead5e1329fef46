import Vocabulary

/// A server that survives a crash: it writes its persistent state to the disk before any other server relies on it
/// (Figure 2, "updated on stable storage before responding to RPCs").
///
/// It wraps a server of any lesson and does not know what is inside. After each event it compares the inner server's
/// term, vote and log with what the journal says, and puts the records of the difference before the server's own
/// effects: first they are written, then synced, and then the messages leave that rely on them. The leader itself
/// relies on its entries no earlier: the replies that commit them answer requests that left after the sync, and a
/// server that is a quorum by itself applies its entries after it.
///
/// So after a crash between any two effects, what was sent before it is on the disk.
public struct Durable<Server: ReplicatedLog>: ReplicatedLog {
  /// The inner server.
  public package(set) var server: Server
  package var journal: Journal
  package var saved: SavedState

  /// Starts a server from its journal: first the log, the term and the vote are recovered; then the inner server starts
  /// as a follower. What is committed it learns from its leader.
  ///
  /// The first effects repair the journal and are synced, if it has a torn tail or an older format. Then comes what the
  /// start itself changes, and then the inner server's effects.
  ///
  /// - Throws: `BootFailure` with the description of a `CorruptJournal`, if the journal cannot be read.
  public static func boot(
    _ id: ServerID, in configuration: Configuration, settings: Settings, from disk: DiskImage
  ) throws(BootFailure) -> (Durable, [Effect]) {
    let (file, upgrade) = try Format1Journal.upgrading(disk.files[Journal.file], for: Server.self, settings: settings)
    let recovery: Recovery
    do throws(CorruptJournal) {
      recovery = try Recovery(of: file)
    } catch {
      throw BootFailure(error.description)
    }
    let (server, effects) = try Server.boot(
      id, in: configuration, settings: settings, from: DiskImage(kept: recovery.state))
    var durable = Durable(server: server, journal: recovery.journal, saved: SavedState(recovery.state))
    let repair = upgrade + repairing(recovery.repair)
    let allEffects = repair + durable.saving(before: effects)
    return (durable, allEffects)
  }

  /// The effects that repair the journal, if it needs it: a torn tail is removed before anything is written at its
  /// place.
  private static func repairing(_ writes: [DiskWrite]) -> [Effect] {
    if writes.isEmpty { return [] }
    // hole 3.8: return []
    return writes.map { Effect.write($0) } + [.sync]
    // end of hole 3.8
  }

  /// Handles a message.
  public mutating func receive(_ message: Message, from sender: ServerID) -> [Effect] {
    let effects = server.receive(message, from: sender)
    return saving(before: effects)
  }

  /// Handles a timeout.
  public mutating func timerFired(_ timer: Timer) -> [Effect] {
    let effects = server.timerFired(timer)
    return saving(before: effects)
  }

  /// Appends a command to the log, if the server leads.
  public mutating func propose(_ command: [UInt8]) -> (Proposal, [Effect]) {
    let (answer, effects) = server.propose(command)
    return (answer, saving(before: effects))
  }

  /// Handles a client's request.
  public mutating func receive(_ request: Request, from client: ClientID) -> [Effect] {
    let effects = server.receive(request, from: client)
    return saving(before: effects)
  }

  /// Lets the inner server handle an event that only its lesson knows.
  public mutating func handle<Answer>(
    _ event: (inout Server) -> (Answer, [Effect])
  ) -> (Answer, [Effect]) {
    let (answer, effects) = event(&server)
    return (answer, saving(before: effects))
  }

  /// Puts the records of an event before the effects that rely on them: one write and one sync for all records, and
  /// neither if there is no new record. When the log begins at another position than before, the journal is rewritten.
  private mutating func saving(before effects: consuming [Effect]) -> [Effect] {
    // hole 3.7: return effects
    let state = server.persistent
    guard state.base == saved.base else {
      saved = SavedState(state)
      return journal.replace(with: SavedState.allRecords(of: state)) + effects
    }
    guard let write = journal.append(saved.records(for: state)) else { return effects }
    effects.insert(contentsOf: [.write(write), .sync], at: 0)
    return effects
    // end of hole 3.7
  }
}
