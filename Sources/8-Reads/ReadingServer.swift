import Availability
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
  /// for longer than such a promise can last. The leader may use leases even if this server's own settings do not.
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
    let saved = Server.writesToDisk ? service.persistent : disk.savedState
    // A server saves a leader's term before it replies, so in term zero it has promised nothing. The vote and the log
    // prove nothing, because a heartbeat changes neither.
    if saved.term > .zero {
      // hole 8.13
      // Stickiness is not saved, so assume the worst: the server acknowledged a heartbeat just before it crashed, and
      // restarted at once.
      server.mayHavePromised = true
      effects.arm(.stickiness, settings.election.minimumTimeout)
      // end of hole 8.13
    }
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
    updateLeadership(into: &effects)
    switch message {
    case .readIndex where isOverloaded: break
    case .confirmLeadership, .confirmLeadershipReply, .readIndex, .readIndexReply:
      receiveReadMessage(message, from: sender, into: &effects)
    case .appendEntriesReply(let reply) where settings.reads.mode == .lease:
      leading?.receivePromise(reply, from: sender)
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
    if timer == .heartbeat, settings.reads.mode == .lease {
      let interval = settings.election.heartbeatInterval
      leading?.beginLease(with: requested, every: interval, into: &effects)
    }
    for effect in requested { effects.append(effect) }
    switch timer {
    case .heartbeat: leading?.rounds.ask(service.configuration, into: &effects)
    case .firstLease, .secondLease: leading?.leaseTimerFired(timer)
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

  /// Runs after every event: detects leadership changes, and advances the waiting reads.
  private mutating func advance(into effects: inout Effects) {
    updateLeadership(into: &effects)
    let waiting = forwarded.count
    if waiting + (leading?.rounds.count ?? 0) > 0 { advanceReads(into: &effects) }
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
    // Without a consistency, a follower passes the command to the service, which redirects the client to the leader.
    guard consistency != nil || (leading != nil && settings.reads.mode != .log) else { return false }
    // Only the state machine knows which commands are read-only. They need no session, because executing one twice
    // changes nothing.
    return service.machine.read(command) != nil
  }

  /// Takes a client's read as far toward its answer as this server can now (thesis §6.4).
  ///
  /// A stale read is never delayed or refused, and its response is the only effect. Any other read must be
  /// linearizable, and is subject to `refusal`. Unless this server leads, it needs help from its `liveLeader`, which it
  /// asks about this read without delay. For as long as such reads are waiting, `.readRetry` must expire once per
  /// heartbeat interval, however many more arrive. `askLeader` handles its expiry.
  private mutating func receiveRead(
    _ read: PendingRead, _ consistency: ReadConsistency?, into effects: inout Effects
  ) {
    // hole 8.15
    if consistency == .stale { return answer(read, into: &effects) }
    if let refusal { return respond(refusal, to: read, into: &effects) }
    // A leader follows no one, so it has no `liveLeader`.
    guard let leader = liveLeader else { return confirm(read, into: &effects) }
    // Arming a running timer restarts it. If every read did so, steady load would postpone the retries forever.
    if forwarded.count == 0 { effects.arm(.readRetry, settings.election.heartbeatInterval) }
    forwarded.add(read)
    effects.send(.readIndex(ReadIndex(term: service.status.term, read: read.id)), to: leader)
    // end of hole 8.15
  }

  /// Handles ConfirmLeadership, ReadIndex and their replies, whose term the server has already adopted if it is newer
  /// (thesis §6.4).
  ///
  /// Any of them can reach a server in any role, arbitrarily late. Every ConfirmLeadership gets a truthful reply. A
  /// read that another server forwards to the leader is as linearizable as the leader's own. A request that this server
  /// cannot serve is dropped, because its sender will ask again.
  private mutating func receiveReadMessage(_ message: Message, from sender: ServerID, into effects: inout Effects) {
    // hole 8.22
    switch message {
    // The reply carries this server's own term. If that is newer, it deposes the sender instead of confirming it.
    case .confirmLeadership(let request):
      effects.send(.confirmLeadershipReply(request.reply(in: service.status.term)), to: sender)
    case .confirmLeadershipReply(let reply): leading?.rounds.receive(reply, from: sender)
    // The request may be from an earlier term. That is harmless: the leader confirms the read in its current term.
    case .readIndex(let request) where leading != nil:
      confirm(PendingRead(request.read, at: sender), into: &effects)
    case .readIndexReply(let reply): forwarded.receive(reply)
    default: break
    }
    // end of hole 8.22
  }

  /// Takes all waiting reads as far toward their answers as this server safely can (thesis §6.4). This runs after every
  /// event while reads are waiting: in `leading` at a leader, and in `forwarded` at any other server.
  ///
  /// On return, every read that a confirmation or a read index has released is finished, and none waits for a message
  /// that will never come. Every round that can begin has begun and sent its requests, which the heartbeat resends.
  /// However, no round begins while even a confirmed read could miss a completed write.
  private mutating func advanceReads(into effects: inout Effects) {
    // hole 8.17
    // A follower needs no quorum of its own: the read index tells it when its state is recent enough.
    guard leading != nil else {
      for read in forwarded.takeReady(applied: service.replica.applied) { answer(read, into: &effects) }
      return
    }
    // A round rules out newer leaders, but says nothing about what older ones committed. That is known only once an
    // entry from this term is committed.
    guard leading?.knowsCommitted(commitIndex) == true else { return }
    repeat {
      // End the current round first, so that the reads that arrived during it get their own round at once.
      let confirmed = leading?.rounds.end(in: service.configuration) ?? []
      for read in confirmed { complete(read, into: &effects) }
      guard leading?.rounds.begin() == true else { return }
      leading?.rounds.ask(service.configuration, into: &effects)
      // A leader that is a quorum by itself will receive no reply, so it ends the new round now.
    } while service.configuration.hasQuorum([id])
    // end of hole 8.17
  }

  /// The answer to a client's linearizable read if this server cannot accept one now, or else nil.
  private var refusal: Response.Answer? {
    // A server that is cut off fills up with reads. `.busy` would invite the client to try it again, so this check
    // comes first.
    guard leading != nil || liveLeader != nil else { return .redirected(to: nil) }
    guard forwarded.count + (leading?.rounds.count ?? 0) < settings.service.pendingRequests else { return .busy }
    return nil
  }

  /// Whether the leader has as many unconfirmed reads as all members together may have waiting. A leader that cannot
  /// confirm reads keeps receiving new ones.
  private var isOverloaded: Bool {
    (leading?.rounds.count ?? 0) / max(1, service.configuration.members.count) >= settings.service.pendingRequests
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

  /// Brings `leading` up to date with `service.ledTerm`, if the server has gained or lost leadership in this event, or
  /// both. A new leader has just appended the first entry of its term.
  ///
  /// Nothing that was confirmed or promised in one term counts in another, and no client may be left waiting for
  /// something that will never come. A deposed leader cannot serve the reads that it has not confirmed, so it redirects
  /// those clients that are its own, to the leader that it now follows, if any. A new leader turns away none of the
  /// reads that it accepted as a follower.
  private mutating func updateLeadership(into effects: inout Effects) {
    guard leading?.term != service.ledTerm else { return }
    // hole 8.20
    // No quorum will confirm the old term again. A server that forwarded a read will ask the next leader.
    for read in leading?.rounds.reads ?? [] where read.server == id {
      respond(.redirected(to: service.status.role.followed), to: read, into: &effects)
    }
    leading = nil
    guard let term = service.ledTerm else { return }
    leading = LeaderReads(by: id, in: term, first: service.status.last.index, settings)
    // The former leader may never answer the reads that this server forwarded, and there is nobody else to ask.
    for read in forwarded.removeAll() { leading?.rounds.add(read) }
    // end of hole 8.20
  }

  /// Handles a linearizable read at the leader, for its own client or for another server (thesis §6.4, §6.4.1).
  ///
  /// The read is completed in this call whenever a lease makes that safe, even if earlier reads are still waiting.
  /// Otherwise it is left to `advanceReads`.
  private mutating func confirm(_ read: PendingRead, into effects: inout Effects) {
    guard settings.reads.mode == .lease else {
      leading?.rounds.add(read)
      return
    }
    // hole 8.16
    // A lease replaces only the confirmation round: it rules out a newer leader. A new leader can get one before its
    // first entry is committed, while its state may still lack writes from earlier terms.
    if leading?.knowsCommitted(commitIndex) == true,
      leading?.lease.isValid(for: id, in: service.configuration) == true
    {
      complete(read, into: &effects)
    } else {
      leading?.rounds.add(read)
    }
    // end of hole 8.16
  }

  /// Finishes the leader's part in a read that it has confirmed (thesis §6.4).
  ///
  /// Only the server that received the read from its client answers it. That answer must reflect every write that
  /// completed before the read began, and must not have to wait for an entry that may never be committed.
  private func complete(_ read: PendingRead, into effects: inout Effects) {
    // A failed server has not applied all committed entries, so it must not vouch for another server's read.
    guard read.server == id || service.stateMachineFailure == nil else { return }
    // hole 8.21
    guard read.server != id else { return answer(read, into: &effects) }
    // Every completed write is committed. The last index would be safe too, but the entry there can still be lost.
    let reply = ReadIndex.Reply(term: service.status.term, read: read.id, index: commitIndex)
    effects.send(.readIndexReply(reply), to: read.server)
    // end of hole 8.21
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
    // hole 8.18
    guard forwarded.count > 0 else { return }
    // Ask the current leader, which may not be the one that got the first request.
    if let leader = service.status.role.followed {
      forwarded.ask(leader, in: service.status.term, into: &effects)
    }
    // Rearm even if nothing was sent. A leader may be elected later, new reads rely on the running timer, and
    // `expireForwardedReads` counts its intervals.
    effects.arm(.readRetry, settings.election.heartbeatInterval)
    // end of hole 8.18
  }
}

extension ReadingServer: LeadershipTransferring {
  /// Handles an administrator's request to transfer leadership (thesis §3.10, §6.4.1).
  ///
  /// No read may rely on a lease once a transfer has started. A request that starts none must not cost the leader its
  /// lease.
  public mutating func transferLeadership(to target: ServerID?) -> (TransferAnswer, [Effect]) {
    let (answer, effects) = handle { service in service.handle { server in server.transferLeadership(to: target) } }
    // hole 8.19
    // The target's vote requests are exempt from stickiness. A lagging target gets its TimeoutNow only later, from the
    // wrapped server, so acceptance is the one point at which this layer sees every transfer.
    if case .accepted = answer { leading?.lease.revoke() }
    // end of hole 8.19
    return (answer, effects)
  }
}
