import KeyValue
import Vocabulary

extension Store: ReadableMachine {
  /// Returns the result of a read-only command.
  public func read(_ command: [UInt8]) -> [UInt8]? {
    guard case .get? = try? StoreCommand(command) else { return nil }
    var copy = self
    return copy.apply([command])[0]
  }
}

/// Lab 8's server.
public struct ReadingServer<Machine: ReadableMachine, Server: LeadershipTransferring>: Service {
  /// A client's read has a command; another server's has an asker.
  struct Read: Hashable {
    var id: ReadID, command: [UInt8] = [], asker: ServerID? = nil, round: UInt64 = 0, index: Index? = nil
  }
  struct Lease: Hashable { var timer: Timer, first: [ServerID: RequestNumber], acks: ServerSet }

  /// The wrapped service.
  public private(set) var service: ServiceServer<Machine, Server>
  let id: ServerID, settings: Settings
  var promised = false, applied = LogPosition.origin
  var leading: Term? = nil, reads: [Read] = [], round: UInt64 = 0, confirmed: UInt64 = 0, acks = ServerSet()
  var leases: [Lease] = [], revoked = false
  var forwarded: [Read] = [], resending = false

  /// Starts or restarts a server.
  public static func boot(
    _ id: ServerID, in configuration: Configuration, settings: Settings, from disk: DiskImage
  ) throws(BootFailure) -> (ReadingServer, [Effect]) {
    var (service, effects) = try ServiceServer<Machine, Server>.boot(
      id, in: configuration, settings: settings, from: disk)
    var server = ReadingServer(service: service, id: id, settings: settings)
    if bug("promiseOnlyIfVoted") ? disk.savedState.vote != nil : disk.savedState.term > .zero, !alt("noPromise") {
      server.promised = true
      effects.append(.arm(Timer("stickiness"), settings.election.minimumTimeout...settings.election.minimumTimeout))
    }
    effects = server.advance(effects)
    return (server, effects)
  }

  /// The configuration, and whether the server is sticky.
  public var membership: MembershipStatus? {
    service.membership.map {
      .init(configuration: $0.configuration, index: $0.index, isSticky: $0.isSticky || promised)
    }
  }

  func quorum(_ set: ServerSet, lease: Bool = false) -> Bool {
    let c = configuration
    var extra: ServerSet = lease && bug("learnersLease") ? c.learners : []
    if !lease, bug("removedLeaderConfirms") { extra = [id] }
    let groups =
      bug(lease ? "leaseNewOnly" : "roundNewOnly")
      ? Array(c.groups.suffix(1))
      : bug(lease ? "leaseOldOnly" : "roundOldOnly") ? Array(c.groups.prefix(1)) : c.groups
    return groups.allSatisfy { 2 * $0.union(extra).intersection(set).count > $0.count }
  }
  var hasLease: Bool {
    !revoked && configuration.voters.contains(id) && leases.contains { quorum($0.acks, lease: true) }
  }

  func respond(_ read: ReadID, _ answer: Response.Answer) -> Effect {
    .respond(
      Response(to: read.number, answer, members: configuration.voters, asOf: configurationIndex), to: read.client)
  }
  func answer(_ read: Read) -> Effect {
    if let asker = read.asker {
      let index =
        alt("lastIndexAsReadIndex")
        ? status.last.index
        : bug("readIndexCapped")
          ? min(applied.index, status.followers.first { $0.id == asker }?.matchIndex ?? .zero)
          : bug("readIndexAtArrival") ? read.index.required : applied.index
      return .send(.readIndexReply(.init(term: status.term, read: read.id, index: index)), to: asker)
    }
    if service.stateMachineFailure != nil { return respond(read.id, .redirected(to: status.role.followed)) }
    return respond(read.id, .done(service.machine.read(read.command).required))
  }
  var questions: [Effect] {
    configuration.voters.subtracting(acks).map {
      .send(.confirmLeadership(.init(term: leading.required, round: RequestNumber(round))), to: $0)
    }
  }

  mutating func admit(_ read: Read) -> [Effect] {
    if reads.contains(where: { $0.id == read.id && $0.asker == read.asker }) {
      return bug("noResending") && round > confirmed ? questions : []
    }
    var read = read
    read.index = applied.index
    if hasLease, applied.term == leading || bug("leaseBeforeOwnEntry") { return [answer(read)] }
    read.round = bug("joinRound") || (read.asker != nil && bug("forwardedJoinsRound")) ? confirmed + 1 : round + 1
    reads.append(read)
    return []
  }

  mutating func advance(_ effects: [Effect]) -> [Effect] {
    var out = effects
    for effect in effects {
      if case .apply(let entry, let index) = effect { applied = LogPosition(term: entry.term, index: index) }
      if case .restore(let snapshot) = effect { applied = snapshot.last }
      if case .reportTransfer = effect, bug("leaseResumes") { (revoked, leases) = (false, []) }
    }
    let status = status, leads = status.isLeader ? status.term : nil
    if leads != leading {
      for read in reads where read.asker == nil { out.append(respond(read.id, .redirected(to: status.role.followed))) }
      out += leases.map { .disarm($0.timer) }
      (leading, reads, round, confirmed, acks, leases, revoked) = (leads, [], 0, 0, [], [], false)
      if leads != nil {
        for read in forwarded { out += admit(read) }
        forwarded = []
      }
    }
    while leading != nil, applied.term == leading {
      if round > confirmed {
        guard quorum(acks) else { break }
        confirmed = round
        out += reads.filter { $0.round <= round }.map(answer)
        reads.removeAll { [round] in $0.round <= round }
      }
      if reads.isEmpty { break }
      (round, acks) = (round + 1, [id])
      out += questions
    }
    guard !forwarded.isEmpty else { return out }
    let reached = bug("followerWaitsForLog") ? status.last.index : applied.index
    out += forwarded.filter { $0.index ?? Index(.max) <= reached }.map(answer)
    forwarded.removeAll { $0.index ?? Index(.max) <= reached }
    if !resending, !bug("noResending"), forwarded.contains(where: { $0.index == nil }) {
      resending = true
      out.append(.arm(Timer("ask again"), settings.election.heartbeatInterval...settings.election.heartbeatInterval))
    }
    return out
  }

