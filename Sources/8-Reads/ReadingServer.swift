import Availability
import KeyValue
import LeaderElection
import Membership
import Vocabulary

/// Lesson 8's server: it answers commands that only read without an entry in the log (thesis §6.4).
///
/// The service inside handles all other commands, and the server inside the service elects leaders and replicates.
/// This server adds the question whether it still leads (`ReadRounds`), the time in which it need not ask
/// (`LeaderLease`), and reads at followers and learners (`ForwardedReads`). The server inside must have leader
/// stickiness, on which a lease rests. Transfers must pass through this server, because they end the lease.
public struct ReadingServer<Machine: ReadableMachine, Server: LeadershipTransferring>: Service {
  /// The service inside.
  public private(set) var service: ServiceServer<Machine, Server>
  /// Everything about reads that exists only while the server leads.
  private var leading: LeaderReads?
  /// The reads for which the server asks its leader.
  private var forwarded = ForwardedReads()
  /// Whether the server may have received a heartbeat within the minimum election timeout, but before it restarted.
  private var mayHavePromised = false
  private let id: ServerID
  private let settings: Settings

  // MARK: Start

  /// Starts a server.
  ///
  /// A server that has been in a cluster before ignores candidates for the minimum election timeout. It may have
  /// received a heartbeat right before it crashed, and that leader's lease may rest on it.
  ///
  /// - Throws: `BootFailure`, if the disk or the state machine's snapshot cannot be read.
  public static func boot(
    _ id: ServerID, in configuration: Configuration, settings: Settings, from disk: DiskImage
  ) throws(BootFailure) -> (ReadingServer, [Effect]) {
    let (service, requested) = try ServiceServer<Machine, Server>.boot(
      id, in: configuration, settings: settings, from: disk)
    var server = ReadingServer(service: service, id: id, settings: settings)
    var effects = Effects(requested)
    // hole 8.13
    if disk.kept.term > .zero {
      server.mayHavePromised = true
      effects.arm(.stickiness, settings.election.minimumTimeout)
    }
    // end of hole 8.13
    server.advance(into: &effects)
    return (server, effects.list)
  }

  private init(service: ServiceServer<Machine, Server>, id: ServerID, settings: Settings) {
    self.service = service
    self.id = id
    self.settings = settings
  }

  /// What the server shows of its cluster's membership.
  public var membership: MembershipStatus? {
    service.membership.map { status in
      MembershipStatus(
        configuration: status.configuration, index: status.index, isSticky: status.isSticky || mayHavePromised)
    }
  }

  // MARK: Events

  /// Handles a message. The server inside handles it first: it adopts a newer term, whatever the message is.
  public mutating func receive(_ message: Message, from sender: ServerID) -> [Effect] {
    guard admits(message) else { return [] }
    var effects = Effects(service.receive(message, from: sender))
    switch message {
    case .appendEntriesReply(let reply) where reply.term == leading?.term && reply.outcome != .refused:
      // A refusal answers a request of an earlier leadership, whose number says nothing about this one.
      leading?.lease.receivedReply(to: reply.number, from: sender)
    case .confirmLeadership(let question):
      effects.send(.confirmLeadershipReply(question.reply(in: service.status.term)), to: sender)
    case .confirmLeadershipReply(let reply): leading?.rounds.receive(reply, from: sender)
    case .readIndex(let question): receiveReadIndex(question, from: sender, into: &effects)
    case .readIndexReply(let reply): forwarded.receive(reply)
    default: break
    }
    advance(into: &effects)
    return effects.list
  }

  /// Whether the server handles a message at all. One whose service has failed takes no leadership over: it could not
  /// serve clients.
  private func admits(_ message: Message) -> Bool {
    switch message {
    case .requestVote, .preVote: !mayHavePromised
    case .timeoutNow: service.failure == nil
    default: true
    }
  }

