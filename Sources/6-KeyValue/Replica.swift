import Bytes
import Vocabulary

/// The replicated state: the state machine, and the sessions of its clients. After the same entries it is the same on
/// every server.
public struct Replica<Machine: StateMachine>: Hashable, Sendable {
  /// The state machine.
  public private(set) var machine = Machine()
  /// The sessions.
  public private(set) var sessions = Sessions()
  /// The index of the last entry that was applied.
  public private(set) var applied = Index.zero

  /// The state before the first entry.
  public init() {}

  /// Lets the state machine observe an event of its server.
  mutating func observe(_ event: ServerEvent) { machine.observe(event) }

  // MARK: Entries

  /// Applies committed entries. Returns an answer for each entry, or nil if there is nothing to answer: the entry is
  /// not a request, or its client has gone on.
  ///
  /// New commands are collected in a batch, which the state machine executes at once. How the entries are divided into
  /// calls of this method differs between servers, so it makes no difference to state and answers.
  public mutating func apply(_ entries: [CommittedEntry]) -> [Response.Answer?] {
    var answers: [Response.Answer?] = entries.map { _ in nil }
    var batch: [BatchedCommand] = []
    for (place, entry) in entries.enumerated() {
      assert(entry.index > applied, "the entry at \(entry.index) is applied again, or after a later one")
      applied = entry.index
      guard case .command(let bytes) = entry.content, let command = LogCommand(bytes) else { continue }
      if !canJoin(batch, command) {
        execute(batch, into: &answers)
        batch = []
      }
      sessions.advance(to: command.time)
      switch command.call {
      case .open(let limits):
        answers[place] = .opened(sessions.open(at: entry.index, limits: limits))
      case .command(let bytes, let session):
        let check = sessions.check(command.number, in: session)
        answers[place] = answer(to: check)
        if check == .new {
          batch.append(BatchedCommand(place: place, session: session, number: command.number, bytes: bytes))
        }
      }
    }
    execute(batch, into: &answers)
    return answers
  }

  /// Whether a command can be executed together with those of the batch.
  ///
  /// It cannot if it may be a duplicate of one of them: that shows when the batch is executed. It cannot either if its
  /// entry opens or ends sessions: these see what the entries before did to the sessions.
  private func canJoin(_ batch: [BatchedCommand], _ command: LogCommand) -> Bool {
    guard case .command(_, let session) = command.call, command.time <= sessions.time else { return false }
    return !batch.contains { $0.session == session }
  }

  /// The answer to a command that is not executed. A new command is executed, and answered then.
  private func answer(to check: Sessions.DuplicateCheck) -> Response.Answer? {
    // hole 6.6: return nil
    switch check {
    case .duplicate(let result?): .done(result)
    case .duplicate(nil): .resultNotKept
    case .expired: .expired
    case .outdated, .new: nil
    }
    // end of hole 6.6
  }

  private mutating func execute(_ batch: [BatchedCommand], into answers: inout [Response.Answer?]) {
    guard !batch.isEmpty else { return }
    let results = machine.apply(batch.map { $0.bytes })
    assert(results.count == batch.count, "a state machine returns one result for each command")
    for (command, result) in zip(batch, results) {
      sessions.keep(result, of: command.number, in: command.session)
      answers[command.place] = .done(result)
    }
  }

  // MARK: Snapshots

  /// The serialized state: the sessions, then the state machine.
  public var serialized: [UInt8] {
    // hole 6.7: return []
    var bytes: [UInt8] = []
    sessions.encode(into: &bytes)
    bytes += machine.serialized
    return bytes
    // end of hole 6.7
  }

  /// Replaces the state by a snapshot.
  ///
  /// - Throws: what is wrong with the bytes of the snapshot. The state is unchanged then.
  public mutating func restore(_ snapshot: Snapshot) throws(Undecodable) {
    // hole 6.8
    var reader = ByteReader(snapshot.data[...])
    let newSessions = try Sessions(from: &reader)
    let newMachine = try Machine(serialized: reader.remainder())
    sessions = newSessions
    machine = newMachine
    applied = snapshot.last.index
    // end of hole 6.8
  }
}

/// A committed entry, and where in the log it is.
public struct CommittedEntry: Hashable, Sendable {
  /// The term of the leader that made the entry.
  public let term: Term
  /// The index of the entry.
  public let index: Index
  /// What the entry is for.
  public let content: Entry.Content

  /// The entry at an index.
  public init(_ entry: Entry, at index: Index) {
    term = entry.term
    self.index = index
    content = entry.content
  }
}

/// A new command that waits to be executed with others.
///
/// The type is not nested in `Replica`: the compiler would then look its metadata up at run time for every machine,
/// with every batch.
private struct BatchedCommand {
  /// The place of its entry among those that are applied.
  let place: Int
  let session: Request.Session
  let number: UInt64
  let bytes: [UInt8]
}
