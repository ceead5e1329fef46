import Vocabulary

/// The environment of a simulation: time, the network, the machines and randomness.
///
/// The world owns the event queue. It yields the next event for a server or client to handle, and performs the
/// resulting effects. It is independent of the server type.
public struct World: Sendable {
  /// The current simulated time.
  public internal(set) var now = Instant.start
  /// The links between the servers, and between clients and servers.
  public var network: Network
  /// The counts of notable events so far.
  public var coverage = Coverage()
  /// The outcomes of membership changes that were reported to administrators, oldest first.
  public internal(set) var outcomes: [ChangeOutcome] = []
  /// The outcomes of leadership transfers that were reported to administrators, oldest first.
  public internal(set) var transferOutcomes: [TransferOutcome] = []
  /// Whether a server's events share a sync when they occur at the same instant or during the previous sync. If false,
  /// each event that writes to disk has its own sync.
  ///
  /// The effects of grouped events are performed together in a `resumption` step. `CheckedCluster` does not use group
  /// commit, because its rules match the effects of each step to the event that caused them.
  public var groupCommit = false
  /// Orders a group's effects when `groupCommit` is enabled, given the server's status when it last had no pending
  /// effects. The real cluster uses `GroupCommit.schedule(after:)`. If nil, the shared write and sync come first.
  public var groupSchedule: (@Sendable (GroupCommit, _ durable: Status?) -> [Effect])?
  /// The trace of the run, or nil if tracing is disabled.
  public var trace: Trace?
  /// Called before a server gets input that no server, client or administrator of the run has produced. It receives a
  /// description of that input, and the time.
  package var observeScriptedInput: (@Sendable (String, Instant) -> Void)?
  /// Called with true before a server or a client handles an event, and with false afterward.
  package var observeHandler: (@Sendable (Bool) -> Void)?
  /// The rates of the clocks that have timed anything but a quorum check, on which no lease may depend.
  package internal(set) var clockRates = 1.0...1.0
  /// Set while a command of a schedule executes.
  package var manual: ManualControl?
  var scriptedPause: ScriptedPause?

  /// The machines of all servers, sorted by identifier.
  var machines: [Machine]
  var queue = EventQueue()
  /// The only source of randomness.
  public var random: Random
  /// The usage of each link, indexed as in `LinkIndex`.
  var usage: [LinkUsage]
  /// The clients' retry timers.
  var retryTimers: [TimerState] = []

  init(machines count: Int, link: Link, seed: UInt64) {
    network = Network(servers: count, each: link)
    machines = ServerSet(first: count).map { Machine(applier: Applier(DigestMachine(of: $0))) }
    random = Random(seed: seed)
    usage = Array(repeating: LinkUsage(), count: network.linkIndex.count)
  }

  /// All servers, running or not.
  public var servers: ServerSet { ServerSet(first: machines.count) }

  /// The running servers, including paused ones.
  public var running: ServerSet {
    servers.reduce(into: []) { if machines[$1.position].isUp { $0.insert($1) } }
  }

  /// Returns the index of the last entry that a server's state machine has applied since the server started.
  public func applied(by id: ServerID) -> Index { stateMachine(of: id).applied }

  /// Returns a server's state machine.
  public func stateMachine(of id: ServerID) -> DigestMachine { machines[id.position].applier.machine }

  /// Returns the error message if a server's state machine failed to restore a snapshot.
  public func complaint(of id: ServerID) -> String? { machines[id.position].applier.restoreError }

  /// Returns the traffic that one server has sent to another.
  public func traffic(from sender: ServerID, to receiver: ServerID) -> Traffic {
    usage[network.linkIndex.link(from: sender, to: receiver)].traffic
  }

  /// Returns when a server's timer expires, or nil if it is not armed.
  public func deadline(of timer: Timer, at id: ServerID) -> Instant? {
    guard let slot = machines[id.position].timers.slot(of: timer) else { return nil }
    let deadline = machines[id.position].timers[slot].deadline
    return deadline == .never ? nil : deadline
  }

  // MARK: Events