  /// Handles the timeout of a timer. With each heartbeat a lease begins, and voters that have not replied are asked
  /// again.
  public mutating func timerFired(_ timer: Timer) -> [Effect] {
    let requested = service.timerFired(timer)
    var effects = Effects()
    if timer == .heartbeat, settings.reads.way == .lease { beginLease(with: requested, into: &effects) }
    for effect in requested { effects.append(effect) }
    switch timer {
    case .heartbeat: leading?.rounds.ask(service.configuration, into: &effects)
    case .firstLease, .secondLease: leading?.lease.timerFired(timer)
    case .stickiness: mayHavePromised = false
    case .readRetry: askLeader(into: &effects)
    default: break
    }
    advance(into: &effects)
    return effects.list
  }

  /// Handles a client's request.
  public mutating func receive(_ request: Request, from client: ClientID) -> [Effect] {
    var effects = Effects()
    if case .command(let command, _) = request.call, isRead(command, request.consistency) {
      let read = PendingRead(ReadID(client: client, number: request.number), at: id, command)
      receiveRead(read, request.consistency, into: &effects)
    } else {
      effects = Effects(service.receive(request, from: client))
    }
    advance(into: &effects)
    return effects.list
  }

  /// Lets the service inside handle any other event.
  mutating func handle<Answer>(
    _ event: (inout ServiceServer<Machine, Server>) -> (Answer, [Effect])
  ) -> (Answer, [Effect]) {
    let (answer, requested) = event(&service)
    var effects = Effects(requested)
    advance(into: &effects)
    return (answer, effects.list)
  }

  /// Does what follows from an event, whatever it was.
  private mutating func advance(into effects: inout Effects) {
    if leading?.term != service.ledTerm { updateLeadership(into: &effects) }
    if leading?.rounds.count ?? 0 > 0 { advanceRounds(into: &effects) }
    if forwarded.count > 0 {
      for read in forwarded.takeReady(applied: service.replica.applied) { answer(read, into: &effects) }
    }
  }

  // MARK: Reads

  /// Whether a command is answered without an entry in the log.
  ///
  /// It has to be one that only reads. Without a consistency the leader answers it so, unless its settings say that
  /// reads go through the log. With a consistency every server does.
  private func isRead(_ command: [UInt8], _ consistency: ReadConsistency?) -> Bool {
    // hole 8.14: return false
    guard consistency != nil || (leading != nil && settings.reads.way != .log) else { return false }
    return service.machine.read(command) != nil
    // end of hole 8.14
  }

  /// Handles a read: a stale one is answered at once, a leader's own is confirmed first, and any other server asks its
  /// leader. Without a leader the client has to try another server. If as many reads wait here as
  /// `settings.service.pendingRequests` says, the answer is `busy`. The first read that waits for a leader's reply
  /// starts `.readRetry`, for a heartbeat interval.
  private mutating func receiveRead(
    _ read: PendingRead, _ consistency: ReadConsistency?, into effects: inout Effects
  ) {
    // hole 8.15
    if consistency == .stale { return answer(read, into: &effects) }
    guard forwarded.count + (leading?.rounds.count ?? 0) < settings.service.pendingRequests else {
      return respond(.busy, to: read, into: &effects)
    }
    if leading != nil { return confirm(read, into: &effects) }
    guard let leader = service.status.role.followed else {
      return respond(.redirected(to: nil), to: read, into: &effects)
    }
    if forwarded.count == 0 { effects.arm(.readRetry, settings.election.heartbeatInterval) }
    forwarded.add(read)
    effects.send(.readIndex(ReadIndex(term: service.status.term, read: read.id)), to: leader)
    // end of hole 8.15
  }

  /// Answers a client from the state as it is.
  private func answer(_ read: PendingRead, into effects: inout Effects) {
    let result = service.failure == nil ? service.machine.read(read.command) : nil
    respond(result.map { .done($0) } ?? .redirected(to: service.status.role.followed), to: read, into: &effects)
  }

  private func respond(_ answer: Response.Answer, to read: PendingRead, into effects: inout Effects) {
    let (voters, index) = (service.configuration.voters, service.configurationIndex)
    effects.respond(Response(to: read.id.number, answer, members: voters, asOf: index), to: read.id.client)
  }

