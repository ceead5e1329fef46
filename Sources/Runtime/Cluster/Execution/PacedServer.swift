import Vocabulary

extension Timer {
  /// Asks the host for time to do one short step of deferred work. `Node` fires it as often as a round allows.
  package static let work = Timer("host.work")
}

extension Effect {
  /// The effect with which a server reports that it has deferred work.
  package static let requestWork = Effect.arm(.work, .zero ... .zero)

  fileprivate var isForStateMachine: Bool {
    switch self {
    case .apply, .takeSnapshot, .restore: true
    default: false
    }
  }
}

/// Executes committed entries for a `PacedServer`, in as many short steps as each needs.
package protocol EntryExecutor: Hashable, Sendable {
  init()

  /// Starts or continues an entry. Returns what the service applies in its place, or nil if it is unfinished.
  mutating func step(_ entry: Entry, at index: Index, log: () -> PersistentState) -> Entry?

  /// Replaces the state with a snapshot, and abandons any unfinished entry.
  mutating func restore(_ snapshot: Snapshot)
}

/// Leaves the execution to the service. That suffices if the state machine limits the cost of each entry.
package struct PassthroughExecutor: EntryExecutor {
  package init() {}
  package func step(_ entry: Entry, at index: Index, log: () -> PersistentState) -> Entry? { entry }
  package func restore(_ snapshot: Snapshot) {}
}

/// Sits between Raft and lesson 6's service, and passes committed entries on one at a time.
///
/// One message can commit any number of entries, such as the whole log after a restart. The service would apply them
/// in a single event, during which the server neither sends nor answers heartbeats.
package struct PacedServer<Executor: EntryExecutor, Inner: LeadershipTransferring>: EffectFilter {
  package var inner: Inner
  package private(set) var executor = Executor()
  /// The last entry that has been passed on.
  package private(set) var applied = LogPosition.origin
  /// The last entry that Raft has committed.
  package private(set) var commitIndex = Index.zero
  /// The state machine's effects that have not been passed on.
  private var backlog: ArraySlice<Effect> = []

  package init(_ inner: Inner, in configuration: Configuration) { self.inner = inner }

  package static func boot(
    _ id: ServerID, in configuration: Configuration, settings: Settings, from disk: DiskImage
  ) throws(BootFailure) -> (Self, [Effect]) {
    let (inner, requested) = try Inner.boot(id, in: configuration, settings: settings, from: disk)
    var server = Self(inner, in: configuration)
    let effects = server.process(requested)
    return (server, effects)
  }

  package var hasBacklog: Bool { !backlog.isEmpty }

  /// The status. The service and the host take its commit index to be applied, so it excludes the backlog.
  package var status: Status {
    var status = inner.status
    status.commitIndex = applied.index
    return status
  }

  // These are read in every event, and the default implementations would copy the wrapped server.
  package var persistent: PersistentState { inner.persistent }
  package var base: LogPosition { inner.base }
  package var membership: MembershipStatus? { inner.membership }
  package var configuration: Configuration { inner.configuration }
  package var configurationIndex: Index { inner.configurationIndex }

  package mutating func timerFired(_ timer: Timer) -> [Effect] {
    guard timer == .work else { return process(inner.timerFired(timer)) }
    guard var effect = backlog.first else { return [] }
    if case .apply(let entry, let index) = effect {
      guard let executed = executor.step(entry, at: index, log: { inner.persistent }) else { return [.requestWork] }
      effect = .apply(executed, at: index)
      applied = LogPosition(term: entry.term, index: index)
    }
    backlog.removeFirst()
    if hasBacklog { return [effect, .requestWork] }
    // An empty slice would keep the storage of its former elements.
    backlog = []
    return [effect]
  }

  package mutating func process(_ requested: [Effect]) -> [Effect] {
    guard requested.contains(where: { $0.isForStateMachine }) else { return requested }
    var effects: [Effect] = []
    var isWorkRequested = hasBacklog
    for effect in requested {
      switch effect {
      case .apply(_, let index):
        backlog.append(effect)
        commitIndex = index
      case .takeSnapshot: backlog.append(effect)
      case .restore(let snapshot):
        // This is a step of its own, so that the host can first free the journal's bytes, or write them in parallel.
        backlog = [effect]
        applied = snapshot.last
        commitIndex = snapshot.last.index
        executor.restore(snapshot)
        isWorkRequested = false
      default: effects.append(effect)
      }
    }
    if hasBacklog, !isWorkRequested { effects.append(.requestWork) }
    return effects
  }
}
