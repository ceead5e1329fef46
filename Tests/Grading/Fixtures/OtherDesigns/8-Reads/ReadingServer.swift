import KeyValue
import Vocabulary

// A design that differs from the course's, written from the empty server: the tests of the open form must accept it.

/// A server that resends its ReadIndex requests when it receives a heartbeat, and has a timer for each lease.
public struct ReadingServer<Machine: ReadableMachine, Server: LeadershipTransferring>: Service {
  /// The service inside.
  public private(set) var service: ServiceServer<Machine, Server>
  private var leaderState: LeaderReadState?
  /// The reads whose index has been requested from the leader.
  private var forwardedReads: [Read] = []
  /// Whether a leader may rely on a heartbeat that the server received before it restarted.
  private var isStickyAfterRestart: Bool
  private let id: ServerID
  private let settings: Settings

  /// The server inside has this timer for the same purpose.
  private static var stickiness: Timer { Timer("stickiness") }

  /// Starts a server.
  public static func boot(
    _ id: ServerID, in configuration: Configuration, settings: Settings, from disk: DiskImage
  ) throws(BootFailure) -> (ReadingServer, [Effect]) {
    let (service, effects) = try ServiceServer<Machine, Server>.boot(
      id, in: configuration, settings: settings, from: disk)
    let isStickyAfterRestart = service.status.term > .zero && !service.status.isLeader
    var server = ReadingServer(service: service, isStickyAfterRestart: isStickyAfterRestart, id: id, settings: settings)
    let time = settings.election.minimumTimeout
    return (server, effects + (isStickyAfterRestart ? [.arm(stickiness, time...time)] : []) + server.advance())
  }

  private init(service: ServiceServer<Machine, Server>, isStickyAfterRestart: Bool, id: ServerID, settings: Settings) {
    (self.service, self.isStickyAfterRestart, self.id, self.settings) = (service, isStickyAfterRestart, id, settings)
  }

  /// The membership of the server inside.
  public var membership: MembershipStatus? {
    service.membership.map {
      MembershipStatus(configuration: $0.configuration, index: $0.index, isSticky: $0.isSticky || isStickyAfterRestart)
    }
  }

  /// Handles a message: the service first.
  public mutating func receive(_ message: Message, from sender: ServerID) -> [Effect] {
    switch message {
    case .requestVote, .preVote: if isStickyAfterRestart { return [] }
    default: break
    }
    let effects = service.receive(message, from: sender)
    return effects + advance() + answer(message, from: sender) + advance()
  }

  private mutating func answer(_ message: Message, from sender: ServerID) -> [Effect] {
    switch message {
    case .appendEntries: return readIndexRequests
    case .appendEntriesReply(let reply): leaderState?.record(reply, of: sender)
    case .confirmLeadership(let request):
      return [.send(.confirmLeadershipReply(request.reply(in: service.status.term)), to: sender)]
    case .confirmLeadershipReply(let reply): leaderState?.record(reply, of: sender)
    case .readIndex(let request): return confirm(Read(id: request.read, server: sender, command: []))
    case .readIndexReply(let reply):
      for position in forwardedReads.indices
      where forwardedReads[position].id == reply.read && forwardedReads[position].index == nil {
        forwardedReads[position].index = reply.index
      }
    default: break
    }
    return []
  }

  /// Handles a timeout.
  public mutating func timerFired(_ timer: Timer) -> [Effect] {
    if timer == Self.stickiness { isStickyAfterRestart = false }
    leaderState?.expireLease(timer)
    let effects = service.timerFired(timer)
    guard timer == .heartbeat else { return effects + advance() }
    let settings = settings
    let lease = leaderState?.beginLease(with: effects, settings) ?? []
    return lease + effects + (leaderState?.confirmationRequests(in: service.configuration) ?? []) + advance()
  }

