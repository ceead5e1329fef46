import Bytes
import Vocabulary

// Another design than the course's, made from the empty server: the tests of the open form must accept it.

/// A service that applies one entry after the other, and keeps the sessions in a list.
public struct ServiceServer<Machine: StateMachine, Server: Reconfigurable>: Service {
  /// The server inside.
  public private(set) var server: Server
  /// The state machine.
  public private(set) var machine = Machine()
  private var sessions = SessionList()
  private var applied = Index.zero
  /// The requests in this server's log that have no answer, in the order of their entries.
  private var waiting: [WaitingRequest] = []
  private var failure: String?
  /// The leader's time in milliseconds.
  private var clock: Int64 = 0
  private let settings: Settings

  /// Starts a server, with its snapshot.
  public static func boot(
    _ id: ServerID, in configuration: Configuration, settings: Settings, from disk: DiskImage
  ) throws(BootFailure) -> (ServiceServer, [Effect]) {
    let (inner, requested) = try Server.boot(id, in: configuration, settings: settings, from: disk)
    var server = ServiceServer(server: inner, settings: settings)
    let nothing = Status(term: .zero, vote: nil, role: .follower(of: nil), last: .origin, commitIndex: .zero)
    let effects = server.perform(requested, since: nothing)
    if let failure = server.failure { throw BootFailure(failure) }
    return (server, effects)
  }

  private init(server: Server, settings: Settings) { (self.server, self.settings) = (server, settings) }

  /// Handles another server's message.
  public mutating func receive(_ message: Message, from sender: ServerID) -> [Effect] {
    handle { server in ((), server.receive(message, from: sender)) }.1
  }

  /// Handles a timeout. Heartbeats are the leader's clock.
  public mutating func timerFired(_ timer: Timer) -> [Effect] {
    if timer == .election, failure != nil { return [] }
    if timer == .heartbeat { clock = now + milliseconds(settings.election.heartbeatInterval) }
    return handle { server in ((), server.timerFired(timer)) }.1
  }

  /// Handles a client's request.
  public mutating func receive(_ request: Request, from client: ClientID) -> [Effect] {
    if waiting.contains(where: { $0.client == client && $0.number == request.number }) { return [] }
    func answer(_ answer: Response.Answer) -> [Effect] { [response(answer, to: request.number, of: client)] }
    guard server.status.isLeader, failure == nil else { return answer(.redirected(to: server.status.role.followed)) }
    if case .command(let command, _) = request.call, let error = machine.validationError(for: command) {
      return answer(.refused(error))
    }
    guard waiting.count < settings.service.pendingRequests else { return answer(.busy) }
    let before = server.status
    let record = LogRecord(time: now, number: request.number, call: request.call, limits: settings.service.sessions)
    let (proposal, requested) = server.propose(record.bytes)
    if case .accepted(let position) = proposal {
      waiting.append(WaitingRequest(client: client, number: request.number, position: position))
    }
    let effects = perform(requested, since: before)
    if case .postponed = proposal { return effects + answer(.busy) }
    return effects
  }

  /// Discards the log up to an entry.
  public mutating func compact(through index: Index, _ data: [UInt8]) -> (Compaction, [Effect]) {
    let (answer, effects) = handle { server in server.compact(through: index, data) }
    if case .done = answer { machine.observe(.snapshotSaved(through: index)) }
    return (answer, effects)
  }

  /// Lets the server inside handle an event.
  public mutating func handle<Answer>(_ event: (inout Server) -> (Answer, [Effect])) -> (Answer, [Effect]) {
    let before = server.status
    let (answer, requested) = event(&server)
    return (answer, perform(requested, since: before))
  }

  /// The sessions, and then the state machine.
  public var stateMachineSnapshot: (last: Index, data: [UInt8])? { (applied, sessions.bytes + machine.serialized) }

  private var now: Int64 { max(clock, sessions.time) }

  private func response(_ answer: Response.Answer, to number: UInt64, of client: ClientID) -> Effect {
    let (voters, index) = (server.configuration.voters, server.configurationIndex)
    return .respond(Response(to: number, answer, members: voters, asOf: index), to: client)
  }

  // MARK: Effects

  private mutating func perform(_ requested: [Effect], since before: Status) -> [Effect] {
    var effects: [Effect] = []
    for effect in requested {
      effects.append(effect)
      if case .apply(let entry, let index) = effect, failure == nil { effects += apply(entry, at: index) }
      if case .restore(let snapshot) = effect { restore(snapshot) }
    }
    return effects + observe(since: before)
  }

  private mutating func apply(_ entry: Entry, at index: Index) -> [Effect] {
    applied = index
    var answer: Response.Answer?
    if case .configuration(let configuration) = entry.content {
      machine.observe(.configurationCommitted(configuration))
    }
    if case .command(let bytes) = entry.content, let record = LogRecord(bytes) {
      answer = sessions.answer(to: record, at: index) { command in machine.apply([command])[0] }
    }
    guard let request = waiting.first, request.position.index == index else { return [] }
    waiting.removeFirst()
    if request.position.term != entry.term { answer = .redirected(to: server.status.role.followed) }
    return answer.map { [response($0, to: request.number, of: request.client)] } ?? []
  }

  private mutating func restore(_ snapshot: Snapshot) {
    do throws(Undecodable) {
      var reader = ByteReader(snapshot.data[...])
      let sessions = try SessionList(from: &reader)
      machine = try Machine(serialized: reader.remainder())
      (self.sessions, applied) = (sessions, snapshot.last.index)
      machine.observe(.snapshotLoaded(through: snapshot.last))
      machine.observe(.configurationCommitted(snapshot.metadata.configuration))
    } catch {
      let reason = "the snapshot through \(snapshot.last) cannot be read: \(error.description)"
      failure = reason
      machine.observe(.failed(reason))
    }
  }

  /// Compares the server with what it was before an event. What has ended comes first.
  private mutating func observe(since before: Status) -> [Effect] {
    let after = server.status
    guard (after.term, after.role.followed, after.isLeader) != (before.term, before.role.followed, before.isLeader)
    else { return [] }
    if let old = before.role.followed { machine.observe(.followingEnded(FollowedLeader(old, in: before.term))) }
    var effects: [Effect] = []
    if before.isLeader {
      machine.observe(.leadershipLost(before.term))
      effects = waiting.map { response(.redirected(to: after.role.followed), to: $0.number, of: $0.client) }
      waiting = []
    }
    if after.isLeader { machine.observe(.leadershipGained(after.term)) }
    if let new = after.role.followed { machine.observe(.followingStarted(FollowedLeader(new, in: after.term))) }
    return effects
  }
}

private struct WaitingRequest: Hashable {
  let client: ClientID
  let number: UInt64
  let position: LogPosition
}

func milliseconds(_ duration: Duration) -> Int64 {
  duration.components.seconds * 1000 + duration.components.attoseconds / 1_000_000_000_000_000
}
