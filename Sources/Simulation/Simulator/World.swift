import Vocabulary

/// Everything but the servers and the clients: time, the network, the machines, and random choices.
///
/// The world knows what is going to happen. It gives its next event to the server or the client that handles it, and
/// performs the effects. The world does not depend on the kind of server.
public struct World: Sendable {
  /// The current moment.
  public internal(set) var now = Instant.start
  /// The links between the servers, and between clients and servers.
  public var network: Network
  /// What has occurred so far.
  public var coverage = Coverage()
  /// The outcomes of membership changes that were reported to administrators, the latest last.
  public internal(set) var outcomes: [ChangeOutcome] = []
  /// The outcomes of leadership transfers that were reported to administrators, the latest last.
  public internal(set) var transferOutcomes: [TransferOutcome] = []
  /// Whether a server's events share a sync, if they happen at the same moment or while the last sync is under way.
  /// Otherwise each event that writes to the disk has a sync of its own.
  ///
  /// The effects of such events are performed together, as those of a resumption. The rules of a `CheckedCluster`
  /// compare the effects of a step with the event that caused them, so it plays without group commit.
  public var groupCommit = false
  /// With `groupCommit`: orders a group's effects, given the server's status when all its earlier effects had been
  /// performed. `GroupCommit.schedule(after:)` is the order of the real cluster. Nil performs the shared sync first.
  public var groupSchedule: (@Sendable (GroupCommit, _ durable: Status?) -> [Effect])?
  /// All events so far, if a trace is kept.
  public var trace: Trace?

  /// The machines of all servers, in the order of their names.
  var machines: [Machine]
  var queue = EventQueue()
  /// The only source of randomness.
  public var random: Random
  /// What went over each link so far, by the link's place.
  var usage: [LinkUsage]
  /// The clients' retry timers.
  var retryAlarms: [Alarm] = []

  init(machines count: Int, link: Link, seed: UInt64) {
    network = Network(servers: count, each: link)
    machines = ServerSet(first: count).map { Machine(applier: Applier(DigestMachine(of: $0))) }
    random = Random(seed: seed)
    usage = Array(repeating: LinkUsage(), count: network.places.count)
  }

  /// All servers, running or not.
  public var servers: ServerSet { ServerSet(first: machines.count) }

  /// The servers that run, including those that are paused.
  public var running: ServerSet {
    servers.reduce(into: []) { if machines[$1.position].isUp { $0.insert($1) } }
  }

  /// The index up to which a server's state machine has applied the log since the server started.
  public func applied(by id: ServerID) -> Index { stateMachine(of: id).applied }

  /// A server's state machine.
  public func stateMachine(of id: ServerID) -> DigestMachine { machines[id.position].applier.machine }

  /// Why a state machine could not restore a snapshot, in words, or nil.
  public func complaint(of id: ServerID) -> String? { machines[id.position].applier.complaint }

  /// What was sent from one server to another so far.
  public func traffic(from sender: ServerID, to receiver: ServerID) -> Traffic {
    usage[network.places.link(from: sender, to: receiver)].traffic
  }

  /// When the timer of a server runs out, or nil if it does not run.
  public func deadline(of timer: Timer, at id: ServerID) -> Instant? {
    guard let slot = machines[id.position].alarms.slot(of: timer) else { return nil }
    let deadline = machines[id.position].alarms[slot].deadline
    return deadline == .never ? nil : deadline
  }

  // MARK: Events

  /// What a server or a client has to handle.
  @usableFromInline
  enum Occurrence {
    /// A server has to handle this.
    case server(Step.Event, ServerID)
    /// A response arrives at a client.
    case response(Response, from: ServerID, to: ClientID)
    /// A client's retry timer runs out.
    case retry(ClientID)
  }

  /// Lets time pass up to the next event that a server or a client handles, or up to `end` if there is none before it.
  /// Without an end no time passes then.
  @usableFromInline
  mutating func next(until end: Instant) -> Occurrence? {
    while let time = queue.nextTime, time <= end {
      now = time
      if let event = queue.takeNext(), let occurrence = process(event) { return occurrence }
    }
    if end != .distantFuture { now = max(now, end) }
    return nil
  }

  /// The result is nil where there is nothing to handle: the message's receiver is down, the timer was restarted.
  private mutating func process(_ event: Event) -> Occurrence? {
    switch event {
    case .arrival(let envelope): arrive(envelope)
    case .clientArrival(let envelope): arrive(envelope)
    case .alarm(let slot, let id): fire(slot, of: id)
    case .retry(let client): fire(client)
    case .resumption(let id): resume(id)
    case .work(let id): work(of: id)
    case .snapshot(let index, let data, let id): deliverSnapshot(data, through: index, to: id)
    }
  }

  private mutating func work(of id: ServerID) -> Occurrence? {
    // After a crash this event may belong to the earlier run of the state machine: then it has nothing to finish, or
    // finishes its successor's work early.
    finishWork(of: id)
    planWork(of: id)
    return nil
  }

  private mutating func deliverSnapshot(_ snapshot: [UInt8], through index: Index, to id: ServerID) -> Occurrence? {
    guard machines[id.position].isUp else { return nil }
    if let until = machines[id.position].stalledUntil {
      queue.plan(.snapshot(through: index, snapshot, of: id), at: until)
      return nil
    }
    return .server(.snapshot(through: index, snapshot), id)
  }

  private mutating func arrive(_ envelope: Envelope) -> Occurrence? {
    let receiver = envelope.receiver
    guard machines[receiver.position].isUp else {
      lose(envelope, because: .receiverIsDown)
      return nil
    }
    if let until = machines[receiver.position].stalledUntil {
      queue.plan(.arrival(envelope), at: until)
      return nil
    }
    noteOrder(of: envelope)
    return .server(.message(envelope.message, from: envelope.sender), receiver)
  }

  private mutating func fire(_ slot: Int, of id: ServerID) -> Occurrence? {
    let earliest = machines[id.position].stalledUntil ?? .start
    switch machines[id.position].alarms[slot].ring(at: now, notBefore: earliest) {
    case .outdated: return nil
    case .postponed(let due):
      queue.plan(.alarm(slot, of: id), at: due)
      return nil
    case .fired: return .server(.timer(machines[id.position].alarms.timer(in: slot)), id)
    }
  }

  private mutating func resume(_ id: ServerID) -> Occurrence? {
    guard (machines[id.position].stalledUntil ?? now) == now else { return nil }
    machines[id.position].stalledUntil = nil
    return isWaiting(id) ? .server(.resumption, id) : nil
  }
}

/// What went over a link so far.
struct LinkUsage: Hashable, Sendable {
  /// All that was sent.
  var traffic = Traffic()
  /// The number of the last message that arrived.
  private var lastArrived = -1
  /// When the last byte leaves that was sent over a slow link.
  private var departure = Instant.start

  /// Counts a message that arrives, and returns whether it was sent before one that has arrived already.
  mutating func isReordered(_ number: Int) -> Bool {
    guard number < lastArrived else {
      lastArrived = number
      return false
    }
    return true
  }

  /// When a message leaves: after those that were sent before it.
  mutating func leave(at now: Instant, taking nanoseconds: Int64) -> Instant {
    departure = max(now, departure).later(by: nanoseconds)
    return departure
  }
}
