// The Simulator module runs Raft servers and their clients on a simulated network, clock and disk. One seed determines
// every random choice, so any run can be reproduced exactly.
//
// `World` contains the event queue, the network and each server's machine. `Simulation` takes the next event from the
// world, delivers it to a server, and passes the resulting effects back to the world, which performs them and schedules
// further events. The caller receives a `Step` that records the event, its effects, and the server's state before and
// after. An optional `Trace` records the whole run.
//
// Start with `Simulation.step(until:)` below, then read World.swift and World+Effects.swift.

import Vocabulary

/// A deterministic simulation of a cluster, driven by a single seed.
///
/// Time is virtual and jumps from one event to the next. The same seed and the same calls produce an identical run on
/// every machine. A simulation is a value, so a copy can continue independently of the original.
///
/// The simulation checks no invariants. It only reports each event as a `Step`.
///
/// The functions on the path of every event are inlinable, so that a release build can specialize them for each server
/// type.
public struct Simulation<Server: RaftServer>: Sendable {
  /// The cluster's initial configuration, or that of the first group.
  public private(set) var configuration: Configuration
  /// The Raft groups. Each server belongs to exactly one.
  public private(set) var groups: [RaftGroup]
  /// The settings that the servers start with.
  public private(set) var settings: Settings
  /// The servers that lost their disks. They start without a configuration, even if they were initial members.
  public var wipedServers: ServerSet = []
  /// The environment: time, the network, the machines and randomness.
  public var world: World
  /// The clients of the service, and their calls.
  public internal(set) var clients = Clients<Server.Client>()
  /// Describes the state that the viewer and the terminal show for a server, beyond its role and its log.
  public var details: (@Sendable (Server) -> [Presentation.Field])?
  /// Returns what the viewer draws for a running server after each of its events. It is called only while recording.
  public var marks: (@Sendable (Server, ServerID, World) -> [Presentation.Mark])?
  /// Decodes the data of a service's snapshot, to show how two replicas differ.
  package var decodeState: (@Sendable ([UInt8]) -> ReplicaState?)?
  @usableFromInline
  var servers: [Server?]
  @usableFromInline
  var views: [ServerView?]

  /// Creates a simulation of servers S1 through S`count`. All servers are initially down.
  ///
  /// - Precondition: `count` is in the range 1 to 64.
  public init(
    servers count: Int, configuration: Configuration? = nil, settings: Settings = Settings(), link: Link = Link(),
    seed: UInt64
  ) {
    let group = RaftGroup(ServerSet(first: count), configuration: configuration)
    self.init(groups: [group], settings: settings, link: link, seed: seed)
  }

  /// Creates a simulation of several Raft groups. All servers are initially down.
  ///
  /// - Precondition: The groups do not overlap, and their servers are numbered from S1 without gaps.
  public init(groups: [RaftGroup], settings: Settings = Settings(), link: Link = Link(), seed: UInt64) {
    let count = groups.reduce(0) { $0 + $1.servers.count }
    let all = groups.reduce(ServerSet()) { $0.union($1.servers) }
    precondition(!groups.isEmpty && all == ServerSet(first: count), "each server must be in exactly one group")
    self.groups = groups
    configuration = groups[0].configuration
    self.settings = settings
    world = World(machines: count, link: link, seed: seed)
    servers = Array(repeating: nil, count: count)
    views = Array(repeating: nil, count: count)
  }

  /// Replaces the only group and the settings. No server may have started yet.
  package mutating func setUp(_ group: RaftGroup, settings: Settings) {
    groups = [group]
    configuration = group.configuration
    self.settings = settings
  }

  /// Returns a server, or nil if it is down.
  public func server(_ id: ServerID) -> Server? { servers[id.position] }

  /// Returns a server's persistent state, or nil if it is down.
  public func persistentState(of id: ServerID) -> PersistentState? { servers[id.position]?.persistent }

  /// Returns a server's observable state, or nil if it is down.
  public func status(_ id: ServerID) -> ServerView? { views[id.position] }

  /// Returns the result of `details` for a server. It is empty if the server is down.
  public func details(of id: ServerID) -> [Presentation.Field] { servers[id.position].flatMap { details?($0) } ?? [] }

  /// Returns the configuration that a server starts with. It is `.none` unless the server is an initial member and
  /// still has its disk.
  public func initialConfiguration(of id: ServerID) -> Configuration {
    let configuration = groups.first { $0.servers.contains(id) }?.configuration ?? .none
    return configuration.voters.contains(id) && !wipedServers.contains(id) ? configuration : .none
  }

  // MARK: Time

  /// Advances to the next server event and returns it. If there is none by `end`, advances to `end` and returns nil.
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

  /// An event at a server or at a client.
  package enum HandledEvent {
    case server(Step)
    case client
  }

