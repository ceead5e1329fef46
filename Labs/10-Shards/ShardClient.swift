import KeyValue
import ShardProtocol
import Vocabulary

/// What a `ShardRouter` or a `Mover` wants its client to do next.
public enum ClientStep: Hashable, Sendable {
  /// Send a request to a data group.
  case ask(ShardGroup, ShardRequest)
  /// Send a request to the directory.
  case askDirectory(ShardRequest)
  /// Wait for a while, and then send `query` to the directory.
  case backOff
  /// End the call.
  case report(CallOutcome)
}

/// A client of the sharded store. It executes encoded `ShardCommand`s, one at a time.
///
/// It gives each call a `CallID`, and then performs the steps that the call's `ShardRouter` or `Mover` asks for. It
/// retries for as long as a call takes, whatever `ServiceSettings.attempts` says.
public struct ShardClient: ServiceClient {
  private enum Activity: Hashable, Sendable {
    case registering
    case routing(ShardRouter)
    case moving(Mover)
    /// The mover has planned a join, and its next step waits until the new group has identified itself.
    case verifying(Join, Mover, next: ClientStep)
  }

  /// A join whose list of servers has yet to be compared with the Raft group that answers there.
  ///
  /// A pending map cannot be withdrawn. If its list mixed two groups, movers and clients could pick different ones, and
  /// a shard would be installed where nobody looks for it.
  private struct Join: Hashable, Sendable {
    let group: ShardGroup
    /// The listed servers of the directory and the other groups.
    let taken: ServerSet

    func refusal(ifAnsweredBy voters: ServerSet) -> String? {
      let nonvoters = group.servers.subtracting(voters)
      let shared = voters.intersection(taken)
      guard nonvoters.isEmpty else { return "the group that answered has the voters \(voters), but not \(nonvoters)" }
      return shared.isEmpty ? nil : "the servers \(group.servers) are in one group with \(shared), which is in use"
    }
  }

  private let directory: ServerSet
  private let backoff: ClosedRange<Duration>
  private var connections: GroupConnections
  private var routes = ShardRouter.Routes()
  /// The unfinished calls. The first is in progress, and the others are queued behind it.
  private var commands: [[UInt8]] = []
  private var activity = Activity.registering
  /// The identifier of the latest call, or nil if the client needs a caller number.
  private var lastCall: CallID?
  /// Whether the retry timer is timing a `backOff` step instead of a request.
  private var isBackingOff = false
  /// The latest step that the client performed.
  private var lastStep: ClientStep?

  /// Creates a client for the store whose directory consists of these servers.
  public init(of directory: ServerSet, _ settings: ServiceSettings = ServiceSettings()) {
    self.directory = directory
    backoff = settings.retry
    connections = GroupConnections(settings)
  }

  // MARK: Events

  /// Submits a command on behalf of the user. If another call is in progress, this call is queued.
  public mutating func call(_ command: [UInt8]) -> [ClientEffect] {
    var effects: [ClientEffect] = []
    commands.append(command)
    if commands.count == 1 { perform(firstStep(), into: &effects) }
    return effects
  }

  /// Handles a response from a server of any group.
  public mutating func receive(_ response: Response, from server: ServerID) -> [ClientEffect] {
    var effects: [ClientEffect] = []
    // This check precedes the first command, which could otherwise take its session to a server of another group.
    if case .verifying(let join, _, _) = activity, let voters = connections.voters(openingSessionIn: response),
      let reason = join.refusal(ifAnsweredBy: voters)
    {
      perform(.report(.refused(reason)), into: &effects)
    } else if let outcome = connections.receive(response, from: server, into: &effects) {
      perform(repeatedStep(after: response.answer) ?? step(after: outcome), into: &effects)
    }
    return effects
  }

  /// Handles the expiry of the retry timer.
  public mutating func retryTimerFired() -> [ClientEffect] {
    var effects: [ClientEffect] = []
    if isBackingOff {
      isBackingOff = false
      perform(.askDirectory(.query), into: &effects)
    } else if let outcome = connections.retryTimerFired(into: &effects) {
      perform(step(after: outcome), into: &effects)
    }
    return effects
  }

