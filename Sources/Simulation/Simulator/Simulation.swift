import Vocabulary

/// A cluster in a world of its own, all of it decided by one seed.
///
/// Time is virtual and moves from event to event. The same seed and the same calls give the same run, to the byte, on
/// every machine. The simulation is a value: a copy is another world that can go its own way from here.
///
/// The simulation does not check anything. It returns what happened, one event at a time (`Step`).
///
/// The functions that every event goes through are inlinable: a release build then makes a version of them for each
/// type of server, which is 1.5 times as fast.
public struct Simulation<Server: RaftServer>: Sendable {
  /// The cluster that the servers are started in.
  public let configuration: Configuration
  /// What the servers are started with.
  public let settings: Settings
  /// Servers that lost their disks: they start without a configuration, although they were in the cluster once.
  public var wipedServers: ServerSet = []
  /// Time, the network, the machines, and random choices.
  public var world: World
  /// The clients of the service, and their calls.
  public internal(set) var clients = Clients<Server.Client>()
  @usableFromInline
  var servers: [Server?]
  @usableFromInline
  var views: [ServerView?]

  /// Servers S1 to S`count`, none of which is started.
  ///
  /// - Precondition: `count` is 1 to 64.
  public init(
    servers count: Int, configuration: Configuration? = nil, settings: Settings = Settings(), link: Link = Link(),
    seed: UInt64
  ) {
    self.configuration = configuration ?? Configuration(voters: ServerSet(first: count))
    self.settings = settings
    world = World(machines: count, link: link, seed: seed)
    servers = Array(repeating: nil, count: count)
    views = Array(repeating: nil, count: count)
  }

  /// The server itself, or nil while it is down.
  public func server(_ id: ServerID) -> Server? { servers[id.position] }

  /// What a server must not lose in a crash, or nil while it is down.
  public func persistentState(of id: ServerID) -> PersistentState? { servers[id.position]?.persistent }

  /// What a server shows of itself, or nil while it is down.
  public func status(_ id: ServerID) -> ServerView? { views[id.position] }

  /// The configuration that a server starts with: none, if it is not in the cluster from the beginning.
  public func initialConfiguration(of id: ServerID) -> Configuration {
    configuration.voters.contains(id) && !wipedServers.contains(id) ? configuration : .none
  }

  // MARK: Time

  /// Lets the next event happen, if it comes at `end` or before it. Otherwise it is `end` now, and the answer is nil.
  @inlinable
  public mutating func step(until end: Instant) -> Step? {
    while let occurrence = world.next(until: end) {
      switch occurrence {
      case .server(let event, let id): return handle(event, by: id)
      case .response(let response, let server, let client): deliver(response, from: server, to: client)
      case .retry(let client): fireRetryTimer(of: client)
      }
    }
    return nil
  }

  @inlinable
  mutating func handle(_ event: Step.Event, by id: ServerID) -> Step {
    world.begin(event, at: id)
    return conclude(event, at: id, asked: effects(of: event, at: id))
  }

  @inlinable
  mutating func effects(of event: Step.Event, at id: ServerID) -> [Effect] {
    switch event {
    case .message(let message, let sender): servers[id.position]?.receive(message, from: sender) ?? []
    case .request(let request, let client): servers[id.position]?.receive(request, from: client) ?? []
    case .timer(let timer): servers[id.position]?.timerFired(timer) ?? []
    case .snapshot(let index, let data): compact(id, through: index, data)
    case .boot, .proposal, .change, .reset, .transfer, .resumption, .crash: world.takeUnperformed(of: id)
    }
  }

  /// Performs the effects of an event, and returns what happened.
  @inlinable
  mutating func conclude(_ event: Step.Event, at id: ServerID, asked: [Effect]) -> Step {
    let before = views[id.position]
    let after = view(of: id)
    views[id.position] = after
    if let after, !after.hasSameRole(as: before) { world.recordChange(of: id, to: after) }
    if world.isRecorded, let after {
      world.record(after, entries: servers[id.position]?.persistent.entries ?? [], of: id)
    }

    let performed: Int
    switch world.perform(asked, of: id, after: event) {
    case .went(let count): performed = count
    case .crashed(let count):
      performed = count
      goDown(id)
    }
    if world.groupSchedule != nil { world.recordDurable(servers[id.position]?.status, of: id) }
    let effects = performed == asked.count ? asked : Array(asked.prefix(performed))
    if Server.holdsStateMachine, effects.contains(where: { $0.asksForSnapshot }) { returnSnapshot(to: id) }
    return Step(
      time: world.now, server: id, event: event, before: before, after: views[id.position], effects: effects)
  }

  @inlinable
  func view(of id: ServerID) -> ServerView? {
    guard let server = servers[id.position] else { return nil }
    return ServerView(of: server)
  }

  /// Has the state machine that is part of a server take a snapshot.
  @usableFromInline
  mutating func returnSnapshot(to id: ServerID) {
    guard let (last, data) = servers[id.position]?.stateMachineSnapshot else { return }
    world.returnSnapshot(data, through: last, to: id)
  }

  // MARK: Starting and crashing