  /// Handles a client's request: a read here, and anything else in the service.
  public mutating func receive(_ request: Request, from client: ClientID) -> [Effect] {
    let usesLog = request.consistency == nil && (leaderState == nil || settings.reads.mode == .log)
    guard !usesLog, case .command(let command, _) = request.call, service.machine.read(command) != nil else {
      return handle { service in ((), service.receive(request, from: client)) }.1
    }
    let read = Read(id: ReadID(client: client, number: request.number), server: id, command: command)
    if request.consistency == .stale { return [result(of: read)] }
    guard forwardedReads.count + (leaderState?.reads.count ?? 0) < settings.service.pendingRequests else {
      return [respond(.busy, to: read)]
    }
    if leaderState != nil { return confirm(read) + advance() }
    guard service.status.role.followed != nil else { return [respond(.redirected(to: nil), to: read)] }
    if forwardedReads.contains(where: { $0.id == read.id }) { return [] }
    forwardedReads.append(read)
    return readIndexRequests.suffix(1)
  }

  /// Lets the service inside handle an event.
  mutating func handle<Answer>(
    _ event: (inout ServiceServer<Machine, Server>) -> (Answer, [Effect])
  ) -> (Answer, [Effect]) {
    let (answer, effects) = event(&service)
    return (answer, effects + advance())
  }

  // MARK: Reads

  private var applied: Index { service.status.commitIndex }

  /// The requests to the leader for all reads whose index is not known.
  private var readIndexRequests: [Effect] {
    guard let leader = service.status.role.followed else { return [] }
    return forwardedReads.filter { $0.index == nil }.map {
      .send(.readIndex(ReadIndex(term: service.status.term, read: $0.id)), to: leader)
    }
  }

  private func respond(_ answer: Response.Answer, to read: Read) -> Effect {
    let (voters, index) = (service.configuration.voters, service.configurationIndex)
    return .respond(Response(to: read.id.number, answer, members: voters, asOf: index), to: read.id.client)
  }

  private func result(of read: Read) -> Effect { respond(.done(service.machine.read(read.command) ?? []), to: read) }

  /// A leader with a lease completes a read at once.
  private mutating func confirm(_ read: Read) -> [Effect] {
    guard let leaderState, applied >= leaderState.firstIndex, leaderState.hasLease(in: service.configuration) else {
      self.leaderState?.add(read)
      return []
    }
    return [complete(read)]
  }

  private func complete(_ read: Read) -> Effect {
    if read.server == id { return result(of: read) }
    let reply = ReadIndex.Reply(term: service.status.term, read: read.id, index: applied)
    return .send(.readIndexReply(reply), to: read.server)
  }

  /// What follows from any event.
  private mutating func advance() -> [Effect] {
    var effects = updateLeaderState()
    if let leaderState, applied >= leaderState.firstIndex {
      let (confirmed, confirmationRequests) = self.leaderState?.advance(in: service.configuration) ?? ([], [])
      effects += confirmed.map(complete) + confirmationRequests
    }
    let ready = forwardedReads.filter { read in read.index.map { $0 <= applied } ?? false }
    forwardedReads.removeAll(where: ready.contains)
    return effects + ready.map(result)
  }

  /// Begins or ends a leadership, if the service has.
  private mutating func updateLeaderState() -> [Effect] {
    let status = service.status
    guard leaderState?.term != (status.isLeader ? status.term : nil) else { return [] }
    let own = leaderState?.reads.filter { $0.server == id } ?? []
    leaderState = nil
    if status.isLeader {
      leaderState = LeaderReadState(of: id, in: status.term, firstIndex: status.last.index, taking: forwardedReads)
      forwardedReads = []
    }
    return own.map { respond(.redirected(to: status.role.followed), to: $0) }
  }
}

extension ReadingServer: LeadershipTransferring {
  /// Hands the leadership over, and with it the lease.
  public mutating func transferLeadership(to target: ServerID?) -> (TransferAnswer, [Effect]) {
    let (answer, effects) = handle { service in service.handle { server in server.transferLeadership(to: target) } }
    if case .accepted = answer { leaderState?.revokeLeases() }
    return (answer, effects)
  }
}