  // MARK: Leading

  /// Up to which index the log is committed. The service has applied as much.
  private var commitIndex: Index { service.replica.applied }

  /// Begins and ends what exists only while the server leads. A new leader confirms the reads for which it was asking
  /// the leader before it. Clients of a leader that is deposed have to try another server.
  private mutating func updateLeadership(into effects: inout Effects) {
    for read in leading?.rounds.reads ?? [] where read.server == id {
      respond(.redirected(to: service.status.role.followed), to: read, into: &effects)
    }
    leading = nil
    guard let term = service.ledTerm else { return }
    leading = LeaderReads(by: id, in: term, first: service.status.last.index, settings)
    for read in forwarded.removeAll() { leading?.rounds.add(read) }
  }

  /// Begins a lease, if the server sends heartbeats.
  private mutating func beginLease(with requested: [Effect], into effects: inout Effects) {
    for case .send(.appendEntries(let heartbeat), _) in requested {
      leading?.lease.begin(with: heartbeat.number, into: &effects)
      return
    }
  }

  /// Completes a read at once, if the lease allows it. Otherwise the read waits for a round.
  private mutating func confirm(_ read: PendingRead, into effects: inout Effects) {
    // hole 8.16
    if leading?.knowsCommitted(commitIndex) == true,
      leading?.lease.isValid(for: id, in: service.configuration) == true
    {
      complete(read, into: &effects)
    } else {
      leading?.rounds.add(read)
    }
    // end of hole 8.16
  }

  /// Completes the reads that a quorum has confirmed, and begins the next round for those that wait. A server that is a
  /// quorum by itself completes them in the same step.
  private mutating func advanceRounds(into effects: inout Effects) {
    // hole 8.17
    guard leading?.knowsCommitted(commitIndex) == true else { return }
    repeat {
      let confirmed = leading?.rounds.end(in: service.configuration) ?? []
      for read in confirmed { complete(read, into: &effects) }
      guard leading?.rounds.begin() == true else { return }
      leading?.rounds.ask(service.configuration, into: &effects)
    } while service.configuration.hasQuorum([id])
    // end of hole 8.17
  }

  /// Answers a client of this server, or tells the server that asked up to which index it has to apply the log.
  private func complete(_ read: PendingRead, into effects: inout Effects) {
    guard read.server != id else { return answer(read, into: &effects) }
    let reply = ReadIndex.Reply(term: service.status.term, read: read.id, index: commitIndex)
    effects.send(.readIndexReply(reply), to: read.server)
  }

  /// Handles another server's question about a read, if this server leads. The read is confirmed like one of its own.
  private mutating func receiveReadIndex(
    _ question: ReadIndex, from server: ServerID, into effects: inout Effects
  ) {
    // The term of a leadership that is over does not change this: what matters is whether the server leads now.
    if leading != nil { confirm(PendingRead(question.read, at: server), into: &effects) }
  }

  // MARK: Following

  /// Asks the leader again about all reads whose index is not known, as long as there are reads: the question or the
  /// reply may have been lost, or there is another leader.
  private func askLeader(into effects: inout Effects) {
    // hole 8.18
    guard forwarded.count > 0 else { return }
    if let leader = service.status.role.followed {
      forwarded.ask(leader, in: service.status.term, into: &effects)
    }
    effects.arm(.readRetry, settings.election.heartbeatInterval)
    // end of hole 8.18
  }
}

extension ReadingServer: LeadershipTransferring {
  /// Handles an administrator's request to transfer the leadership. From then on there is no lease.
  public mutating func transferLeadership(to target: ServerID?) -> (TransferAnswer, [Effect]) {
    let (answer, effects) = handle { service in service.handle { server in server.transferLeadership(to: target) } }
    // hole 8.19
    if case .accepted = answer { leading?.lease.revoke() }
    // end of hole 8.19
    return (answer, effects)
  }
}
