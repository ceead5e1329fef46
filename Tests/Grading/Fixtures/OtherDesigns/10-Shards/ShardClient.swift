import KeyValue
import ShardProtocol
import Vocabulary

/// A client of the sharded store. It executes encoded `ShardCommand`s, one at a time.
///
/// A `StoreCall` or an `AdminCall` chooses each `Step` of the call in progress, and a `Messenger` delivers the
/// requests. The client ignores `settings.attempts`, and reports `.unknown` only if a duplicate table cannot vouch for
/// its call.
public struct ShardClient: ServiceClient {
  /// The progress of the first call in the queue.
  private enum Activity: Hashable, Sendable {
    /// The call has not started, or there is none.
    case idle
    case registering
    case store(StoreCall)
    case admin(AdminCall)
  }

  /// The wait between two rounds of attempts.
  private static let pause = Duration.milliseconds(100) ... .milliseconds(200)

  private var queue: [[UInt8]] = []
  private var activity = Activity.idle
  private var atlas: Atlas
  private var messenger: Messenger
  /// The number from the directory, or nil if the client has none or it has expired.
  private var caller: Int?
  private var sequence = 0

  /// Creates a client for the store whose directory consists of these servers.
  public init(of directory: ServerSet, _ settings: ServiceSettings = ServiceSettings()) {
    atlas = Atlas(directory: ShardGroup(0, servers: directory))
    messenger = Messenger(settings)
  }

  /// Submits a command on behalf of the user. If another call is in progress, this call is queued.
  public mutating func call(_ command: [UInt8]) -> [ClientEffect] {
    queue.append(command)
    return queue.count == 1 ? perform(nextStep()) : []
  }

  /// Handles a response from a server of any group. It may be late or a duplicate.
  public mutating func receive(_ response: Response, from server: ServerID) -> [ClientEffect] {
    handle(messenger.receive(response, from: server))
  }

  /// Handles the expiry of the client's only timer, which ends either an attempt or a pause.
  public mutating func retryTimerFired() -> [ClientEffect] {
    messenger.isBusy ? handle(messenger.timerFired()) : perform(nextStep())
  }

  private mutating func handle(_ progress: Messenger.Progress) -> [ClientEffect] {
    switch progress {
    case .waiting(let effects): effects
    case .ended(let reply): perform(step(after: reply))
    }
  }

  /// Performs steps until the client has to wait. Nil means that there is nothing to do.
  private mutating func perform(_ first: Step?) -> [ClientEffect] {
    var effects: [ClientEffect] = []
    var next = first
    while let step = next {
      switch step {
      case .ask(let group, let request, let patience):
        return effects + messenger.send(request, to: group, patience: patience)
      case .pause: return effects + [.armRetry(Self.pause)]
      case .report(let outcome):
        // The caller number has expired. A new one is higher than any that a table has forgotten.
        if outcome == .unknown { caller = nil }
        effects.append(.report(outcome))
        queue.removeFirst()
        activity = .idle
        next = nextStep()
      }
    }
    return effects + [.disarmRetry]
  }

  /// Returns the step that starts a call or follows a pause, or nil if there is no call.
  private mutating func nextStep() -> Step? {
    switch activity {
    case .idle, .registering: queue.first.map { start($0) }
    case .store(let call): call.step(atlas)
    case .admin(let call): call.step(atlas)
    }
  }

  /// Passes the end of an exchange to the call in progress.
  private mutating func step(after reply: ShardReply?) -> Step? {
    switch activity {
    case .idle, .registering:
      guard case .registered(let number)? = reply else { return .pause }
      caller = number
      return nextStep()
    case .store(var call):
      defer { activity = .store(call) }
      return call.handle(reply, &atlas)
    case .admin(var call):
      defer { activity = .admin(call) }
      return call.handle(reply, &atlas, directoryServers: messenger.servers(of: atlas.directory))
    }
  }

  /// Starts a call, or first obtains a caller number for it.
  private mutating func start(_ bytes: [UInt8]) -> Step {
    switch ShardCommand(bytes: bytes) {
    case nil: return .report(.refused("the command is malformed"))
    case .store(let encoded)?:
      guard let command = StoreCommand(validating: encoded) else {
        return .report(.refused(Store().validationError(for: encoded) ?? "the command is invalid"))
      }
      // A get needs no number. If it needs the directory anyway, it registers so that later writes will not.
      if caller == nil, command != .get(command.key) || atlas.owners(of: command.shard).isEmpty { return register() }
      let call = StoreCall(command, as: nextCallID(), atlas)
      activity = .store(call)
      return call.step(atlas)
    case .admin(let command)?:
      guard caller != nil else { return register() }
      let call = AdminCall(command, as: nextCallID())
      activity = .admin(call)
      return call.step(atlas)
    }
  }

  private mutating func register() -> Step {
    activity = .registering
    return .ask(atlas.directory, .register)
  }

  /// Returns an unused call ID. Only a get, which never sends it, asks for one without a caller number.
  private mutating func nextCallID() -> CallID {
    sequence += 1
    return CallID(caller: caller ?? 0, sequence: sequence)
  }
}

/// What a call needs the client to do next.
enum Step {
  /// Send a request, and pass back the reply, or nil if none arrives within about `patience`.
  case ask(ShardGroup, ShardRequest, patience: Duration = .seconds(2))
  /// Wait, and then ask the call for its step again.
  case pause
  /// End the call.
  case report(CallOutcome)
}

/// What a client knows about where the shards are. It may be out of date.
struct Atlas: Hashable, Sendable {
  let directory: ShardGroup
  var maps = DirectoryMaps()
  /// The group that last served each shard to this client.
  var lastServed: [Int: ShardGroup] = [:]

  /// Returns the groups that may be serving a shard, the most likely first.
  func owners(of shard: Int) -> [ShardGroup] {
    let (old, new) = (maps.current.owner(of: shard), maps.pending?.owner(of: shard))
    let owners = old == new ? [old] : new == lastServed[shard] ? [new, old] : [old, new]
    return owners.compactMap { $0 }
  }
}
