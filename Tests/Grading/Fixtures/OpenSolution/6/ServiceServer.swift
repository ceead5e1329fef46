import Bytes
import Vocabulary

/// Lab 6's server.
public struct ServiceServer<Machine: StateMachine, Server: Reconfigurable>: Service {
  struct Session: Hashable { var used: UInt64, number: UInt64 = 0, result: [UInt8]? = nil }
  struct Waiter: Hashable { var at: LogPosition, client: ClientID, request: Request }

  /// The wrapped server.
  public private(set) var server: Server
  /// The state machine.
  public private(set) var machine = Machine()
  /// Why the state machine cannot continue.
  public private(set) var stateMachineFailure: String?
  let settings: Settings
  var sessions: [Index: Session] = [:]
  var time: UInt64 = 0, lifetime: UInt64 = 0, maxCount: UInt64 = 0, maxResult: UInt64 = 0
  var applied = Index.zero, clock = Duration.zero
  var waiters: [Waiter] = []
  var leading: Term? = nil, following: FollowedLeader? = nil

  /// Starts or restarts a server.
  public static func boot(
    _ id: ServerID, in configuration: Configuration, settings: Settings, from disk: DiskImage
  ) throws(BootFailure) -> (ServiceServer, [Effect]) {
    let (server, effects) = try Server.boot(id, in: configuration, settings: settings, from: disk)
    var service = ServiceServer(server: server, settings: settings)
    let all = service.absorb(effects)
    if let failure = service.stateMachineFailure { throw BootFailure(failure) }
    return (service, all)
  }

  /// Handles a message from another server.
  public mutating func receive(_ message: Message, from sender: ServerID) -> [Effect] {
    handle { ((), $0.receive(message, from: sender)) }.1
  }

  /// Handles an expired timer.
  public mutating func timerFired(_ timer: Timer) -> [Effect] {
    if timer == .election, stateMachineFailure != nil { return [] }
    if timer == .heartbeat, leading != nil { clock += settings.election.heartbeatInterval }
    return handle { ((), $0.timerFired(timer)) }.1
  }

  func respond(_ request: Request, _ client: ClientID, _ answer: Response.Answer) -> Effect {
    .respond(Response(to: request.number, answer, members: configuration.voters, asOf: configurationIndex), to: client)
  }

  /// Handles a client's request.
  public mutating func receive(_ request: Request, from client: ClientID) -> [Effect] {
    guard leading != nil, stateMachineFailure == nil else {
      return [respond(request, client, .redirected(to: following?.id))]
    }
    if !alt("logsCopies"), waiters.contains(where: { $0.client == client && $0.request == request }) { return [] }
    var bytes: [UInt8] = [0xC7, request.call == .open ? 0 : 1]
    bytes.append(number: UInt64(clock / .milliseconds(1)))
    switch request.call {
    case .open:
      let limits = settings.service.sessions
      for n in [Int(limits.lifetime / .milliseconds(1)), limits.count, limits.resultSize] {
        bytes.append(number: UInt64(n))
      }
    case .command(let command, let id):
      if !alt("noValidation"), let error = machine.validationError(for: command) {
        return [respond(request, client, .refused(error))]
      }
      if alt("cacheAtArrival"), let s = sessions[id], s.number == request.number, let result = s.result {
        return [respond(request, client, .done(result))]
      }
      bytes.append(number: id.number)
      bytes.append(number: request.number)
      bytes += command
    }
    if waiters.count >= settings.service.pendingRequests, !alt("neverBusy") { return [respond(request, client, .busy)] }
    var (proposal, effects) = server.propose(bytes)
    switch proposal {
    case .accepted(let at): waiters.append(Waiter(at: at, client: client, request: request))
    case .postponed: effects.append(respond(request, client, .busy))
    case .refused(let leader): effects.append(respond(request, client, .redirected(to: leader)))
    }
    return absorb(effects)
  }

  mutating func tick(_ stamp: UInt64) {
    time = max(time, stamp)
    clock = max(clock, .milliseconds(time))
    if alt("noExpiry") || alt("eternalSessions") { return }
    let now = bug("expiryByLocalClock") ? UInt64(clock / .milliseconds(1)) : time
    for (id, session) in sessions where now - session.used > lifetime { sessions[id] = nil }
  }