  /// An event for a server or client to handle.
  @usableFromInline
  enum DueEvent {
    /// An event for a server.
    case server(Step.Event, ServerID)
    /// A response arrives at a client.
    case response(Response, from: ServerID, to: ClientID)
    /// A client's retry timer expires.
    case retry(ClientID)
  }

  /// Advances time to the next event for a server or client. If there is none by `end`, advances to `end` (unless it is
  /// `distantFuture`) and returns nil.
  @usableFromInline
  mutating func next(until end: Instant) -> DueEvent? {
    while let time = queue.nextTime, time <= end {
      now = time
      if let event = queue.takeNext(), let dueEvent = process(event) { return dueEvent }
    }
    if end != .distantFuture { now = max(now, end) }
    return nil
  }

  /// Processes a queued event. Returns nil if there is nothing to deliver, for example because the receiver is down.
  private mutating func process(_ event: Event) -> DueEvent? {
    switch event {
    case .arrival(let envelope): arrive(envelope)
    case .clientArrival(let envelope): arrive(envelope)
    case .timer(let slot, let id): fire(slot, of: id)
    case .retry(let client): fire(client)
    case .resumption(let id): resume(id)
    case .work(let id): work(of: id)
    case .snapshot(let index, let data, let id): deliverSnapshot(data, through: index, to: id)
    }
  }

  private mutating func work(of id: ServerID) -> DueEvent? {
    // After a crash, this event may be left over from the previous state machine. It then either does nothing or
    // completes a task of the new state machine early.
    finishWork(of: id)
    scheduleWork(of: id)
    return nil
  }

  private mutating func deliverSnapshot(_ snapshot: [UInt8], through index: Index, to id: ServerID) -> DueEvent? {
    guard machines[id.position].isUp else { return nil }
    if let until = machines[id.position].stalledUntil {
      queue.schedule(.snapshot(through: index, snapshot, of: id), at: until)
      return nil
    }
    return .server(.snapshot(through: index, snapshot), id)
  }

  private mutating func arrive(_ envelope: Envelope) -> DueEvent? {
    let receiver = envelope.receiver
    guard machines[receiver.position].isUp else {
      lose(envelope, because: .receiverIsDown)
      return nil
    }
    if let until = machines[receiver.position].stalledUntil {
      queue.schedule(.arrival(envelope), at: until)
      return nil
    }
    recordArrival(of: envelope)
    return .server(.message(envelope.message, from: envelope.sender), receiver)
  }

  private mutating func fire(_ slot: Int, of id: ServerID) -> DueEvent? {
    let earliest = machines[id.position].stalledUntil ?? .start
    switch machines[id.position].timers[slot].expire(at: now, notBefore: earliest) {
    case .stale: return nil
    case .postponed(let due):
      queue.schedule(.timer(slot, of: id), at: due)
      return nil
    case .fired:
      let timer = machines[id.position].timers.timer(in: slot)
      return groupCommit && machines[id.position].group.supersedes(timer) ? nil : .server(.timer(timer), id)
    }
  }

  private mutating func resume(_ id: ServerID) -> DueEvent? {
    guard (machines[id.position].stalledUntil ?? now) == now else { return nil }
    machines[id.position].stalledUntil = nil
    return isWaiting(id) ? .server(.resumption, id) : nil
  }
}

/// The usage statistics and transmit queue of a link.
struct LinkUsage: Hashable, Sendable {
  /// The total traffic sent.
  var traffic = Traffic()
  /// The highest message number that has arrived.
  private var lastArrived = -1
  /// When the link finishes transmitting its queued messages, if its bandwidth is limited.
  private var departure = Instant.start

  /// Records an arrival, and returns whether a later message has already arrived.
  mutating func isReordered(_ number: Int) -> Bool {
    guard number < lastArrived else {
      lastArrived = number
      return false
    }
    return true
  }

  /// Queues a message behind earlier ones, and returns when its transmission ends.
  mutating func enqueue(at now: Instant, taking nanoseconds: Int64) -> Instant {
    departure = max(now, departure).later(by: nanoseconds)
    return departure
  }
}