  /// Like `step(until:)`, but also returns after an event at a client.
  package mutating func handleNextEvent(until end: Instant) -> HandledEvent? {
    switch world.next(until: end) {
    case .server(let event, let id)?: return .server(handle(event, by: id))
    case .response(let response, let server, let client)?: deliver(response, from: server, to: client)
    case .retry(let client)?: fireRetryTimer(of: client)
    case nil: return nil
    }
    return .client
  }

  @inlinable
  mutating func handle(_ event: Step.Event, by id: ServerID) -> Step {
    world.begin(event, at: id)
    return completeStep(event, at: id, requested: effects(of: event, at: id))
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

  /// Performs the effects of an event and returns the resulting step.
  ///
  /// A debug build does not specialize this function, and would set up a copy of the server on every call if any branch
  /// needed one. So all rare work is in other functions.
  @inlinable
  mutating func completeStep(_ event: Step.Event, at id: ServerID, requested: [Effect]) -> Step {
    world.endHandler()
    let (after, failure) = servers[id.position]?.observe() ?? (nil, nil)
    let before = views[id.position]
    views[id.position] = after
    if let after, !after.hasSameRole(as: before) { world.recordChange(of: id, to: after) }
    if world.isRecorded { recordState(of: id) }

    if world.isTraced, Server.holdsStateMachine { observeReplica(of: id, after: event, requested) }
    var effects = requested
    switch world.perform(requested, of: id, after: event) {
    case .performed(let count): if count < requested.count { effects.removeLast(requested.count - count) }
    case .crashed(let count):
      effects.removeLast(requested.count - count)
      takeDown(id, unperformed: requested.count - count)
    }
    if world.isRecorded { recordMarks(of: id) }
    if world.groupSchedule != nil { recordDurableStatus(of: id) }
    if effects.contains(where: { $0.requestsSnapshot }), Server.holdsStateMachine { returnSnapshot(to: id) }
    if let failure, world.isUp(id), !world.isWaiting(id) {
      world.note("\(id) stops: \(failure)")
      takeDown(id, unperformed: 0)
      return Step(
        time: world.now, server: id, event: event, before: before, after: nil, effects: effects, failure: failure)
    }
    return Step(
      time: world.now, server: id, event: event, before: before, after: views[id.position], effects: effects)
  }

  @usableFromInline @inline(never)
  mutating func recordState(of id: ServerID) {
    guard let view = views[id.position] else { return }
    world.record(view, entries: persistentState(of: id)?.entries ?? [], details: details(of: id), of: id)
  }

  @usableFromInline @inline(never)
  mutating func recordDurableStatus(of id: ServerID) { world.recordDurable(servers[id.position]?.status, of: id) }

  @usableFromInline @inline(never)
  mutating func observeReplica(of id: ServerID, after event: Step.Event, _ effects: [Effect]) {
    let server = servers[id.position]
    world.trace?.observe(effects, of: id, after: event) { server?.stateMachineSnapshot?.data }
  }

  @usableFromInline @inline(never)
  mutating func recordMarks(of id: ServerID) {
    guard let server = servers[id.position], let current = marks?(server, id, world) else { return }
    world.trace?.recording?.add(current, of: id)
  }

  /// Takes a snapshot of a server's own state machine and schedules its delivery to the server.
  @usableFromInline @inline(never)
  mutating func returnSnapshot(to id: ServerID) {
    guard let (last, data) = servers[id.position]?.stateMachineSnapshot else { return }
    world.returnSnapshot(data, through: last, to: id)
  }

  // MARK: Starting and crashing

  /// Starts a server from the contents of its disk. Returns nil if the server is already running.
  ///
  /// - Throws: `BootFailure` if the server cannot read its disk. The server stays down.
  public mutating func boot(_ id: ServerID) throws(BootFailure) -> Step? {
    guard servers[id.position] == nil else { return nil }
    world.begin(.boot, at: id)
    // A server that fails to start completes no step.
    defer { world.endHandler() }
    let disk = world.machines[id.position].disk.image
    let (server, effects) = try Server.boot(id, in: initialConfiguration(of: id), settings: settings, from: disk)
    servers[id.position] = server
    world.start(id, holdsStateMachine: Server.holdsStateMachine)
    return completeStep(.boot, at: id, requested: effects)
  }

  /// Crashes a server between two events. Returns nil if it is already down.
  public mutating func crash(_ id: ServerID) -> Step? {
    guard servers[id.position] != nil else { return nil }
    let before = views[id.position]
    takeDown(id, unperformed: 0)
    return Step(time: world.now, server: id, event: .crash, before: before, after: nil, effects: [])
  }

  @usableFromInline @inline(never)
  mutating func takeDown(_ id: ServerID, unperformed: Int) {
    if let server = servers[id.position] {
      world.crash(id, keeping: Server.writesToDisk ? PersistentState() : server.persistent, unperformed: unperformed)
    }
    servers[id.position] = nil
    views[id.position] = nil
  }
}

extension RaftServer {
  /// Returns the server's observable state, and the failure of its state machine. The method is mutating only because
  /// that lets it run on an array's element without copying it.
  @inlinable
  mutating func observe() -> (view: ServerView?, failure: String?) {
    (ServerView(of: self), Self.holdsStateMachine ? stateMachineFailure : nil)
  }
}

/// Manual control of messages and timers. These methods do not advance time.
extension Simulation {
  /// Delivers an in-flight message immediately. Returns nil if it is not in flight or its receiver is down.
  public mutating func deliver(_ envelope: Envelope) -> Step? {
    world.take(envelope) ? handle(.message(envelope.message, from: envelope.sender), by: envelope.receiver) : nil
  }