  /// Handles a message from another server.
  public mutating func receive(_ message: Message, from sender: ServerID) -> [Effect] {
    switch message {
    case .requestVote: if promised, !bug("promiseOnlyPreVote") { return [] }
    case .preVote: if promised { return [] }
    default: break
    }
    var out = handle { ((), $0.receive(message, from: sender)) }.1
    switch message {
    case .confirmLeadership(let question):
      let reply =
        bug("echoOldRound") ? .init(term: status.term, round: question.round) : question.reply(in: status.term)
      return out + [.send(.confirmLeadershipReply(reply), to: sender)]
    case .confirmLeadershipReply(let reply):
      if reply.term == leading || bug("oldTermConfirms"), reply.round.number == round { acks.insert(sender) }
    case .readIndex(let question): if leading != nil { out += admit(Read(id: question.read, asker: sender)) }
    case .readIndexReply(let reply):
      for i in forwarded.indices where forwarded[i].index == nil {
        let fits = bug("replyByClient") ? forwarded[i].id.client == reply.read.client : forwarded[i].id == reply.read
        if fits { forwarded[i].index = reply.index }
      }
    case .appendEntriesReply(let reply)
    where reply.term == leading && (reply.outcome != .refused || bug("refusalRenews")):
      for i in leases.indices {
        if let first = leases[i].first[sender], reply.number >= first || bug("anyReplyRenews") {
          leases[i].acks.insert(sender)
        }
      }
      return out
    default: return out
    }
    return out + advance([])
  }

  /// Handles an expired timer.
  public mutating func timerFired(_ timer: Timer) -> [Effect] {
    if timer.name.hasPrefix("lease") {
      leases.removeAll { $0.timer == timer }
      return []
    }
    if timer == Timer("ask again") {
      resending = false
      guard let leader = status.role.followed else { return advance([]) }
      return advance(
        forwarded.filter { $0.index == nil }.map {
          .send(.readIndex(.init(term: status.term, read: $0.id)), to: leader)
        })
    }
    if timer == Timer("stickiness") { promised = false }
    var out = handle { ((), $0.timerFired(timer)) }.1
    guard timer == .heartbeat, leading != nil else { return out }
    if round > confirmed, !bug("noResending") { out += questions }
    guard settings.reads.mode == .lease, !revoked, !alt("noLease") else { return out }
    var first: [ServerID: RequestNumber] = [:]
    for case .send(.appendEntries(let request), let peer) in out where first[peer] == nil {
      first[peer] = request.number
    }
    let name = (0...leases.count).map { Timer("lease \($0)") }.first { name in !leases.contains { $0.timer == name } }
      .required
    leases.append(Lease(timer: name, first: first, acks: [id]))
    let length = settings.election.minimumTimeout * (100 - (bug("noDrift") ? 0 : settings.reads.clockDrift)) / 100
    if bug("leaseArmedLast") { return out + [.arm(name, length...length)] }
    return [.arm(name, length...length)] + out
  }

  /// Handles a client's request.
  public mutating func receive(_ request: Request, from client: ClientID) -> [Effect] {
    guard case .command(let command, _) = request.call, service.machine.read(command) != nil,
      service.stateMachineFailure == nil, request.consistency != nil || (leading != nil && settings.reads.mode != .log)
    else { return handle { ((), $0.receive(request, from: client)) }.1 }
    let read = Read(id: ReadID(client: client, number: request.number), command: command)
    if request.consistency == .stale, !alt("staleIsLinearizable") { return [answer(read)] }
    let leader = status.role.followed
    if leading == nil, leader == nil { return [respond(read.id, .redirected(to: nil))] }
    let waiting = forwarded + reads.filter { $0.asker == nil }
    if waiting.contains(where: { $0.id == read.id }) {
      guard bug("noResending") else { return [] }
      return leader.map { [.send(.readIndex(.init(term: status.term, read: read.id)), to: $0)] } ?? admit(read)
    }
    if waiting.count >= settings.service.pendingRequests, !alt("neverBusy") { return [respond(read.id, .busy)] }
    guard let leader else { return advance(admit(read)) }
    forwarded.append(read)
    if alt("forwardsOnTimer") { return advance([]) }
    return advance([.send(.readIndex(.init(term: status.term, read: read.id)), to: leader)])
  }

  mutating func handle<Answer>(_ event: (inout ServiceServer<Machine, Server>) -> (Answer, [Effect])) -> (
    Answer, [Effect]
  ) {
    let (answer, effects) = event(&service)
    return (answer, advance(effects))
  }
}

extension ReadingServer: LeadershipTransferring {
  /// Starts a leadership transfer.
  public mutating func transferLeadership(to target: ServerID?) -> (TransferAnswer, [Effect]) {
    let (answer, effects) = handle { $0.handle { $0.transferLeadership(to: target) } }
    if case .accepted = answer { revoked = true }
    return (answer, effects)
  }
}
