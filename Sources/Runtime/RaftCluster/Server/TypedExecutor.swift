import Bytes
import Cluster
import KeyValue
import Vocabulary

/// Holds a server's state machine, and executes committed entries on it a few commands at a time.
///
/// It replaces each entry's commands with their results. Lesson 6's service then applies that entry to `Passthrough`,
/// and so caches the results and responds to the client.
struct TypedExecutor<Machine: ReplicatedStateMachine>: EntryExecutor {
  private(set) var machine = TypedMachine<Machine>()
  /// Why the server must stop.
  private(set) var failure: String?
  /// Whether the state no longer depends on this version's `init()`.
  private(set) var isInitialStateRecorded = false
  /// Whether the log's initial state differed from this version's, and has replaced it.
  private var hasReplacedInitialState = false
  /// A property of the log's initial state that this version restores with another value, such as a changed `let`.
  private(set) var unrestoredProperty: PropertyChange?
  /// The snapshot of this version's initial state, or nil if it is unusable or too large for a log entry.
  let initialState: [UInt8]?
  /// The same sessions as the service's, without results. They identify the commands that must not be executed.
  private var sessions = Sessions()
  private var progress: BatchProgress?
  /// The entries that must be executed again, because the initial state was replaced. Index 0 is the log's first.
  private var replay: ArraySlice<Entry> = []

  init() {
    let snapshot = try? SnapshotCheck(machine.machine).bytes
    initialState = snapshot.flatMap { $0.count <= ControlEntry.maxStateSize ? $0 : nil }
  }

  /// Whether the state is older than the last finished entry.
  var isReplaying: Bool { !replay.isEmpty }

  var stateVersion: StateVersion? {
    isReplaying ? nil : StateVersion(position: machine.position, hasReplacedInitialState: hasReplacedInitialState)
  }

  /// Whether an entry has been started and not finished.
  var hasUnfinishedEntry: Bool { progress != nil || isReplaying }

  // MARK: Entries

  mutating func step(_ entry: Entry, at index: Index, log: () -> PersistentState) -> Entry? {
    guard failure == nil else { return nil }
    if !isInitialStateRecorded, case .initialState(let state)? = ControlEntry(entry) {
      adopt(state, recordedAt: index, in: log())
    }
    if let earlier = replay.first {
      if execute(earlier, at: Index.zero.advanced(by: replay.startIndex + 1)) != nil { replay.removeFirst() }
      guard replay.isEmpty else { return nil }
      replay = []
    }
    return failure == nil ? execute(entry, at: index) : nil
  }

  private mutating func execute(_ entry: Entry, at index: Index) -> Entry? {
    guard case .command(let bytes) = entry.content, let logged = LogCommand(bytes) else { return entry }
    sessions.advance(to: logged.time)
    if case .open(let limits) = logged.call { _ = sessions.open(at: index, limits: limits) }
    guard case .command(let command, let session) = logged.call, sessions.check(logged.number, in: session) == .new
    else { return entry }
    guard let results = execute(command) else {
      failure = machine.fatalErrorMessage.map { "the state machine failed at index \(index): \($0)" }
      return nil
    }
    sessions.keep([], of: logged.number, in: session)
    let executed = Request(number: logged.number, .command(results, in: session))
    return Entry(term: entry.term, .command(LogCommand(executed, at: logged.time, limits: sessions.limits).bytes))
  }

  /// Starts or continues a batch. Returns its results once it is finished.
  private mutating func execute(_ command: [UInt8]) -> [UInt8]? {
    guard var batch = progress.take() ?? machine.begin(command) else { return nil }
    if machine.execute(&batch, until: .now + BatchProgress.timeSlice) { return batch.response }
    progress = batch
    return nil
  }

  // MARK: The initial state

  /// Starts over from the recorded initial state if it differs from this version's. It usually precedes all commands,
  /// but not in a log that version 4.0 began.
  private mutating func adopt(_ state: [UInt8], recordedAt index: Index, in log: PersistentState) {
    isInitialStateRecorded = true
    guard state != initialState, log.snapshot == nil else { return }
    do { machine = try Self.machine(startingFrom: state) } catch { return failure = error.description }
    unrestoredProperty = (try? machine.machine.snapshot()).flatMap { PropertyChange.all(from: state, to: $0).first }
    sessions = Sessions()
    replay = log.entries.prefix(index.intValue - 1)
    hasReplacedInitialState = true
  }

  /// Checks that this version can start from the initial state in a log, even before that is known to be committed.
  static func checkInitialState(in log: PersistentState) throws(BootFailure) {
    guard log.snapshot == nil else { return }
    for case .initialState(let state)? in log.entries.lazy.map(ControlEntry.init) {
      return _ = try machine(startingFrom: state)
    }
  }

  private static func machine(startingFrom state: [UInt8]) throws(BootFailure) -> TypedMachine<Machine> {
    do { return try TypedMachine(initialState: state) } catch {
      throw BootFailure("the initial state in the log cannot be read: \(error). \(decodingAdvice)")
    }
  }

  // MARK: Snapshots

  mutating func restore(_ snapshot: Snapshot) {
    var replica = Replica<TypedMachine<Machine>>()
    do { try replica.restore(snapshot) } catch {
      return failure = "the snapshot through \(snapshot.last) cannot be read: \(error). \(decodingAdvice)"
    }
    machine = replica.machine
    sessions = replica.sessions
    progress = nil
    replay = []
    isInitialStateRecorded = true
  }
}

private let decodingAdvice = """
  It was written by another service or version. Run that one, or give the state an `init(from:)` that reads it (see \
  "Changing your types" in Notes/guides/state-machine.md)
  """