  /// Delivers a copy of a message that was sent earlier. Returns nil if its receiver is down.
  public mutating func deliverCopy(of envelope: Envelope) -> Step? {
    guard world.isUp(envelope.receiver) else { return nil }
    world.coverage[.duplicateMessage] += 1
    world.recordArrival(of: envelope)
    return handle(.message(envelope.message, from: envelope.sender), by: envelope.receiver)
  }

  /// Delivers a message that the caller constructed. Returns nil if the receiver is down.
  public mutating func inject(_ message: Message, from sender: ServerID, to receiver: ServerID) -> Step? {
    world.observeScriptedInput?("\(sender)'s \(message.kind)", world.now)
    return world.isUp(receiver) ? handle(.message(message, from: sender), by: receiver) : nil
  }

  /// Makes a timer expire immediately. Returns nil if it is not armed.
  public mutating func fire(_ timer: Timer, of id: ServerID) -> Step? {
    guard world.stop(timer, of: id) else { return nil }
    world.beginFiring(timer, of: id)
    return completeStep(.timer(timer), at: id, requested: effects(of: .timer(timer), at: id))
  }
}

/// Log compaction.
extension Simulation {
  @usableFromInline @inline(never)
  mutating func compact(_ id: ServerID, through index: Index, _ data: [UInt8]) -> [Effect] {
    guard Server.compactsLog, let (answer, effects) = servers[id.position]?.compact(through: index, data) else {
      return []
    }
    world.record(answer, of: id)
    return effects
  }
}

extension Simulation where Server: CompactedLog {
  /// Takes a snapshot of a server's state machine and passes it to the server. Returns nil if the server is down or
  /// paused.
  public mutating func compact(_ id: ServerID) -> Step? {
    guard world.handlesEvents(id) else { return nil }
    let machine = world.stateMachine(of: id)
    let (last, data) = servers[id.position]?.stateMachineSnapshot ?? (machine.applied, machine.snapshot)
    return handle(.snapshot(through: last, data), by: id)
  }
}

/// Scripted proposals.
extension Simulation where Server: ReplicatedLog {
  /// Proposes a command to a server. Returns nil if the server is down or paused.
  @inlinable
  public mutating func propose(_ command: [UInt8], to id: ServerID) -> (answer: Proposal, step: Step)? {
    guard world.handlesEvents(id) else { return nil }
    if Server.holdsStateMachine { observeDirectProposal() }
    world.begin(.proposal(command), at: id)
    guard let (answer, effects) = servers[id.position]?.propose(command) else { return nil }
    world.record(answer, of: id)
    return (answer, completeStep(.proposal(command), at: id, requested: effects))
  }

  /// A service writes its own entries, so a proposal bypasses it.
  @usableFromInline
  func observeDirectProposal() { world.observeScriptedInput?("an entry of the service's log", world.now) }
}

/// Scripted membership changes.
extension Simulation where Server: Reconfigurable {
  /// Requests a membership change from a server. Returns nil if the server is down or paused.
  public mutating func change(_ change: MembershipChange, at id: ServerID) -> (answer: ChangeAnswer, step: Step)? {
    sendAdminCommand(.change(change), of: id) { server in server.change(change) }
  }

  /// Calls `resetPeers` on a server. Returns nil if the server is down or paused.
  public mutating func resetPeers(to voters: ServerSet, at id: ServerID) -> (answer: ChangeAnswer, step: Step)? {
    // A reset abandons Raft's guarantees on purpose.
    world.observeScriptedInput?("a configuration with `resetPeers`", world.now)
    return sendAdminCommand(.reset(voters), of: id) { server in server.resetPeers(to: voters) }
  }

  private mutating func sendAdminCommand(
    _ event: Step.Event, of id: ServerID, _ handler: (inout Server) -> (ChangeAnswer, [Effect])
  ) -> (answer: ChangeAnswer, step: Step)? {
    guard world.handlesEvents(id), var server = servers[id.position] else { return nil }
    world.begin(event, at: id)
    let (answer, effects) = handler(&server)
    servers[id.position] = server
    world.record(answer, of: id)
    return (answer, completeStep(event, at: id, requested: effects))
  }
}
