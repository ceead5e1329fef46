import Availability
import Bytes
import Cluster
import Reads
import Vocabulary

/// The server of a `RaftNode`. It runs the service's code only in short steps, so that no load can delay a heartbeat.
///
/// The lessons still decide everything: lesson 7 commits the entries, lesson 6 keeps the sessions and responds, and
/// lesson 8 confirms the reads. `TypedExecutor` executes the commands below them. Above them, this type validates
/// commands, answers queries, and appends each `ControlEntry`.
struct TypedServer<Machine: ReplicatedStateMachine>: EffectFilter {
  typealias Inner = ReadingServer<Passthrough, PacedServer<TypedExecutor<Machine>, AvailableServer>>

  var inner: Inner
  private var queue = RequestQueue()
  /// The latest term in which this server led, and applied all earlier entries.
  private var preparedTerm: Term?
  private var takesSnapshots = true
  /// Whether a snapshot has become due here since the last `ControlEntry.snapshot`.
  private var isSnapshotDue = false

  /// How long a batch of queries may run before the answers so far are sent.
  private static var minResponseInterval: Duration { .milliseconds(50) }

  init(_ inner: Inner, in configuration: Configuration) { self.inner = inner }

  static func boot(
    _ id: ServerID, in configuration: Configuration, settings: Settings, from disk: DiskImage
  ) throws(BootFailure) -> (Self, [Effect]) {
    try TypedExecutor<Machine>.checkInitialState(in: disk.savedState)
    var (inner, effects) = try Inner.boot(id, in: configuration, settings: settings, from: disk)
    // A sole voter has committed its log. It cannot be deposed, so it replays now, before it has written anything.
    while inner.service.server.hasBacklog, inner.service.server.executor.failure == nil {
      for case .takeSnapshot(let index) in inner.timerFired(.work) { effects.append(.takeSnapshot(through: index)) }
    }
    var server = Self(inner, in: configuration)
    server.takesSnapshots = settings.snapshots.interval != nil
    if let failure = server.stateMachineFailure { throw BootFailure(failure) }
    return (server, effects)
  }

  var executor: TypedExecutor<Machine> { inner.service.server.executor }
  var stateMachineFailure: String? { inner.service.server.executor.failure }
  private var applied: LogPosition { inner.service.server.applied }

  // These are read in every event, and the default implementations would copy the wrapped server.
  var persistent: PersistentState { inner.service.server.inner.persistent }
  var status: Status { inner.service.server.status }
  var base: LogPosition { inner.service.server.inner.base }
  var configuration: Configuration { inner.service.server.inner.configuration }

  /// Identifies the current state, or is nil while it is being rebuilt.
  var stateVersion: StateVersion? { inner.service.server.executor.stateVersion }

  /// Whether this server leads, but has yet to show that it can apply the log. Until then, it appends no command.
  private var isPreparing: Bool { inner.service.ledTerm != nil && inner.service.ledTerm != preparedTerm }

  // MARK: Events

  mutating func receive(_ request: Request, from client: ClientID) -> [Effect] {
    guard case .command(let command, _) = request.call, !Passthrough.isQuery(command), inner.service.ledTerm != nil,
      !inner.service.pending.contains(client, number: request.number)
    else { return process(inner.receive(request, from: client)) }
    let mustWait = isPreparing || !queue.isEmpty
    let effects = enqueue(request, command, from: client, after: .zero)
    return process(effects + (mustWait ? [] : advanceQueue()))
  }

  mutating func timerFired(_ timer: Timer) -> [Effect] {
    guard timer == .work else { return process(inner.timerFired(timer)) }
    let effects = inner.service.server.hasBacklog ? inner.timerFired(.work) : []
    return process(effects + advanceQueue())
  }

  mutating func process(_ requested: [Effect]) -> [Effect] {
    var effects: [Effect] = []
    effects.reserveCapacity(requested.count)
    for effect in requested {
      if case .respond(let response, let client) = effect, case .done(let result) = response.answer,
        let queries = Passthrough.queries(in: result)
      {
        let request = Request(number: response.number, .command(queries, in: .zero))
        effects += enqueue(request, queries, from: client, after: inner.service.server.commitIndex)
      } else if case .takeSnapshot = effect {
        effects += scheduleSnapshot()
      } else if case .apply(let entry, let index) = effect, takesSnapshots, ControlEntry(entry) == .snapshot {
        isSnapshotDue = false
        effects.append(.takeSnapshot(through: index))
      } else {
        effects.append(effect)
      }
    }
    if isPreparing, applied.term == inner.service.ledTerm {
      preparedTerm = applied.term
      effects += recordInitialState()
    }
    if !queue.isEmpty, !isPreparing { effects.append(.requestWork) }
    return effects
  }