  /// Starts a server from what its disk holds. A server that runs is left as it is, and the result is nil.
  ///
  /// - Throws: `BootFailure` if the server cannot read its disk. It stays down.
  public mutating func boot(_ id: ServerID) throws(BootFailure) -> Step? {
    guard servers[id.position] == nil else { return nil }
    world.begin(.boot, at: id)
    let disk = world.machines[id.position].disk.image
    let (server, effects) = try Server.boot(id, in: initialConfiguration(of: id), settings: settings, from: disk)
    servers[id.position] = server
    world.start(id, holdsStateMachine: Server.holdsStateMachine)
    return conclude(.boot, at: id, asked: effects)
  }

  /// Crashes a server between two events. Nil if it is down already.
  public mutating func crash(_ id: ServerID) -> Step? {
    guard servers[id.position] != nil else { return nil }
    let before = views[id.position]
    goDown(id)
    return Step(time: world.now, server: id, event: .crash, before: before, after: nil, effects: [])
  }

  @inlinable
  mutating func goDown(_ id: ServerID) {
    if let server = servers[id.position] {
      world.crash(id, keeping: Server.writesToDisk ? PersistentState() : server.persistent)
    }
    servers[id.position] = nil
    views[id.position] = nil
  }
}

/// A run by hand: deliver this, drop that, fire this timer. No time passes meanwhile.
extension Simulation {
  /// Delivers a message now that is on its way. Nil if it is not, or if its receiver is down.
  public mutating func deliver(_ envelope: Envelope) -> Step? {
    world.take(envelope) ? handle(.message(envelope.message, from: envelope.sender), by: envelope.receiver) : nil
  }

  /// Delivers a copy of a message that is, or once was, on its way. Nil if its receiver is down.
  public mutating func deliverCopy(of envelope: Envelope) -> Step? {
    guard world.isUp(envelope.receiver) else { return nil }
    world.coverage[.duplicateMessage] += 1
    world.noteOrder(of: envelope)
    return handle(.message(envelope.message, from: envelope.sender), by: envelope.receiver)
  }

  /// Delivers a message to a server that the script made up. Nil if the server is down.
  public mutating func hand(_ message: Message, from sender: ServerID, to receiver: ServerID) -> Step? {
    world.isUp(receiver) ? handle(.message(message, from: sender), by: receiver) : nil
  }

  /// Makes a timer run out now. Nil if it does not run.
  public mutating func fire(_ timer: Timer, of id: ServerID) -> Step? {
    guard world.stop(timer, of: id) else { return nil }
    world.beginFiring(timer, of: id)
    return conclude(.timer(timer), at: id, asked: effects(of: .timer(timer), at: id))
  }
}

/// State machines, which return snapshots.
extension Simulation {
  @usableFromInline
  mutating func compact(_ id: ServerID, through index: Index, _ data: [UInt8]) -> [Effect] {
    guard Server.compactsLog, let (answer, effects) = servers[id.position]?.compact(through: index, data) else {
      return []
    }
    world.record(answer, of: id)
    return effects
  }
}

extension Simulation where Server: CompactedLog {
  /// Has a server's state machine take a snapshot now, and return it. Nil if the server is down or paused.
  public mutating func compact(_ id: ServerID) -> Step? {
    guard world.handlesEvents(id) else { return nil }
    let machine = world.stateMachine(of: id)
    let (last, data) = servers[id.position]?.stateMachineSnapshot ?? (machine.applied, machine.snapshot)
    return handle(.snapshot(through: last, data), by: id)
  }
}

/// Clients, played by a script.
extension Simulation where Server: ReplicatedLog {
  /// Proposes a command to a server. Nil if it is down or paused.
  @inlinable
  public mutating func propose(_ command: [UInt8], to id: ServerID) -> (answer: Proposal, step: Step)? {
    guard world.handlesEvents(id) else { return nil }
    world.begin(.proposal(command), at: id)
    guard let (answer, effects) = servers[id.position]?.propose(command) else { return nil }
    world.record(answer, of: id)
    return (answer, conclude(.proposal(command), at: id, asked: effects))
  }
}

/// Administrators, played by a script.
extension Simulation where Server: Reconfigurable {
  /// Requests a membership change from a server. Nil if it is down or paused.
  public mutating func change(_ change: MembershipChange, at id: ServerID) -> (answer: ChangeAnswer, step: Step)? {
    ask(.change(change), of: id) { server in server.change(change) }
  }

  /// Declares these servers to be the cluster, at one of them. Nil if it is down or paused.
  public mutating func resetPeers(to voters: ServerSet, at id: ServerID) -> (answer: ChangeAnswer, step: Step)? {
    ask(.reset(voters), of: id) { server in server.resetPeers(to: voters) }
  }

  private mutating func ask(
    _ event: Step.Event, of id: ServerID, _ question: (inout Server) -> (ChangeAnswer, [Effect])
  ) -> (answer: ChangeAnswer, step: Step)? {
    guard world.handlesEvents(id), var server = servers[id.position] else { return nil }
    world.begin(event, at: id)
    let (answer, effects) = question(&server)
    servers[id.position] = server
    world.record(answer, of: id)
    return (answer, conclude(event, at: id, asked: effects))
  }
}