  // MARK: Steps

  /// Starts the first of `commands`, or first obtains a caller number for it.
  private mutating func firstStep() -> ClientStep {
    guard let command = ShardCommand(bytes: commands[0]) else { return .report(.refused("malformed shard command")) }
    guard let lastCall else {
      activity = .registering
      return .askDirectory(.register)
    }
    let call = CallID(caller: lastCall.caller, sequence: lastCall.sequence + 1)
    self.lastCall = call
    switch command {
    case .store(let bytes):
      // A group's refusal would look like a timeout, so an invalid command is never sent.
      guard let command = StoreCommand(validating: bytes) else {
        return .report(.refused(Store().validationError(for: bytes) ?? "malformed key-value command"))
      }
      let router = ShardRouter(command.request(as: call), shard: command.shard, routes: routes)
      activity = .routing(router)
      return router.nextStep
    case .admin(let command):
      activity = .moving(Mover(command, as: call, directory: directory))
      return .askDirectory(.query)
    }
  }

  /// Returns the latest step again if its group has responded, but has lost the session or the result.
  ///
  /// A mover would mistake that for silence, and refuse its command or skip a move. All of its requests are safe to
  /// repeat. A router backs off instead, because many clients that reopen sessions at once would evict each other.
  private func repeatedStep(after answer: Response.Answer) -> ClientStep? {
    if case .routing = activity { return nil }
    return answer == .expired || answer == .resultNotKept ? lastStep : nil
  }

  /// Returns the step that follows a request's outcome. An outcome without a reply counts as a timeout, even if it is
  /// `.refused`: an earlier request of the same call may have been executed.
  private mutating func step(after outcome: CallOutcome) -> ClientStep {
    let reply = ShardReply(outcome)
    switch activity {
    case .registering:
      if case .registered(let caller)? = reply { lastCall = CallID(caller: caller, sequence: 0) }
      return firstStep()
    case .routing(var router):
      defer {
        activity = .routing(router)
        routes = router.routes
      }
      return router.step(after: reply)
    case .moving(var mover):
      let next = mover.step(after: reply)
      let join = plannedJoin(after: reply, next)
      activity = join.map { .verifying($0, mover, next: next) } ?? .moving(mover)
      return join.map { .ask($0.group, .status) } ?? next
    case .verifying(let join, let mover, let next):
      guard case .slots? = reply else { return .report(.refused("group \(join.group.id) does not respond")) }
      activity = .moving(mover)
      // Usually the mover wanted this very reply.
      return next == .ask(join.group, .status) ? step(after: outcome) : next
    }
  }

  /// Returns the join that the mover has just planned, if `step` is the first of such a plan.
  private func plannedJoin(after reply: ShardReply?, _ step: ClientStep) -> Join? {
    guard case .maps(let maps)? = reply, case .admin(.join(let group))? = ShardCommand(bytes: commands[0]) else {
      return nil
    }
    switch step {
    case .ask(_, .status), .askDirectory(.begin):
      return Join(group: group, taken: maps.current.groups.reduce(directory) { $0.union($1.servers) })
    default: return nil
    }
  }

  private mutating func perform(_ step: ClientStep, into effects: inout [ClientEffect]) {
    // A verification starts with a new session, and leaves nothing behind if it fails.
    if case .verifying(let join, _, _) = activity { connections.close(join.group.servers, into: &effects) }
    lastStep = step
    switch step {
    case .ask(let group, let request): connections.send(request, to: group.servers, into: &effects)
    case .askDirectory(let request): connections.send(request, to: directory, into: &effects)
    case .backOff:
      isBackingOff = true
      effects.append(.armRetry(backoff))
    case .report(let outcome):
      // A table has forgotten this caller, and would reject its later calls too.
      if outcome == .unknown { lastCall = nil }
      effects.append(.report(outcome))
      commands.removeFirst()
      activity = .registering
      if !commands.isEmpty { perform(firstStep(), into: &effects) }
    }
  }
}