  // MARK: Requests

  private mutating func enqueue(
    _ request: Request, _ batch: [UInt8], from client: ClientID, after index: Index
  ) -> [Effect] {
    do {
      let progress = BatchProgress(try CallBatch(decoding: batch))
      queue.add(RequestQueue.Item(client: client, request: request, index: index, progress: progress))
      return []
    } catch {
      return [response(.refused(error.description), to: request, from: client)]
    }
  }

  /// Gives one time slice to the next request.
  private mutating func advanceQueue() -> [Effect] {
    guard !isPreparing, stateMachineFailure == nil, !inner.service.server.executor.isReplaying,
      var item = queue.takeReady(applied: applied.index)
    else { return [] }
    if let effects = item.progress.kind == .queries ? answer(&item) : validate(&item) { return effects }
    queue.requeue(item)
    return []
  }

  /// Decodes some of a batch's commands, and passes it to the service once all are valid. Returns nil if unfinished.
  private mutating func validate(_ item: inout RequestQueue.Item) -> [Effect]? {
    do {
      let isValid = try TypedMachine<Machine>.validate(&item.progress, until: .now + BatchProgress.timeSlice)
      return isValid ? inner.receive(item.request, from: item.client) : nil
    } catch {
      return [response(.refused(error.description), to: item.request, from: item.client)]
    }
  }

  /// Answers some of a batch's queries. Returns nil if it is too early to respond.
  private func answer(_ item: inout RequestQueue.Item) -> [Effect]? {
    let now = MonotonicInstant.now
    let start = item.start ?? now
    item.start = start
    let isFinished = inner.service.server.executor.machine.answer(&item.progress, until: now + BatchProgress.timeSlice)
    // The remaining queries will have to wait for the log again, so a batch may run for as long as it has waited.
    guard isFinished || .now - start >= max(Self.minResponseInterval, start - item.arrival) else { return nil }
    return [response(.done(item.progress.response), to: item.request, from: item.client)]
  }

  private func response(_ answer: Response.Answer, to request: Request, from client: ClientID) -> Effect {
    let voters = configuration.voters
    return .respond(Response(to: request.number, answer, members: voters, asOf: inner.configurationIndex), to: client)
  }

  // MARK: Control entries

  /// Makes the state independent of `init()`, which a later version may change.
  private mutating func recordInitialState() -> [Effect] {
    guard !executor.isInitialStateRecorded, inner.base == .origin else { return [] }
    if let state = executor.initialState { return inner.propose(ControlEntry.initialState(state).bytes).1 }
    return executor.machine.position == 0 ? inner.propose(ControlEntry.snapshot.bytes).1 : []
  }

  /// Handles a snapshot that has become due. A follower waits for the leader's entry, but only for one more interval.
  private mutating func scheduleSnapshot() -> [Effect] {
    defer { isSnapshotDue = true }
    if inner.configuration.members.count > 1 {
      if case (.accepted, let effects) = inner.propose(ControlEntry.snapshot.bytes) { return effects }
      guard isSnapshotDue else { return [] }
    }
    return [.takeSnapshot(through: applied.index)]
  }
}

extension TypedServer: PreviewsCommands {
  func growth(through request: Request, from client: ClientID) -> (@Sendable () -> Int)? {
    guard case .command(let batch, _) = request.call, !queue.contains(client),
      inner.service.growth(through: request, from: client) != nil,
      (try? CallBatch(decoding: batch))?.calls.isEmpty == false
    else { return nil }
    return { [machine = executor.machine] in machine.growth(through: batch) }
  }
}

extension TypedServer: ChecksSnapshots {
  /// Always nil, because the log may be replaced only by a checked snapshot.
  var stateMachineSnapshot: (last: Index, data: [UInt8])? { nil }

  func checkedSnapshot() throws(ClusterFailure) -> CheckedSnapshot {
    var copy = self
    // A snapshot must end between two entries.
    while copy.executor.hasUnfinishedEntry, copy.stateMachineFailure == nil { _ = copy.inner.timerFired(.work) }
    if let failure = copy.stateMachineFailure { throw ClusterFailure(failure) }
    let typed = copy.executor.machine
    do {
      let (state, isCanonical) = try typed.machine.checkedSnapshot()
      return CheckedSnapshot(
        last: copy.applied.index, data: copy.inner.service.replica.serialized + typed.header + state,
        digest: isCanonical ? StateDigest(of: state, at: typed.position) : nil)
    } catch {
      throw ClusterFailure(error.description)
    }
  }
}
