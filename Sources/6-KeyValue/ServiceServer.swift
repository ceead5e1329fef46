import Bytes
import Vocabulary

/// Lesson 6's server: a replicated state machine that clients use (§8).
///
/// The server inside is any server whose membership can change; it does not know about state machines or clients. A
/// leader puts a request into the log. Every server applies the entry when it is committed; the leader that put it
/// there responds to the client. So a response is about a committed command.
public struct ServiceServer<Machine: StateMachine, Server: Reconfigurable>: Service {
  /// The server inside.
  public private(set) var server: Server
  /// The replicated state.
  public private(set) var replica = Replica<Machine>()
  /// The requests that this server has put into its log, and not answered yet.
  public private(set) var pending = PendingRequests()
  /// Why the server does not go on: it has a snapshot that its state machine cannot read. Nil as long as it goes on.
  public private(set) var failure: String?
  /// The term in which the server leads, as of the latest event, or nil.
  public private(set) var ledTerm: Term?
  /// The leader that the server follows, as of the latest event.
  private var followed: FollowedLeader?
  /// The time that the server has counted in heartbeats, while it led.
  private var clock = Duration.zero
  private let settings: Settings

  private init(_ server: Server, _ settings: Settings) {
    self.server = server
    self.settings = settings
  }

  /// Starts a server. Its state machine begins with the snapshot on the disk, if there is one.
  ///
  /// - Throws: `BootFailure`, if the disk cannot be read, or if the state machine cannot read the snapshot.
  public static func boot(
    _ id: ServerID, in configuration: Configuration, settings: Settings, from disk: DiskImage
  ) throws(BootFailure) -> (ServiceServer, [Effect]) {
    let (inner, requested) = try Server.boot(id, in: configuration, settings: settings, from: disk)
    var server = ServiceServer(inner, settings)
    let effects = server.performing(requested)
    if let failure = server.failure { throw BootFailure(failure) }
    return (server, effects)
  }

  // MARK: Events

  /// Handles another server's message.
  public mutating func receive(_ message: Message, from sender: ServerID) -> [Effect] {
    let requested = server.receive(message, from: sender)
    return performing(requested)
  }

  /// Handles the timeout of a timer. Each heartbeat of a leader advances its clock. A server that has failed does not
  /// start elections: it could not serve as a leader.
  public mutating func timerFired(_ timer: Timer) -> [Effect] {
    if timer == .election, failure != nil { return [] }
    if timer == .heartbeat { clock = now + settings.election.heartbeatInterval }
    let requested = server.timerFired(timer)
    return performing(requested)
  }

  /// Handles a client's request.
  public mutating func receive(_ request: Request, from client: ClientID) -> [Effect] {
    var effects = Effects()
    handle(request, from: client, into: &effects)
    return effects.list
  }

  /// Discards the log up to an entry, of which the state machine has taken a snapshot.
  public mutating func compact(through index: Index, _ data: [UInt8]) -> (Compaction, [Effect]) {
    let (answer, effects) = handle { server in server.compact(through: index, data) }
    if case .done = answer { replica.observe(.snapshotSaved(through: index)) }
    return (answer, effects)
  }

  /// Lets the server inside handle an event that is not a message, a timeout, or a client's request.
  public mutating func handle<Answer>(
    _ event: (inout Server) -> (Answer, [Effect])
  ) -> (Answer, [Effect]) {
    let (answer, requested) = event(&server)
    return (answer, performing(requested))
  }

  // MARK: Requests

  /// Puts a request into the log, if this server leads, the command is valid, and not too many requests are pending.
  ///
  /// Reads go through the log like all commands: a leader can be deposed without knowing it, and its own state is out
  /// of date then. A copy of a request that is pending here gets no entry and no answer. Whether a command was executed
  /// before shows when it is applied, not here. If the server inside postpones the command, the answer is `.busy`.
  private mutating func handle(_ request: Request, from client: ClientID, into effects: inout Effects) {
    // hole 6.20
    guard !pending.contains(client, number: request.number) else { return }
    guard ledTerm != nil, failure == nil else {
      return respond(.redirected(to: leader), to: client, call: request.number, into: &effects)
    }
    if let error = validationError(of: request) {
      return respond(.refused(error), to: client, call: request.number, into: &effects)
    }
    guard pending.count < settings.service.pendingRequests else {
      return respond(.busy, to: client, call: request.number, into: &effects)
    }
    let command = LogCommand(request, at: now, limits: settings.service.sessions)
    let (proposal, requested) = server.propose(command.bytes)
    // First the request is pending, then the effects are performed: a cluster of one commits the entry at once.
    if case .accepted(let position) = proposal { pending.add(client, number: request.number, at: position) }
    perform(requested, into: &effects)
    if case .postponed = proposal { respond(.busy, to: client, call: request.number, into: &effects) }
    // end of hole 6.20
  }