  mutating func execute(_ bytes: [UInt8], at index: Index) throws(Undecodable) -> Response.Answer? {
    if alt("assertsOwnEntry") { precondition(bytes.first == 0xC7, "the service did not write this entry") }
    var r = ByteReader(bytes[...])
    guard try r.byte() == 0xC7 else { return nil }
    let kind = try r.byte(), stamp: UInt64 = try r.number()
    if kind == 0 {
      (lifetime, maxCount, maxResult) = (try r.number(), try r.number(), try r.number())
      if bug("localLimits") { maxCount = UInt64(settings.service.sessions.count) }
      tick(stamp)
      while sessions.count >= maxCount, !alt("noEviction"), !alt("eternalSessions"),
        let old = sessions.min(by: { ($0.value.used, $0.key) < ($1.value.used, $1.key) })
      {
        sessions[old.key] = nil
      }
      sessions[index] = Session(used: time)
      return .opened(index)
    }
    let id = Index(try r.number()), number: UInt64 = try r.number()
    tick(stamp)
    if alt("assertsSession") { precondition(sessions[id] != nil, "unknown session") }
    guard let session = sessions[id] ?? (bug("reviveSession") ? Session(used: time) : nil) else { return .expired }
    if number < session.number { return alt("answersOutdated") ? .resultNotKept : nil }
    if number == session.number {
      if alt("rereadDuplicateGet") {
        var rest = r
        let command = rest.remainder()
        if case .get? = try? StoreCommand(command) { return .done(machine.apply([command])[0]) }
      }
      if session.result != nil || !bug("uncachedRunsAgain") {
        return session.result.map { .done($0) } ?? .resultNotKept
      }
    }
    guard let result = machine.apply([r.remainder()]).first else { return nil }
    let fits = result.count <= maxResult || alt("cachesLargeResults")
    let kept = fits ? result : bug("oldResultKept") ? session.result : nil
    sessions[id] = Session(used: time, number: number, result: kept)
    return .done(result)
  }

  /// The last applied index, and the state at that index.
  public var stateMachineSnapshot: (last: Index, data: [UInt8])? {
    var bytes: [UInt8] = []
    for n in [time, lifetime, maxCount, maxResult, UInt64(sessions.count)] { bytes.append(number: n) }
    for (id, s) in sessions.sorted(by: { $0.key < $1.key }) {
      for n in [id.number, s.used, s.number] { bytes.append(number: n) }
      bytes.append(s.result == nil ? 0 : 1)
      if let result = s.result { bytes.append(string: result) }
    }
    return (applied, bytes + machine.serialized)
  }

  mutating func load(_ snapshot: Snapshot) throws(Undecodable) {
    var r = ByteReader(snapshot.data[...])
    let header: (UInt64, UInt64, UInt64, UInt64) = (try r.number(), try r.number(), try r.number(), try r.number())
    var table = bug("restoreMergesSessions") ? sessions : [:]
    for _ in 0..<(try r.number() as UInt64) {
      let id = Index(try r.number())
      table[id] = Session(
        used: try r.number(), number: try r.number(), result: try r.byte() == 0 ? nil : try r.string())
      if bug("restoreRefreshesSessions") { table[id].required.used = header.0 }
    }
    machine = try Machine(serialized: r.remainder())
    (time, lifetime, maxCount, maxResult) = header
    (sessions, applied, clock) = (table, snapshot.last.index, max(clock, .milliseconds(time)))
    notify(.snapshotLoaded(through: snapshot.last))
    notify(.configurationCommitted(snapshot.metadata.configuration))
  }

  mutating func notify(_ event: ServerEvent) { if !alt("noServerEvents") { machine.observe(event) } }

  mutating func fail(_ reason: String) {
    if alt("trapsOnBadSnapshot") { fatalError(reason) }
    if bug("skipsBadSnapshot") { return }
    stateMachineFailure = reason
    notify(.failed(reason))
  }

  mutating func absorb(_ effects: [Effect]) -> [Effect] {
    var out: [Effect] = []
    for effect in effects {
      out.append(effect)
      guard stateMachineFailure == nil else { continue }
      if case .restore(let snapshot) = effect {
        do { try load(snapshot) } catch { fail("the snapshot through \(snapshot.last) is unreadable: \(error)") }
      }
      guard case .apply(let entry, let index) = effect else { continue }
      applied = index
      if case .configuration(let c) = entry.content { notify(.configurationCommitted(c)) }
      guard case .command(let bytes) = entry.content else { continue }
      let answer = try? execute(bytes, at: index)
      if let reason = machine.fatalErrorMessage {
        fail(reason)
      } else if let i = waiters.firstIndex(where: {
        $0.at.index == index && ($0.at.term == entry.term || bug("waiterByIndex"))
      }) {
        let waiter = waiters.remove(at: i)
        if let answer { out.append(respond(waiter.request, waiter.client, answer)) }
      }
    }
    let status = server.status
    let leads = status.isLeader ? status.term : nil
    let follows = status.role.followed.map { FollowedLeader($0, in: status.term) }
    if leads != leading || stateMachineFailure != nil {
      for waiter in waiters { out.append(respond(waiter.request, waiter.client, .redirected(to: follows?.id))) }
      waiters = []
    }
    if let leading, leading != leads { notify(.leadershipLost(leading)) }
    if let following, following != follows { notify(.followingEnded(following)) }
    if let leads, leading != leads { notify(.leadershipGained(leads)) }
    if let follows, following != follows { notify(.followingStarted(follows)) }
    (leading, following) = (leads, follows)
    return out
  }

  /// Replaces a prefix of the log with a snapshot.
  public mutating func compact(through index: Index, _ data: [UInt8]) -> (Compaction, [Effect]) {
    let (outcome, effects) = handle { $0.compact(through: index, data) }
    if case .done = outcome { notify(.snapshotSaved(through: index)) }
    return (outcome, effects)
  }

  /// Runs any event on the wrapped server.
  public mutating func handle<Answer>(_ event: (inout Server) -> (Answer, [Effect])) -> (Answer, [Effect]) {
    let (answer, effects) = event(&server)
    return (answer, absorb(effects))
  }
}
