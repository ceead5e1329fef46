import Bytes
import Holes
import Vocabulary

/// Lesson 6's server: a replicated state machine that serves client requests (§8).
///
/// It wraps any server that supports membership changes. The wrapped server knows nothing about state machines or
/// clients. The leader appends each request to the log, every server applies the entry once it is committed, and the
/// leader that appended it responds to the client. A client therefore only receives the result of a committed command.
public struct ServiceServer<Machine: StateMachine, Server: Reconfigurable>: Service {
  /// The wrapped server, which elects a leader and replicates the log.
  public private(set) var server: Server
  /// The replicated state.
  public private(set) var replica = Replica<Machine>()
  /// The requests that this server has appended to its log and has not answered yet.
  public private(set) var pending = PendingRequests()
  /// The reason why the server has failed, or nil if it is healthy. A server fails when its state machine reports a
  /// fatal error or cannot decode a snapshot.
  public private(set) var failure: String?
  /// The term in which this server is the leader, or nil if it is not the leader. Updated after every event.
  public private(set) var ledTerm: Term?
  /// The leader that this server follows. Updated after every event.
  private var followed: FollowedLeader?
  /// A logical clock that advances by one heartbeat interval per heartbeat while this server is the leader. In each
  /// term, it starts again from the log time (see `now`).
  private var clock = Duration.zero
  private let settings: Settings

  private init(_ server: Server, _ settings: Settings) {
    self.server = server
    self.settings = settings
  }

  /// Starts a server, and restores its state machine from the snapshot on disk if there is one.
  ///
  /// - Throws: `BootFailure` if the disk cannot be read, the state machine fails, or the wrapped server is unsuitable.
  public static func boot(
    _ id: ServerID, in configuration: Configuration, settings: Settings, from disk: DiskImage
  ) throws(BootFailure) -> (ServiceServer, [Effect]) {
    try checkLayers()
    let (inner, requested) = try Server.boot(id, in: configuration, settings: settings, from: disk)
    var server = ServiceServer(inner, settings)
    let effects = server.performing(requested)
    if let failure = server.failure { throw BootFailure(failure) }
    return (server, effects)
  }

  // MARK: Events

  /// Handles a message from another server.
  public mutating func receive(_ message: Message, from sender: ServerID) -> [Effect] {
    let requested = server.receive(message, from: sender)
    return performing(requested)
  }

  /// Handles an expired timer. The leader's clock advances on each heartbeat. A failed server ignores its election
  /// timer, because it could not serve clients if it were elected.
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

  /// Discards the log through `index`, given a snapshot of the state machine at that index. A failed server keeps its
  /// log.
  public mutating func compact(through index: Index, _ data: [UInt8]) -> (Compaction, [Effect]) {
    guard failure == nil else { return (.outdated(by: base), []) }
    let (answer, effects) = handle { server in server.compact(through: index, data) }
    if case .done = answer { replica.observe(.snapshotSaved(through: index)) }
    return (answer, effects)
  }

  /// Runs an operation on the wrapped server and processes the resulting effects. Used for events other than messages,
  /// timers and client requests.
  public mutating func handle<Answer>(
    _ event: (inout Server) -> (Answer, [Effect])
  ) -> (Answer, [Effect]) {
    let (answer, requested) = event(&server)
    return (answer, performing(requested))
  }

  // MARK: Requests

  /// Handles a client's request (§8, thesis §6.2 and §6.4).
  ///
  /// A healthy leader proposes the request, even a read, as a `LogCommand` with the time `now` and its own session
  /// limits. The client is answered when that entry is applied, however soon that is. These requests get no entry:
  /// - A copy of a request that is pending here gets no response of its own either.
  /// - A server that is not the leader, or that has failed, redirects every other request to `leader`.
  /// - An invalid command is refused with its validation error.
  /// - A valid request is answered with `.busy` if it would exceed `settings.service.pendingRequests`, or if the
  ///   wrapped server postpones it.
  private mutating func handle(_ request: Request, from client: ClientID, into effects: inout Effects) {
    hole("6.20")
  }

  /// The leader's time. It is never earlier than the log time, which a previous leader may have advanced.
  private var now: Duration { max(clock, replica.sessions.time) }

  /// The leader that this server follows, or nil if it knows none or is the leader itself.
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

  // MARK: Effects of the wrapped server

  /// Processes the wrapped server's effects, and returns them together with any responses to clients.
  private mutating func performing(_ requested: [Effect]) -> [Effect] {
    var effects = Effects()
    perform(requested, into: &effects)
    return effects.list
  }