  /// The leader's time. It is not before the time in the log, which another leader has advanced.
  private var now: Duration { max(clock, replica.sessions.time) }

  /// The leader that this server knows, if it is another one.
  private var leader: ServerID? { server.status.role.followed }

  private func validationError(of request: Request) -> String? {
    guard case .command(let command, _) = request.call else { return nil }
    return replica.machine.validationError(for: command)
  }

  private func respond(
    _ answer: Response.Answer, to client: ClientID, call number: UInt64, into effects: inout Effects
  ) {
    let voters = server.configuration.voters
    effects.respond(Response(to: number, answer, members: voters, asOf: server.configurationIndex), to: client)
  }

  // MARK: Effects of the server inside

  /// The effects of an event: those that the server inside requests, and the responses to clients.
  private mutating func performing(_ requested: [Effect]) -> [Effect] {
    var effects = Effects()
    perform(requested, into: &effects)
    return effects.list
  }

  /// Performs what the server inside requests of the state machine, in order, and passes all effects on to the host.
  ///
  /// The responses come after the entries that they are about, and a snapshot after the entries before it.
  private mutating func perform(_ requested: [Effect], into effects: inout Effects) {
    var committed: [CommittedEntry] = []
    for effect in requested {
      if case .restore(let snapshot) = effect {
        apply(committed, into: &effects)
        committed = []
        restore(snapshot)
      }
      if case .apply(let entry, let index) = effect { committed.append(CommittedEntry(entry, at: index)) }
      effects.append(effect)
    }
    apply(committed, into: &effects)
    observeRole(into: &effects)
  }

  /// Applies committed entries, and answers the requests among them that are pending here.
  private mutating func apply(_ entries: [CommittedEntry], into effects: inout Effects) {
    // hole 6.19
    guard !entries.isEmpty, failure == nil else { return }
    let answers = replica.apply(entries)
    observeConfigurations(in: entries)
    for (entry, answer) in zip(entries, answers) {
      guard let (request, isOwnEntry) = pending.remove(at: entry.index, term: entry.term) else { continue }
      // Another leader overwrote the request's entry.
      let answer = isOwnEntry ? answer : .redirected(to: leader)
      if let answer { respond(answer, to: request.client, call: request.number, into: &effects) }
    }
    // end of hole 6.19
  }

  /// Replaces the replicated state by a snapshot. If the state machine cannot read it, the server has failed.
  private mutating func restore(_ snapshot: Snapshot) {
    do throws(Undecodable) {
      try replica.restore(snapshot)
      replica.observe(.snapshotLoaded(through: snapshot.last))
      replica.observe(.configurationCommitted(snapshot.metadata.configuration))
    } catch {
      let reason = """
        the snapshot through \(snapshot.last) cannot be read: \(error.description). Was it made by another service, or \
        by another version? Start the server with an empty disk and under a new identifier: it then receives the \
        leader's snapshot
        """
      failure = reason
      replica.observe(.failed(reason))
    }
  }

  /// Fails all pending requests, in the order of their entries. The next leader may commit the entries or overwrite
  /// them, so the answer is that this server does not lead.
  private mutating func failPendingRequests(into effects: inout Effects) {
    // hole 6.21
    for request in pending.removeAll() {
      respond(.redirected(to: leader), to: request.client, call: request.number, into: &effects)
    }
    // end of hole 6.21
  }

  // MARK: Events of the server

  /// Compares the role with that after the event before. What has ended is observed before what begins.
  private mutating func observeRole(into effects: inout Effects) {
    let status = server.status
    let leader = status.role.followed.map { FollowedLeader($0, in: status.term) }
    if let followed, followed != leader { replica.observe(.followingEnded(followed)) }
    observeLeadership(status, into: &effects)
    if let leader, followed != leader { replica.observe(.followingStarted(leader)) }
    followed = leader
  }

  /// Compares the leadership with that after the event before, and acts on the difference.
  private mutating func observeLeadership(_ status: Status, into effects: inout Effects) {
    let former = ledTerm
    ledTerm = status.isLeader ? status.term : nil
    guard ledTerm != former else { return }
    if let former {
      replica.observe(.leadershipLost(former))
      failPendingRequests(into: &effects)
    }
    if let ledTerm { replica.observe(.leadershipGained(ledTerm)) }
  }

  private mutating func observeConfigurations(in entries: [CommittedEntry]) {
    for entry in entries {
      if case .configuration(let configuration) = entry.content {
        replica.observe(.configurationCommitted(configuration))
      }
    }
  }
}

// What the host asks of the state machine.

extension ServiceServer {
  /// The state machine, as it is on this server.
  public var machine: Machine { replica.machine }

  /// The serialized replicated state, and the index of the last entry that was applied.
  public var stateMachineSnapshot: (last: Index, data: [UInt8])? { (replica.applied, replica.serialized) }
}
