import Vocabulary

/// Makes a server survive crashes by syncing its persistent state before any other server can rely on it (Figure 2,
/// "updated on stable storage before responding to RPCs").
///
/// `Durable` can wrap the server of any lesson. After each event, it compares the inner server's term, vote and log
/// with the contents of the journal. If they differ, it puts a write and a sync ahead of the inner server's effects.
/// The host performs effects in order, which gives the invariant: wherever a crash occurs, every message already sent
/// describes state that is on disk.
///
/// A leader also never commits an entry before its own copy is durable. The requests that carry the entry are sent
/// after the sync, so the acknowledgments arrive after it too. A server that is a quorum by itself applies its entries
/// after the sync.
public struct Durable<Server: ReplicatedLog>: ReplicatedLog {
  /// The wrapped server, which does no disk I/O of its own.
  public package(set) var server: Server
  package var journal: Journal
  package var saved: SavedState

  /// Recovers the term, vote and log from the journal, and then starts the inner server as a follower. The commit index
  /// is not stored; the server learns it from the leader.
  ///
  /// The returned effects have three phases. If the journal has a torn tail or an older format, it is first repaired
  /// and synced. Next, any state that changed during startup is saved. The inner server's effects come last.
  ///
  /// - Throws: `BootFailure` with the description of a `CorruptJournal` if the journal cannot be read.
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
      id, in: configuration, settings: settings, from: DiskImage(savedState: recovery.state))
    var durable = Durable(server: server, journal: recovery.journal, saved: SavedState(recovery.state))
    let repair = upgrade + repairing(recovery.repair)
    let allEffects = repair + durable.saving(before: effects)
    return (durable, allEffects)
  }

  /// Returns the effects that perform the repair `writes` and then sync once. The removal of a torn tail must be
  /// durable before a new record is written at the same offset.
  private static func repairing(_ writes: [DiskWrite]) -> [Effect] {
    if writes.isEmpty { return [] }
    // hole 3.8: return []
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

  /// Returns `effects`, preceded by the effects that make the inner server's persistent state durable.
  ///
  /// All new records share one write and one sync. If there are no new records, nothing is added. If the base of the
  /// log differs from the saved base, the whole journal is rewritten from `SavedState.allRecords` instead, and `saved`
  /// is reset to match it.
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
