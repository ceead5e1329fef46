import Availability
import Holes
import KeyValue
import LeaderElection
import Membership
import Vocabulary

/// Lesson 8's server: it answers read-only commands without appending them to the log (thesis §6.4).
///
/// It wraps a `ServiceServer`, which handles all other commands and in turn wraps the server that runs elections and
/// replication. This layer adds leadership confirmation (`ReadRounds`), leases that make confirmation unnecessary
/// (`LeaderLease`), and reads at followers and learners (`ForwardedReads`).
///
/// Leases are safe only if the innermost server implements leader stickiness and every leadership transfer goes through
/// this layer, which revokes the lease.
public struct ReadingServer<Machine: ReadableMachine, Server: LeadershipTransferring>: Service {
  /// The wrapped service.
  public private(set) var service: ServiceServer<Machine, Server>
  /// The leader's read state, or nil if this server is not the leader.
  private var leading: LeaderReads?
  /// The rounds of heartbeats that started the leader's latest leases.
  private var heartbeats = HeartbeatRounds()
  /// The reads that this server will answer after getting a read index from the leader.
  private var forwarded = ForwardedReads()
  /// How long forwarded reads have been waiting without any of them being answered, in whole `.readRetry` intervals.
  private var stalled = Duration.zero
  /// Whether the server ignores candidates because of a promise that it may have made before it restarted. The
  /// `.stickiness` timer clears it.
  private var mayHavePromised = false
  private let id: ServerID
  private let settings: Settings

  // MARK: Start

  /// Starts a server.
  ///
  /// A restart must not break a promise on which a lease may depend (`LeaderLease`), nor keep the server from voting
  /// for longer than such a promise can last. Only a server whose saved term is zero is taken to have promised nothing.
  /// The leader may use leases even if this server's own settings do not.
  ///
  /// - Throws: `BootFailure` if the disk or the state machine's snapshot cannot be read.
  public static func boot(
    _ id: ServerID, in configuration: Configuration, settings: Settings, from disk: DiskImage
  ) throws(BootFailure) -> (ReadingServer, [Effect]) {
    let (service, requested) = try ServiceServer<Machine, Server>.boot(
      id, in: configuration, settings: settings, from: disk)
    var server = ReadingServer(service: service, id: id, settings: settings)
    var effects = Effects(requested)
    // If `Durable` is inside this server, the saved state is known only now that it has read its files.
    let disk = Server.writesToDisk ? DiskImage(savedState: service.persistent) : disk
    hole("8.13")
    server.advance(into: &effects)
    return (server, effects.list)
  }

  private init(service: ServiceServer<Machine, Server>, id: ServerID, settings: Settings) {
    self.service = service
    self.id = id
    self.settings = settings
  }

  /// The server's membership status. The server also counts as sticky while it ignores candidates after a restart.
  public var membership: MembershipStatus? {
    service.membership.map { status in
      MembershipStatus(
        configuration: status.configuration, index: status.index, isSticky: status.isSticky || mayHavePromised)
    }
  }

  // MARK: Events

  /// Handles a message. The wrapped service gets it first, so that a newer term is adopted whatever the message type.
  public mutating func receive(_ message: Message, from sender: ServerID) -> [Effect] {
    guard admits(message) else { return [] }
    var effects = Effects(service.receive(message, from: sender))
    switch message {
    case .appendEntriesReply(let reply) where reply.term == leading?.term && reply.outcome != .refused:
      // A refusal is a reply to a request from an earlier term, so its request number is meaningless in this term.
      guard let round = heartbeats.latest(upTo: reply.number, sentTo: sender) else { break }
      leading?.lease.receivedReply(to: round, from: sender)
    case .confirmLeadership(let request):
      effects.send(.confirmLeadershipReply(request.reply(in: service.status.term)), to: sender)
    case .confirmLeadershipReply(let reply): leading?.rounds.receive(reply, from: sender)
    case .readIndex(let request): receiveReadIndex(request, from: sender, into: &effects)
    case .readIndexReply(let reply): forwarded.receive(reply)
    default: break
    }
    advance(into: &effects)
    return effects.list
  }

  /// Returns whether to process a message or drop it. A recently restarted server drops vote requests. A failed server
  /// drops TimeoutNow, because it could not serve clients as leader.
  private func admits(_ message: Message) -> Bool {
    switch message {
    case .requestVote, .preVote: !mayHavePromised
    case .timeoutNow: service.failure == nil
    default: true
    }
  }