  /// Processes the wrapped server's effects in order: applies entries, restores snapshots, and passes every effect on
  /// to the host.
  ///
  /// A response always follows the `.apply` effect of its entry. A snapshot is restored only after the entries that
  /// precede it have been applied.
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
    checkMachine()
  }

  /// Applies newly committed entries, and settles the requests that are pending at their indexes, in log order (§8). A
  /// failed server does nothing.
  ///
  /// A client receives the replica's answer to its own request, or nothing if there is none. A client whose entry has
  /// been lost is redirected to `leader`. The state machine observes every configuration among the entries.
  private mutating func apply(_ entries: [CommittedEntry], into effects: inout Effects) {
    hole("6.19")
  }

  /// Replaces the replicated state with a snapshot. The server fails if the state machine cannot decode the snapshot.
  private mutating func restore(_ snapshot: Snapshot) {
    checkMachine()
    guard failure == nil else { return }
    do throws(Undecodable) {
      try replica.restore(snapshot)
      replica.observe(.snapshotLoaded(through: snapshot.last))
      replica.observe(.configurationCommitted(snapshot.metadata.configuration))
    } catch {
      let reason =
        """
        the snapshot through \(snapshot.last) cannot be read: \(error.description). It may have been written by \
        another service or version. Run the version that wrote it, or start the server with an empty disk and a new \
        identifier, so that it receives the leader's snapshot
        """
      fail(reason)
    }
  }

  /// Fails the server if the state machine has reported a fatal error.
  private mutating func checkMachine() {
    guard failure == nil, let cause = replica.machine.fatalErrorMessage else { return }
    fail("the state machine failed at index \(replica.applied.next): \(cause)")
  }

  private mutating func fail(_ reason: String) {
    failure = reason
    replica.observe(.failed(reason))
  }

  /// Releases the clients that are waiting for this server, which is no longer the leader (thesis §6.2).
  ///
  /// Afterward no request is pending. Each has had one response, in log order, which cannot turn out to be false and
  /// which tells the client what this server knows about the leader.
  private mutating func failPendingRequests(into effects: inout Effects) {
    hole("6.21")
  }

  // MARK: Server events

  /// Notifies the state machine of any role change since the previous event. The end of the old role is reported before
  /// the start of the new one.
  private mutating func observeRole(into effects: inout Effects) {
    let status = server.status
    let leader = status.role.followed.map { FollowedLeader($0, in: status.term) }
    if let followed, followed != leader { replica.observe(.followingEnded(followed)) }
    observeLeadership(status, into: &effects)
    if let leader, followed != leader { replica.observe(.followingStarted(leader)) }
    followed = leader
  }

  /// Detects whether the server has gained or lost leadership since the previous event. If it has lost leadership, it
  /// fails the pending requests.
  private mutating func observeLeadership(_ status: Status, into effects: inout Effects) {
    let former = ledTerm
    ledTerm = status.isLeader ? status.term : nil
    guard ledTerm != former else { return }
    // The clock may be far ahead of the log time. Carried into a later term, it would make that time jump.
    clock = .zero
    if let former {
      replica.observe(.leadershipLost(former))
      failPendingRequests(into: &effects)
    }
    if let ledTerm { replica.observe(.leadershipGained(ledTerm)) }
  }

  /// Notifies the state machine of the configurations in those of `entries` that the replica has applied.
  private mutating func observeConfigurations(in entries: [CommittedEntry]) {
    for entry in entries where entry.index <= replica.applied {
      if case .configuration(let configuration) = entry.content {
        replica.observe(.configurationCommitted(configuration))
      }
    }
  }
}

// The host's access to the state machine.

extension ServiceServer {
  /// This server's copy of the state machine.
  public var machine: Machine { replica.machine }

  /// The index of the last applied entry, and the serialized replicated state at that index. Nil if the server has
  /// failed, because its state may be inconsistent.
  public var stateMachineSnapshot: (last: Index, data: [UInt8])? {
    failure == nil ? (replica.applied, replica.serialized) : nil
  }

  /// The reason why the server has failed, or nil if it is healthy.
  public var stateMachineFailure: String? { failure }
}

// MARK: Startup checks

extension ServiceServer {
  /// Refuses to start if the servers are nested in a way that cannot work. This is not part of the lesson.
  private static func checkLayers() throws(BootFailure) {
    guard !Server.holdsStateMachine else {
      throw BootFailure(
        "the wrapped server already has a state machine; use only one `ServiceServer` or `ReadingServer`")
    }
  }
}