  /// Handles an expired timer. On each heartbeat, the leader starts a new lease if one is due, and resends
  /// ConfirmLeadership to the voters that have not replied.
  public mutating func timerFired(_ timer: Timer) -> [Effect] {
    let requested = service.timerFired(timer)
    var effects = Effects()
    if timer == .heartbeat, settings.reads.mode == .lease { beginLease(with: requested, into: &effects) }
    for effect in requested { effects.append(effect) }
    switch timer {
    case .heartbeat: leading?.rounds.ask(service.configuration, into: &effects)
    case .firstLease, .secondLease:
      leading?.lease.timerFired(timer)
      // Heartbeats can be late, so counting them may overestimate how much of the newest lease is left.
      heartbeats.untilRenewal = .zero
    case .stickiness: mayHavePromised = false
    case .readRetry:
      expireForwardedReads(into: &effects)
      askLeader(into: &effects)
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

  /// Runs an operation on the wrapped service, and then advances any waiting reads.
  mutating func handle<Answer>(
    _ event: (inout ServiceServer<Machine, Server>) -> (Answer, [Effect])
  ) -> (Answer, [Effect]) {
    let (answer, requested) = event(&service)
    var effects = Effects(requested)
    advance(into: &effects)
    return (answer, effects.list)
  }

  /// Runs after every event: detects leadership changes, advances the confirmation rounds, and answers the forwarded
  /// reads that are ready.
  private mutating func advance(into effects: inout Effects) {
    if leading?.term != service.ledTerm { updateLeadership(into: &effects) }
    if leading?.rounds.count ?? 0 > 0 { advanceRounds(into: &effects) }
    let waiting = forwarded.count
    if waiting > 0 {
      for read in forwarded.takeReady(applied: service.replica.applied) { answer(read, into: &effects) }
    }
    if waiting == 0 || forwarded.count < waiting { stalled = .zero }
  }

  // MARK: Reads

  /// Returns whether this server handles a command as a read that bypasses the log (thesis §6.4). The wrapped service
  /// gets every other command.
  ///
  /// Only read-only commands qualify. If the client specifies a consistency, any server serves the read, regardless of
  /// the settings. Otherwise only the leader may serve it, and its `ReadSettings.mode` determines whether the read
  /// bypasses the log.
  private func isRead(_ command: [UInt8], _ consistency: ReadConsistency?) -> Bool {
    return hole("8.14", false)
  }

  /// Handles a client's read, which must be linearizable unless it is `.stale` (thesis §6.4).
  ///
  /// A stale read is never delayed or refused, and its response is the only effect. Any other read needs a leader,
  /// either this server or its `liveLeader`. Without one, the client is redirected, with no hint. That takes precedence
  /// over `.busy`, the answer when `settings.service.pendingRequests` reads of any kind are already waiting here.
  ///
  /// A forwarded read's first ReadIndex is sent without delay. While forwarded reads are waiting, `.readRetry` must
  /// expire once per heartbeat interval, however many more arrive. `askLeader` handles its expiry.
  private mutating func receiveRead(
    _ read: PendingRead, _ consistency: ReadConsistency?, into effects: inout Effects
  ) {
    hole("8.15")
  }

  /// Answers a read from the current local state. A failed server redirects the client instead.
  private func answer(_ read: PendingRead, into effects: inout Effects) {
    let result = service.failure == nil ? service.machine.read(read.command) : nil
    respond(result.map { .done($0) } ?? .redirected(to: service.status.role.followed), to: read, into: &effects)
  }

  private func respond(_ answer: Response.Answer, to read: PendingRead, into effects: inout Effects) {
    let voters = service.configuration.voters
    let index = service.configurationIndex
    effects.respond(Response(to: read.id.number, answer, members: voters, asOf: index), to: read.id.client)
  }

  // MARK: Leader

  /// The commit index. The service applies entries as soon as they are committed, so this is also the last applied
  /// index.
  private var commitIndex: Index { service.replica.applied }

  /// Discards or creates the leader's read state when leadership changes.
  ///
  /// A deposed leader redirects the clients whose reads were waiting for confirmation. A new leader takes over the
  /// reads that it had forwarded as a follower and confirms them itself.
  private mutating func updateLeadership(into effects: inout Effects) {
    for read in leading?.rounds.reads ?? [] where read.server == id {
      respond(.redirected(to: service.status.role.followed), to: read, into: &effects)
    }
    leading = nil
    heartbeats = HeartbeatRounds()
    guard let term = service.ledTerm else { return }
    leading = LeaderReads(by: id, in: term, first: service.status.last.index, settings)
    for read in forwarded.removeAll() { leading?.rounds.add(read) }
  }

  /// Starts a lease with the requested heartbeats, unless the next heartbeats are still in the first half of the newest
  /// lease.
  ///
  /// Each lease ends the one before last. If a short heartbeat interval set the pace, leases would end before a distant
  /// quorum could acknowledge them. Starting fewer leases never makes one last longer than its timer, so it is safe.
  private mutating func beginLease(with requested: [Effect], into effects: inout Effects) {
    let interval = settings.election.heartbeatInterval
    heartbeats.untilRenewal -= interval
    guard heartbeats.untilRenewal < interval, let round = heartbeats.add(requested) else { return }
    leading?.lease.begin(with: round, into: &effects)
    // The lease's timer gives its duration.
    if case .arm(_, let duration)? = effects.list.last { heartbeats.untilRenewal = duration.lowerBound / 2 }
  }

  /// Handles a linearizable read at the leader, for its own client or for another server (thesis §6.4, §6.4.1).
  ///
  /// The read is completed in this call whenever the lease makes that safe, even if earlier reads are still waiting.
  /// Otherwise it is left to `advanceRounds`.
  private mutating func confirm(_ read: PendingRead, into effects: inout Effects) {
    hole("8.16")
  }

  /// Advances the confirmation rounds as far as the current configuration and the replies so far allow (thesis §6.4).
  ///
  /// This runs after every event while reads are waiting. On return, every read that can safely be completed has been
  /// completed, and every round that can begin has begun. However, no round begins while the leader would be unable to
  /// answer even a confirmed read. A round's requests are sent when it begins; the heartbeat resends them.
  private mutating func advanceRounds(into effects: inout Effects) {
    hole("8.17")
  }

  /// Finishes a confirmed read. If the client sent the read to this server, the server answers it. Otherwise it sends
  /// the read index to the server that forwarded the read.
  private func complete(_ read: PendingRead, into effects: inout Effects) {
    guard read.server != id else { return answer(read, into: &effects) }
    // A failed server has not applied all committed entries, so its read index would be too low.
    guard service.stateMachineFailure == nil else { return }
    let reply = ReadIndex.Reply(term: service.status.term, read: read.id, index: commitIndex)
    effects.send(.readIndexReply(reply), to: read.server)
  }

  /// Handles a ReadIndex request. A leader confirms the read like one from its own client; other servers ignore it.
  ///
  /// A leader that cannot confirm reads keeps receiving new ones, so it also ignores the request once it has as many
  /// reads as all members together may have waiting.
  private mutating func receiveReadIndex(
    _ request: ReadIndex, from server: ServerID, into effects: inout Effects
  ) {
    guard (leading?.rounds.count ?? 0) / max(1, service.configuration.members.count) < settings.service.pendingRequests
    else { return }
    // The request may be from an earlier term. That is harmless: the leader confirms the read in its current term.
    if leading != nil { confirm(PendingRead(request.read, at: server), into: &effects) }
  }

  // MARK: Follower

  /// The leader that this server follows and has heard from within the minimum election timeout, or nil. The role alone
  /// is not enough: a learner normally starts no elections, so it keeps following a leader that it cannot reach.
  private var liveLeader: ServerID? { service.membership?.isSticky == false ? nil : service.status.role.followed }

  /// Redirects the clients of all forwarded reads if none has been answered for four maximum election timeouts. That is
  /// enough time to replace a failed leader, so this server is probably cut off or far behind.
  private mutating func expireForwardedReads(into effects: inout Effects) {
    stalled += settings.election.heartbeatInterval
    guard stalled >= settings.election.timeout.upperBound * 4 else { return }
    for read in forwarded.removeAll() { respond(.redirected(to: liveLeader), to: read, into: &effects) }
  }

  /// Handles the expiry of `.readRetry`, so that a forwarded read survives lost messages and changes of leader.
  ///
  /// The timer expires once per heartbeat interval for as long as any forwarded read is waiting, and then stops.
  private func askLeader(into effects: inout Effects) {
    hole("8.18")
  }
}

extension ReadingServer: LeadershipTransferring {
  /// Handles an administrator's request to transfer leadership (thesis §3.10, §6.4.1).
  ///
  /// No read may rely on a lease once a transfer has started. A request that starts none must not cost the leader its
  /// lease.
  public mutating func transferLeadership(to target: ServerID?) -> (TransferAnswer, [Effect]) {
    let (answer, effects) = handle { service in service.handle { server in server.transferLeadership(to: target) } }
    hole("8.19")
    return (answer, effects)
  }
}

/// Numbers the rounds of heartbeats that start leases. Request numbers cannot identify a round, because the wrapped
/// server may count its requests to each follower separately.
private struct HeartbeatRounds: Hashable, Sendable {
  private struct Round: Hashable, Sendable {
    let number: RequestNumber
    /// The number of the first request to each follower.
    var requests: [ServerID: RequestNumber] = [:]
  }

  /// The last two rounds. No earlier one still has a lease.
  private var rounds: [Round] = []
  /// The time from the latest heartbeat until the newest lease is half over.
  var untilRenewal = Duration.zero

  /// Records the heartbeats among these effects as the next round, and returns its number, or nil if there are none.
  mutating func add(_ effects: [Effect]) -> RequestNumber? {
    var round = Round(number: RequestNumber((rounds.last?.number.number ?? 0) + 1))
    for case .send(.appendEntries(let request), let follower) in effects where round.requests[follower] == nil {
      round.requests[follower] = request.number
    }
    guard !round.requests.isEmpty else { return nil }
    rounds = rounds.suffix(1) + [round]
    return round.number
  }

  /// Returns the latest round that is known to have begun by the time that a request was sent.
  func latest(upTo request: RequestNumber, sentTo follower: ServerID) -> RequestNumber? {
    rounds.last { round in round.requests[follower].map { $0 <= request } ?? false }?.number
  }
}
